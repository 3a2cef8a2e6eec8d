// An edit of the Rust source that keeps its English either changes no message, or fails with an error that names it.

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { requireKinds } from '../../tools/translations/claim-messages.mjs';
import { findMessages } from '../../tools/translations/extractors/exercises.mjs';
import { textOf, withoutComments } from '../../tools/translations/rust-source.mjs';
import { findBlocks, pairsIn, wordingIn } from '../../tools/translations/rust-wording.mjs';
import { findInRust } from '../../tools/translations/rust-words.mjs';

function writeRust(context, code) {
  const directory = mkdtempSync(join(tmpdir(), 'extraction-'));
  context.after(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'text.rs').replaceAll('\\', '/');
  writeFileSync(file, code);
  return file;
}

test('a string literal is read as Rust reads it', () => {
  assert.equal(textOf(String.raw`"a \"b\"\u{a0}c\\n\n"`), 'a "b"\u00a0c\\n\n');
  assert.equal(textOf('"one \\\n    line"'), 'one line');
  assert.equal(textOf(String.raw`r#"a "b" \n"#`), String.raw`a "b" \n`);
});

test('comments are no code, and strings are no comments', () => {
  assert.equal(withoutComments(`f('"', /* "a" */"http://b") // "c"`), `f('"', "http://b") `);
});

test('a comment inside `say!` loses no message', () => {
  const code = `
    // Translators: A note.
    say!(
        // say!("old", "Old.")
        "new", r#"Is "{node}" up?"#, node);
    say!("next", "Yes.");`;
  assert.deepEqual(
    [...findMessages(code)],
    [
      { key: 'new', english: 'Is "{node}" up?', values: undefined, note: 'A note.' },
      { key: 'next', english: 'Yes.', values: [], note: undefined },
    ],
  );
});

test('a file that has moved is an error, although another one has matches', () => {
  assert.throws(() => findInRust(['src/lib.rs', 'src/moved.rs'], /(\w+)/g), /there is no file src\/moved\.rs/);
});

test('an anchor is a whole name, and its block must have English', (context) => {
  const file = writeRust(
    context,
    'fn tally_all() {\n    "all votes"\n}\nfn tally() {\n    "two votes"\n}\nfn moved() {}\n',
  );
  assert.equal(wordingIn(file, 'fn tally'), 'two votes');
  assert.throws(() => wordingIn(file, 'fn tally', 'let how'), /text\.rs > fn tally > let how: there is no `let how`/);
  assert.throws(() => wordingIn(file, 'fn moved'), /fn moved: there is no string of several words/);
  assert.throws(() => findBlocks(/fn rule/, file), /text\.rs: no line matches/);
});

test('an arm keeps all its alternatives if rustfmt wraps them', (context) => {
  const file = writeRust(context, '    Rule::One\n    | Rule::Two => "Both.",\n');
  assert.deepEqual(findBlocks(/Rule::.*=>/, file), [['    Rule::One | Rule::Two => "Both.",', '']]);
});

test('another string does not shift the pairs of a table', () => {
  assert.deepEqual(pairsIn(['A => unreachable!("never"),', 'B => Some(("b", "The rule.")),']), [['b', 'The rule.']]);
  assert.throws(() => pairsIn(['B => ("b", RULE),']), /the text after "b" is no string literal/);
});

test('a guide needs its kind of claim', () => {
  assert.throws(() => requireKinds(new Map(), { tally: {} }), /no `claim!` declares the kind "tally"/);
});
