package sandstore.shell.view;

import java.util.Map;
import java.util.Optional;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.view.draw.Theme;

/** Settings of the views from the environment. */
public final class ViewSettings {
  private static final String THEME = "SANDSTORE_LAB_THEME";

  private ViewSettings() {}

  /**
   * The options with which a view opens.
   *
   * @param theme a theme's name; empty for the one in the environment, or the dark one
   * @throws UsageException if there is no view or no theme of this name
   */
  public static ViewOptions options(String view, String theme) {
    return ViewOptions.of(ViewCatalog.named(view).name(), theme(theme, System.getenv()));
  }

  public static Theme theme(String asked, Map<String, String> environment) {
    if (asked.isEmpty() && !environment.getOrDefault("NO_COLOR", "").isEmpty()) {
      return Theme.MONO;
    }
    if (asked.isEmpty()) {
      return Theme.named(environment.getOrDefault(THEME, "")).orElse(Theme.DARK);
    }
    String unknown = "there is no theme " + Style.sanitize(asked);
    return Theme.named(asked)
        .orElseThrow(() -> new UsageException(unknown, "themes: " + Theme.labels()));
  }

  /** An error message if the environment names an unknown theme. The default is used then. */
  public static Optional<String> themeError(Map<String, String> environment) {
    String name = environment.getOrDefault(THEME, "");
    String error = "$" + THEME + ": there is no theme " + Style.sanitize(name);
    boolean valid = name.isEmpty() || Theme.named(name).isPresent();
    return valid ? Optional.empty() : Optional.of(error + "; themes: " + Theme.labels());
  }

  /**
   * The theme of a live view. Without a choice of the user it fits the terminal; {@link
   * Theme#NEUTRAL} means that the background is not known.
   */
  public static Theme liveTheme(
      String asked, String terminalType, Map<String, String> environment) {
    if (!asked.isEmpty()
        || !environment.getOrDefault("NO_COLOR", "").isEmpty()
        || Theme.named(environment.getOrDefault(THEME, "")).isPresent()) {
      return theme(asked, environment);
    }
    // GNU screen passes on the variables of the terminal around it, but not all its colours.
    boolean announced =
        terminalType.equals("xterm")
            && (environment.containsKey("COLORTERM") || environment.containsKey("XTERM_VERSION"));
    if (!announced
        && !terminalType.matches(".*(256|direct|kitty|alacritty|ghostty|foot|wezterm).*")) {
      return Theme.BASIC;
    }
    String colours = environment.getOrDefault("COLORFGBG", "");
    return colours.matches(".*;(7|15)")
        ? Theme.LIGHT
        : colours.endsWith(";0") ? Theme.DARK : Theme.NEUTRAL;
  }
}
