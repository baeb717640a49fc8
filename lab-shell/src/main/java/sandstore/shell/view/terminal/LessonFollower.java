// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import sandstore.lab.SidePanel;
import sandstore.lab.SidePanel.Kind;
import sandstore.lab.reply.ScreenResult;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;

/** Makes a view follow a lesson: to the view that the lesson names, and to the end of its text. */
public final class LessonFollower {
  private SidePanel panel = SidePanel.NONE;

  /** The lesson as it was at the last call of {@link #follow}. */
  SidePanel panel() {
    return panel;
  }

  /**
   * If only one pane fits ({@code either}), a verdict brings the text to the front, and a step that
   * must be watched brings the picture.
   */
  ViewOptions follow(ViewOptions before, SidePanel now, boolean either) {
    ViewOptions options =
        before.paneUp() < 0 && now.closing().isEmpty() ? before.paneUp(0) : before;
    if (now.view().isEmpty()
        && panel.view().equals(options.view())
        && now.focus() != SidePanel.Focus.NONE) {
      options = options.withView(ViewCatalog.FIRST);
    }
    if (!now.view().isEmpty() && !now.view().equals(panel.view()) && !panel.isEmpty()) {
      options = options.withView(now.view()).with(Flag.SWAPPED, options.has(Flag.SWAPPED));
    }
    if (!now.position().equals(panel.position())
        || now.pieces().size() != panel.pieces().size()
        || count(now, Kind.TICKED) != count(panel, Kind.TICKED)) {
      options = options.paneUp(0);
    }
    if (either && now.title().equals(panel.title())) {
      if (count(now, Kind.GRADED) > count(panel, Kind.GRADED)) {
        options = options.with(Flag.SWAPPED, true);
      } else if (mustBeWatched(panel) && count(now, Kind.TICKED) > count(panel, Kind.TICKED)) {
        options = options.with(Flag.SWAPPED, false);
      }
    }
    panel = now;
    return options;
  }

  /** The live view that {@code watch} opens: the user's choice, the lesson's, or the first one. */
  public static String viewFor(ScreenResult.OpenView asked, SidePanel lesson) {
    return asked.named() || !lesson.view().isEmpty() ? asked.view() : ViewCatalog.FIRST;
  }

  /** Whether the lesson names a view, and suggests a command for an open check. */
  public static boolean mustBeWatched(SidePanel panel) {
    return !panel.view().isEmpty() && !panel.suggestion().isEmpty() && count(panel, Kind.OPEN) > 0;
  }

  private static long count(SidePanel panel, Kind kind) {
    return panel.pieces().stream().filter(piece -> piece.kind() == kind).count();
  }

  /** Whether the key is a choice of a question that the screen shows. */
  boolean isAnswer(KeyPress key, ViewOptions options, boolean either) {
    return (!either || options.has(Flag.SWAPPED))
        && options.selection() == null
        && panel.position().endsWith("?")
        && "abcde".indexOf(key.character()) >= 0;
  }
}
