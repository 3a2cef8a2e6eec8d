// Each lesson has all its parts, and shows only what exists.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { Marked } from 'marked';
import { editions, inFileOf, linkTerms } from '../../tools/lessons/book.mjs';
import { findMistakes } from '../../tools/lessons/lesson-checks.mjs';
import { parseBugs, switchesHtml } from '../../tools/lessons/lesson-end.mjs';
import { linkFigures, openerHtml } from '../../tools/lessons/lesson-figures.mjs';
import { addFolds } from '../../tools/lessons/lesson-folds.mjs';
import { measureLesson } from '../../tools/lessons/lesson-length.mjs';
import { figuresOf, readLessons, readStory } from '../../tools/lessons/lesson-files.mjs';
import { plainQuestions } from '../../tools/lessons/lesson-questions.mjs';
import { readRecording } from '../../tools/shared/picture.mjs';
import { sceneIds } from '../core/model/scene-ids.js';
import { escapeXml } from '../views/stage/to-svg.js';
import { meaningOf } from '../views/story/controls.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { isTranslated } from './translated.js';

const lessons = await readLessons();

for (const { name, text } of lessons) {
  test(`${name}: a summary, a question, a task, and figures that exist`, async () => {
    const [, summary] = /## In three sentences\n([^#]+)/.exec(text) ?? [];
    assert.equal(summary?.match(/[.!?][”)]?(?=\s)/g).length, 3);
    const figures = figuresOf(text);
    assert.ok((await readStory('www', figures.at(-1)?.scenario ?? '')).task, 'no task at its end');
    let questions = text.match(/^> - \[x\]/gm)?.length ?? 0;
    for (const { scenario, scene = '1' } of figures) {
      const story = await readStory('www', scenario);
      assert.ok(story.sentenceOf(scene), `${scenario} has no scene ${scene}`);
      questions += story.questions.length;
    }
    assert.ok(questions > 0, 'no question');
  });
}

const wording = { texts: editions[0].texts, translate: ENGLISH.translate };
const link = async (text) => linkFigures('www', await new Marked().parse(text), wording);

test('each scene, server and entry that a text names is in its figure, and each question has its card in time', async () => {
  const problems = [];
  for (const { tag } of editions) {
    for (const { name, text } of await readLessons(tag)) {
      const prose = text.replace(/(?:^>.*\n)*^> - \[.*\n(?:^>.*\n)*/gm, '');
      problems.push(...(await link(prose)).problems.map((problem) => `${tag} ${name}: ${problem}`));
    }
  }
  assert.deepEqual(problems, []);
});

test('no two figures of a lesson ask in the same words, by which the progress knows a question', async () => {
  for (const { name, text } of lessons) {
    const asking = figuresOf(text).filter((figure) => 'questions' in figure);
    const stories = await Promise.all(asking.map(({ scenario }) => readStory('www', scenario)));
    const questions = stories.flatMap((story) => story.questions);
    assert.deepEqual(questions, [...new Set(questions)], name);
  }
});

test('names and links belong to the figure before them, or else to the first of their section', async () => {
  const figure = (name) => `\n\n<raft-playground scenario="${name}"></raft-playground>\n\n`;
  const { html, problems } = await link(
    `n1 \`x=7\` n9${figure('replication')}[a](#scene=1) [b](#scene=7) [c](#scene=99)${figure('election')}n5 \`x=7\` \`seed=1\`
## No figure
n1 [d](#scene=2)`,
  );
  assert.deepEqual(problems, [
    'the text mentions n9, which never appears in replication.',
    'a link leads to scene 99, which replication does not have.',
    'the text mentions x=7, which never appears in election.',
    'a link leads to scene 2, but its section has no figure.',
  ]);
  assert.deepEqual(html.match(/(?<=class="name epoch-\w+">)[^<]+/g), ['n1', 'x=7', 'n5']);
  assert.match(html, /<a href="#figure-1" data-scene="1">a<\/a> <a href="#figure-1" data-scene="7">b<\/a>/);
});

/** It asks after its scenes 3 and 9. */
const ASKING = '<raft-playground scenario="figure_9" questions></raft-playground>';
const card = (scene) => `<p data-question="${scene}"></p>`;
const linkBlocks = (...blocks) => link(blocks.join('\n\n'));

test('a card has the words of its question in the language of the lesson, and no marks that would answer it', async () => {
  const html = await new Marked().parse([ASKING, '[a](#scene=3)', card(3), '[b](#scene=9)', card(9)].join('\n\n'));
  const { translate } = await loadLanguage('de');
  const linked = await linkFigures('www', html, { texts: editions.find(({ tag }) => tag === 'de').texts, translate });
  assert.deepEqual(linked.problems, []);
  const { questions } = await readStory('www', 'figure_9');
  const words = [...linked.html.matchAll(/class="question-card".*?<strong[^>]*>(.*?)<\/strong>/g)];
  assert.deepEqual(
    words.map(([, text]) => text),
    questions.map((question) => translate(question)),
  );
  if (isTranslated('de', 'stories')) assert.notEqual(words[0][1], questions[0]);
});

test('an author learns of each card that is missing, misplaced or too late', async () => {
  const problemsOf = async (...blocks) => (await linkBlocks(...blocks)).problems;
  const first = 'the question after scene 3 of figure_9';
  assert.deepEqual(await problemsOf(ASKING, card(9)), [
    `${first} has no card: write <p data-question="3"></p> before the text that answers it.`,
  ]);
  assert.deepEqual(await problemsOf(ASKING, card(2), card(3), card(3), card(9), card(99)), [
    'a card refers to scene 2, but figure_9 has no question there.',
    'a card refers to scene 99, but figure_9 has no question there.',
    `${first} has two cards.`,
  ]);
  assert.deepEqual(await problemsOf('[a](#scene=4)', ASKING, card(3), card(9)), [
    `the link to scene 4 gives away ${first}, so put that question’s card before it.`,
  ]);
  assert.deepEqual(await problemsOf(ASKING, card(9), card(3)), [
    `the card for scene 9 gives away ${first}, so put that question’s card before it.`,
  ]);
  assert.deepEqual(await problemsOf(card(3), ASKING, card(9)), ['put the card for scene 3 after its figure.']);
  assert.deepEqual(await problemsOf(ASKING.replace(' questions', ''), card(3), '## No figure', card(9)), [
    'the card for scene 3 needs the attribute "questions" on figure_9.',
    'a card refers to scene 9, but its section has no figure.',
  ]);
});

const asked = (name) => `<fieldset class="question" data-question="${name}">?</fieldset>`;

test('folds nest, and leave out a last question, the anchor of the next section, and the exam', () => {
  const html = `a${asked('A')}b${asked('B')}c${asked('C')}\n<div id="old"></div>\n`;
  const outline = addFolds(html, { name: 'new' }, wording.texts.fold)
    .replace(/<p class="fold-notice".*?data-follows="(\w)">/g, '$1(')
    .replaceAll('</section>', ')')
    .replace(/<\/?fieldset.*?>|\n/g, '');
  assert.equal(outline, 'a?A(b?B(c?))<div id="old"></div>');
  assert.equal(addFolds(html, { name: 'exam', rules: 'a' }, wording.texts.fold), html);
});

test('no lesson has a mistake in its number, its questions or its links', async () => {
  for (const { tag, texts } of editions) {
    const all = await readLessons(tag);
    for (const lesson of all) assert.deepEqual(findMistakes(lesson, all, texts), [], lesson.file);
  }
});

test('an author gets one sentence for each mistake', async () => {
  const text = `[Lesson\n1](a.html), [Lesson\n8](a.html), [9](a.html#b), [Figure 8](a.html), [a](#scene=3), [b](#scene3)

> Why?
>
> - [ ] So. No.
`;
  const all = ['a', 'b'].map((name, at) => ({ name, tag: 'en', file: `lessons/01-${name}.md`, number: at + 1, text }));
  assert.deepEqual(findMistakes(all[1], all, editions[0].texts), [
    '01-a.md has the same number: renumber one of them.',
    'mark the right choice of “Why?” with [x].',
    'the link “Lesson 8” leads to a.html, which is lesson 1.',
    'the link “9” leads to a.html#b, which is lesson 1.',
    'the link to #scene3 is broken: link to a scene as #scene=3.',
  ]);
  await assert.rejects(
    inFileOf(all[0], () => readStory('www', 'elektion')),
    /lessons.01-a.md: Unknown scenario "elektion"/,
  );
});

test('a question becomes plain text', () => {
  const text = `> Is _a_ < \`b\` in
> [lesson 1](a.html)?
>
> - [x] It's "so". One & two.
>   Three.
> - [ ] No. **Four.**
`;
  const choices = [
    { text: `It's "so"`, isRight: true, why: 'One & two. Three.' },
    { text: 'No', isRight: false, why: 'Four.' },
  ];
  assert.deepEqual(plainQuestions(text), [{ text: 'Is a < b in lesson 1?', choices }]);
});

test('a Chinese choice ends at its first full stop, and Chinese words are counted', async () => {
  const text = '> 当选了吗？\n>\n> - [x] 没有。多数派是四台。还差一票。\n';
  assert.deepEqual(plainQuestions(text)[0].choices, [{ text: '没有', isRight: true, why: '多数派是四台。还差一票。' }]);
  const length = await measureLesson('www', { name: '', text: '我们需要选举。n1 已经崩溃。', questions: [] });
  assert.deepEqual([length.words, length.wordsPerSentence], [6, 3]);
});

test('the built page lists the questions of each lesson for lectures, in each language', () => {
  for (const { folder } of editions) {
    const listed = JSON.parse(readFileSync(`dist/${folder}/questions.json`, 'utf8'));
    assert.deepEqual(
      listed.map(({ questions }) => questions.length),
      lessons.map(({ questions }) => questions.length),
    );
    assert.doesNotMatch(JSON.stringify(listed), /<\/|&#?\w+;|[`*_]|\]\(/);
  }
});

test('a term is found across the end of a line', () => {
  assert.match(linkTerms(editions[0], '<p>in joint\nconsensus</p>'), /#joint-consensus"[^>]*>joint consensus<\/a>/);
});

test('a figure names the first scene of a story that has no numbered ones', async () => {
  assert.match(
    (await link('\n<raft-playground scenario="figure_7"></raft-playground>')).html,
    /"figure_7" scene="0a">/,
  );
});

test('the minutes of a lesson follow from what it contains', async () => {
  const text = `## Not counted\n\n${'Three [short words](a.html). '.repeat(100)}\n<raft-playground scenario="task_log_repair">`;
  const length = await measureLesson('www', { name: '', text, questions: ['Why?'], practice: 'a 1 1, b 1 1' });
  assert.deepEqual([length.words, length.wordsPerSentence, length.minutes], [300, 3, 2 + 1 + 3 + 2 * 2]);
});

test('each term has its own name, and a meaning that the figures find, too', () => {
  for (const { glossary } of editions) {
    const terms = Object.values(glossary.terms);
    assert.equal(new Set(terms.map(({ name }) => name)).size, terms.length);
    for (const { meaning, name } of terms) {
      assert.equal(meaningOf(name, { ...ENGLISH, glossary }), meaning);
    }
  }
});

const names = readdirSync('dist/learn', { recursive: true }).filter((name) => name.endsWith('.html'));
const pages = new Map(names.map((name) => [`learn/${name}`, readFileSync(`dist/learn/${name}`, 'utf8')]));

// In the browser, axe checks each kind of element once. These are its rules that the text of a lesson can break.
test('no page skips a level of headings, repeats an id, or has an empty heading, link or button, or a picture without `alt`', () => {
  for (const [name, html] of pages) {
    const levels = [...html.matchAll(/<h(\d)/g)].map(([, level]) => Number(level));
    assert.ok(levels[0] === 1 && levels.slice(1).every((level, at) => level <= levels[at] + 1), name);
    const ids = html.match(/ id="[^"]*"/g);
    assert.equal(new Set(ids).size, ids.length, name);
    assert.equal(/<(h\d|a|button|th|legend)\b[^>]*>\s*<\/\1>|<img(?![^>]* alt=)/.exec(html)?.[0], undefined, name);
  }
});

test('each figure has a name of its own, and on paper its story has its end after the text', async () => {
  for (const { name } of lessons) {
    const html = pages.get(`learn/${name}.html`);
    const figures = figuresOf(html);
    assert.equal(new Set(figures.map((figure) => figure['aria-label'] ?? assert.fail(name))).size, figures.length);
    for (const { scenario } of figures) {
      const { scenes, task } = await readRecording('www', scenario);
      const last = sceneIds(scenes.map((scene) => scene.name)).at(-1);
      assert.ok(task || html.includes(`/${scenario}-${last}.svg" alt=""`), `${name}: ${scenario}`);
    }
    assert.doesNotMatch(html, /<\/fieldset><\/div>\s*<div class="paper ending/, name);
  }
});

test('each card of each lesson has a fold', () => {
  const cards = [...pages.values()].flatMap((html) => html.match(/<p class="question-card".*/g) ?? []);
  assert.ok(cards.length > 0);
  for (const line of cards) assert.match(line, /data-question="([^"]+)".*<section class="fold"[^>]* data-follows="\1/);
});

test('on paper each question of a figure comes once, at its card, beside a picture without verdicts', () => {
  let count = 0;
  for (const [name, html] of pages) {
    const printed = [
      ...html.matchAll(/data-asks="(\w+)">.*?<\/p><div class="paper">.*?pictures\/(\w+)-\1-asked\.svg/g),
    ];
    assert.equal(printed.length, html.split('<fieldset class="question">').length - 1, name);
    for (const [, scene, story] of printed) {
      assert.doesNotMatch(readFileSync(`dist/pictures/${story}-${scene}-asked.svg`, 'utf8'), />(committed|needs \d)/);
    }
    count += printed.length;
  }
  assert.ok(count > 0);
  assert.match(readFileSync('dist/pictures/figure_9-3.svg', 'utf8'), />committed/);
});

test('a lesson that is printed with answers has the author’s reason for each question of a figure once', async () => {
  const kinds = new Set();
  for (const { name, text } of lessons) {
    for (const { scenario } of figuresOf(text).filter((figure) => 'questions' in figure)) {
      for (const { question } of (await readRecording('www', scenario)).scenes) {
        if (!question?.because) continue;
        kinds.add(question.kind);
        const copies = pages.get(`learn/${name}.html`).split(escapeXml(question.because)).length - 1;
        assert.equal(copies, 1, `${name}: ${question.because}`);
      }
    }
  }
  assert.ok(kinds.has('yes-no') && kinds.size > 1);
});

test('each lesson opens on one of its stories, before any text, and stops it where it would give an answer away', async () => {
  for (const { tag, folder } of editions) {
    for (const { name, opener, text } of await readLessons(tag)) {
      const [, top] = /<p class="idea">.*\n(.*)/.exec(pages.get(`${folder}/${name}.html`));
      const [{ scenario, questions, 'data-last': last }] = figuresOf(top);
      // Only a figure that asks a question hides the verdicts of its scene.
      assert.equal(questions, figuresOf(text).find((figure) => figure.scenario === opener).questions, name);
      const { scenes } = await readRecording('www', opener);
      const played = scenes.slice(0, sceneIds(scenes.map((scene) => scene.name)).indexOf(last));
      assert.equal(scenario, opener);
      assert.ok(played.length >= 2 && !played.some(({ question }) => question), name);
      assert.deepEqual(figuresOf(text.split('\n## ')[0]), [], `${name} has a second figure in its introduction`);
    }
  }
  await assert.rejects(openerHtml('www', { opener: 'election', text: '' }), /one of the lesson’s figures/);
});

test('a lesson links to switches that exist, and names a test exactly where it finds the mistake', () => {
  const known = wasm.protocols().flatMap(({ protocol }) => wasm.bugs(protocol).map(({ name }) => name));
  // Each line begins with a mistake that `raft-playground test` finds, and the test that finds it.
  const lines = readFileSync('tests/addons/tester/mistakes.txt', 'utf8').split('\n');
  const rows = lines.map((line) => line.split(/ +/));
  for (const { name, bugs } of lessons) {
    for (const { bug, test: finder } of parseBugs(bugs)) {
      assert.ok(known.includes(bug), bug);
      const finders = rows.filter(([mistake]) => mistake === bug).map(([, finding]) => finding);
      assert.ok(finder ? finders.includes(finder) : finders.length === 0, bug);
      for (const { folder } of editions) assert.ok(pages.get(`${folder}/${name}.html`).includes(`;bug=${bug}"`), bug);
    }
  }
  assert.throws(() => switchesHtml('forget_vot', '../', editions[0]), /Unknown bug "forget_vot"/);
});

test('all links between the pages lead somewhere', () => {
  const isThere = (from, link) => {
    const { pathname, hash } = new URL(link, `http://page/${from}`);
    if (pathname.startsWith('/docs/')) return existsSync(`dist${pathname}`);
    const page = pages.get(pathname.slice(1).replace(/\/$/, '/index.html'));
    // An English lesson in a translated edition has other anchors than its neighbors expect, and the reverse.
    const mayMiss = [page, pages.get(from)].some((html) => html?.includes('class="untranslated"'));
    return page !== undefined && (!hash || mayMiss || page.includes(`id="${decodeURIComponent(hash.slice(1))}"`));
  };
  const links = [...pages].flatMap(([name, html]) =>
    [...html.split('</header>')[1].matchAll(/<a [^>]*href="(?!https:)([^"?]*)[^"]*"/g)].map(([, link]) => [name, link]),
  );
  assert.ok(links.length > lessons.length);
  assert.deepEqual(
    // The page itself comes from index.html.
    links.filter(([name, link]) => !isThere(name, link) && !/^(\.\.\/)+$/.test(link)),
    [],
  );
});

test('the list of lessons leads to each shipped task, in each language', () => {
  const shipped = readdirSync('www/scenarios').flatMap((file) => /^task_\w+/.exec(file) ?? []);
  for (const [name, html] of [...pages].filter(([path]) => path.endsWith('/index.html'))) {
    const reached = [...html.matchAll(/href="([\w-]+\.html)#task"/g)].map(([, lesson]) => {
      const [, section] = pages.get(name.replace('index.html', lesson)).split(' id="task"');
      return figuresOf(section)[0].scenario;
    });
    assert.deepEqual(reached.sort(), shipped.sort(), name);
  }
});
