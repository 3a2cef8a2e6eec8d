// Works out what a style sheet gives to the elements of a picture, so that a file can have it in attributes. Most
// programs that draw SVG, such as librsvg, know no variables and would paint everything black.

/** @typedef {{ tag: string, classes: string[] }} Compound a compound selector such as `path.crown`, or an element */
/** @typedef {{ compounds: Compound[], declarations: Record<string, string> }} Rule */

/** A block such as `@media (…) { … }`. A file's attributes can have only the unconditional styles. */
const AT_RULE = /@[^{}]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g;
/** A variable, with a fallback in which there is no other one. */
const VARIABLE = /var\((--[\w-]+)(?:,([^()]*))?\)/;

/**
 * @param {string} text such as `path.crown.seeking` or `path crown seeking`
 * @returns {Compound}
 */
function parseCompound(text) {
  const [tag, ...classes] = text.split(/[. ]/);
  return { tag, classes };
}

/**
 * As in CSS, one class outweighs any number of tags.
 *
 * @param {Rule} rule
 */
const specificity = ({ compounds }) =>
  compounds.reduce((sum, { tag, classes }) => sum + 100 * classes.length + (tag ? 1 : 0), 0);

/**
 * Parses a style sheet into one rule for each selector, and drops its at-rules.
 *
 * @param {string} css without nesting
 * @returns {Rule[]} those that win come last
 */
function parseRules(css) {
  // A file has no `.stage-marks`, and `matches` does not know `:is`.
  const plain = css.replace(AT_RULE, '').replace(/:is\(\.stage, ?\.stage-marks\)/g, '.stage');
  /** @type {Rule[]} */
  const rules = [];
  for (const [, selectors, body] of plain.matchAll(/([^{}]+)\{([^{}]*)\}/g)) {
    /** @type {Record<string, string>} */
    const declarations = {};
    for (const [, name, value] of body.matchAll(/([\w-]+):([^;]*)/g)) declarations[name] = value.trim();
    for (const selector of selectors.split(',')) {
      rules.push({ compounds: selector.trim().split(' ').map(parseCompound), declarations });
    }
  }
  // The sort is stable, so the later of two equally specific rules wins.
  return rules.sort((a, b) => specificity(a) - specificity(b));
}

/**
 * @param {Compound} compound of a selector
 * @param {Compound} element
 */
const matchesElement = ({ tag, classes }, element) =>
  (!tag || tag === element.tag) && classes.every((name) => element.classes.includes(name));

/**
 * Whether a selector with descendant combinators selects the last element of a path.
 *
 * @param {Compound[]} compounds of a selector
 * @param {Compound[]} path from the root to an element
 */
function matches(compounds, path) {
  // The last compound must match the element itself, and the others any of its ancestors, in order.
  if (!matchesElement(compounds[compounds.length - 1], path[path.length - 1])) return false;
  let next = compounds.length - 2;
  for (let i = path.length - 2; i >= 0 && next >= 0; i--) {
    if (matchesElement(compounds[next], path[i])) next -= 1;
  }
  return next < 0;
}

/**
 * Replaces each `var(…)` in a value, from the innermost outward. As in CSS, the value `initial` unsets a variable.
 *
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
 * Applies the cascade along a path of elements, and resolves the variables in the properties of the last one.
 *
 * @param {Rule[]} rules
 * @param {Compound[]} elements from the root
 * @returns {Record<string, string>} the attributes of the last element
 */
function findAttributes(rules, elements) {
  /** @type {Record<string, string>} */
  const variables = {};
  /** @type {Record<string, string>} */
  let attributes = {};
  // Variables are inherited from all ancestors. Of the other properties only the element's own are kept, since SVG
  // inherits attributes by itself.
  for (let depth = 1; depth <= elements.length; depth += 1) {
    const matching = rules.filter(({ compounds }) => matches(compounds, elements.slice(0, depth)));
    /** @type {Record<string, string>} */
    const declared = Object.assign({}, ...matching.map(({ declarations }) => declarations));
    attributes = {};
    for (const [name, value] of Object.entries(declared)) {
      if (name.startsWith('--')) variables[name] = resolve(value, variables);
      else attributes[name] = resolve(value, variables);
    }
  }
  return attributes;
}

/**
 * The build draws hundreds of pictures with one style sheet, and most of their elements look alike.
 *
 * @type {Map<string, { rules: Rule[], byPath: Map<string, Record<string, string>> }>}
 */
const knownSheets = new Map();

/**
 * Parses a style sheet once, and returns a function that looks up an element's styles as attributes, with a cache.
 *
 * @param {string} css the text of core/styles/picture-file.css, as the build writes it
 * @returns {(path: string[]) => Readonly<Record<string, string>>} the attributes of the last element in a path such as
 *   `['svg playground', 'g stage', 'rect sky']`
 */
export function plainStyles(css) {
  const sheet = knownSheets.get(css) ?? { rules: parseRules(css), byPath: new Map() };
  knownSheets.set(css, sheet);

  return (path) => {
    const key = path.join('/');
    const attributes = sheet.byPath.get(key) ?? findAttributes(sheet.rules, path.map(parseCompound));
    sheet.byPath.set(key, attributes);
    return attributes;
  };
}
