// The translations of sentences that the built-in stories and lectures no longer use.
//
// A saved file, a link or a room has its own copy of a story, which keeps its wording in later releases. Few readers
// open such a copy, so the others load only a checksum of each former sentence, by which we recognize one.

/**
 * Cuts a text at its quotation marks and escapes. A sentence then yields the same pieces in a script, in TOML and in
 * JSON, however deeply these are nested.
 *
 * @param {string} text
 */
const splitAtQuotes = (text) => text.split(/["\\]/);

/**
 * 32-bit FNV-1a. A collision only costs a needless download.
 *
 * @param {string} text
 */
function checksumOf(text) {
  let checksum = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) checksum = Math.imul(checksum ^ text.charCodeAt(at), 0x01000193);
  return checksum >>> 0;
}

/**
 * The checksum by which `FormerSentences` recognizes this sentence in a document.
 *
 * @param {string} sentence
 */
export function sentenceChecksum(sentence) {
  const [longest] = splitAtQuotes(JSON.stringify(sentence)).sort((one, other) => other.length - one.length);
  return checksumOf(longest);
}

export class FormerSentences {
  #checksums;
  #importTranslations;
  /** @type {Map<string, string> | undefined} */
  #translations;

  /**
   * @param {number[]} checksums from `sentenceChecksum`
   * @param {() => Promise<{ sentences: Record<string, string> }>} importTranslations
   */
  constructor(checksums, importTranslations) {
    this.#checksums = new Set(checksums);
    this.#importTranslations = importTranslations;
  }

  /**
   * Whether `load` would bring a translation for this document.
   *
   * @param {string} document a scenario file or JSON
   */
  isMissingFor(document) {
    if (this.#translations) return false;
    return splitAtQuotes(document).some((piece) => this.#checksums.has(checksumOf(piece)));
  }

  async load() {
    const { sentences } = await this.#importTranslations();
    this.#translations = new Map(Object.entries(sentences));
  }

  /** @param {string} english */
  get(english) {
    return this.#translations?.get(english);
  }
}
