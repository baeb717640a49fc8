// Your Raft. Fill in the functions with a TODO, and test them with: exercise run raft
//
// The lab calls this program once for each step of each node. It passes the node's state and one
// input, and gets the new state and the messages to send. So use no global variable, clock, thread
// or random number. To debug, use System.err.println(value); a failed run shows that output.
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

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/** One step of one node. To add a field to memory, read it in the constructor and write it in answer. */
public class Raft {
  record Entry(int term, long id) {}

  final String name;
  final List<String> peers;
  final int majority;
  final List<Json> messages = new ArrayList<>();

  // saved
  int term;
  String votedFor;
  final List<Entry> log;

  // memory
  String role;
  int commitIndex;
  final Set<String> votes;
  final Map<String, Integer> nextIndex;
  final Map<String, Integer> matchIndex;

  /**
   * Adds the present term. Example: send(message.text("from"), "RequestVoteReply").with("voteGranted", true).
   * Read other fields with message.number("term"), message.flag("success") and message.entries("entries").
   */
  Json send(String to, String type) {
    Json message = new Json().with("type", type).with("to", to).with("term", term);
    messages.add(message);
    return message;
  }

  /** The term of an entry; 0 if the log has no such entry. */
  int termAt(int index) {
    return index >= 1 && index <= log.size() ? log.get(index - 1).term() : 0;
  }

  /** A follower or candidate has heard no leader for an election timeout. */
  void onTimeout() {
    // TODO stage 1: start an election
  }

  /** The leader's heartbeat interval has passed. */
  void onHeartbeat() {
    // TODO stage 1: send AppendEntries to each peer; stage 2: with the entries that it lacks
  }

  /** A client asks the leader to append an entry with this id. */
  void onProposal(long id) {
    // TODO stage 2: append the entry, and send it
  }

  /** Runs for every request and reply, before the function for its type. */
  void onAnyMessage(Json message) {
    // TODO stage 1: follow a higher term
  }

  /** A candidate asks for this node's vote. */
  void onRequestVote(Json message) {
    // TODO stage 1: grant or refuse the vote; stage 3: compare the logs
  }

  /** A voter has answered. */
  void onRequestVoteReply(Json message) {
    // TODO stage 1: count the vote; stage 2: a new leader resets nextIndex and matchIndex
  }

  /** A leader sends entries, or none as a heartbeat. */
  void onAppendEntries(Json message) {
    // TODO stage 1: follow the leader; stage 2: check, store and reply; stage 3: commit
  }

  /** A follower has answered. */
  void onAppendEntriesReply(Json message) {
    // TODO stage 2: update nextIndex and matchIndex; stage 3: commit
  }

  // The rest reads one line for each step, and writes one line.

  Raft(Json request) {
    name = request.text("node");
    peers = request.list("nodes", String.class);
    majority = peers.size() / 2 + 1;
    peers.remove(name);
    Json saved = request.object("saved");
    term = saved.number("term");
    votedFor = saved.text("votedFor");
    log = saved.entries("log");
    Json memory = request.object("memory");
    role = memory.text("role");
    commitIndex = memory.number("commitIndex");
    votes = new TreeSet<>(memory.list("votes", String.class));
    nextIndex = memory.numbers("nextIndex");
    matchIndex = memory.numbers("matchIndex");
  }

  Json answer() {
    Json saved = new Json().with("term", term).with("votedFor", votedFor).with("log", log);
    Json memory = new Json().with("role", role).with("commitIndex", commitIndex).with("votes", votes);
    memory.with("nextIndex", nextIndex).with("matchIndex", matchIndex);
    return new Json().with("saved", saved).with("memory", memory).with("messages", messages);
  }

  public static void main(String[] arguments) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Json request = (Json) new Parser(line).value();
      Raft node = new Raft(request);
      Json input = request.object("input");
      if (input.containsKey("from")) {
        node.onAnyMessage(input);
      }
      switch (input.text("type")) {
        case "timeout" -> node.onTimeout();
        case "heartbeat" -> node.onHeartbeat();
        case "proposal" -> node.onProposal((Long) input.get("id"));
        case "RequestVote" -> node.onRequestVote(input);
        case "RequestVoteReply" -> node.onRequestVoteReply(input);
        case "AppendEntries" -> node.onAppendEntries(input);
        case "AppendEntriesReply" -> node.onAppendEntriesReply(input);
        default -> throw new IllegalArgumentException(line);
      }
      System.out.println(Json.write(node.answer()));
    }
  }

  /** A JSON object. The JDK has none, and this file needs no library. Strings have no escapes. */
  static class Json extends TreeMap<String, Object> {
    Json with(String field, Object value) {
      put(field, value instanceof Collection<?> items ? List.copyOf(items) : value);
      return this;
    }

    String text(String field) {
      return (String) get(field);
    }

    int number(String field) {
      return ((Number) get(field)).intValue();
    }

    boolean flag(String field) {
      return (Boolean) get(field);
    }

    Json object(String field) {
      return (Json) getOrDefault(field, new Json());
    }

    <T> List<T> list(String field, Class<T> type) {
      List<T> items = new ArrayList<>();
      ((List<?>) getOrDefault(field, List.of())).forEach(item -> items.add(type.cast(item)));
      return items;
    }

    List<Entry> entries(String field) {
      List<Entry> entries = new ArrayList<>();
      list(field, Json.class).forEach(e -> entries.add(new Entry(e.number("term"), (Long) e.get("id"))));
      return entries;
    }

    Map<String, Integer> numbers(String field) {
      Map<String, Integer> numbers = new TreeMap<>();
      object(field).keySet().forEach(key -> numbers.put(key, object(field).number(key)));
      return numbers;
    }

    static String write(Object value) {
      StringJoiner parts = new StringJoiner(",");
      if (value instanceof Entry entry) {
        return "{\"term\":" + entry.term() + ",\"id\":" + entry.id() + "}";
      } else if (value instanceof Map<?, ?> fields) {
        fields.forEach((field, item) -> parts.add(write(field) + ":" + write(item)));
        return "{" + parts + "}";
      } else if (value instanceof Collection<?> items) {
        items.forEach(item -> parts.add(write(item)));
        return "[" + parts + "]";
      }
      return value instanceof String ? "\"" + value + "\"" : String.valueOf(value);
    }
  }

  /** Reads the JSON that the lab writes: it has no spaces between values, and only whole numbers. */
  static class Parser {
    final String line;
    int at;

    Parser(String line) {
      this.line = line;
    }

    Object value() {
      if (skip('{')) {
        Json object = new Json();
        for (; !skip('}'); skip(',')) {
          String field = (String) value();
          skip(':');
          object.put(field, value());
        }
        return object;
      } else if (skip('[')) {
        List<Object> items = new ArrayList<>();
        for (; !skip(']'); skip(',')) {
          items.add(value());
        }
        return items;
      } else if (skip('"')) {
        String text = upTo("\"");
        skip('"');
        return text;
      }
      String word = upTo(",]}");
      return switch (word) {
        case "null" -> null;
        case "true", "false" -> Boolean.valueOf(word);
        default -> Long.valueOf(word);
      };
    }

    boolean skip(char expected) {
      boolean found = line.charAt(at) == expected;
      at += found ? 1 : 0;
      return found;
    }

    String upTo(String ends) {
      int start = at;
      while (ends.indexOf(line.charAt(at)) < 0) {
        at++;
      }
      return line.substring(start, at);
    }
  }
}
