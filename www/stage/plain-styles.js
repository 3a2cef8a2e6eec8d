// Works out what a style sheet gives to the elements of a picture, so that a file can have it in attributes. Most
// programs that draw SVG, such as librsvg, know no variables and would paint everything black.

/** @typedef {{ tag: string, classes: string[] }} Step a part of a selector, or an element */
/** @typedef {{ steps: Step[], declarations: string[][] }} Rule */

const AT_RULE = /@[^{}]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g;
/** A variable, with a fallback in which there is no other one. */
const VARIABLE = /var\((--[\w-]+)(?:,([^()]*))?\)/;

/**
 * @param {string} text such as `path.crown.seeking` or `path crown seeking`
 * @returns {Step}
 */
function parseStep(text) {
  const [tag, ...classes] = text.split(/[. ]/);
  return { tag, classes };
}

/** @param {Rule} rule */
const specificity = ({ steps }) =>
  steps.reduce((sum, { tag, classes }) => sum + 100 * classes.length + (tag ? 1 : 0), 0);

/**
 * @param {string} css without nesting
 * @returns {Rule[]} those that win come last
 */
function parseRules(css) {
  const plain = css.replace(AT_RULE, '').replace(/:is\(\.stage, ?\.stage-marks\)/g, '.stage');
  const rules = [...plain.matchAll(/([^{}]+)\{([^{}]*)\}/g)].flatMap(([, selectors, body]) => {
    const declarations = [...body.matchAll(/([\w-]+):([^;]*)/g)].map(([, name, value]) => [name, value.trim()]);
    return selectors.split(',').map((selector) => ({ steps: selector.trim().split(' ').map(parseStep), declarations }));
  });
  return rules.sort((a, b) => specificity(a) - specificity(b));
}

/**
 * @param {Step[]} steps of a selector
 * @param {Step[]} path from the root to an element
 */
function matches(steps, path) {
  let at = steps.length - 1;
  for (const [distance, { tag, classes }] of [...path].reverse().entries()) {
    const step = steps[at];
    if ((!step.tag || step.tag === tag) && step.classes.every((name) => classes.includes(name))) at -= 1;
    else if (distance === 0) return false;
    if (at < 0) return true;
  }
  return false;
}

/**
 * @param {string} value
 * @param {Record<string, string>} variables
 * @returns {string}
 */
function resolve(value, variables) {
  const resolved = value.replace(VARIABLE, (_, name, fallback = '') =>
    (variables[name] ?? 'initial') === 'initial' ? fallback : variables[name],
  );
  return resolved === value ? value.trim() : resolve(resolved, variables);
}

/**
 * @param {string} css the text of styles/picture-file.css, as the build writes it
 * @returns {(path: string[]) => Record<string, string>} the attributes of the last element in a path such as
 *   `['svg playground', 'g stage', 'rect sky']`
 */
export function plainStyles(css) {
  const rules = parseRules(css);
  return (path) => {
    const elements = path.map(parseStep);
    /** @type {Record<string, string>} */
    const variables = {};
    /** @type {Record<string, string>} */
    let attributes = {};
    for (let depth = 1; depth <= elements.length; depth += 1) {
      const matching = rules.filter(({ steps }) => matches(steps, elements.slice(0, depth)));
      const declared = Object.entries(Object.fromEntries(matching.flatMap(({ declarations }) => declarations)));
      attributes = {};
      for (const [name, value] of declared)
        (name.startsWith('--') ? variables : attributes)[name] = resolve(value, variables);
    }
    return attributes;
  };
}
