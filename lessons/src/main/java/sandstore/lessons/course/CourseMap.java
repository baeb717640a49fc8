// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.course;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;

/**
 * Everything that a learner can start, with its progress. All texts are plain text.
 *
 * @param sections none is empty
 * @param selected the id of the item to continue with
 */
public record CourseMap(List<Section> sections, String selected)
    implements ScreenResult.OfExtension {
  /** The kind of the result of the command {@code course}. */
  public static final String KIND = "course";

  /** How far the learner is with an item. */
  public enum State {
    NEW("·"),
    BEGUN("▸"),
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
   * A lesson, a puzzle, an exercise, the drill or the review.
   *
   * @param progress a few words: {@code 12 min}, {@code at 2 of 4}, {@code done}
   * @param about one or two sentences
   * @param line the command that starts or continues it
   * @param local whether only the lab's own prompt may run that command
   */
  public record Item(
      String id,
      String title,
      State state,
      String progress,
      String about,
      String line,
      boolean local) {
    private Map<String, Object> toFields() {
      return Map.of(
          "id",
          id,
          "title",
          title,
          "state",
          state.name().toLowerCase(Locale.ROOT),
          "progress",
          progress,
          "about",
          about,
          "line",
          line,
          "local",
          local);
    }

    private static Item fromFields(Map<?, ?> fields) {
      return new Item(
          text(fields, "id"),
          text(fields, "title"),
          State.valueOf(text(fields, "state").toUpperCase(Locale.ROOT)),
          text(fields, "progress"),
          text(fields, "about"),
          text(fields, "line"),
          fields.get("local") instanceof Boolean local && local);
    }
  }

  /** Items of one kind, in the order in which to take them. */
  public record Section(String title, List<Item> items) {
    /** How many items are done: {@code 2 of 10}. */
    public String progress() {
      return items.stream().filter(item -> item.state() == State.DONE).count()
          + " of "
          + items.size();
    }

    private Map<String, Object> toFields() {
      return Map.of(
          "title",
          title,
          "progress",
          progress(),
          "items",
          items.stream().map(Item::toFields).toList());
    }

    private static Section fromFields(Map<?, ?> fields) {
      return new Section(
          text(fields, "title"), maps(fields, "items").map(Item::fromFields).toList());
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

  /** The item whose id is {@link #selected}. */
  public Item selectedItem() {
    return items().stream().filter(item -> item.id().equals(selected)).findFirst().orElseThrow();
  }

  /** The map as the fields of a result, for programs and for screens in other processes. */
  public Map<String, Object> toFields() {
    return Map.of(
        "sections", sections.stream().map(Section::toFields).toList(), "selected", selected);
  }

  /** The inverse of {@link #toFields}. */
  public static CourseMap fromFields(Map<String, ?> fields) {
    return new CourseMap(
        maps(fields, "sections").map(Section::fromFields).toList(), text(fields, "selected"));
  }

  private static String text(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof String text ? text : "";
  }

  private static Stream<Map<?, ?>> maps(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof List<?> list
        ? list.stream().map(item -> (Map<?, ?>) item)
        : Stream.empty();
  }

  /** The map in a reply of the command {@code course}, also if that comes from another process. */
  public static Optional<CourseMap> in(Reply.Result result) {
    return ScreenResult.of(result) instanceof CourseMap map
        ? Optional.of(map)
        : result.kind().equals(KIND) ? Optional.of(fromFields(result.fields())) : Optional.empty();
  }
}
