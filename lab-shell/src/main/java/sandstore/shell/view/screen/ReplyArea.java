// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Style;
import sandstore.shell.reply.WrappedLines;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.StyledText;

/**
 * The replies and hints that are shown with a card. The newest reply asks for all the rows that it
 * needs. Earlier ones are dim, and appear only if they fit whole; the reader can scroll back to the
 * others.
 */
public final class ReplyArea {
  private static final int MAX_REPLIES = 50;
  private static final int MAX_LINES = 1_000;

  private final List<ReplyBlock> blocks = new ArrayList<>();

  /** What the lesson's own commands have replied, by the title and the number of their card. */
  private final Map<List<Object>, List<String>> ofCards = new HashMap<>();

  /** Counts the moves from card to card. */
  private int turns;

  /** The last block is unread. */
  private boolean fresh;

  /** A command runs, so lines belong to the last block. */
  private boolean running;

  private boolean failed;

  /** The first row that the reader has scrolled to; negative if the area chooses it. */
  private int scrolledTo = -1;

  private int drawnTop;
  private int drawnRows;

  /** One command with its reply, or one later reply. */
  private static final class ReplyBlock {
    final List<String> lines = new ArrayList<>();
    final int turn;
    final String command;
    List<String> wrapped = List.of();
    int columns;

    ReplyBlock(int turn, String command) {
      this.turn = turn;
      this.command = command;
    }

    List<String> rows(int width) {
      if (columns != width) {
        columns = width;
        wrapped = new ArrayList<>(WrappedLines.lines(lines, width));
        if (!command.isEmpty()) {
          wrapped.add(0, Style.STRONG.of(Canvas.fit("› " + Style.sanitize(command), width)));
        }
      }
      return wrapped;
    }
  }

  /** A command of the learner begins. */
  public void begin(String command) {
    open(command);
    running = true;
  }

  /**
   * The reader moves to another card. The replies of the card before it stay while there is room.
   */
  public void turn() {
    turns++;
    begin("");
  }

  /** Another lesson begins. Only the reply of a command that still runs is kept. */
  public void forget() {
    blocks.subList(0, blocks.size() - (running ? 1 : 0)).clear();
    ofCards.clear();
    fresh &= running;
    scrolledTo = -1;
  }

  /** A move has ended at this card. A card that is read again gets its own replies again. */
  public void arrive(Card card) {
    if (failed || blocks.isEmpty() || card.number() == 0) {
      return;
    }
    List<Object> key = List.of(card.title(), card.number());
    ReplyBlock last = blocks.get(blocks.size() - 1);
    if (last.lines.isEmpty() && ofCards.containsKey(key)) {
      turns += 2; // the replies of other cards would mislead
      open("");
      add(ofCards.get(key));
    } else if (last.command.isEmpty()) {
      ofCards.put(key, List.copyOf(last.lines));
    }
  }

  /** The command has ended. If it has failed, the end of its reply matters most. */
  public void end(boolean failure) {
    running = false;
    failed = failure;
  }

  private void open(String command) {
    blocks.removeIf(block -> block.command.isEmpty() && block.lines.isEmpty());
    blocks.add(new ReplyBlock(turns, command));
    if (blocks.size() > MAX_REPLIES) {
      blocks.remove(0);
    }
    failed = false;
    fresh = true;
    scrolledTo = -1;
  }

  /** Adds lines, which may have styles. Blank ones are left out, because rows are scarce. */
  public void add(List<String> text) {
    List<String> lines = text.stream().filter(line -> !Style.strip(line).isBlank()).toList();
    if (lines.isEmpty()) {
      return;
    }
    if (!running && !fresh) {
      open("");
    }
    ReplyBlock last = blocks.get(blocks.size() - 1);
    last.lines.addAll(lines);
    last.lines.subList(0, Math.max(0, last.lines.size() - MAX_LINES)).clear();
    last.columns = 0;
    fresh = true;
  }

  /** The reader has read the replies, so the picture gets its rows back. */
  public void dismiss() {
    fresh = false;
    scrolledTo = -1;
  }

  /** Scrolls half of the area down (1) or up (-1). */
  void scroll(int direction) {
    scrolledTo = Math.max(0, drawnTop + direction * Math.max(1, drawnRows / 2));
    drawnTop = scrolledTo;
  }

  /** The rows that the area asks for. The learner knows the command, so it does not count. */
  int wantedRows(int columns) {
    if (scrolledTo >= 0) {
      return blocks.stream().mapToInt(block -> block.rows(columns).size()).sum();
    }
    if (!fresh) {
      return 0;
    }
    ReplyBlock last = blocks.get(blocks.size() - 1);
    return last.rows(columns).size() - (last.command.isEmpty() ? 0 : 1);
  }

  void draw(Canvas area) {
    List<String> rows = new ArrayList<>();
    int all = blocks.stream().mapToInt(block -> block.rows(area.width()).size()).sum();
    int unread = all - wantedRows(area.width());
    int top = unread;
    int bright = all;
    for (ReplyBlock block : blocks) {
      if (block.turn >= turns - 1 && all - rows.size() <= area.height()) {
        top = Math.min(top, rows.size());
      }
      if (block.turn == turns || scrolledTo >= 0) {
        bright = Math.min(bright, rows.size());
      }
      rows.addAll(block.rows(area.width()));
    }
    int lowest = Math.max(0, all - area.height());
    if (scrolledTo >= 0) {
      top = Math.min(scrolledTo, lowest);
    } else if (running || failed) {
      top = Math.max(top, lowest);
    }
    for (int i = top; i < Math.min(all, top + area.height()); i++) {
      StyledText.draw(
          area,
          0,
          i - top,
          i < bright ? Style.strip(rows.get(i)) : rows.get(i),
          i < bright ? Ink.DIM : Ink.PLAIN);
    }
    if (top < lowest && area.height() > 1) {
      Canvas last = area.rows(area.height() - 1, 1);
      last.fill(' ', Ink.PLAIN);
      last.button(0, 0, "▼ PgDn", (lowest - top + 1) + " more lines", CardControl.SCROLL_DOWN);
    }
    drawnTop = top;
    drawnRows = area.height();
  }
}
