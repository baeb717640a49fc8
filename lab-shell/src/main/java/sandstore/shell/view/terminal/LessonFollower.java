// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import sandstore.lab.card.Card;
import sandstore.lab.reply.ScreenResult;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.screen.CardLayout;

/** Makes a view follow the cards: to the view that a card names, and to its recorded moment. */
public final class LessonFollower {
  private Card card = Card.NONE;
  private boolean nodeSelected;
  private boolean pictured = true;
  private long restedNanos = Long.MIN_VALUE;

  /** No command runs at this time. What ends later may belong to the next card. */
  void restsAt(long nanos) {
    restedNanos = nanos;
  }

  /**
   * Returns the options that show this card.
   *
   * @param playing whether the view was opened for the cards. Then each card begins on the command
   *     line, with its own view and without a selection, so that its text can rely on that
   */
  ViewOptions follow(ViewOptions before, Card now, boolean playing) {
    ViewOptions options = before;
    boolean turned = !identity(now).equals(identity(card));
    String view = now.picture().view();
    boolean otherView =
        !view.equals(card.picture().view())
            && !card.isEmpty()
            && !now.isEmpty()
            && (!view.isEmpty() || options.view().equals(card.picture().view()));
    if (otherView || (turned && playing)) {
      options = options.withView(view.isEmpty() ? ViewCatalog.FIRST : view);
    }
    if (turned && !now.isEmpty()) {
      options = options.cardSince(restedNanos).select(null);
    }
    if (turned && playing) {
      options =
          options.with(
              options.mode() == ViewOptions.Mode.LOOKING
                  ? ViewOptions.Mode.COMMANDING
                  : options.mode());
    }
    if ((turned && playing) || now.picture().moment() != card.picture().moment()) {
      options = options.frozenAt(now.picture().moment());
    }
    nodeSelected =
        (nodeSelected && !turned)
            || (options.selection() instanceof Selection.OfNode chosen && chosen.node().isNode());
    card = now;
    return options.showing("", nodeSelected ? now.withNodeSelected() : now);
  }

  /** What stays the same while checks are ticked. */
  private static List<Object> identity(Card card) {
    return List.of(card.where().name(), card.kind(), card.title(), card.number(), card.earlier());
  }

  /**
   * The layout for the card. A {@code busy} command may be replacing the cluster, so the picture
   * keeps its place.
   */
  CardLayout layout(FrameSize size, Moment moment, boolean busy) {
    pictured =
        card.picture().sketch().isPresent()
            || (card.isAboutCluster()
                && (!moment.view().topology().isEmpty() || (pictured && busy)));
    return new CardLayout(size, pictured);
  }

  /** The live view that {@code watch} opens: the user's choice, the lesson's, or the first one. */
  public static String viewFor(ScreenResult.OpenView asked, Card card) {
    return asked.named() || !card.picture().view().isEmpty() ? asked.view() : ViewCatalog.FIRST;
  }

  /** Whether the card names a view, and suggests a command for an open check of a task. */
  public static boolean mustBeWatched(Card card) {
    return card.kind() == Card.Kind.TASK
        && card.onward().isEmpty()
        && !card.picture().view().isEmpty()
        && !card.suggestion().isEmpty()
        && card.checklist().stream().anyMatch(tick -> tick.state() == Card.TickState.OPEN);
  }
}
