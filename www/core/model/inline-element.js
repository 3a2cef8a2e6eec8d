/**
 * The HTML for a figure with its own scenario, in a form that a page's tools leave alone. Formatters and Vue keep the
 * lines of a <pre>, whereas Vue removes a <script>. Markdown passes a <div> through, up to the first blank line.
 *
 * @param {string} scenario
 * @param {{ scene?: string, hasQuestions?: boolean, lang?: string }} [options]
 */
export function inlineElement(scenario, { scene, hasQuestions, lang } = {}) {
  const toEntity = (/** @type {string} */ character) => `&#${character.charCodeAt(0)};`;
  // Template engines would evaluate what is between braces.
  const escaped = scenario.trim().replace(/[&<{}]/g, toEntity);
  const withoutBlankLines = escaped.replace(/\r?\n(?=\s*\n)/g, toEntity('\n'));
  const attributes = [scene && `scene="${scene}"`, hasQuestions && 'questions', lang && `lang="${lang}"`];
  const tag = ['raft-playground', ...attributes].filter(Boolean).join(' ');
  return `<div><${tag}><pre hidden>\n${withoutBlankLines}\n</pre></raft-playground></div>`;
}
