// How a module declares a catalog: a set of messages with one PO file per language in www/locales/.
//
// Such a module is named `texts.js` or `texts/NAME.js`, and exports only catalogs. The build replaces it with compiled
// code, and Node compiles it on demand. Both are in tools/translations/.

/** An array is printed as a list, and its length is available as `NAME_count`. */
export type Value = string | number | boolean | undefined | readonly (string | number)[];
export type Values = Record<string, Value>;

/** ICU messages by key. A comment above a key becomes a note for translators. */
export type Messages = { readonly [key: string]: string | Messages };

type Not<Flag> = Flag extends true ? false : true;

/** Each closing brace leads from a text into an argument, or the other way around. */
type IsTextAfter<Source, IsText> = Source extends `${string}}${infer Rest}` ? IsTextAfter<Rest, Not<IsText>> : IsText;

type Before<Source, End extends string> = Source extends `${infer Start}${End}${string}` ? Start : Source;

type Placeholders<Source, IsText = true, Found = never> = Source extends `${infer Start}{${infer Rest}`
  ? IsTextAfter<Start, IsText> extends true
    ? Placeholders<Rest, false, Found | Before<Before<Before<Rest, '}'>, ','>, '_count'>>
    : Placeholders<Rest, true, Found>
  : Found;

/** A message with placeholders is a function that needs a value for each, and any other message is a string. */
export type Texts<Source> = Source extends `${string}{${string}`
  ? (values: Record<Placeholders<Source> & string, Value> & Values) => string
  : Source extends string
    ? string
    : { -readonly [Key in keyof Source]: Texts<Source[Key]> };

/** Returns the messages by language tag. Those without a current translation are English. */
export function defineMessages<const Source extends Messages>(
  catalog: string,
  english: Source,
): (tag: string) => Texts<Source>;

/**
 * The same for English that lives in Rust, where tools/translations/extractors/CATALOG.mjs finds it. Only the current
 * translations are there, so the caller falls back to the English that came with the data.
 */
export function defineExtracted(
  catalog: string,
): (tag: string) => Record<string, ((values?: Values) => string) | undefined>;
