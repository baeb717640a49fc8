package sandstore.lab.syntax;

/**
 * One word of a typed line.
 *
 * @param text the value, without quotes and backslashes
 * @param typed the original form. Conditions need their quotes, and so do commands that run another
 *     command.
 */
public record Word(String text, String typed) {
  /** True when nothing in it was quoted, so that {@code --json} means the option. */
  public boolean plain() {
    return text.equals(typed);
  }

  public boolean asksForJson() {
    return plain() && text.equals("--json");
  }
}
