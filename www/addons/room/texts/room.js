// What all pages of a room say.

import { defineMessages } from '#messages';

export const roomTexts = defineMessages('room', {
  /** The cluster that all students share, outside the parts of a lecture. */
  class: 'The cluster of the class',
  stopped: 'This room has ended.',
  saveNow: 'The connection was lost. Save the runs now, and do not reload.',
  lost: 'The connection was lost. Reconnecting…',
  obstacles: {
    unreachable: 'The room is not responding. Check that you are on the classroom network. This page will keep trying.',
    noRoomServer: 'There is no room server at this URL. Start one with “raft-playground master”.',
    blocked:
      'The room is reachable, but something is blocking its live connection (WebSocket). Turn off your VPN, or try another browser or network. If nobody can join, tell the lecturer.',
  },
  notSent: 'Nothing was sent, because there is no connection.',
  noReply: 'The connection dropped before the server replied. Check whether your action took effect.',
  /** Why the room server has ended the connection. */
  bye: {
    shutdown: 'The server has been shut down. This page will reconnect when it is back.',
    full: 'The server is full. This page will keep trying.',
    closed: 'The room is full, or closed to newcomers. This page will keep trying.',
    flood: 'You sent too many requests. This page will reconnect in a few seconds.',
    slow: 'The network was too slow. This page will catch up in a few seconds.',
    'no-room': 'There is no room with this code. Check the code on the projector.',
    version: 'The server is now running a different version. Reload this page.',
    replaced: 'You have opened this room in too many other tabs.',
  },
  /** The list of runs that students can take home. */
  home: {
    loading: 'Fetching the runs…',
    none: 'Nothing has run in this room.',
    save: 'Save',
    open: 'Open',
    hint: '“Open” works while this server runs. A saved file opens in any Raft Playground: drop it on the page.',
  },
});
