// Your Raft. Fill in the functions with a TODO, and test them with: exercise run raft
//
// The lab calls this program once for each step of each node. It passes the node's state and one
// input, and gets the new state and the messages to send. So use no global variable, clock, thread
// or random number. To debug, use console.error(value); a failed run shows that output.
//
// saved survives a restart, and has exactly these fields:
//   term, votedFor (a name or null), log (a list of entries like {"term": 1, "id": 7})
// memory is cleared by a restart. The lab reads these fields, and you can add your own:
//   role ("follower", "candidate" or "leader"), commitIndex
//
// Each message has type, from, to and term, and these fields. You can add your own here, too.
//   RequestVote          lastLogIndex, lastLogTerm
//   RequestVoteReply     voteGranted
//   AppendEntries        prevLogIndex, prevLogTerm, entries, leaderCommit
//   AppendEntriesReply   success; also add matchIndex, because a reply does not name its request
//
// Indexes begin at 1, as in the paper. The lab runs and restarts the timers. The whole contract is
// in the folder where the lab is installed: lessons/docs/raft-contract.md.

import {createInterface} from 'node:readline';

/** @typedef {Record<string, any>} Json */
/** @typedef {{term: number, votedFor: string | null, log: {term: number, id: number}[]}} Saved */

/** One step of one node. Only saved and memory reach its next step, as JSON: a Set or Map does not. */
class Node {
  /** @param {{node: string, nodes: string[], saved: Saved, memory: Json}} request */
  constructor(request) {
    this.name = request.node;
    this.peers = request.nodes.filter((node) => node !== request.node);
    this.majority = Math.floor(request.nodes.length / 2) + 1;
    this.saved = request.saved;
    // The views show nextIndex and matchIndex if they map each peer to a number.
    /** @type {Json} */
    this.memory = {votes: [], nextIndex: {}, matchIndex: {}, ...request.memory};
    /** @type {Json[]} */
    this.messages = [];
  }

  /**
   * Adds the present term. Example: send(message.from, 'RequestVoteReply', {voteGranted: true})
   * @param {string} to
   * @param {string} type
   * @param {Json} fields
   */
  send(to, type, fields) {
    this.messages.push({type, to, term: this.saved.term, ...fields});
  }

  /**
   * The term of an entry; 0 if the log has no such entry.
   * @param {number} index
   */
  termAt(index) {
    return this.saved.log[index - 1]?.term ?? 0;
  }

  /** A follower or candidate has heard no leader for an election timeout. */
  onTimeout() {
    // TODO stage 1: start an election
  }

  /** The leader's heartbeat interval has passed. */
  onHeartbeat() {
    // TODO stage 1: send AppendEntries to each peer; stage 2: with the entries that it lacks
  }

  /**
   * A client asks the leader to append an entry with this id.
   * @param {number} id
   */
  onProposal(id) {
    // TODO stage 2: append the entry, and send it
  }

  /**
   * Runs for every request and reply, before the function for its type.
   * @param {Json} message
   */
  onAnyMessage(message) {
    // TODO stage 1: follow a higher term
  }

  /**
   * A candidate asks for this node's vote.
   * @param {Json} message
   */
  onRequestVote(message) {
    // TODO stage 1: grant or refuse the vote; stage 3: compare the logs
  }

  /**
   * A voter has answered.
   * @param {Json} message
   */
  onRequestVoteReply(message) {
    // TODO stage 1: count the vote; stage 2: a new leader resets nextIndex and matchIndex
  }

  /**
   * A leader sends entries, or none as a heartbeat.
   * @param {Json} message
   */
  onAppendEntries(message) {
    // TODO stage 1: follow the leader; stage 2: check, store and reply; stage 3: commit
  }

  /**
   * A follower has answered.
   * @param {Json} message
   */
  onAppendEntriesReply(message) {
    // TODO stage 2: update nextIndex and matchIndex; stage 3: commit
  }
}

// Reads one line for each step, and writes one line. You need not change this.
for await (const line of createInterface({input: process.stdin})) {
  const request = JSON.parse(line);
  const node = new Node(request);
  const input = request.input;
  if (input.from) node.onAnyMessage(input);
  switch (input.type) {
    case 'timeout': node.onTimeout(); break;
    case 'heartbeat': node.onHeartbeat(); break;
    case 'proposal': node.onProposal(input.id); break;
    case 'RequestVote': node.onRequestVote(input); break;
    case 'RequestVoteReply': node.onRequestVoteReply(input); break;
    case 'AppendEntries': node.onAppendEntries(input); break;
    case 'AppendEntriesReply': node.onAppendEntriesReply(input); break;
  }
  console.log(JSON.stringify({saved: node.saved, memory: node.memory, messages: node.messages}));
}
