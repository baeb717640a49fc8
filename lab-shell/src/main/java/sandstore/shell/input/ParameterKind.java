package sandstore.shell.input;

import java.util.Arrays;
import java.util.Locale;

/** The kinds of parameters that can be completed. The picocli label of a parameter is its kind. */
enum ParameterKind {
  NODE,
  NODES,
  TARGET,
  LINK,
  GROUP,
  MESSAGES,
  HELD,
  TOPOLOGY,
  PACE,
  SITE,
  REMOTE,
  LOCAL,
  OBJECT,

  COMMAND,
  CONDITION,
  SIZE,
  DURATION,
  OTHER;

  /** The kind for a label such as {@code NODES} or {@code [REMOTE]}. */
  static ParameterKind ofLabel(String label) {
    String name = label.replaceAll("[^A-Za-z]", "").toUpperCase(Locale.ROOT);
    return Arrays.stream(values()).filter(k -> k.name().equals(name)).findFirst().orElse(OTHER);
  }
}
