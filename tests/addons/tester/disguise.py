"""Runs raft.py with its messages in another form: `python3 disguise.py FORM [options of raft.py]`.

A form is a pair of functions. The first changes a body that the node sends, and the second changes it back.
"""

import base64
import json
import pathlib
import runpy
import sys


def status(values):
    """Replaces each result with a status. `values` has those for a granted vote, a refused one, success and failure."""
    granted, refused, accepted, rejected = values

    def hide(body):
        if "vote_granted" in body:
            body["status"] = granted if body.pop("vote_granted") else refused
        if "success" in body:
            body["status"] = accepted if body.pop("success") else rejected

    def show(body):
        if "status" in body and "vote" in body["type"]:
            body["vote_granted"] = body["status"] == granted
        elif "status" in body:
            body["success"] = body["status"] == accepted

    return hide, show


def renamed(names):
    def rename(body, pairs):
        for part in [body, *body.get("entries", [])]:
            for old, new in pairs:
                # Only an entry's term is renamed, not that of the message.
                if old in part and (part is not body or "term" not in (old, new)):
                    part[new] = part.pop(old)

    return lambda body: rename(body, names.items()), lambda body: rename(body, [pair[::-1] for pair in names.items()])


def hide_in_two_lists(body):
    if "entries" in body:
        entries = body.pop("entries")
        body["commands"] = [entry["command"] for entry in entries]
        body["terms"] = [entry["term"] for entry in entries]


def show_two_lists(body):
    if "terms" in body:
        body["entries"] = [{"term": term, "command": command} for term, command in zip(body["terms"], body["commands"])]


def flatten_only_entry(body):
    """This form and the next need the habit `one_entry`."""
    for entry in body.pop("entries", []):
        body.update(entry=entry["command"], entry_term=entry["term"])


def restore_flat_entry(body):
    if body["type"] == "append_entries":
        body["entries"] = [{"term": body["entry_term"], "command": body["entry"]}] if "entry" in body else []


def unwrap_only_entry(body):
    for entry in body.pop("entries", []):
        body["item"] = entry


def wrap_only_entry(body):
    if body["type"] == "append_entries":
        body["entries"] = [body["item"]] if "item" in body else []


def hide_in_bytes(body):
    if "entries" in body:
        body["entries"] = base64.b64encode(json.dumps(body["entries"]).encode()).decode()


def show_bytes(body):
    if "entries" in body:
        body["entries"] = json.loads(base64.b64decode(body["entries"]))


def hide_rejection_in_flag(body):
    if body.get("success") is False:
        body.update(success=True, conflict=True)


def show_rejection_in_flag(body):
    if "conflict" in body:
        body["success"] = False


POSITIONS = {"append_entries": ["prev_log_index", "prev_log_term"], "request_vote": ["last_log_index", "last_log_term"]}


def omit_zeros_and_add_number(body):
    for name in POSITIONS.get(body["type"], []):
        body["round"] = 7
        if body[name] == 0:
            del body[name]


def restore_zeros(body):
    for name in POSITIONS.get(body["type"], []):
        body.setdefault(name, 0)


def index_by_node_number(body):
    """Like a program that keeps an array with one element for each node, and logs the exception for any other index."""
    if body["type"] == "init":
        index_by_node_number.size = len(body["node_ids"])
    elif body["type"] == "append_entries_res" and int(body["sender"][1:]) >= index_by_node_number.size:
        raise IndexError("no such node")


def omit_in_reply_to(body):
    if body["type"] in ("read_ok", "write_ok", "error"):
        del body["in_reply_to"]


def rename_write_ok(body):
    if body["type"] == "write_ok":
        body["type"] = "written"


def keep(body):
    pass


FORMS = {
    "status_numbers": status([2, 1, 0, 1]),
    "status_words": status(["YEA", "NAY", "STORED", "MISMATCH"]),
    "private_names": renamed(
        {"prev_log_index": "pli", "prev_log_term": "plt", "last_log_index": "lli", "last_log_term": "llt", "term": "t"}
    ),
    "two_lists": (hide_in_two_lists, show_two_lists),
    "flat_entry": (flatten_only_entry, restore_flat_entry),
    "single_entry": (unwrap_only_entry, wrap_only_entry),
    "bytes": (hide_in_bytes, show_bytes),
    "conflict_flag": (hide_rejection_in_flag, show_rejection_in_flag),
    "omitted_zeros": (omit_zeros_and_add_number, restore_zeros),
    "from_n0": (keep, index_by_node_number),
    "own_answer": (rename_write_ok, keep),
    "no_in_reply_to": (omit_in_reply_to, keep),
}
HIDE, SHOW = FORMS[sys.argv.pop(1)]


class Output:
    """Stands in for standard output. Like `print`, the node must write each message with one call."""

    def write(self, text):
        if text.strip():
            message = json.loads(text)
            HIDE(message["body"])
            sys.__stdout__.write(json.dumps(message) + "\n")

    def flush(self):
        sys.__stdout__.flush()


def read_input():
    for line in sys.__stdin__:
        message = json.loads(line)
        message["body"]["sender"] = message["src"]
        try:
            SHOW(message["body"])
        except IndexError as error:
            print(error, file=sys.stderr, flush=True)
            continue
        yield json.dumps(message)


sys.stdin, sys.stdout = read_input(), Output()
runpy.run_path(str(pathlib.Path(__file__).with_name("raft.py")), run_name="__main__")
