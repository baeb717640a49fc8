// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.wire.part.LineProgram;
import sandstore.wire.part.ProgramException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and validates the JSON of the contract. Each method throws a {@link ProgramException} that
 * names the wrong field.
 *
 * @param node the node that has computed the answer, or gets the input
 */
public record ContractReader(String node, List<String> nodes) {
  private static final int MAX_MESSAGES = 1_000;

  /** JavaScript has no larger exact integers. */
  private static final long MAX_NUMBER = 1L << 53;

  /** Reads a line of the program. */
  public RaftProgram.Answer answer(String line) {
    return answer(parse(line));
  }

  /**
   * Reads the program's line for a request. The answer shares its unchanged entries with the
   * request, because a search stores and compares the logs of all steps.
   */
  static RaftProgram.Answer answerTo(RaftProgram.Request request, String line) {
    return new ContractReader(request.node(), request.nodes())
        .answer(parse(line), request.state().log());
  }

  /** Reads an answer that is already parsed. */
  public RaftProgram.Answer answer(JsonNode answer) {
    return answer(answer, List.of());
  }

  private RaftProgram.Answer answer(JsonNode answer, List<ProgramEntry> oldLog) {
    JsonNode saved = answer.path("saved");
    require(saved.isObject(), "saved", saved, "an object");
    long term = number(saved, "saved", "term");
    JsonNode vote = saved.path("votedFor");
    require(
        vote.isNull() || nodes.contains(vote.asString("")),
        "saved.votedFor",
        vote,
        "null or the name of a node");
    var state =
        new ProgramState(
            term,
            vote.asString(""),
            entries(saved.path("log"), "saved.log", oldLog, 0),
            memory(answer.path("memory")));
    require(
        saved.size() == 3,
        "saved",
        saved,
        "only term, votedFor and log; other fields belong in memory");
    JsonNode messages = answer.path("messages");
    require(
        messages.isArray() && messages.size() <= MAX_MESSAGES,
        "messages",
        messages,
        "a list of at most " + MAX_MESSAGES + " messages");
    List<ProgramMessage> sent = new ArrayList<>();
    messages.forEach(message -> sent.add(message(message, node, state.log())));
    return new RaftProgram.Answer(state, List.copyOf(sent));
  }

  /** Reads what {@link ContractWriter#input} wrote. */
  public ProgramInput input(String json) {
    JsonNode input = parse(json);
    return switch (input.path("type").asString("")) {
      case "timeout" -> ProgramInput.TIMEOUT;
      case "heartbeat" -> ProgramInput.HEARTBEAT;
      case "proposal" -> ProgramInput.proposal(number(input, "input", "id"));
      default -> ProgramInput.of(message(input, input.path("from").asString(""), List.of()));
    };
  }

  /** Parses one JSON object. */
  public static ObjectNode parse(String line) {
    String place = "";
    try {
      if (JsonMapper.shared().readTree(line) instanceof ObjectNode object) {
        return object;
      }
    } catch (JacksonException e) {
      if (line.startsWith("{") && e.getLocation() != null) {
        place = " (the error is at column " + e.getLocation().getColumnNr() + ")";
      }
    }
    throw new ProgramException(
        "the program wrote a line that is not a JSON object" + place + LineProgram.OUTPUT_ADVICE,
        List.of());
  }

  private ProgramState.Memory memory(JsonNode memory) {
    require(memory.isObject(), "memory", memory, "an object");
    PeerRole role =
        switch (memory.path("role").asString("")) {
          case "follower" -> PeerRole.FOLLOWER;
          case "candidate" -> PeerRole.CANDIDATE;
          case "leader" -> PeerRole.LEADER;
          default ->
              throw wrong(
                  "memory.role", memory.path("role"), "\"follower\", \"candidate\" or \"leader\"");
        };
    return new ProgramState.Memory(
        role,
        number(memory, "memory", "commitIndex"),
        byFollower(memory.path("nextIndex")),
        byFollower(memory.path("matchIndex")),
        voters(memory.path("votes")),
        CompactJson.of(memory));
  }

  private List<String> voters(JsonNode votes) {
    List<String> found = new ArrayList<>();
    for (JsonNode vote : votes) {
      if (votes.isArray() && nodes.contains(vote.asString(""))) {
        found.add(vote.asString(""));
      }
    }
    return List.copyOf(found);
  }

  private Map<String, Long> byFollower(JsonNode indexes) {
    if (indexes.isEmpty()) {
      return Map.of();
    }
    Map<String, Long> found = new TreeMap<>();
    for (String peer : nodes) {
      if (!peer.equals(node) && isNumber(indexes.path(peer))) {
        found.put(peer, indexes.path(peer).asLong());
      }
    }
    return ImmutableMap.copyOf(found);
  }

  private ProgramMessage message(JsonNode message, String from, List<ProgramEntry> log) {
    require(message.isObject(), "a message", message, "an object");
    ProgramMessage.Type type =
        ProgramMessage.Type.named(message.path("type").asString(""))
            .orElseThrow(() ->
                wrong(
                    "the type of a message",
                    message.path("type"),
                    "one of " + List.of(ProgramMessage.Type.values())));
    String name = type.toString();
    String to = message.path("to").asString("");
    if (!nodes.contains(to) || to.equals(from)) {
      throw wrong(name + ".to", message.path("to"), "the name of another node");
    }
    boolean append = type == ProgramMessage.Type.APPEND;
    String flag = type == ProgramMessage.Type.VOTE_REPLY ? "voteGranted" : "success";
    if (type.isReply() && !message.path(flag).isBoolean()) {
      throw wrong(name + "." + flag, message.path(flag), "true or false");
    }
    long term = number(message, name, "term");
    LogPosition position =
        type.isReply()
            ? LogPosition.START
            : new LogPosition(
                number(message, name, append ? "prevLogIndex" : "lastLogIndex"),
                number(message, name, append ? "prevLogTerm" : "lastLogTerm"));
    return new ProgramMessage(
        type,
        from,
        nodes.get(nodes.indexOf(to)),
        term,
        position,
        append
            ? entries(message.path("entries"), "AppendEntries.entries", log, position.index())
            : List.of(),
        append ? number(message, name, "leaderCommit") : 0,
        type.isReply() && message.path(flag).asBoolean(false),
        isNumber(message.path("matchIndex")) ? message.path("matchIndex").asLong() : -1,
        CompactJson.of(((ObjectNode) message).put("from", from)));
  }

  /** Reuses the entries of a known log, in which the list may begin after so many entries. */
  private static List<ProgramEntry> entries(
      JsonNode list, String name, List<ProgramEntry> known, long offset) {
    require(list.isArray(), name, list, "a list of entries");
    ProgramEntry[] entries = new ProgramEntry[list.size()];
    int reused = 0;
    for (int i = 0; i < entries.length; i++) {
      JsonNode entry = list.get(i);
      JsonNode term = entry.path("term");
      JsonNode id = entry.path("id");
      if (entry.size() != 2 || !isNumber(term) || !isNumber(id) || term.asLong() == 0) {
        throw wrong("an entry of " + name, entry, "like {\"term\":1,\"id\":7}, with a term from 1");
      }
      entries[i] = new ProgramEntry(term.asLong(), id.asLong());
      if (offset + i < known.size() && known.get((int) offset + i).equals(entries[i])) {
        entries[i] = known.get((int) offset + i);
        reused++;
      }
    }
    return reused == entries.length && reused == known.size() ? known : List.of(entries);
  }

  private static long number(JsonNode object, String name, String field) {
    if (!isNumber(object.path(field))) {
      throw wrong(name + "." + field, object.path(field), "a whole number from 0");
    }
    return object.path(field).asLong();
  }

  private static boolean isNumber(JsonNode value) {
    return value.canConvertToExactIntegral()
        && value.canConvertToLong()
        && value.asLong() >= 0
        && value.asLong() <= MAX_NUMBER;
  }

  private static void require(boolean valid, String name, JsonNode value, String wanted) {
    if (!valid) {
      throw wrong(name, value, wanted);
    }
  }

  private static ProgramException wrong(String name, JsonNode value, String wanted) {
    String found = value.isMissingNode() ? "missing" : Ascii.truncate(value.toString(), 80, "...");
    return new ProgramException(
        "in the program's answer, " + name + " is " + found + ", but must be " + wanted, List.of());
  }
}
