// A correct Raft (Figure 2 of the paper) with unusual but legal choices. Its memory has its own names and shapes.
// A leader has at most one request with entries in flight for each follower. Heartbeats carry no entries, and their
// replies resume replication after a loss. A leader broadcasts at once when its commit index rises, and appends no
// empty entry when it is elected. A node that refuses a vote sends no reply.
import process from "node:process";
import { createInterface } from "node:readline";

/**
 * What a leader knows about one follower.
 * @typedef {object} Link
 * @property {string} peer
 * @property {number} confirmed The logs are known to agree up to this index.
 * @property {number} assumed The next request assumes that they agree up to this index.
 * @property {number} batch The number of requests with entries sent in this term. Replies echo it.
 * @property {boolean} waiting Whether the last of those requests is in flight.
 */

/**
 * @typedef {{term: number, id: number}} Entry
 * @typedef {{term: number, votedFor: string | null, log: Entry[]}} Saved
 * @typedef {{role: "follower", commitIndex: number}} Follower
 * @typedef {{role: "candidate", commitIndex: number, backers: string[]}} Candidate
 * @typedef {{role: "leader", commitIndex: number, links: Link[]}} Leader
 * @typedef {{type: "RequestVote", lastLogIndex: number, lastLogTerm: number}} Vote
 * @typedef {{type: "RequestVoteReply", voteGranted: boolean}} VoteReply
 * @typedef {{type: "AppendEntries", prevLogIndex: number, prevLogTerm: number, entries: Entry[],
 *   leaderCommit: number, batch: number}} Append
 * @typedef {{type: "AppendEntriesReply", success: boolean, upTo: number, batch: number | null}} AppendReply
 * @typedef {Vote | VoteReply | Append | AppendReply} Payload
 * @typedef {{from: string, term: number}} Sender
 * @typedef {{type: "timeout"} | {type: "heartbeat"} | {type: "proposal", id: number} | (Payload & Sender)} Input
 * @typedef {{node: string, nodes: string[], saved: Saved, memory: Follower | Candidate | Leader, input: Input}} Line
 */

const MAX_BATCH_ENTRIES = 64;

/** One step of one node. Nothing outlives it. */
class Step {
  /** @param {Line} line */
  constructor(line) {
    this.node = line.node;
    this.peers = line.nodes.filter((name) => name !== line.node);
    this.majority = Math.floor(line.nodes.length / 2) + 1;
    this.saved = line.saved;
    /** @type {Follower | Candidate | Leader} */
    this.memory = line.memory;
    /** @type {(Payload & {to: string, term: number})[]} */
    this.messages = [];
  }

  /** @param {Input} input */
  handle(input) {
    if ("term" in input && input.term > this.saved.term) {
      this.saved.term = input.term;
      this.saved.votedFor = null;
      this.follow();
    }
    switch (input.type) {
      case "timeout":
        this.campaign();
        break;
      case "heartbeat":
        this.lead(true);
        break;
      case "proposal":
        this.propose(input.id);
        break;
      case "RequestVote":
        this.considerVote(input);
        break;
      case "RequestVoteReply":
        if (input.term === this.saved.term && input.voteGranted) this.countVote(input.from);
        break;
      case "AppendEntries":
        this.send(input.from, { type: "AppendEntriesReply", ...this.append(input) });
        break;
      case "AppendEntriesReply":
        this.noteProgress(input);
        break;
    }
  }

  follow() {
    this.memory = { role: "follower", commitIndex: this.memory.commitIndex };
  }

  campaign() {
    if (this.memory.role === "leader") return;
    this.saved.term += 1;
    this.saved.votedFor = this.node;
    this.memory = { role: "candidate", commitIndex: this.memory.commitIndex, backers: [] };
    const lastLogIndex = this.saved.log.length;
    for (const peer of this.peers) {
      this.send(peer, { type: "RequestVote", lastLogIndex, lastLogTerm: this.termAt(lastLogIndex) });
    }
    this.countVote(this.node);
  }

  /** @param {Vote & Sender} request */
  considerVote({ from, term, lastLogIndex, lastLogTerm }) {
    const { votedFor, log } = this.saved;
    const ownLastTerm = this.termAt(log.length);
    const upToDate = lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex >= log.length);
    if (term === this.saved.term && upToDate && (votedFor === null || votedFor === from)) {
      this.saved.votedFor = from;
      this.send(from, { type: "RequestVoteReply", voteGranted: true });
    }
  }

  /** @param {string} voter */
  countVote(voter) {
    const { memory } = this;
    if (memory.role !== "candidate" || memory.backers.includes(voter)) return;
    memory.backers.push(voter);
    if (memory.backers.length < this.majority) return;
    const assumed = this.saved.log.length;
    const links = this.peers.map((peer) => ({ peer, confirmed: 0, assumed, batch: 0, waiting: false }));
    this.memory = { role: "leader", commitIndex: memory.commitIndex, links };
    this.lead(true);
  }

  /** @param {number} id */
  propose(id) {
    if (this.memory.role !== "leader") return;
    this.saved.log.push({ term: this.saved.term, id });
    this.lead(false);
  }

  /**
   * @param {Append & Sender} request
   * @returns {Omit<AppendReply, "type">} `upTo` is how far the logs agree or, in a refusal, might agree.
   */
  append({ term, prevLogIndex, prevLogTerm, entries, leaderCommit, batch }) {
    // The sender may lead again by now, and must not take this for the reply to a request of its new term.
    if (term < this.saved.term) return { success: false, upTo: 0, batch: null };
    this.follow();
    const { log } = this.saved;
    if (prevLogIndex > log.length || this.termAt(prevLogIndex) !== prevLogTerm) {
      return { success: false, upTo: Math.min(log.length, prevLogIndex - 1), batch };
    }
    let upTo = prevLogIndex;
    for (const entry of entries) {
      // Only a conflict cuts the log: a late request must not remove what a newer one added.
      if (upTo < log.length && log[upTo].term !== entry.term) log.length = upTo;
      if (upTo === log.length) log.push(entry);
      upTo += 1;
    }
    this.memory.commitIndex = Math.max(this.memory.commitIndex, Math.min(leaderCommit, upTo));
    return { success: true, upTo, batch };
  }

  /** @param {AppendReply & Sender} reply */
  noteProgress({ from, term, success, upTo, batch }) {
    if (this.memory.role !== "leader" || term !== this.saved.term) return;
    const link = this.memory.links.find(({ peer }) => peer === from);
    if (!link) return;
    if (success) link.confirmed = Math.max(link.confirmed, upTo);
    if (batch === link.batch) {
      // This answers the last batch, or a heartbeat sent after it. Then an unanswered batch counts as lost.
      link.waiting = false;
      if (!success) link.assumed = Math.min(link.assumed, upTo);
    }
    link.assumed = Math.max(link.assumed, link.confirmed);
    this.lead(false);
  }

  /**
   * Commits what a majority holds, and sends entries to each idle follower that lacks some.
   * @param {boolean} heartbeat Whether every follower must hear from the leader.
   */
  lead(heartbeat) {
    const { memory } = this;
    if (memory.role !== "leader") return;
    const { log, term } = this.saved;
    const lengths = [log.length, ...memory.links.map((link) => link.confirmed)].sort((a, b) => b - a);
    const held = lengths[this.majority - 1];
    const commits = held > memory.commitIndex && this.termAt(held) === term;
    if (commits) memory.commitIndex = held;
    for (const link of memory.links) {
      if (!heartbeat && !link.waiting && link.assumed < log.length) {
        link.batch += 1;
        link.waiting = true;
        this.sendAppend(link, log.slice(link.assumed, link.assumed + MAX_BATCH_ENTRIES));
      } else if (heartbeat || commits) {
        this.sendAppend(link, []);
      }
    }
  }

  /**
   * @param {Link} link
   * @param {Entry[]} entries
   */
  sendAppend(link, entries) {
    this.send(link.peer, {
      type: "AppendEntries",
      prevLogIndex: link.assumed,
      prevLogTerm: this.termAt(link.assumed),
      entries,
      leaderCommit: this.memory.commitIndex,
      batch: link.batch,
    });
  }

  /**
   * @param {string} to
   * @param {Payload} payload
   */
  send(to, payload) {
    this.messages.push({ ...payload, to, term: this.saved.term });
  }

  /** @param {number} index */
  termAt(index) {
    return index === 0 ? 0 : this.saved.log[index - 1].term;
  }
}

createInterface({ input: process.stdin }).on("line", (/** @type {string} */ text) => {
  /** @type {Line} */
  const line = JSON.parse(text);
  const step = new Step(line);
  step.handle(line.input);
  const { saved, memory, messages } = step;
  process.stdout.write(`${JSON.stringify({ saved, memory, messages })}\n`);
});
