// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.puzzle;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.rules.LogPosition;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One step of the puzzles' Raft. To spare the player moves, a leader sends only at a heartbeat or a
 * write, and always sends its whole log. So a follower never has to refuse a gap.
 */
final class PuzzleRaft {
  private final Set<MissingRule> missing;
  private final RaftProgram.Request request;
  private final ObjectNode answer;
  private final ObjectNode saved;
  private final ObjectNode memory;
  private final ArrayNode log;
  private final ArrayNode messages;

  /** The part of the state that has the vote. */
  private final ObjectNode ballot;

  private PuzzleRaft(Set<MissingRule> missing, RaftProgram.Request request) {
    this.missing = missing;
    this.request = request;
    answer = ContractReader.parse(ContractWriter.request(request));
    saved = answer.withObjectProperty("saved");
    memory = answer.withObjectProperty("memory");
    log = saved.withArrayProperty("log");
    messages = answer.putArray("messages");
    ballot = missing.contains(MissingRule.NO_SAVED_VOTE) ? memory : saved;
  }

  static RaftProgram without(Set<MissingRule> missing) {
    return request -> new PuzzleRaft(missing, request).step();
  }

  private RaftProgram.Answer step() {
    switch (request.input().kind()) {
      case TIMEOUT -> startElection();
      case HEARTBEAT -> sendLog();
      case PROPOSAL -> {
        log.addObject().put("term", term()).put("id", request.input().id());
        sendLog();
      }
      case MESSAGE -> receive(Objects.requireNonNull(request.input().message()));
      case RESTART, KILL -> {}
    }
    return new ContractReader(request.node(), request.nodes()).answer(answer);
  }

  private void startElection() {
    saved.put("term", term() + 1);
    ballot.put("votedFor", request.node());
    memory.put("role", "candidate").putObject("votes");
    LogPosition end = request.state().end();
    peers()
        .forEach(peer ->
            send(ProgramMessage.Type.VOTE, peer)
                .put("lastLogIndex", end.index())
                .put("lastLogTerm", end.term()));
  }

  private void sendLog() {
    peers()
        .forEach(peer ->
            send(ProgramMessage.Type.APPEND, peer)
                .put("prevLogIndex", 0)
                .put("prevLogTerm", 0)
                .put("leaderCommit", memory.path("commitIndex").asLong())
                .set("entries", log));
  }

  private void receive(ProgramMessage message) {
    if (message.term() > term()) {
      saved.put("term", message.term());
      ballot.putNull("votedFor");
      memory.put("role", "follower");
    }
    boolean current = message.term() == term();
    switch (message.type()) {
      case VOTE ->
          send(ProgramMessage.Type.VOTE_REPLY, message.from())
              .put("voteGranted", current && vote(message));
      case APPEND -> {
        if (current) {
          append(message);
        }
        send(ProgramMessage.Type.APPEND_REPLY, message.from())
            .put("success", current)
            .put("matchIndex", message.lastIndex());
      }
      case VOTE_REPLY, APPEND_REPLY -> {
        if (current && message.accepted()) {
          count(message);
        }
      }
    }
  }

  private boolean vote(ProgramMessage candidate) {
    boolean free =
        missing.contains(MissingRule.NO_VOTE_LIMIT)
            || !ballot.hasNonNull("votedFor")
            || ballot.path("votedFor").asString("").equals(candidate.from());
    boolean upToDate =
        missing.contains(MissingRule.NO_ELECTION_RESTRICTION)
            || !candidate.position().isOlderThan(request.state().end());
    if (free && upToDate) {
      ballot.put("votedFor", candidate.from());
    }
    return free && upToDate;
  }

  private void append(ProgramMessage message) {
    memory.put("role", "follower");
    if (missing.contains(MissingRule.NO_CONFLICT_CHECK)
        || ProgramEntry.commonPrefix(request.state().log(), message.entries())
            < message.entries().size()) {
      saved.set("log", answer.at("/input/entries"));
    }
    commit(message.leaderCommit());
  }

  private void count(ProgramMessage reply) {
    String role = memory.path("role").asString("");
    int neededPeers = request.nodes().size() / 2;
    if (reply.type() == ProgramMessage.Type.VOTE_REPLY && role.equals("candidate")) {
      if (memory.withObjectProperty("votes").put(reply.from(), true).size() >= neededPeers) {
        memory.put("role", "leader").putObject("matchIndex");
      }
    } else if (reply.type() == ProgramMessage.Type.APPEND_REPLY && role.equals("leader")) {
      int index = answer.at("/input/matchIndex").asInt();
      ObjectNode matches = memory.withObjectProperty("matchIndex");
      matches.put(reply.from(), Math.max(index, matches.path(reply.from()).asInt()));
      boolean mayCount =
          missing.contains(MissingRule.NO_COMMIT_RESTRICTION)
              || log.path(index - 1).path("term").asLong() == term();
      if (mayCount
          && peers().filter(peer -> matches.path(peer).asInt() >= index).count() >= neededPeers) {
        commit(index);
      }
    }
  }

  private void commit(long index) {
    memory.put("commitIndex", Math.max(index, memory.path("commitIndex").asLong()));
  }

  private ObjectNode send(ProgramMessage.Type type, String to) {
    return messages.addObject().put("type", type.toString()).put("to", to).put("term", term());
  }

  private Stream<String> peers() {
    return request.nodes().stream().filter(node -> !node.equals(request.node()));
  }

  private long term() {
    return saved.path("term").asLong();
  }
}
