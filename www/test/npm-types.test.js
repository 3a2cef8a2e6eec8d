// The type declarations of the npm package. tests/types/ has programs that use them.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { isExpressionWithTypeArguments } from 'typescript/ast';
import { API, SymbolFlags, flattenDiagnosticMessage } from 'typescript/sync';

const OPTIONAL = 'tests/types/optional.ts';
const api = new API();
after(() => api.close());
const program = api.createProgram([OPTIONAL], { strict: true, exactOptionalPropertyTypes: true, types: [] });
const { checker } = program.getProject();

const resolve = (symbol) => (symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);

/** Our own types that a declaration refers to. */
function typesIn(node) {
  const name = isExpressionWithTypeArguments(node) ? node.expression : node.typeName;
  const symbol = name && resolve(checker.getSymbolAtLocation(name));
  const inChildren = node.getChildren().flatMap(typesIn);
  if (!symbol || symbol.flags & SymbolFlags.TypeParameter) return inChildren;
  const isBuiltIn = program.isSourceFileDefaultLibrary(symbol.declarations[0].resolve().getSourceFile());
  return isBuiltIn ? inChildren : [symbol, ...inChildren];
}

for (const path of ['tools/npm/sim.d.ts', 'tools/npm/raft-playground.d.ts']) {
  test(`${path} exports every type that its exports mention`, () => {
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(path))).map(resolve);
    const declarations = exported.flatMap((symbol) => symbol.declarations).map((handle) => handle.resolve());
    const mentioned = new Set(declarations.flatMap(typesIn));
    const missing = [...mentioned].filter((symbol) => !exported.includes(symbol)).map(({ name }) => name);
    assert.ok(mentioned.size > 0);
    assert.deepEqual(missing, []);
  });
}

test('optional fields accept undefined under exactOptionalPropertyTypes', () => {
  const errors = program.getSemanticDiagnostics(OPTIONAL);
  const messages = errors.map((error) => flattenDiagnosticMessage(error, '\n'));
  assert.deepEqual(messages, []);
});
