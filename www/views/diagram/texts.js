// What the space-time diagram says.

import { defineMessages } from '#messages';

export const diagramTexts = defineMessages('diagram', {
  title: 'Space-time diagram',
  close: 'Close the diagram',
  hint: 'Click an arrow or an event to highlight its causes.',
  /** For screen readers. */
  figure: 'Space-time diagram. Left and right go from event to event, and up goes to where a message was sent.',
  /** {step} is the description of the selected step, with its final punctuation. */
  selected: '{step} Its causal past is highlighted.',
  heartbeats: 'Heartbeats',
  zoomOut: 'Zoom out',
  zoomIn: 'Zoom in',
  save: 'Save SVG',
  crashed: 'crashed',
  paused: 'paused',
  committed: 'committed',
  /** {word} is the protocol's word, such as "term". */
  epoch: '{word} {number}',
  /** {timer} is the translated name of a timer, and isElection is true for the election timer. */
  timeout: '{isElection, select, true {election timeout} other {{timer} timeout}}',
  /** Under several steps that happen at the same time. */
  allAt: 'all at {time}',
  /** The description of a step. */
  step: {
    whole: '{time}: {sentences}',
    receives: '{who} receives {kind} from {from}.',
    receivesRequest: '{who} receives “{label}” from {from}.',
    writes: '{who} finishes a write to its disk.',
    first: 'The run starts.',
    other: 'Event {number}.',
  },
  /** The label of a line across all lanes, by the kind of its event. */
  events: {
    partitioned: 'partition',
    isolated: 'server isolated',
    'links-cut': 'links cut',
    'links-healed': 'links healed',
    finding: 'finding',
    violation: 'guarantee broken',
    other: 'settings change',
  },
});
