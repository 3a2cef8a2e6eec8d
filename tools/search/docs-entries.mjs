// What the search finds in the docs: a section for each heading.
import { wordsOf } from '../../www/site/search/words.js';
import { pageOf } from '../manual/manual.mjs';

/** These pages mention nearly everything, but explain it to few readers. */
const FOR_FEW = /\b(CHANGELOG|stored-data|ARCHITECTURE|CONTRIBUTING)[./]/;
const WEIGHTS = { forFew: 0.3, section: 1, introduction: 1.5 };

/**
 * The introduction of a main page says what all of it is about.
 *
 * @param {string} source
 * @param {boolean} isIntroduction
 */
function weightOf(source, isIntroduction) {
  if (FOR_FEW.test(source)) return WEIGHTS.forFew;
  const isMainPage = source.split('/').length <= 2;
  return isIntroduction && isMainPage ? WEIGHTS.introduction : WEIGHTS.section;
}

/**
 * @param {import('../manual/manual.mjs').Manual} manual
 * @returns {import('../../www/site/search/engine.js').Entry[]}
 */
export const docsEntries = ({ pages }) =>
  pages.flatMap(({ source, sections }) =>
    sections.map(({ depth, anchor, heading, lines }) => {
      const isIntroduction = depth === 1;
      const text = lines.join('\n');
      // The first cell of a row is what the row explains, such as an option.
      const firstCells = text.match(/^.*?(?= · )/gm) ?? [];
      const fileName = source.replace(/^.*\/|\.md$/g, '');
      // The section "JSON" explains `--json`.
      const option = `--${heading.toLowerCase()}`;
      const explainsOption = wordsOf(text).includes(option) && !FOR_FEW.test(source);
      return {
        kind: 'docs',
        href: pageOf(source) + (isIntroduction ? '' : `#${anchor}`),
        title: heading,
        context: isIntroduction ? '' : sections[0].heading,
        text,
        topic: isIntroduction ? fileName : undefined,
        keywords: firstCells.join(', '),
        defines: explainsOption ? [option] : undefined,
        weight: weightOf(source, isIntroduction),
        answerWeight: FOR_FEW.test(source) ? WEIGHTS.forFew : undefined,
        english: ['title', 'context', 'text'],
      };
    }),
  );
