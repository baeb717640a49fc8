"""Your Raft. Fill in the functions with a TODO, and test them with: exercise run raft

The lab calls this program once for each step of each node. It passes the node's state and one
input, and gets the new state and the messages to send. So use no global variable, clock, thread
or random number. To debug, use print(value, file=sys.stderr); a failed run shows that output.

saved survives a restart, and has exactly these fields:
  term, votedFor (a name or None), log (a list of entries like {"term": 1, "id": 7})
memory is cleared by a restart. The lab reads these fields, and you can add your own:
  role ("follower", "candidate" or "leader"), commitIndex

Each message has type, from, to and term, and these fields. You can add your own here, too.
  RequestVote          lastLogIndex, lastLogTerm
  RequestVoteReply     voteGranted
  AppendEntries        prevLogIndex, prevLogTerm, entries, leaderCommit
  AppendEntriesReply   success; also add matchIndex, because a reply does not name its request

Indexes begin at 1, as in the paper. The lab runs and restarts the timers. The whole contract is
in the folder where the lab is installed: lessons/docs/raft-contract.md.
"""

import json
import sys
from typing import Any, Dict, List

Json = Dict[str, Any]


class Node:
    """One step of one node. Only saved and memory reach its next step, as JSON."""

    def __init__(self, request: Json) -> None:
        self.name: str = request["node"]
        self.peers: List[str] = [node for node in request["nodes"] if node != self.name]
        self.majority: int = len(request["nodes"]) // 2 + 1
        self.saved: Json = request["saved"]
        # The views show nextIndex and matchIndex if they map each peer to a number.
        self.memory: Json = {"votes": [], "nextIndex": {}, "matchIndex": {}, **request["memory"]}
        self.messages: List[Json] = []

    def send(self, to: str, kind: str, **fields: Any) -> None:
        """Adds the present term. Example: send(message["from"], "RequestVoteReply", voteGranted=True)"""
        self.messages.append({"type": kind, "to": to, "term": self.saved["term"], **fields})

    def term_at(self, index: int) -> int:
        """The term of an entry; 0 if the log has no such entry."""
        log = self.saved["log"]
        return int(log[index - 1]["term"]) if 1 <= index <= len(log) else 0

    def on_timeout(self) -> None:
        """A follower or candidate has heard no leader for an election timeout."""
        # TODO stage 1: start an election

    def on_heartbeat(self) -> None:
        """The leader's heartbeat interval has passed."""
        # TODO stage 1: send AppendEntries to each peer; stage 2: with the entries that it lacks

    def on_proposal(self, entry_id: int) -> None:
        """A client asks the leader to append an entry with this id."""
        # TODO stage 2: append the entry, and send it

    def on_any_message(self, message: Json) -> None:
        """Runs for every request and reply, before the function for its type."""
        # TODO stage 1: follow a higher term

    def on_request_vote(self, message: Json) -> None:
        """A candidate asks for this node's vote."""
        # TODO stage 1: grant or refuse the vote; stage 3: compare the logs

    def on_request_vote_reply(self, message: Json) -> None:
        """A voter has answered."""
        # TODO stage 1: count the vote; stage 2: a new leader resets nextIndex and matchIndex

    def on_append_entries(self, message: Json) -> None:
        """A leader sends entries, or none as a heartbeat."""
        # TODO stage 1: follow the leader; stage 2: check, store and reply; stage 3: commit

    def on_append_entries_reply(self, message: Json) -> None:
        """A follower has answered."""
        # TODO stage 2: update nextIndex and matchIndex; stage 3: commit


def main() -> None:
    """Reads one line for each step, and writes one line. You need not change this."""
    for line in sys.stdin:
        request = json.loads(line)
        node = Node(request)
        event = request["input"]
        if event["type"] == "timeout":
            node.on_timeout()
        elif event["type"] == "heartbeat":
            node.on_heartbeat()
        elif event["type"] == "proposal":
            node.on_proposal(event["id"])
        else:
            node.on_any_message(event)
            {
                "RequestVote": node.on_request_vote,
                "RequestVoteReply": node.on_request_vote_reply,
                "AppendEntries": node.on_append_entries,
                "AppendEntriesReply": node.on_append_entries_reply,
            }[event["type"]](event)
        answer = {"saved": node.saved, "memory": node.memory, "messages": node.messages}
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
