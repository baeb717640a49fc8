// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.List;
import java.util.Optional;
import sandstore.rules.LogPosition;

/**
 * A message from one node to another. A field that its type lacks is 0, empty or false.
 *
 * @param position the end of a candidate's log, or the entry before the new entries
 * @param accepted whether a reply grants the vote or reports success
 * @param matchIndex the program's own field of that name; -1 if the message has none
 * @param json the whole object as the receiver gets it, with the program's own fields
 */
public record ProgramMessage(
    Type type,
    String from,
    String to,
    long term,
    LogPosition position,
    List<ProgramEntry> entries,
    long leaderCommit,
    boolean accepted,
    long matchIndex,
    String json) {
  /** The two requests of the paper's Figure 2, and their replies. */
  public enum Type {
    VOTE("RequestVote"),
    VOTE_REPLY("RequestVoteReply"),
    APPEND("AppendEntries"),
    APPEND_REPLY("AppendEntriesReply");

    private final String word;

    Type(String word) {
      this.word = word;
    }

    /** Finds a type by its name in JSON. */
    public static Optional<Type> named(String word) {
      for (Type type : values()) {
        if (type.word.equals(word)) {
          return Optional.of(type);
        }
      }
      return Optional.empty();
    }

    /** The type of the request; for a request, that is its own type. */
    public Type request() {
      return this == VOTE || this == VOTE_REPLY ? VOTE : APPEND;
    }

    public boolean isReply() {
      return this != request();
    }

    @Override
    public String toString() {
      return word;
    }
  }

  /** Whether this message has the type and the link of a reply to that request. */
  public boolean answers(ProgramMessage request) {
    return type.isReply() && type.request() == request.type && to.equals(request.from);
  }

  /** The index of the last new entry; that of the position if there are none. */
  public long lastIndex() {
    return position.index() + entries.size();
  }
}
