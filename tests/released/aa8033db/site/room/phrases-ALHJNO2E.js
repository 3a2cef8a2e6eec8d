import{a as b,b as c,c as d,d as e}from"./chunk-G4VEHTS4.js";import{b as a}from"./chunk-5NTFU2HO.js";export{b as readMicros,c as translateClaims,a as translateKind,d as translatePhrase,e as translatePhrases};
//# sourceMappingURL=phrases-ALHJNO2E.js.map
