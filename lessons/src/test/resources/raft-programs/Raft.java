// A correct Raft that makes unusual but legal choices. A new leader appends an empty entry (id 0).
// A request carries at most two entries, and nextIndex moves past them before the reply arrives.
// After a refusal, the leader backs up by a whole conflicting term.
// A request of an earlier term is ignored, and gets no reply.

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

  static final int MAX_ENTRIES = 2;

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
    term++;
    become("candidate");
    votedFor = name;
    for (String peer : peers) {
      send(peer, "RequestVote").with("lastLogIndex", log.size()).with("lastLogTerm", termAt(log.size()));
    }
    countVote(name);
  }

  /** The leader's heartbeat interval has passed. A peer that missed entries refuses, and gets them again. */
  void onHeartbeat() {
    peers.forEach(this::replicate);
  }

  /** A client asks the leader to append an entry with this id. */
  void onProposal(long id) {
    log.add(new Entry(term, id));
    advanceCommit(); // A single node is its own majority.
    peers.forEach(this::replicate);
  }

  /** Runs for every request and reply, before the function for its type. */
  void onAnyMessage(Json message) {
    if (message.number("term") > term) {
      term = message.number("term");
      votedFor = null;
      become("follower");
    }
  }

  /** A candidate asks for this node's vote. */
  void onRequestVote(Json message) {
    if (isStale(message)) {
      return;
    }
    String candidate = message.text("from");
    int theirs = message.number("lastLogTerm");
    int ours = termAt(log.size());
    boolean upToDate = theirs > ours || (theirs == ours && message.number("lastLogIndex") >= log.size());
    boolean granted = upToDate && (votedFor == null || votedFor.equals(candidate));
    if (granted) {
      votedFor = candidate;
    }
    send(candidate, "RequestVoteReply").with("voteGranted", granted);
  }

  /** A voter has answered. */
  void onRequestVoteReply(Json message) {
    if (!isStale(message) && role.equals("candidate") && message.flag("voteGranted")) {
      countVote(message.text("from"));
    }
  }

  /** A leader sends entries, or none as a heartbeat. */
  void onAppendEntries(Json message) {
    if (isStale(message)) {
      return;
    }
    become("follower");
    Json reply = send(message.text("from"), "AppendEntriesReply");
    int index = message.number("prevLogIndex");
    if (index > log.size() || termAt(index) != message.number("prevLogTerm")) {
      int conflictTerm = termAt(index); // 0 if the log is too short
      int first = Math.min(index, log.size() + 1);
      while (first > 1 && termAt(first - 1) == conflictTerm) {
        first--;
      }
      reply.with("success", false).with("refusedIndex", index);
      reply.with("conflictTerm", conflictTerm).with("conflictIndex", first);
      return;
    }
    for (Entry entry : message.entries("entries")) {
      index++;
      // Only a conflict cuts the log, so a late request cannot remove newer entries.
      if (termAt(index) != entry.term()) {
        log.subList(index - 1, log.size()).clear();
        log.add(entry);
      }
    }
    commitIndex = Math.max(commitIndex, Math.min(message.number("leaderCommit"), index));
    reply.with("success", true).with("matchIndex", index);
  }

  /** A follower has answered. */
  void onAppendEntriesReply(Json message) {
    if (isStale(message) || !role.equals("leader")) {
      return;
    }
    String peer = message.text("from");
    if (message.flag("success")) {
      int matched = matchIndex.merge(peer, message.number("matchIndex"), Math::max);
      int next = nextIndex.merge(peer, matched + 1, Math::max);
      advanceCommit();
      if (next <= log.size()) {
        replicate(peer);
      }
    } else if (message.number("refusedIndex") > matchIndex.get(peer)) {
      int next = Math.min(nextIndex.get(peer), retryIndex(message));
      nextIndex.put(peer, Math.max(next, matchIndex.get(peer) + 1));
      replicate(peer);
    }
  }

  boolean isStale(Json message) {
    return message.number("term") < term;
  }

  void become(String newRole) {
    role = newRole;
    votes.clear();
    nextIndex.clear();
    matchIndex.clear();
  }

  void countVote(String voter) {
    votes.add(voter);
    if (votes.size() >= majority) {
      become("leader");
      for (String peer : peers) {
        nextIndex.put(peer, log.size() + 1);
        matchIndex.put(peer, 0);
      }
      onProposal(0);
    }
  }

  /** Sends the next entries, and assumes that they will arrive. */
  void replicate(String peer) {
    int previous = nextIndex.get(peer) - 1;
    int last = Math.min(log.size(), previous + MAX_ENTRIES);
    send(peer, "AppendEntries")
        .with("prevLogIndex", previous)
        .with("prevLogTerm", termAt(previous))
        .with("entries", log.subList(previous, last))
        .with("leaderCommit", commitIndex);
    nextIndex.put(peer, last + 1);
  }

  /** The index after the leader's last entry of the conflicting term, or else the follower's hint. */
  int retryIndex(Json refusal) {
    for (int index = refusal.number("refusedIndex") - 1; index >= 1; index--) {
      if (termAt(index) == refusal.number("conflictTerm")) {
        return index + 1;
      }
    }
    return refusal.number("conflictIndex");
  }

  /** Commits up to the last entry of the present term that a majority stores. */
  void advanceCommit() {
    for (int index = log.size(); index > commitIndex && termAt(index) == term; index--) {
      int copies = 1;
      for (int matched : matchIndex.values()) {
        copies += matched >= index ? 1 : 0;
      }
      if (copies >= majority) {
        commitIndex = index;
        return;
      }
    }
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
