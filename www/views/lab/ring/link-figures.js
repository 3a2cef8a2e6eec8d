// The figures between nodes: links, cuts, partitions, and the sets of members during a change.

import { linkDifferences, linkLabel, thingKey } from '../../../core/model/labels.js';
import { jointMembers } from '../../../core/model/membership.js';
import { listCuts } from '../../../core/model/partitions.js';
import { joinItems, joinNames } from '../../../core/model/punctuation.js';
import { ringTexts } from '../texts/ring.js';
import { FONT_SIZE, drawCut, drawText } from './figures.js';
import { RIM_WIDTH, curveBetween, outlinePath, ringCenter, round, routeBetween } from './geometry.js';

/** @typedef {import('../../../core/model/types.js').View} View */
/** @typedef {import('../../../core/model/labels.js').Thing} Thing */
/** @typedef {import('./figures.js').ElementSpec} ElementSpec */
/** @typedef {import('./geometry.js').Layout} Layout */
/** @typedef {import('./scene.js').Figure} Figure */

/**
 * @param {string[]} ids
 * @param {number} number
 * @param {Layout} layout
 * @param {string} tag
 * @returns {Figure}
 */
export function partitionFigure(ids, number, layout, tag) {
  const discs = ids.flatMap((id) => layout.nodes.get(id) ?? []);
  const path = outlinePath(discs, round(layout.radius + RIM_WIDTH + (layout.isDense ? 10 : 28)));
  return {
    key: `partition ${ids[0]}`,
    classes: `partition partition-${number % 4}`,
    label: ringTexts(tag).partition({ servers: joinNames(ids, tag), count: ids.length }),
    x: 0,
    y: 0,
    draw: () => [['path', { d: path }]],
    content: path,
  };
}

/**
 * During a change of members: an outline around the old and the new members, and a legend with the majorities.
 *
 * @param {View} view
 * @param {Layout} layout
 * @param {string} tag
 * @returns {Figure[]}
 */
export function memberSetFigures(view, layout, tag) {
  const texts = ringTexts(tag);
  const joint = jointMembers(view);
  if (!joint) return [];
  const outlines = /** @type {const} */ (['before', 'after']).map((when, i) => {
    const { voters: ids, needed } = joint[when];
    // One outline is wider, so that both are visible around the same nodes.
    const padding = round(layout.radius + RIM_WIDTH + (layout.isDense ? 5 : 12) + 9 * i);
    const path = outlinePath(
      ids.flatMap((id) => layout.nodes.get(id) ?? []),
      padding,
    );
    return {
      key: `member-set ${when}`,
      classes: `member-set ${when}`,
      label: texts.members[when]({ needed, servers: ids.join(' ') }),
      x: 0,
      y: 0,
      draw: () => /** @type {ElementSpec[]} */ ([['path', { d: path }]]),
      content: path,
    };
  });
  const { x, y } = ringCenter(layout.viewport);
  const counts = [joint.before, joint.after].map(({ voters, needed }) =>
    texts.count({ count: needed, total: voters.length }),
  );
  const isNarrow = layout.viewport.name === 'narrow';
  const legend = {
    key: 'member-set-legend',
    classes: 'member-set-legend',
    label: texts.members.label({ before: counts[0], after: counts[1] }),
    x,
    y,
    draw: () => drawMemberSetLegend(counts, isNarrow, tag),
    content: `${isNarrow} ${counts.join()}`,
  };
  return [...outlines, legend];
}

/**
 * @param {string[]} counts
 * @param {boolean} isNarrow
 * @param {string} tag
 * @returns {ElementSpec[]}
 */
function drawMemberSetLegend(counts, isNarrow, tag) {
  const { members } = ringTexts(tag);
  const left = isNarrow ? -60 : -95;
  const top = isNarrow ? -32 : -60;
  const height = isNarrow ? 72 : 100;
  const texts = isNarrow ? counts : [members.old({ count: counts[0] }), members.new({ count: counts[1] })];
  /** @type {ElementSpec[]} */
  const parts = [['rect', { class: 'legend-plate', x: left - 13, y: top, width: -2 * left + 26, height, rx: 12 }]];
  if (!isNarrow) parts.push(drawText('legend-text', members.both, 0, -34, FONT_SIZE.body, 260));
  texts.forEach((text, i) => {
    parts.push(['path', { class: `legend-line ${i ? 'after' : 'before'}`, d: `M${left} ${32 * i - 10}h50` }]);
    parts.push(drawText('legend-text left', text, left + 60, 32 * i - 3, FONT_SIZE.body, 220));
  });
  return parts;
}

/**
 * @param {string[]} ids
 * @param {Set<string>} cuts
 * @param {string[][]} partitions
 * @param {Layout} layout
 * @param {string} tag
 * @returns {Figure[]}
 */
export function cutFigures(ids, cuts, partitions, layout, tag) {
  const { cutBothWays, cutOneWay } = ringTexts(tag);
  const partitionOf = new Map(partitions.flatMap((members, i) => members.map((id) => [id, i])));
  const center = ringCenter(layout.viewport);
  return listCuts(ids, cuts).flatMap(({ from, to, isBothWays }) => {
    const a = layout.nodes.get(from);
    const b = layout.nodes.get(to);
    if (!a || !b) return [];
    // The shaded partitions already show these cuts.
    const isBetween = partitionOf.get(from) !== partitionOf.get(to);
    const { path, middle, angle } = curveBetween(a, b, isBetween ? 0 : 26, center);
    const transform = `translate(${middle.x} ${middle.y}) rotate(${angle})`;
    return {
      key: `cut ${from} ${to}`,
      classes: `cut${isBetween ? ' between' : ''}`,
      label: isBothWays ? cutBothWays({ from, to }) : cutOneWay({ from, to }),
      x: 0,
      y: 0,
      draw: () => [
        /** @type {ElementSpec} */ (['path', { class: 'cut-line', d: path }]),
        ...drawCut(isBothWays, !isBetween).map(
          ([element, attributes]) => /** @type {ElementSpec} */ ([element, { ...attributes, transform }]),
        ),
      ],
      content: `${path} ${isBothWays} ${isBetween}`,
    };
  });
}

/**
 * @param {View} view
 * @param {string[]} ids
 * @param {Set<string>} cuts
 * @param {Layout} layout
 * @param {string | undefined} selected
 * @param {string} tag
 * @returns {Figure[]}
 */
export function linkFigures(view, ids, cuts, layout, selected, tag) {
  const differences = new Map(
    view.links
      .filter((link) => !link.cut)
      .map((link) => [`${link.from} ${link.to}`, linkDifferences(link, view.network, tag)]),
  );
  const center = ringCenter(layout.viewport);
  const pairs = ids.flatMap((from, i) => ids.slice(i + 1).map((to) => ({ from, to })));
  return pairs.map(({ from, to }) => {
    const thing = /** @type {Thing} */ ({ kind: 'link', from, to });
    const a = layout.nodes.get(from) ?? { x: 0, y: 0, r: 0 };
    const b = layout.nodes.get(to) ?? { x: 0, y: 0, r: 0 };
    const route = routeBetween(a, b, 0);
    const ends = { x1: round(route.from.x), y1: round(route.from.y), x2: round(route.to.x), y2: round(route.to.y) };
    const there = differences.get(`${from} ${to}`) ?? '';
    const back = differences.get(`${to} ${from}`) ?? '';
    const directions = [there && `${from}→${to} ${there}`, back && `${to}→${from} ${back}`];
    const text = there === back ? there : joinItems(directions.filter(Boolean), tag);
    const isUnusual = text && !cuts.has(`${from}->${to}`);
    return {
      key: thingKey(thing),
      thing,
      classes: `link${isUnusual ? ' unusual' : ''}${selected === thingKey(thing) ? ' selected' : ''}`,
      label: linkLabel(from, to, view, tag),
      x: 0,
      y: 0,
      draw: () => {
        /** @type {ElementSpec[]} */
        const parts = [
          ['line', { class: 'hit-area', ...ends }],
          ['line', { class: 'line', ...ends }],
        ];
        // Next to the line, so that messages do not cover it.
        const { middle } = curveBetween(a, b, -32, center);
        if (text) parts.push(drawText('link-text', text, middle.x, middle.y, FONT_SIZE.small, 260));
        return parts;
      },
      content: `${text} ${Object.values(ends).join(' ')}`,
    };
  });
}
