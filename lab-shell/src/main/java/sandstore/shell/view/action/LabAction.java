// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.action;

/**
 * A button that runs a command line.
 *
 * @param id names the button within its list, also when its label changes
 * @param label in lower case
 * @param line contains no name that a user has chosen
 * @param whyNot a clause that says why the action is not possible now; empty if it is
 * @param destroys whether it destroys data, so that the user must confirm it
 */
public record LabAction(
    String id, char key, String label, String line, String whyNot, boolean destroys) {
  static LabAction of(String id, char key, String label, String line) {
    return new LabAction(id, key, label, line, "", false);
  }

  /** An action whose label is one word, which is also its id. */
  static LabAction of(char key, String word, String line) {
    return of(word, key, word, line);
  }

  /** Whether the action is possible now. */
  public boolean enabled() {
    return whyNot.isEmpty();
  }

  /** Disables the action unless it is possible. The first reason stays. */
  LabAction onlyIf(boolean possible, String otherwise) {
    return possible || !enabled() ? this : new LabAction(id, key, label, line, otherwise, destroys);
  }
}
