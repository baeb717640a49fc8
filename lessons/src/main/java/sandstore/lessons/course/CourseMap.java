// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.course;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;

/**
 * Everything that a learner can start, with its progress. All texts are plain text.
 *
 * @param sections none is empty
 * @param selected the id of the item to continue with
 */
@ResultKind("course")
public record CourseMap(List<Section> sections, String selected)
    implements ScreenResult.OfExtension {

  /** How far the learner is with an item. */
  public enum State {
    NEW("·"),
    BEGUN("…"),
    DONE("✔");

    private final String symbol;

    State(String symbol) {
      this.symbol = symbol;
    }

    /** One character that shows the state without colour. */
    public String symbol() {
      return symbol;
    }
  }

  /**
   * A lesson, a puzzle, an exercise, the drill, an incident or the review.
   *
   * @param state {@code new}, {@code begun} or {@code done}
   * @param progress a few words: {@code 12 min}, {@code at 2 of 4}, {@code done}
   * @param about one or two sentences
   * @param line the command that starts or continues it
   * @param local whether only the lab's own prompt may run that command
   */
  @JsonPropertyOrder(alphabetic = true)
  public record Item(
      String id,
      String title,
      State state,
      String progress,
      String about,
      String line,
      boolean local) {}

  /** Items of one kind, in the order in which to take them. */
  @JsonPropertyOrder(alphabetic = true)
  public record Section(String title, List<Item> items) {
    /** How many items are done: {@code 2 of 10}. */
    @JsonProperty
    public String progress() {
      return items.stream().filter(item -> item.state() == State.DONE).count()
          + " of "
          + items.size();
    }
  }

  /**
   * Reads the progress in a lab's home, and looks for the files of exercises in the working folder.
   *
   * @throws UncheckedIOException if a progress file cannot be read
   */
  public static CourseMap of(Path home, Path workingFolder) {
    try {
      return new CourseMapReader(home, workingFolder).read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The items of all sections, in order. */
  public List<Item> items() {
    return sections.stream().flatMap(section -> section.items().stream()).toList();
  }

  /** The sections to list. A beginner sees only the first path, until the selection leaves it. */
  public List<Section> listed() {
    Section first = sections.get(0);
    boolean beginner =
        first.items().stream().anyMatch(item -> item.id().equals(selected))
            && sections.stream()
                .skip(1)
                .flatMap(section -> section.items().stream())
                .allMatch(item -> item.state() == State.NEW || item.id().equals("review"));
    return beginner ? List.of(first) : sections;
  }

  /** The item whose id is {@link #selected}. */
  public Item selectedItem() {
    return items().stream().filter(item -> item.id().equals(selected)).findFirst().orElseThrow();
  }
}
