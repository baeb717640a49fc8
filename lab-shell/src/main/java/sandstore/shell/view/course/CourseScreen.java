// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.course;

import java.util.List;
import sandstore.lessons.course.CourseMap;
import sandstore.lessons.course.CourseMap.Item;
import sandstore.lessons.course.CourseMap.Section;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;

/**
 * The course map on a whole screen: the sections on the left, and the items of one section on the
 * right. Immutable.
 */
public record CourseScreen(CourseMap map) {
  private static final int SECTION_COLUMNS = 23;
  private static final int MAX_ITEM_COLUMNS = 76;

  /** A rule, two lines about the selected item, its command, and the keys. */
  private static final int BOTTOM_ROWS = 5;

  /** What follows from a key or a click. */
  public sealed interface Outcome {}

  /** The map stays open, and looks like this. */
  public record Stay(CourseScreen screen) implements Outcome {}

  /** The learner has chosen this item. */
  public record Start(Item item) implements Outcome {}

  /** The learner closes the map. */
  public record Leave() implements Outcome {}

  private record Select(Item item) implements ClickTarget {}

  /** Takes a {@link KeyPress}, or a target of the drawn canvas. Anything else changes nothing. */
  public Outcome handle(ClickTarget target) {
    if (target instanceof Select click) {
      return select(click.item());
    }
    if (!(target instanceof KeyPress key)) {
      return new Stay(this);
    }
    List<Item> items = map.items();
    return switch (key.key()) {
      case ENTER -> new Start(map.selectedItem());
      case ESCAPE, INTERRUPT -> new Leave();
      case LEFT, BACK_TAB, PAGE_UP -> moveSection(-1);
      case RIGHT, TAB, PAGE_DOWN -> moveSection(1);
      case HOME -> select(items.get(0));
      case END -> select(items.get(items.size() - 1));
      default ->
          key.is('q')
              ? new Leave()
              : select(
                  items.get(
                      Math.floorMod(
                          items.indexOf(map.selectedItem()) - key.rowsUp(1, 1), items.size())));
    };
  }

  private Outcome select(Item item) {
    return new Stay(new CourseScreen(new CourseMap(map.sections(), item.id())));
  }

  private Outcome moveSection(int by) {
    List<Section> all = map.sections();
    return select(firstOpen(all.get(Math.floorMod(all.indexOf(section()) + by, all.size()))));
  }

  private static Item firstOpen(Section section) {
    return section.items().stream()
        .filter(item -> item.state() != CourseMap.State.DONE)
        .findFirst()
        .orElse(section.items().get(0));
  }

  private Section section() {
    Item selected = map.selectedItem();
    return map.sections().stream()
        .filter(section -> section.items().contains(selected))
        .findFirst()
        .orElseThrow();
  }

  /** Draws the map on an empty canvas. On a small one, the lists scroll to the selected item. */
  public void draw(Canvas screen) {
    screen.row(0, ' ', Ink.BAR);
    screen.text(1, 0, "Course map", Ink.BAR_STRONG);
    screen.textTo(
        screen.width() - 1,
        0,
        new Section("", map.listed().stream().flatMap(section -> section.items().stream()).toList())
                .progress()
            + " done",
        Ink.BAR);
    int rows = Math.max(1, Math.min(2 * map.sections().size(), screen.height() - 1 - BOTTOM_ROWS));
    drawSections(screen.part(0, 1, SECTION_COLUMNS, rows));
    drawItems(
        screen.part(
            SECTION_COLUMNS,
            1,
            Math.min(MAX_ITEM_COLUMNS, screen.width() - SECTION_COLUMNS),
            rows));
    drawBottom(screen.rows(1 + rows, BOTTOM_ROWS));
  }

  private void drawSections(Canvas pane) {
    List<Section> all = map.listed();
    if (all.size() < map.sections().size()) {
      Canvas more = pane.rows(3, 1);
      more.text(1, 0, "→ " + (map.sections().size() - all.size()) + " more sections", Ink.DIM);
      more.onClick(KeyPress.of(KeyPress.Key.RIGHT));
    }
    int height = pane.height() >= 2 * all.size() ? 2 : 1;
    int first = Math.max(0, all.indexOf(section()) + 1 - pane.height());
    for (int i = first; i < all.size(); i++) {
      Section section = all.get(i);
      Canvas rows = pane.rows((i - first) * height, height);
      boolean open = section.equals(section());
      rows.text(
          0, 0, (open ? Sign.NEXT.text() : " ") + section.title(), open ? Ink.FOCUS : Ink.PLAIN);
      int x = 2;
      for (Item item : section.items()) {
        x = rows.text(x, 1, sign(item).text(), sign(item).ink());
      }
      rows.textTo(rows.width() - 2, 1, section.progress(), Ink.DIM);
      rows.onClick(new Select(firstOpen(section)));
    }
    pane.part(pane.width() - 1, 0, 1, pane.height()).fill('│', Ink.FRAME);
  }

  private void drawItems(Canvas pane) {
    pane.text(2, 0, section().title(), Ink.TITLE);
    Canvas list = pane.rows(2, pane.height() - 2);
    List<Item> items = section().items();
    int selected = items.indexOf(map.selectedItem());
    int first = Math.max(0, selected + 1 - list.height());
    for (int i = first; i < items.size(); i++) {
      drawItem(list.rows(i - first, 1), items.get(i), i == selected);
    }
  }

  /** The first click selects an item, and the second one starts it. */
  private static void drawItem(Canvas row, Item item, boolean selected) {
    if (selected) {
      row.fill(' ', Ink.CURSOR);
      row.text(0, 0, Sign.NEXT.text(), Ink.CURSOR);
    }
    row.text(2, 0, sign(item).text(), selected ? Ink.CURSOR : sign(item).ink());
    row.fitted(
        4,
        0,
        item.title(),
        row.width() - item.progress().length() - 6,
        selected ? Ink.CURSOR : Ink.PLAIN);
    row.textTo(row.width() - 1, 0, item.progress(), selected ? Ink.CURSOR : Ink.DIM);
    row.onClick(selected ? KeyPress.of(KeyPress.Key.ENTER) : new Select(item));
  }

  private void drawBottom(Canvas pane) {
    Item item = map.selectedItem();
    pane.row(0, '─', Ink.FRAME);
    pane.text(0, 0, " " + item.title() + " ", Ink.STRONG);
    int y = 0;
    for (String line : Canvas.wrap(item.about(), Math.max(2, pane.width() - 2))) {
      pane.rows(1, 2).text(1, y++, line, Ink.PLAIN);
    }
    pane.text(1, 3, item.line(), Ink.ACCENT);
    int x =
        pane.button(
            1,
            4,
            "Enter",
            item.state() == CourseMap.State.BEGUN ? "continue" : "start",
            KeyPress.of(KeyPress.Key.ENTER));
    x = pane.button(x + 3, 4, "↑↓", "choose", KeyPress.of(KeyPress.Key.DOWN));
    x = pane.button(x + 3, 4, "←→", "section", KeyPress.of(KeyPress.Key.RIGHT));
    pane.button(x + 3, 4, "Esc", "leave", KeyPress.of(KeyPress.Key.ESCAPE));
  }

  private static Sign sign(Item item) {
    return switch (item.state()) {
      case NEW -> Sign.NONE;
      case BEGUN -> Sign.OPEN;
      case DONE -> Sign.YES;
    };
  }
}
