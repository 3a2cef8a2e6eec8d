// The search among the shipped stories.

/**
 * `scenes` is the number of scenes; 0 if the scenario is not told in scenes.
 *
 * @typedef {{ name: string, theme: string, title: string, keywords: string, story: string, protocol: string,
 *   scenes?: number }} ListedScenario
 */

/**
 * `protocol` is its title here.
 *
 * @typedef {Omit<ListedScenario, 'name' | 'scenes'>} Searched
 */

/** What a word of the query counts, depending on where it occurs. */
const WEIGHTS = { title: 8, keywords: 4, theme: 2, story: 1 };
/** An extra for a query that is a whole keyword; later keywords get less. */
const WHOLE_KEYWORD = 7;

/**
 * The words of a text in lower case and singular, each after a space: ` stale read`.
 *
 * @param {string} text
 */
const normalize = (text) =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) => ` ${word.replace(/(..[^s])s$/, '$1')}`).join('');

/**
 * How well a scenario matches; 0 if a word of the query is missing.
 *
 * @param {Searched} scenario
 * @param {string} query normalized
 */
function score({ title, keywords, theme, story, protocol }, query) {
  /** @type {[text: string, weight: number][]} */
  const fields = [
    [normalize(title), WEIGHTS.title],
    [normalize(keywords), WEIGHTS.keywords],
    [normalize(`${theme} ${protocol}`), WEIGHTS.theme],
    [normalize(story), WEIGHTS.story],
  ];
  // The last word may be incomplete, so the beginning of a word is enough.
  const weightOf = (/** @type {string} */ words) => fields.find(([text]) => text.includes(words))?.[1] ?? 0;
  const weights = (query.match(/ [^ ]+/g) ?? []).map(weightOf);
  if (weights.includes(0)) return 0;
  const keyword = keywords.split(',').findIndex((each) => normalize(each) === query);
  const extra = keyword < 0 ? 0 : WHOLE_KEYWORD / (1 + keyword);
  return weights.reduce((sum, weight) => sum + weight, weightOf(query) + extra);
}

/**
 * The scenarios that contain every word of the query, best match first. An empty query returns all, in their order.
 *
 * @template {Searched} Scenario
 * @param {readonly Scenario[]} scenarios
 * @param {string} query
 * @returns {Scenario[]}
 */
export function searchScenarios(scenarios, query) {
  const wanted = normalize(query);
  if (wanted === '') return [...scenarios];
  return scenarios
    .map((scenario) => ({ scenario, points: score(scenario, wanted) }))
    .filter(({ points }) => points > 0)
    .sort((one, other) => other.points - one.points)
    .map(({ scenario }) => scenario);
}
