import { parse } from '@messageformat/parser';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { findDeclarations, scanSentences } from '../../tools/translations/rust-sentences.mjs';

const found = scanSentences();

/** The manual lists these, although the source declares no such values. */
const ONLY_DOCUMENTED = new Set(['writes-merged value', 'write-missing write']);

test('the scanner finds the kinds and values that docs/kinds.md lists', () => {
  const manual = readFileSync(new URL('../../docs/kinds.md', import.meta.url), 'utf8');
  const macros = { events: 'sentence', reasons: 'reason', refusals: 'refusal', claims: 'claim' };

  for (const [section, macro] of Object.entries(macros)) {
    const [list] = manual.split(`<!-- generated: ${section} -->`)[1].split('<!-- end -->');
    const documented = [...list.matchAll(/^- `([\w-]+)`(?:: (.*))?$/gm)].flatMap(([, kind, values]) => [
      kind,
      ...(values?.split(', ').map((name) => `${kind} ${name}`) ?? []),
    ]);
    const scanned = [...found[macro]].flatMap(([kind, { values }]) => [
      kind,
      ...values.map((name) => `${kind} ${name}`),
    ]);
    assert.deepEqual(new Set(scanned), new Set(documented).difference(ONLY_DOCUMENTED), section);
  }
});

test('the English of every kind parses as an ICU message', () => {
  for (const [kind, { english }] of Object.values(found).flatMap((kinds) => [...kinds])) {
    assert.doesNotThrow(() => parse(english), kind);
  }
});

test('brackets show the wording that Rust computes', () => {
  const source = String.raw`
    // claim!("in-a-comment"(), "never")
    fn describe() {
        let tail = match mode { "fast" => ", quickly", _ => "" };
        claim!(
            "held"(nodes, slot = f(a, ')')),
            "{nodes} {} \"{slot}\" \
             since {}{}{}: {why}",
            nodes.verb("has", "have"),
            rounded_time(at),
            tail,
            if count > 1 { format!(" ({count} times)") } else { String::new() },
        )
    }`;
  const template = '{nodes} [has|have] "{slot}" since [rounded_time][, quickly|][ (… times)|]: {why}';
  assert.deepEqual(
    [...findDeclarations(source)],
    [{ macro: 'claim', kind: 'held', values: ['nodes', 'slot', 'why'], template }],
  );
});
