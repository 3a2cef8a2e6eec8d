// The type declarations of the npm package. tests/types/ has programs that use them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import ts from 'typescript';

const OPTIONAL = 'tests/types/optional.ts';
const program = ts.createProgram([OPTIONAL], { strict: true, exactOptionalPropertyTypes: true, types: [] });
const checker = program.getTypeChecker();

const resolve = (symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);

/** Our own types that a declaration refers to. */
function typesIn(node) {
  const name = ts.isExpressionWithTypeArguments(node) ? node.expression : node.typeName;
  const symbol = name && resolve(checker.getSymbolAtLocation(name));
  const inChildren = node.getChildren().flatMap(typesIn);
  if (!symbol || symbol.flags & ts.SymbolFlags.TypeParameter) return inChildren;
  const isBuiltIn = program.isSourceFileDefaultLibrary(symbol.declarations[0].getSourceFile());
  return isBuiltIn ? inChildren : [symbol, ...inChildren];
}

for (const path of ['tools/npm/sim.d.ts', 'tools/npm/raft-playground.d.ts']) {
  test(`${path} exports every type that its exports mention`, () => {
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(path))).map(resolve);
    const mentioned = new Set(exported.flatMap(({ declarations }) => declarations).flatMap(typesIn));
    const missing = [...mentioned].filter((symbol) => !exported.includes(symbol)).map(({ name }) => name);
    assert.ok(mentioned.size > 0);
    assert.deepEqual(missing, []);
  });
}

test('optional fields accept undefined under exactOptionalPropertyTypes', () => {
  const errors = program.getSemanticDiagnostics(program.getSourceFile(OPTIONAL));
  const messages = errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
  assert.deepEqual(messages, []);
});
