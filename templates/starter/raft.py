"""A start for your own Raft. It exchanges messages and has a timer, but contains no Raft.

Test it with: raft-playground test -- python3 raft.py

Each line of standard input and output is one message, so print everything else to standard error.
All methods run in one thread, and need no locks.

The messages to write, with the fields by which the tester recognizes them:

    request_vote     term, last_log_index, last_log_term
      its reply      term, vote_granted
    append_entries   term, prev_log_index, prev_log_term, entries, leader_commit
      its reply      term, success

Each of the entries is an object with a term and whatever else you need. You may add other fields to all messages.
With --crashes, keep the term, the vote and the log in a file in the working folder, and read it in on_init.
"""

from __future__ import annotations

import json
import queue
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

Body = dict[str, Any]
Message = dict[str, Any]  # src, dest and body

TICK_SECONDS = 0.01

# The codes of errors.
NOT_SUPPORTED = 10
NOT_LEADER = 11
NO_SUCH_KEY = 20


class Node:
    def __init__(self) -> None:
        self.id = ""
        self.peers: list[str] = []  # the other nodes
        # The IDs begin at the time of the start, so that a late reply to a call before a crash fits no later call.
        self.last_msg_id = time.time_ns() // 1000
        self.callbacks: dict[int, Callable[[Body], None]] = {}

    # ------------------------------------------------------------------ your Raft

    def on_init(self) -> None:
        """Runs once after each start, when id and peers are known."""

    def on_tick(self) -> None:
        """Runs every TICK_SECONDS. Compare time.monotonic() with your deadlines for elections and heartbeats."""

    def on_request_vote(self, request: Message) -> None:
        """Answer with self.reply(request, {"type": "request_vote_ok", "term": ..., "vote_granted": ...})."""

    def on_append_entries(self, request: Message) -> None:
        """Answer with self.reply(request, {"type": "append_entries_ok", "term": ..., "success": ...})."""

    def on_client(self, request: Message) -> None:
        """Gets {"type": "write", "key": ..., "value": ...} and {"type": "read", "key": ...}.

        A leader appends the request to its log. Once it has applied the entry, it replies {"type": "write_ok"},
        {"type": "read_ok", "value": ...} or the error NO_SUCH_KEY.
        """
        self.reply(request, {"type": "error", "code": NOT_LEADER})

    # ------------------------------------------------------------------ messages

    def send(self, dest: str, body: Body) -> None:
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def reply(self, request: Message, body: Body) -> None:
        self.send(request["src"], {**body, "in_reply_to": request["body"]["msg_id"]})

    def call(self, dest: str, body: Body, on_reply: Callable[[Body], None]) -> None:
        """Sends a request. on_reply gets the body of the reply, at most once: late, or never if it is lost."""
        self.last_msg_id += 1
        self.callbacks[self.last_msg_id] = on_reply
        self.send(dest, {**body, "msg_id": self.last_msg_id})

    def dispatch(self, message: Message) -> None:
        body = message["body"]
        if "in_reply_to" in body:
            if on_reply := self.callbacks.pop(body["in_reply_to"], None):
                on_reply(body)
        elif body["type"] == "init":
            self.id = body["node_id"]
            self.peers = [node for node in body["node_ids"] if node != self.id]
            self.reply(message, {"type": "init_ok"})
            self.on_init()
        elif body["type"] == "request_vote":
            self.on_request_vote(message)
        elif body["type"] == "append_entries":
            self.on_append_entries(message)
        elif body["type"] in ("write", "read"):
            self.on_client(message)
        else:
            self.reply(message, {"type": "error", "code": NOT_SUPPORTED})


def read_lines(lines: queue.Queue[str | None]) -> None:
    for line in sys.stdin:
        lines.put(line)
    lines.put(None)


def main() -> None:
    node = Node()
    lines: queue.Queue[str | None] = queue.Queue()
    threading.Thread(target=read_lines, args=(lines,), daemon=True).start()
    next_tick = time.monotonic()
    while True:
        if time.monotonic() >= next_tick:
            next_tick = time.monotonic() + TICK_SECONDS
            if node.id:
                node.on_tick()
        try:
            line = lines.get(timeout=max(0, next_tick - time.monotonic()))
        except queue.Empty:
            continue
        if line is None:
            return
        node.dispatch(json.loads(line))


if __name__ == "__main__":
    main()
