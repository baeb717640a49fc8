// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.wire.part.ProgramException;

/**
 * One step of a Raft that runs inside the test's JVM. It has the variables of the learners'
 * skeletons, but parses no JSON, because the mutants take tens of millions of steps.
 */
abstract class RaftSkeleton {
  private static final int MAX_ITERATIONS = 10_000;
  private static final String COUNTERS = " {";

  /** A message that has arrived. Index and logTerm are the position in a request. */
  record Received(
      String from,
      int term,
      int index,
      int logTerm,
      List<ProgramEntry> entries,
      int leaderCommit,
      boolean accepted,
      String json) {
    /** One of the program's own fields; 0 if it is missing. */
    int number(String field) {
      int at = json.indexOf(field);
      return at < 0
          ? 0
          : Integer.parseInt(json, at + field.length() + 2, json.indexOf(',', at), 10);
    }
  }

  String name;
  List<String> peers;
  int size;
  int term;
  String votedFor;
  List<ProgramEntry> log;
  PeerRole role;
  int commitIndex;
  boolean preVoting;
  final Set<String> votes = new TreeSet<>();
  final Map<String, Integer> nextIndex = new HashMap<>(8);
  final Map<String, Integer> matchIndex = new HashMap<>(8);

  /** Further variables of a program. They are part of its memory. */
  final Map<String, Integer> counters = new TreeMap<>();

  private final List<ProgramMessage> messages = new ArrayList<>();
  private int iterations;

  abstract void onTimeout();

  abstract void onHeartbeat();

  abstract void onProposal(long id);

  abstract void onVote(Received request);

  abstract void onVoteReply(Received reply);

  abstract void onAppend(Received request);

  abstract void onAppendReply(Received reply);

  /** Each step gets a new instance. An exception is a crash. */
  static RaftProgram program(Callable<? extends RaftSkeleton> instances) {
    return request -> {
      try {
        RaftSkeleton node = instances.call();
        node.load(request);
        node.handle(request.input());
        return node.answer();
      } catch (Exception e) {
        throw new ProgramException(e.getClass().getSimpleName(), List.of());
      }
    };
  }

  private void load(RaftProgram.Request request) {
    ProgramState state = request.state();
    name = request.node();
    size = request.nodes().size();
    peers = new ArrayList<>(request.nodes());
    peers.remove(name);
    term = (int) state.term();
    votedFor = state.votedFor();
    log = new ArrayList<>(state.log());
    role = state.memory().role();
    commitIndex = (int) state.memory().commitIndex();
    preVoting = state.memory().json().startsWith("{\"preVoting\":true");
    String json = state.memory().json();
    if (json.contains(COUNTERS)) {
      String text = json.substring(json.indexOf(COUNTERS) + COUNTERS.length(), json.length() - 3);
      Splitter.on(", ")
          .withKeyValueSeparator('=')
          .split(text)
          .forEach((key, value) -> counters.put(key, Integer.valueOf(value)));
    }
    votes.addAll(state.memory().votes());
    state.memory().nextIndex().forEach((peer, index) -> nextIndex.put(peer, index.intValue()));
    state.memory().matchIndex().forEach((peer, index) -> matchIndex.put(peer, index.intValue()));
  }

  private void handle(ProgramInput input) {
    switch (input.kind()) {
      case TIMEOUT -> onTimeout();
      case HEARTBEAT -> onHeartbeat();
      case PROPOSAL -> onProposal(input.id());
      default -> receive(input.message());
    }
  }

  private void receive(ProgramMessage message) {
    var received =
        new Received(
            message.from(),
            (int) message.term(),
            (int) message.position().index(),
            (int) message.position().term(),
            message.entries(),
            (int) message.leaderCommit(),
            message.accepted(),
            message.json());
    switch (message.type()) {
      case VOTE -> onVote(received);
      case VOTE_REPLY -> onVoteReply(received);
      case APPEND -> onAppend(received);
      case APPEND_REPLY -> onAppendReply(received);
    }
  }

  private RaftProgram.Answer answer() {
    requireValid(term >= 0 && commitIndex >= 0);
    log.forEach(entry -> requireValid(entry.term() > 0));
    StringBuilder json =
        new StringBuilder(128)
            .append("{\"preVoting\":")
            .append(preVoting)
            .append(",\"state\":\"")
            .append(role)
            .append(commitIndex);
    votes.forEach(json::append);
    for (String peer : peers) {
      json.append(' ').append(nextIndex.get(peer)).append('/').append(matchIndex.get(peer));
    }
    if (!counters.isEmpty()) {
      json.append(' ').append(counters);
    }
    json.append("\"}");
    var memory =
        new ProgramState.Memory(
            role,
            commitIndex,
            asLongs(nextIndex),
            asLongs(matchIndex),
            List.copyOf(votes),
            json.toString());
    return new RaftProgram.Answer(new ProgramState(term, votedFor, log, memory), messages);
  }

  private static Map<String, Long> asLongs(Map<String, Integer> indexes) {
    Map<String, Long> longs = new HashMap<>(8);
    indexes.forEach((peer, index) -> longs.put(peer, index.longValue()));
    return longs;
  }

  /** Adds one to a counter, and returns it. */
  int count(String counter) {
    return counters.merge(counter, 1, Integer::sum);
  }

  /** Ends the endless loop of a mutant. */
  boolean inTime() {
    requireValid(++iterations < MAX_ITERATIONS);
    return true;
  }

  void sendVote(String to, int ofTerm, int lastIndex, int lastTerm, Map<String, Integer> own) {
    send(
        ProgramMessage.Type.VOTE,
        to,
        ofTerm,
        new LogPosition(lastIndex, lastTerm),
        List.of(),
        0,
        false,
        own);
  }

  void sendVoteReply(String to, int ofTerm, boolean granted, Map<String, Integer> own) {
    send(ProgramMessage.Type.VOTE_REPLY, to, ofTerm, LogPosition.START, List.of(), 0, granted, own);
  }

  void sendAppend(
      String to, int previous, int previousTerm, List<ProgramEntry> entries, int commit) {
    send(
        ProgramMessage.Type.APPEND,
        to,
        term,
        new LogPosition(previous, previousTerm),
        List.copyOf(entries),
        commit,
        false,
        Map.of());
  }

  void sendAppendReply(String to, boolean success, Map<String, Integer> own) {
    send(ProgramMessage.Type.APPEND_REPLY, to, term, LogPosition.START, List.of(), 0, success, own);
  }

  /**
   * The JSON has six fields and the program's own, like a RequestVote, and differs for different
   * messages.
   */
  private void send(
      ProgramMessage.Type type,
      String to,
      int ofTerm,
      LogPosition position,
      List<ProgramEntry> entries,
      int commit,
      boolean accepted,
      Map<String, Integer> own) {
    requireValid(ofTerm >= 0 && position.index() >= 0 && position.term() >= 0 && commit >= 0);
    StringBuilder json = new StringBuilder(160).append('{');
    own.forEach(
        (field, value) -> json.append('"').append(field).append("\":").append(value).append(','));
    json.append("\"type\":\"")
        .append(type)
        .append("\",\"from\":\"")
        .append(name)
        .append("\",\"to\":\"")
        .append(to);
    json.append("\",\"term\":")
        .append(ofTerm)
        .append(",\"yes\":")
        .append(accepted)
        .append(",\"log\":");
    json.append(
            Arrays.toString(new long[] {position.index(), position.term(), entries.size(), commit}))
        .append('}');
    messages.add(
        new ProgramMessage(
            type,
            name,
            to,
            ofTerm,
            position,
            entries,
            commit,
            accepted,
            own.getOrDefault("matchIndex", -1),
            json.toString()));
  }

  private static void requireValid(boolean valid) {
    if (!valid) {
      throw new IllegalStateException("the contract does not allow this answer");
    }
  }
}
