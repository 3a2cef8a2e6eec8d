// What all pages of a room say, in English.

export const texts = {
  class: 'The cluster of the class',
  stopped: 'This room has ended.',
  saveNow: 'The connection is lost. Save the runs now, and do not reload.',
  lost: 'The connection is lost. Trying again…',
  obstacles: {
    unreachable: 'The room does not answer. Check that you are in the network of the hall; this page keeps trying.',
    noMaster: 'No room runs at this address. Rooms need the command “raft-playground master”.',
    blocked:
      'The room is there, but something blocks its live connection (WebSocket). Switch off your VPN, or try another browser or network. If nobody gets in, tell the lecturer.',
  },
  notSent: 'Nothing was sent, because there is no connection.',
  noReply: 'The connection broke before the reply came, so check whether it has worked.',
  /** For other reasons, the pages show the master's sentence. @type {Record<string, string>} */
  bye: {
    shutdown: 'The server has been shut down. This page goes on when it is back.',
    full: 'The server is full. This page keeps trying.',
    closed: 'The room is full, or closed to newcomers. This page keeps trying.',
    flood: 'That was too much at once. This page goes on in a few seconds.',
    slow: 'The network was too slow. This page catches up in a few seconds.',
    'no-room': 'There is no room with this code: compare it with the one on the projector.',
    version: 'The server has another version now: reload this page.',
    replaced: 'You have opened this room in too many other tabs.',
  },
  home: {
    loading: 'Fetching the runs…',
    none: 'Nothing has run in this room.',
    save: 'Save',
    open: 'Open',
    hint: '“Open” works while this server runs. A saved file opens in any Raft Playground: drop it on the page.',
  },
};
