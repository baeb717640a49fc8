package sandstore.lab;

import com.google.common.base.Enums;
import java.util.List;
import java.util.Locale;

/**
 * The text that a {@link SessionExtension} shows beside a live view. It has no layout, so another
 * process can show it at any width.
 *
 * @param position see {@link SessionExtension#position}; empty if no extension is active
 * @param view the name of the live view that the text refers to, or empty
 * @param suggestion a line that the user could type now, or empty
 * @param pieces from top to bottom
 * @param earlier whether it is a screen that the learner has passed; its prose includes the answers
 * @param focus the part of the picture that matters on this screen
 */
public record SidePanel(
    String position,
    String title,
    String view,
    String suggestion,
    List<Piece> pieces,
    boolean earlier,
    Focus focus) {

  /** Begins a line of a lesson that says how to open a view. An open view omits the line. */
  public static final String PROMPT_ONLY = "  to see it live: ";

  /** A part of the picture. Lessons name it in lower case. */
  public enum Focus {
    NONE,
    NODES,
    MESSAGES,
    LOGS,
    CHUNKS;

    /** Returns {@link #NONE} for an unknown name. */
    public static Focus named(String name) {
      return Enums.getIfPresent(Focus.class, name.toUpperCase(Locale.ROOT)).or(NONE);
    }

    /** The name as lessons write it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The end of a position while a lesson prepares its cluster. */
  public static final String PREPARING = " ..";

  /** No extension is active. */
  public static final SidePanel NONE = new SidePanel("", "", "", "", List.of());

  public SidePanel {
    pieces = List.copyOf(pieces);
  }

  /** A panel of the present screen. */
  public SidePanel(
      String position, String title, String view, String suggestion, List<Piece> pieces) {
    this(position, title, view, suggestion, pieces, false, Focus.NONE);
  }

  public boolean isEmpty() {
    return position.isEmpty();
  }

  /** The plain text at the end of the panel. It is empty while there is something to do. */
  public List<Piece> closing() {
    int first = pieces.size();
    while (first > 0 && pieces.get(first - 1).kind() == Kind.PROSE) {
      first--;
    }
    return pieces.subList(first, pieces.size());
  }

  /** Selects the style of a piece. Attached terminals receive these names. */
  public enum Kind {
    /** Plain text. */
    PROSE,
    /** A line that the lesson ran. */
    TYPED,
    /** Where to look, and for what. */
    LOOK,
    /** Something to answer. */
    QUESTION,
    /** Something to do. */
    TASK,
    /** A check of the task that has passed. */
    TICKED,
    /** A check of the task that has not passed yet. */
    OPEN,
    /** A condition that had to hold and was violated. */
    BROKEN,
    /** The grade of an answer. */
    GRADED,
    /** Help with a task. */
    HINT,
    /** What to type to go on. */
    ONWARD
  }

  /**
   * @param text Markdown
   */
  public record Piece(Kind kind, String text) {}
}
