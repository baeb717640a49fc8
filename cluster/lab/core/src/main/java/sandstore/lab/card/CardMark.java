// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.card;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;

/** An object that a card speaks of. The picture scrolls to it and marks it, if it exists. */
public sealed interface CardMark {
  /** The part of the picture that shows the object. */
  CardPicture.Part part();

  /** The mark as a lesson writes it, and as {@link #parse} reads it. */
  String words();

  /** Reads words such as {@code entry 5 on node2}; empty if they name no object. */
  static Optional<CardMark> parse(String text) {
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    String line = String.join(" ", words);
    if (line.matches("node \\S+")) {
      return Optional.of(new OfNode(words.get(1)));
    }
    if (line.matches("entry \\d{1,18}( on \\S+)?")) {
      return Optional.of(
          new OfEntry(Long.parseLong(words.get(1)), words.size() > 2 ? words.get(3) : ""));
    }
    if (line.matches("message \\S+ \\S+")) {
      return Optional.of(new OfMessage(words.get(1), words.get(2)));
    }
    if (line.matches("chunk /\\S+ \\d{1,9}")) {
      return Optional.of(new OfChunk(words.get(1), Integer.parseInt(words.get(2))));
    }
    return line.matches("file /\\S+") ? Optional.of(new OfFile(words.get(1))) : Optional.empty();
  }

  /** A node, by its name. */
  record OfNode(String node) implements CardMark {
    @Override
    public CardPicture.Part part() {
      return CardPicture.Part.NODES;
    }

    @Override
    public String words() {
      return "node " + node;
    }
  }

  /** A log entry. If {@code node} is empty, it is marked in each log. */
  record OfEntry(long index, String node) implements CardMark {
    @Override
    public CardPicture.Part part() {
      return CardPicture.Part.LOGS;
    }

    @Override
    public String words() {
      return "entry " + index + (node.isEmpty() ? "" : " on " + node);
    }
  }

  /** The messages on one link. */
  record OfMessage(String from, String to) implements CardMark {
    @Override
    public CardPicture.Part part() {
      return CardPicture.Part.MESSAGES;
    }

    @Override
    public String words() {
      return "message " + from + " " + to;
    }
  }

  /** A chunk of a file. The index counts from 0. */
  record OfChunk(String path, int index) implements CardMark {
    @Override
    public CardPicture.Part part() {
      return CardPicture.Part.CHUNKS;
    }

    @Override
    public String words() {
      return "chunk " + path + " " + index;
    }
  }

  /** A file with its chunks. */
  record OfFile(String path) implements CardMark {
    @Override
    public CardPicture.Part part() {
      return CardPicture.Part.CHUNKS;
    }

    @Override
    public String words() {
      return "file " + path;
    }
  }
}
