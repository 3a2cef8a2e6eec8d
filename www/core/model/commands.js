// How the page writes a command of the store: `x=1`, `x=?` and `delete x`.

/** @typedef {import('./types.js').LabelContent} LabelContent */

/**
 * @param {LabelContent | undefined} content of a slot, a message or a request
 * @returns {string | undefined} undefined if it is no command that a client can send
 */
export function commandLabel(content) {
  switch (content?.type) {
    case 'put':
      return `${content.key}=${content.value}`;
    case 'get':
      return `${content.key}=?`;
    case 'delete':
      return `delete ${content.key}`;
    default:
      return undefined;
  }
}

/**
 * The text of a slot or a request, with a command written as above.
 *
 * @param {{ text: string, content?: LabelContent }} item
 */
export const contentText = ({ text, content }) => commandLabel(content) ?? text;

/**
 * The key that a request reads or writes.
 *
 * @param {{ content?: LabelContent }} request
 */
export const keyOf = ({ content }) => (content && 'key' in content ? content.key : undefined);

/**
 * Like `commandLabel`, for a command in the syntax of scripts, as sentences quote it: `put x 1`, `get x by lease`.
 * Other texts stay as they are.
 *
 * @param {string} text
 */
export function commandText(text) {
  const put = /^put (\S+) (\S+)$/.exec(text);
  if (put) return `${commandLabel({ type: 'put', key: put[1], value: put[2] })}`;
  const get = /^get (\S+)( by \w+)?$/.exec(text);
  if (get) return `${commandLabel({ type: 'get', key: get[1] })}${get[2] ?? ''}`;
  return text;
}
