var a=()=>Promise.resolve();export{a};
//# sourceMappingURL=chunk-Y6FT2Z7O.js.map
