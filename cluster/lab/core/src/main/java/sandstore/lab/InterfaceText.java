// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

/**
 * Selects the passages of a lesson for one interface. They stand in the tags {@code in-terminal}
 * and {@code in-page}. Pure.
 */
public final class InterfaceText {
  private InterfaceText() {}

  public static String forTerminal(String markdown) {
    return select(markdown, "in-terminal", "in-page");
  }

  public static String forPage(String markdown) {
    return select(markdown, "in-page", "in-terminal");
  }

  private static String select(String markdown, String kept, String dropped) {
    return !markdown.contains("<in-")
        ? markdown
        : markdown
            .replaceAll("(?s)<" + dropped + ">.*?(</" + dropped + ">|$)", "")
            .replaceAll("</?" + kept + ">", "");
  }
}
