// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.consent;

/** Gets the user's answer to a question about programs. Each source of lines has one. */
public interface ConsentDialog {
  /** The dialogs that ask no person. */
  enum Fixed implements ConsentDialog {
    /** The user has given {@code --run-programs}. */
    AGREED,
    /** There is no terminal at which to ask. */
    UNAVAILABLE;

    @Override
    public boolean ask(String question) {
      return this == AGREED;
    }
  }

  /** Shows one line, and waits for the answer. Returns whether the user agrees. */
  boolean ask(String question) throws InterruptedException;

  /** The dialog for a command in the background, which must not read the keyboard. */
  default ConsentDialog inBackground() {
    return this instanceof Fixed ? this : Fixed.UNAVAILABLE;
  }

  /** Whether a typed answer agrees. Enter alone does not. */
  static boolean isYes(String typed) {
    return typed.strip().matches("(?i)y(es)?");
  }
}
