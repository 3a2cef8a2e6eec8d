"""A small Raft for Maelstrom's protocol, with mistakes and habits that the tests of `test` can switch on."""

import argparse
import json
import os
import queue
import random
import sys
import threading
import time

MISTAKES = """
    ignore_voted_for clear_vote skip_up_to_date length_only accept_old_term_appends count_votes_of_old_term
    count_duplicate_votes half_quorum skip_prev_log_term heartbeat_skips_check always_truncate never_truncate
    ack_own_last match_is_leader_last commit_old_term commit_if_last_is_own answer_early local_read
    vote_in_old_term keep_later_term keep_match_index count_acks_of_old_term
    next_index_falls never_commit forget_vote forget_term forget_log forget_own_entries
    late_vote_refusal late_append_refusal winner_clears_vote count_own_after_write count_acks_twice append_twice
    heartbeat_commits_tail forget_own_vote save_previous_vote forget_leader_term forget_replaced_entries
    save_before_storing commit_if_acked_is_own clear_vote_late_no_op clear_vote_unsaved_no_op
    adopt_vote_term adopt_append_term
""".split()
HABITS = [
    *"pre_vote no_op no_ids snapshots campaigns_once".split(),
    "repeats_vote",  # Asks again and again, and repeats a vote without comparing logs (hashicorp/raft).
    "bare_heartbeats",  # Heartbeats have zeros for a position and a commit index (hashicorp/raft).
    "unchecked_heartbeats",  # They are not checked, and their commit index is limited to matchIndex (etcd/raft).
    "commit_shortcut",  # A request below the commit index gets success and that index (etcd/raft).
    "pipelining",  # nextIndex advances when entries are sent (etcd/raft; dissertation, §10.2.2).
    "one_entry",  # A request carries at most one entry.
    "sticky",  # Ignores candidates while it has a leader (dissertation, §4.2.3).
    "check_quorum",  # A leader steps down when it hears from no majority (dissertation, §6.2).
    "refuses_heartbeats",  # Heartbeats are unchecked, and their replies never say success.
    "success_on_mismatch",  # A mismatch gets success, with a matchIndex below prevLogIndex.
    "keeps_role",  # A leader is still the leader after a restart.
    "asks_before_saving",  # A candidate sends its requests first, and then saves its term and vote.
    "no_op_guards_vote",  # A winner clears its vote, but its no-op makes it refuse every rival of that term.
    "slow_start",  # Ignores the first replies to its pre-votes, so that several nodes ask before one campaigns.
]

parser = argparse.ArgumentParser()
parser.add_argument("--mistake", choices=MISTAKES)
parser.add_argument("--habit", choices=HABITS, action="append", default=[])
parser.add_argument("--timeout", type=float, default=0.3, help="the shortest election timeout, in seconds")
options = parser.parse_args()
MISTAKE, HABIT, TIMEOUT = options.mistake, options.habit, options.timeout
HAS_BARE_HEARTBEATS = "bare_heartbeats" in HABIT or MISTAKE == "heartbeat_commits_tail"
SKIPS_HEARTBEAT_CHECK = HAS_BARE_HEARTBEATS or "unchecked_heartbeats" in HABIT or "refuses_heartbeats" in HABIT
HAS_NO_OP = "no_op" in HABIT or "no_op_guards_vote" in HABIT
WINNER_CLEARS_VOTE = "no_op_guards_vote" in HABIT or MISTAKE in (
    "winner_clears_vote",
    "clear_vote_late_no_op",
    "clear_vote_unsaved_no_op",
)


class Node:
    def __init__(self, name, names):
        self.name, self.peers = name, [other for other in names if other != name]
        self.majority = (len(names) + (1 if MISTAKE == "half_quorum" else 2)) // 2
        self.term, self.vote, self.log = 0, None, [{"term": 0}]
        self.role, self.commit, self.applied, self.store = "follower", 0, 0, {}
        self.votes, self.next, self.match, self.clients = [], {}, {}, {}
        self.last_id, self.heard, self.beat = 0, 0.0, 0.0
        self.replied, self.acks, self.own_match = {}, {}, 0
        self.started = time.monotonic()
        self.load()
        self.reset_timer()

    def load(self):
        if os.path.exists("state"):
            with open("state") as file:
                term, vote, log, role = json.load(file)
            self.term = 0 if MISTAKE == "forget_term" else term
            self.vote = None if MISTAKE == "forget_vote" else vote
            self.log = self.log if MISTAKE == "forget_log" else log
            if "keeps_role" in HABIT and role == "leader":
                self.lead()

    def save(self):
        with open("state.new", "w") as file:
            json.dump([self.term, self.vote, self.log, self.role], file)
        os.replace("state.new", "state")

    def send(self, to, **body):
        if "no_ids" not in HABIT:
            self.last_id += 1
            body["msg_id"] = self.last_id
        print(json.dumps({"src": self.name, "dest": to, "body": body}), flush=True)

    def reply(self, message, **body):
        if "msg_id" in message["body"]:
            body["in_reply_to"] = message["body"]["msg_id"]
        self.send(message["src"], **body)

    def reset_timer(self):
        self.deadline = time.monotonic() + TIMEOUT * random.uniform(1, 2)

    def become(self, role):
        if role != self.role:
            print(f"{self.name} becomes {role} in term {self.term}", file=sys.stderr, flush=True)
        self.role = role

    def is_beating(self):
        return self.role == "leader" or (self.role == "candidate" and "repeats_vote" in HABIT)

    def tick(self):
        now = time.monotonic()
        if self.role == "leader" and "check_quorum" in HABIT:
            in_touch = 1 + sum(now < replied + TIMEOUT for replied in self.replied.values())
            if in_touch < self.majority:
                self.step_down(self.term, self.vote)
        if self.role != "leader" and now > self.deadline:
            self.campaign(is_pre="pre_vote" in HABIT)
        elif self.is_beating() and now > self.beat:
            if self.role == "leader":
                if MISTAKE == "clear_vote_late_no_op" and self.log[-1]["term"] < self.term:
                    self.append({})
                self.replicate()
            else:
                self.ask_for_votes(is_pre=False)

    def step_down(self, term, vote):
        if self.role == "leader":
            self.reset_timer()
        self.term, self.vote = term, vote
        self.become("follower")
        self.save()

    def has_leader(self):
        return self.role == "leader" or time.monotonic() < self.heard + TIMEOUT

    def handle(self, message):
        body = message["body"]
        if "sticky" in HABIT and body["type"] == "request_vote" and self.has_leader():
            return
        if MISTAKE == "forget_leader_term" and body["type"] == "append_entries" and body["term"] > self.term:
            self.term, self.vote = body["term"], None
        is_term_to_come = body["type"] == "pre_vote" or (body["type"] == "pre_vote_res" and body["vote_granted"])
        if body.get("term", 0) > self.term and not is_term_to_come:
            self.step_down(body["of"] if self.adopts_term_of_request(body) else body["term"], None)
        getattr(self, "on_" + body["type"])(message, body)

    def adopts_term_of_request(self, body):
        if MISTAKE == "adopt_vote_term":
            return body["type"] == "request_vote_res" and self.role == "candidate"
        return MISTAKE == "adopt_append_term" and body["type"] == "append_entries_res" and self.role == "leader"

    # Elections

    def campaign(self, is_pre):
        self.reset_timer()
        if "campaigns_once" in HABIT and self.role == "candidate" and len(self.log) > 1:
            return
        self.votes = [self.name]
        if not is_pre:
            self.vote_for_itself()
        self.become("pre-candidate" if is_pre else "candidate")
        self.ask_for_votes(is_pre)
        if "asks_before_saving" in HABIT:
            time.sleep(TIMEOUT / 30)
            self.save()

    def vote_for_itself(self):
        self.term += 1
        if MISTAKE == "save_previous_vote":
            self.save()
        self.vote = self.name
        if MISTAKE not in ("forget_own_vote", "save_previous_vote") and "asks_before_saving" not in HABIT:
            self.save()

    def ask_for_votes(self, is_pre):
        self.beat = time.monotonic() + TIMEOUT / 6
        last = {"last_log_index": len(self.log) - 1, "last_log_term": self.log[-1]["term"]}
        for peer in self.peers:
            self.send(peer, type="pre_vote" if is_pre else "request_vote", term=self.term + is_pre, **last)

    def is_up_to_date(self, body):
        if MISTAKE == "length_only":
            return body["last_log_index"] >= len(self.log) - 1
        theirs = (body["last_log_term"], body["last_log_index"])
        return MISTAKE == "skip_up_to_date" or theirs >= (self.log[-1]["term"], len(self.log) - 1)

    def on_pre_vote(self, message, body):
        granted = body["term"] > self.term and not self.has_leader() and self.is_up_to_date(body)
        self.reply(message, type="pre_vote_res", term=body["term"] if granted else self.term, vote_granted=granted)

    def on_pre_vote_res(self, message, body):
        if "slow_start" in HABIT and time.monotonic() < self.started + 3 * TIMEOUT:
            return
        if self.role == "pre-candidate" and body["term"] == self.term + 1 and self.count(message, body):
            self.campaign(is_pre=False)

    def on_request_vote(self, message, body):
        is_free = self.vote in (None, message["src"]) or MISTAKE == "ignore_voted_for"
        is_current = body["term"] == self.term or MISTAKE == "vote_in_old_term"
        is_repeated = "repeats_vote" in HABIT and self.vote == message["src"]
        granted = is_current and is_free and (is_repeated or self.is_up_to_date(body))
        if granted:
            self.vote = message["src"]
            self.save()
            self.reset_timer()
        self.reply(message, type="request_vote_res", term=self.term, vote_granted=granted, of=body["term"])

    def count(self, message, body):
        if body["vote_granted"] and (message["src"] not in self.votes or MISTAKE == "count_duplicate_votes"):
            self.votes.append(message["src"])
        return len(self.votes) >= self.majority

    def on_request_vote_res(self, message, body):
        if MISTAKE == "late_vote_refusal" and body["term"] > body["of"]:
            self.step_down(body["term"], None)
        is_current = body["term"] == self.term or MISTAKE == "count_votes_of_old_term"
        if self.role == "candidate" and is_current and self.count(message, body):
            self.win()

    def win(self):
        self.lead()
        if WINNER_CLEARS_VOTE:
            self.vote = None
        if "keeps_role" in HABIT:
            self.save()
        if MISTAKE == "clear_vote_late_no_op":
            # The no-op is left to the first heartbeat.
            self.beat = time.monotonic() + TIMEOUT / 6
            return
        if MISTAKE == "clear_vote_unsaved_no_op":
            self.save()
            self.log.append({"term": self.term, "command": {}})
        elif HAS_NO_OP:
            self.append({})
        self.replicate()

    def lead(self):
        self.become("leader")
        self.next = dict.fromkeys(self.peers, len(self.log))
        if not (self.match and MISTAKE == "keep_match_index"):
            self.match = dict.fromkeys(self.peers, 0)
        self.replied, self.acks, self.own_match = dict.fromkeys(self.peers, time.monotonic()), {}, 0

    # Replication

    def append(self, command):
        self.log.append({"term": self.term, "command": command})
        self.own_match = len(self.log) - 1
        if MISTAKE != "forget_own_entries":
            self.save()

    def replicate(self):
        self.beat = time.monotonic() + TIMEOUT / 6
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer):
        prev = self.next[peer] - 1
        assert prev >= 0, "nextIndex has fallen below 1"
        if "snapshots" in HABIT and prev < self.commit:
            last = {"last_included_index": self.commit, "last_included_term": self.log[self.commit]["term"]}
            self.send(peer, type="install_snapshot", term=self.term, data=self.log[: self.commit + 1], **last)
            return
        entries, commit = self.log[prev + 1 :], self.commit
        if "one_entry" in HABIT:
            entries = entries[:1]
        if not entries and HAS_BARE_HEARTBEATS:
            prev, commit = 0, commit if MISTAKE == "heartbeat_commits_tail" else 0
        elif not entries and SKIPS_HEARTBEAT_CHECK:
            commit = min(commit, self.match[peer])
        position = {"prev_log_index": prev, "prev_log_term": self.log[prev]["term"], "leader_commit": commit}
        self.send(peer, type="append_entries", term=self.term, entries=entries, **position)
        if "pipelining" in HABIT:
            self.next[peer] += len(entries)

    def follow(self):
        self.become("follower")
        self.reset_timer()
        self.heard = time.monotonic()
        if MISTAKE == "clear_vote":
            self.vote = None

    def on_install_snapshot(self, message, body):
        if body["term"] == self.term:
            self.follow()
            self.merge(0, body["data"][1:])
        self.reply(
            message, type="install_snapshot_res", term=self.term, index=body["last_included_index"], of=body["term"]
        )

    def on_install_snapshot_res(self, message, body):
        if self.role == "leader" and body["of"] == self.term:
            self.acknowledged(message["src"], body["index"])

    def has_previous(self, body):
        prev = body["prev_log_index"]
        if MISTAKE == "heartbeat_skips_check" and not body["entries"]:
            return True
        return prev < len(self.log) and (
            self.log[prev]["term"] == body["prev_log_term"] or MISTAKE == "skip_prev_log_term"
        )

    def on_append_entries(self, message, body):
        is_current = body["term"] == self.term or MISTAKE == "accept_old_term_appends"
        if is_current:
            self.follow()
        result = self.store_entries(body) if is_current else self.refusal(body)
        if "success_on_mismatch" in HABIT and result["success"] and "index" in result:
            result["match_index"] = result["index"]
        self.reply(message, type="append_entries_res", term=self.term, **result, of=body["term"])

    def refusal(self, body):
        return {"success": False, "index": min(body["prev_log_index"], len(self.log))}

    def store_entries(self, body):
        prev, end = body["prev_log_index"], body["prev_log_index"] + len(body["entries"])
        if SKIPS_HEARTBEAT_CHECK and not body["entries"]:
            self.advance(min(body["leader_commit"], len(self.log) - 1))
            return {"success": "refuses_heartbeats" not in HABIT}
        if "commit_shortcut" in HABIT and prev < self.commit:
            return {"success": True, "index": self.commit}
        if not self.has_previous(body):
            return {"success": True, "index": self.commit} if "success_on_mismatch" in HABIT else self.refusal(body)
        self.merge(prev, body["entries"])
        self.advance(min(body["leader_commit"], end))
        return {"success": True, "index": len(self.log) - 1 if MISTAKE == "ack_own_last" else end}

    def merge(self, prev, entries):
        before = list(self.log)
        if MISTAKE == "save_before_storing":
            self.save()
        if MISTAKE == "always_truncate":
            del self.log[prev + 1 :]
        if MISTAKE == "append_twice" and prev + len(entries) < len(self.log) - 1:
            self.log += entries
        for index, entry in enumerate(entries, prev + 1):
            if index < len(self.log) and self.log[index]["term"] != entry["term"] and MISTAKE != "never_truncate":
                if MISTAKE == "keep_later_term" and self.log[index]["term"] > entry["term"]:
                    return
                del self.log[index:]
            if index == len(self.log):
                self.log.append(entry)
        if MISTAKE == "forget_replaced_entries" and self.log[: len(before)] != before:
            return
        if self.log != before and MISTAKE != "save_before_storing":
            self.save()

    def on_append_entries_res(self, message, body):
        peer = message["src"]
        if MISTAKE == "late_append_refusal" and self.role == "leader" and body["term"] > body["of"]:
            self.step_down(body["term"], None)
        if self.role != "leader" or (body["of"] != self.term and MISTAKE != "count_acks_of_old_term"):
            return
        self.replied[peer] = time.monotonic()
        if "index" not in body:
            # The reply to an unchecked heartbeat shows only that the follower can be reached.
            if "pipelining" in HABIT:
                self.next[peer] = self.match[peer] + 1
        elif body["success"]:
            self.acknowledged(peer, len(self.log) - 1 if MISTAKE == "match_is_leader_last" else body["index"])
        else:
            self.next[peer] = self.next[peer] - 1 if MISTAKE == "next_index_falls" else body["index"]
            self.send_entries(peer)

    def acknowledged(self, peer, index):
        is_news = index > self.match[peer]
        self.match[peer] = max(self.match[peer], index)
        if not (is_news and "pipelining" in HABIT and self.next[peer] > index):
            self.next[peer] = min(self.match[peer] + 1, len(self.log))
        if MISTAKE == "count_own_after_write" and not is_news:
            return
        own = self.own_match if MISTAKE == "count_own_after_write" else len(self.log) - 1
        stored = sorted([own, *self.match.values()], reverse=True)[self.majority - 1]
        self.acks[index] = self.acks.get(index, 0) + 1
        if MISTAKE == "count_acks_twice" and self.acks[index] + 1 >= self.majority:
            stored = index
        stored = min(stored, len(self.log) - 1)
        checked = self.log[{"commit_if_last_is_own": -1, "commit_if_acked_is_own": index}.get(MISTAKE, stored)]
        ignores_term = MISTAKE in ("commit_old_term", "count_own_after_write")
        if (checked["term"] == self.term or ignores_term) and MISTAKE != "never_commit":
            if MISTAKE == "clear_vote_unsaved_no_op":
                # A leader may put off saving its own entries until it counts them (dissertation, §10.2.1).
                self.save()
            self.advance(stored)

    # Clients

    def advance(self, commit):
        self.commit = max(self.commit, commit)
        while self.applied < min(self.commit, len(self.log) - 1):
            self.applied += 1
            entry = self.log[self.applied]
            if "value" in entry["command"]:
                self.store[entry["command"]["key"]] = entry["command"]["value"]
            if request := self.clients.pop((self.applied, entry["term"]), None):
                self.answer(request, request["body"])

    def answer(self, message, body):
        if body["type"] == "write":
            self.reply(message, type="write_ok")
        elif body["key"] in self.store:
            self.reply(message, type="read_ok", value=self.store[body["key"]])
        else:
            self.reply(message, type="error", code=20)

    def on_read(self, message, body):
        if self.role == "leader" and MISTAKE == "local_read":
            self.answer(message, body)
        else:
            self.on_write(message, body)

    def on_write(self, message, body):
        if self.role != "leader":
            self.reply(message, type="error", code=11)
            return
        self.append({name: body[name] for name in ("key", "value") if name in body})
        if MISTAKE == "answer_early" and body["type"] == "write":
            self.answer(message, body)
        else:
            self.clients[len(self.log) - 1, self.term] = message
        self.replicate()


def read_lines(lines):
    for line in sys.stdin:
        lines.put(json.loads(line))
    os._exit(0)


def main():
    lines = queue.Queue()
    threading.Thread(target=read_lines, args=[lines], daemon=True).start()
    init = lines.get()
    node = Node(init["body"]["node_id"], init["body"]["node_ids"])
    node.reply(init, type="init_ok")
    while True:
        wake = node.beat if node.is_beating() else node.deadline
        try:
            node.handle(lines.get(timeout=max(wake - time.monotonic(), 0)))
        except queue.Empty:
            pass
        node.tick()


main()
