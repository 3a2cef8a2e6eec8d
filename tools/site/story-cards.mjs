// The stories that have a card with a picture. Their words are in www/site/pages/texts.js.
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { picture } from './overview-parts.mjs';

/** @typedef {keyof import('./overview-parts.mjs').Edition['words']['cards']} CardName */

/**
 * The moment that tells most about each, in the order of the page.
 *
 * @type {Record<CardName, import('./thumbnail.mjs').Moment>}
 */
export const CARDS = {
  election: { scene: '3' },
  replication: { scene: '4' },
  leader_crash: { scene: '4' },
  partition: { scene: '6' },
  split_vote: { scene: '2' },
  no_quorum: { scene: '5' },
  log_repair: { scene: '3' },
  figure_8_overwritten: { scene: '8' },
  any_log_wins: { scene: '5' },
  stale_read: { scene: '4' },
  install_snapshot: { scene: '0f' },
  joint_election: { scene: '0f' },
};

/**
 * @param {import('./overview-parts.mjs').Edition} edition
 * @param {CardName[]} names
 * @param {{ isNumbered?: boolean }} [list]
 */
export async function storyCards(edition, names, { isNumbered = false } = {}) {
  const { words, stories, link } = edition;
  const card = async (/** @type {CardName} */ name, /** @type {number} */ index) => {
    const title = escapeXml(words.cards[name].title);
    const line = escapeXml(words.cards[name].line);
    const { scenes = 0 } = stories.find((story) => story.name === name) ?? {};
    const number = isNumbered ? `${index + 1}. ` : '';
    return `<li><a href="${link(`story=${name}`)}"><div class="frame">${await picture(edition, name, CARDS[name])}</div>
<b>${number}${title}</b> <small>${words.scenes({ count: scenes })}</small> <span>${line}</span></a></li>`;
  };
  const tag = isNumbered ? 'ol' : 'ul';
  return `<${tag} class="cards">${(await Promise.all(names.map(card))).join('\n')}</${tag}>`;
}

/**
 * The key of the heading for each theme in scenarios/list.toml. Themes with the same heading are one.
 *
 * @type {Record<string, keyof import('./overview-parts.mjs').Edition['words']['themes'] | undefined>}
 */
const THEMES = {
  'Why consensus': 'consensus',
  Elections: 'elections',
  'More on elections': 'elections',
  Replication: 'replication',
  'More on replication': 'replication',
  'Partitions and availability': 'partitions',
  Safety: 'safety',
  'Clients and reads': 'clients',
  'More on clients and reads': 'clients',
  Snapshots: 'disks',
  'More on disks and snapshots': 'disks',
  'Membership changes': 'members',
  'More on membership changes': 'members',
  'Multi-Paxos': 'paxos',
  'Other protocols': 'others',
  'Key-value store': 'store',
};

/**
 * @param {import('./overview-parts.mjs').Edition['words']} words
 * @param {string} theme
 */
export function themeTitle(words, theme) {
  const key = THEMES[theme];
  return key ? words.themes[key] : theme;
}
