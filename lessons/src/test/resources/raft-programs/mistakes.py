"""A correct Raft. Each argument names a mistake to make, or a legal choice."""

import json
import sys
from typing import Any, Dict, List

Json = Dict[str, Any]
FLAGS = set(sys.argv[1:])


class Node:
    """One step of one node."""

    def __init__(self, request: Json) -> None:
        self.name: str = request["node"]
        self.peers: List[str] = [node for node in request["nodes"] if node != self.name]
        self.majority: int = len(request["nodes"]) // 2 + 1
        self.saved: Json = request["saved"]
        self.log: List[Json] = self.saved["log"]
        self.memory: Json = request["memory"]
        self.ballot: Json = self.memory if "does-not-save-vote" in FLAGS else self.saved
        self.messages: List[Json] = []

    def send(self, to: str, kind: str, **fields: Any) -> None:
        self.messages.append({"type": kind, "to": to, "term": self.saved["term"], **fields})

    def term_at(self, index: int) -> int:
        return int(self.log[index - 1]["term"]) if 1 <= index <= len(self.log) else 0

    def replicate(self, peers: List[str], empty: bool = False) -> None:
        for peer in peers:
            previous = self.memory["nextIndex"][peer] - 1
            count = 0 if empty else 1 if "one-entry" in FLAGS else len(self.log)
            self.send(peer, "AppendEntries", prevLogIndex=previous, prevLogTerm=self.term_at(previous),
                      entries=self.log[previous:previous + count], leaderCommit=self.memory["commitIndex"])

    def on_timeout(self, _: Json) -> None:
        self.saved["term"] += 1
        self.ballot["votedFor"] = self.name
        self.memory.update(role="candidate", votes=[self.name])
        for peer in self.peers:
            self.send(peer, "RequestVote", lastLogIndex=len(self.log), lastLogTerm=self.term_at(len(self.log)))

    def on_heartbeat(self, _: Json) -> None:
        self.replicate(self.peers, "empty-heartbeats" in FLAGS)

    def on_proposal(self, proposal: Json) -> None:
        self.log.append({"term": self.saved["term"], "id": proposal["id"]})
        if "only-at-heartbeats" not in FLAGS:
            self.replicate(self.peers)

    def on_requestvote(self, message: Json) -> None:
        up_to_date = (message["lastLogTerm"], message["lastLogIndex"]) >= (self.term_at(len(self.log)), len(self.log))
        if "compares-by-length" in FLAGS:
            up_to_date = message["lastLogIndex"] >= len(self.log)
        granted = (message["term"] == self.saved["term"] and self.ballot.get("votedFor") in (None, message["from"])
                   and (up_to_date or "does-not-compare-logs" in FLAGS))
        if granted:
            self.ballot["votedFor"] = message["from"]
        self.send(message["from"], "RequestVoteReply", voteGranted=granted)

    def on_requestvotereply(self, message: Json) -> None:
        current = message["term"] == self.saved["term"] or "counts-old-vote" in FLAGS
        if self.memory["role"] != "candidate" or not current or not message["voteGranted"]:
            return
        if message["from"] not in self.memory["votes"] or "counts-vote-twice" in FLAGS:
            self.memory["votes"].append(message["from"])
        if len(self.memory["votes"]) >= self.majority:
            self.memory.update(role="leader", nextIndex={peer: len(self.log) + 1 for peer in self.peers},
                               matchIndex={peer: 0 for peer in self.peers})
            if "no-op" in FLAGS:
                self.log.append({"term": self.saved["term"], "id": 0})
            if "only-at-heartbeats" not in FLAGS:
                self.replicate(self.peers)

    def on_appendentries(self, message: Json) -> None:
        current = message["term"] == self.saved["term"]
        if current:
            self.memory["role"] = "follower"
            if "pre-vote" in FLAGS:
                self.memory.update(heard=True, preVotes=[])
            if "forgets-vote" in FLAGS:
                self.ballot["votedFor"] = None
        index = message["prevLogIndex"]
        unchecked = "heartbeat-skips-check" in FLAGS and not message["entries"]
        if not current or (self.term_at(index) != message["prevLogTerm"] and not unchecked):
            self.send(message["from"], "AppendEntriesReply", success=False, matchIndex=len(self.log))
            return
        if "always-truncates" in FLAGS:
            del self.log[index:]
        for entry in message["entries"]:
            index += 1
            if self.term_at(index) != entry["term"]:
                self.log[index - 1:] = [entry]
        if message["leaderCommit"] > self.memory["commitIndex"]:
            last = len(self.log) if "commits-past-new-entries" in FLAGS else index
            self.memory["commitIndex"] = min(message["leaderCommit"], last)
        self.send(message["from"], "AppendEntriesReply", success=True, matchIndex=index)

    def on_appendentriesreply(self, message: Json) -> None:
        current = message["term"] == self.saved["term"] or "accepts-old-reply" in FLAGS
        if self.memory["role"] != "leader" or not current:
            return
        peer, matches, nexts = message["from"], self.memory["matchIndex"], self.memory["nextIndex"]
        if message["success"]:
            confirmed = len(self.log) if "match-from-own-log" in FLAGS else message["matchIndex"]
            matches[peer] = max(matches[peer], confirmed)
            nexts[peer] = matches[peer] + 1
            index = sorted([len(self.log), *matches.values()])[0 if "waits-for-all" in FLAGS else -self.majority]
            if self.term_at(index) == self.saved["term"] or "commits-old-term" in FLAGS:
                self.memory["commitIndex"] = max(self.memory["commitIndex"], index)
        else:
            nexts[peer] = max(1, min(nexts[peer] - 1, message["matchIndex"] + 1))
        if nexts[peer] <= len(self.log) and "only-at-heartbeats" not in FLAGS:
            self.replicate([peer])

    def pre_vote(self, event: Json) -> None:
        """Its messages have the present term. A follower refuses until its own timer expires."""
        end = (self.term_at(len(self.log)), len(self.log))
        if event["type"] == "timeout":
            self.memory.update(role="follower", heard=False, preVotes=[self.name])
            for peer in self.peers:
                self.send(peer, "RequestVote", lastLogIndex=end[1], lastLogTerm=end[0], pre=True)
        elif event["type"] == "RequestVote":
            granted = (event["term"] == self.saved["term"] and not self.memory.get("heard")
                       and (event["lastLogTerm"], event["lastLogIndex"]) >= end)
            self.send(event["from"], "RequestVoteReply", voteGranted=granted, pre=True)
        elif event["voteGranted"] and event["term"] == self.saved["term"] and self.memory.get("preVotes"):
            self.memory["preVotes"] = sorted({*self.memory["preVotes"], event["from"]})
            if len(self.memory["preVotes"]) >= self.majority:
                self.memory["preVotes"] = []
                self.on_timeout(event)

    def step(self, event: Json) -> Json:
        if event.get("term", 0) > self.saved["term"]:
            self.saved["term"] = event["term"]
            self.ballot["votedFor"] = None
            self.memory["role"] = "follower"
        if "pre-vote" in FLAGS and (event["type"] == "timeout" or "pre" in event):
            self.pre_vote(event)
        else:
            getattr(self, "on_" + event["type"].lower())(event)
        return {"saved": self.saved, "memory": self.memory, "messages": self.messages}


for line in sys.stdin:
    parsed = json.loads(line)
    print(json.dumps(Node(parsed).step(parsed["input"])), flush=True)
