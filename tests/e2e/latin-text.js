// Finds the Latin words on a page whose language has none, and says which of them are there on purpose.

/** Elements whose content is never translated. */
const VERBATIM = [
  'script, style',
  // Script syntax, source code, keys, and what the user types.
  'code, kbd, textarea',
  // The formulas below the rules of Figure 2.
  '.rule-values > :not(.rule-state)',
  // The time of day, in the browser's own format.
  '.presenter-clock > span',
  // Without scripts, the page can't find out the reader's language.
  '.no-scripts',
];

/** The only parts that may say `lang="en"`. Otherwise one such attribute could hide a whole view. */
const MARKED_ENGLISH = [
  // The name of the language.
  'a[hreflang=en], .language-dialog button',
  // Titles, summaries and questions of lessons, which are Markdown files. The pseudo-language has none.
  '.lessons li > *, .frame > b, .frame li, .offers b, .lecture-question optgroup',
];

const ALLOWED = [
  // Addresses and file names.
  /\bhttp:\S+|[\w.-]+\.(svg|png|toml|edn)\b/g,
  // Names of products, papers and licenses.
  /\b(Raft Playground|Paxos Made Simple|Raft|(Multi-)?Paxos|MIT|Apache)\b/g,
  // The papers' names of variables and messages.
  /\b(currentTerm|votedFor|(commit|next|match)Index|lastApplied)\b/g,
  /\b(AppendEntries|RequestVote|InstallSnapshot)(Reply)?\b|\b(Prepare|Leads|Decision|Writes)\b/g,
  // Steps of a script, which name a branch or an undo, and a request as the user types it.
  /\b(crash|restart) n\d\b|\bdelete [a-z]\b/g,
  // Servers, clients, the values that random clients write, and the answer to a write.
  /\b([nc]\d+|val(_\d*)?|OK)\b/g,
  // A unit, and single letters: the unit s, a key of the store or the keyboard, or a choice.
  /(?<![a-z])(ms|[a-z])(?![a-z])/gi,
];

/** Runs in the page. Hidden text counts too, because a click or a printer can show it. */
function collectTexts({ verbatim, markedEnglish }) {
  const ATTRIBUTES = [
    'aria-label',
    'aria-description',
    'aria-roledescription',
    'aria-valuetext',
    'title',
    'placeholder',
    'alt',
    'label',
  ];
  const found = [];
  const visit = (element, around) => {
    const place = element.classList.length > 0 ? `${element.localName}.${element.classList[0]}` : around;
    if (element.getAttribute('lang') === 'en' && element.matches(markedEnglish)) return;

    for (const name of ATTRIBUTES) found.push({ text: element.getAttribute(name) ?? '', place: `${place}[${name}]` });
    if (element.matches(verbatim)) return;
    for (const side of ['::before', '::after']) {
      const [, text = ''] = /^"(.*?)"/.exec(getComputedStyle(element, side).content) ?? [];
      found.push({ text, place: place + side });
    }
    for (const child of [...element.childNodes, ...(element.shadowRoot?.childNodes ?? [])]) {
      if (child instanceof Element) visit(child, place);
      else if (child instanceof Text) found.push({ text: child.data, place });
    }
  };
  visit(document.documentElement, 'html');
  return found.filter(({ text }) => /[a-z]/i.test(text));
}

/**
 * @param {RegExp[]} alsoAllowed on this page
 * @returns {Promise<string[]>} a line for each text with Latin words that are not allowed
 */
export async function findLatinText(page, alsoAllowed = []) {
  const allowed = [...alsoAllowed, ...ALLOWED];
  const texts = await page.evaluate(collectTexts, { verbatim: VERBATIM.join(), markedEnglish: MARKED_ENGLISH.join() });
  return texts.flatMap(({ text, place }) => {
    const words = allowed.reduce((rest, pattern) => rest.replace(pattern, ' '), text).match(/[a-z]+/gi);
    return words ? [`${[...new Set(words)].join(' ')} | ${place} | ${text.trim().replace(/\s+/g, ' ')}`] : [];
  });
}
