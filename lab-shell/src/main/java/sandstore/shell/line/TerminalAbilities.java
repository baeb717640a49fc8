package sandstore.shell.line;

import java.util.List;
import java.util.Map;
import org.jline.terminal.Terminal;

/**
 * What the terminal supports and the user allows.
 *
 * @param redraws the cursor can move, so there are bars, menus and a status line
 * @param colours styles are shown
 * @param rewraps the terminal wraps its lines again when it is resized
 */
public record TerminalAbilities(boolean redraws, boolean colours, boolean rewraps) {
  /** Each terminal that wraps its lines again sets one of these variables. */
  private static final List<String> REWRAPPING =
      List.of(
          "VTE_VERSION",
          "KONSOLE_VERSION",
          "KITTY_WINDOW_ID",
          "ALACRITTY_WINDOW_ID",
          "WEZTERM_PANE",
          "ITERM_SESSION_ID",
          "WT_SESSION");

  /**
   * Finds out what a terminal supports.
   *
   * @param plain the user wants plain sentences: nothing is redrawn or coloured
   * @param environment {@code NO_COLOR} with any value turns colours off (no-color.org)
   */
  public static TerminalAbilities of(
      Terminal terminal, boolean plain, Map<String, String> environment) {
    boolean dumb = terminal.getType().startsWith(Terminal.TYPE_DUMB);
    boolean simple = dumb || plain;
    boolean colours = !simple && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new TerminalAbilities(!simple, colours, rewraps(environment));
  }

  /**
   * False if it is not known. Programs inside of a terminal inherit its variables: tmux, which
   * wraps again, and xterm and screen, which do not.
   */
  private static boolean rewraps(Map<String, String> environment) {
    if (environment.containsKey("TMUX")
        && environment.getOrDefault("TERM", "").matches("(tmux|screen).*")) {
      return true;
    }
    return !environment.containsKey("XTERM_VERSION")
        && !environment.containsKey("STY")
        && REWRAPPING.stream().anyMatch(environment::containsKey);
  }
}
