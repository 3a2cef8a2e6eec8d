import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseLanguage } from '../core/texts/choose-language.js';

test('a language is chosen by its script, whatever the region', () => {
  for (const tag of ['zh', 'zh-CN', 'zh-SG', 'zh-Hans', 'zh-hans', 'zh-Hans-HK', 'zh_CN', 'zh_Hans_CN'])
    assert.equal(chooseLanguage([tag]), 'zh-Hans', tag);
  assert.equal(chooseLanguage(['DE-ch']), 'de');
  assert.equal(chooseLanguage(['en-GB', 'de']), 'en');
});

test('a browser that asks for Traditional Chinese gets English, unless it names another language that exists', () => {
  for (const tag of ['zh-TW', 'zh-HK', 'zh-MO', 'zh-Hant']) assert.equal(chooseLanguage([tag, 'zh']), 'en', tag);
  assert.equal(chooseLanguage(['zh-TW', 'zh', 'de']), 'de');
  assert.equal(chooseLanguage(['zh-TW', 'zh-CN']), 'zh-Hans');
  assert.equal(chooseLanguage(['zh-Hans', 'zh-TW', 'zh']), 'zh-Hans');
});

test('what is no tag is skipped', () => {
  assert.equal(chooseLanguage(['', '../de', 'not a tag', 'tlh', 'de']), 'de');
});
