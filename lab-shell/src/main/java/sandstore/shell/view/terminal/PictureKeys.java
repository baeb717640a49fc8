// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.collect.Iterables;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import sandstore.shell.view.KeyPress;

/**
 * Decides when the keys of a live picture act. A letter changes the picture at once, but its
 * command is held back until the {@link WordDetector} rules out a word. A word is undone, and moves
 * to the command line.
 */
final class PictureKeys {
  /** These letters select. They are keys even while there is nothing to select. */
  private static final String SELECTING = "nlmec";

  /** The commands of these keys depend on the state of the clock. */
  private static final String CLOCK_KEYS = "HN+-";

  private static final int MAX_DEFERRED = 200;

  private final ActionRunner actions;
  private final WordDetector detector;
  private final Predicate<KeyPress> press;
  private final Supplier<Consumer<String>> checkpoint;
  private final Queue<Runnable> held = new ArrayDeque<>();

  /** Keys of the clock that wait for the effect of a control, and the actions after them. */
  private final Queue<Runnable> deferred = new ArrayDeque<>();

  /** The present letters have stopped the clock. */
  private boolean stoppedClock;

  private Consumer<String> typeInstead = word -> {};
  private Consumer<String> commands = this::runInOrder;

  /**
   * Begins without letters.
   *
   * @param press applies a key, passes its command to {@link #run}, and returns whether the key has
   *     meant something
   * @param checkpoint returns what restores the present picture, and types a word on the command
   *     line
   */
  PictureKeys(
      ActionRunner actions,
      WordDetector detector,
      Predicate<KeyPress> press,
      Supplier<Consumer<String>> checkpoint) {
    this.actions = actions;
    this.detector = detector;
    this.press = press;
    this.checkpoint = checkpoint;
  }

  /** Returns false if the key has ended a word, and so belongs to the command line. */
  boolean accept(KeyPress key, long nowMillis) {
    char c = key.character();
    boolean inWord = Character.isLetter(c) || continuesLetters(key);
    if (endsWord(key)) {
      moveWord();
      return false;
    }
    boolean repeats =
        !held.isEmpty() && Character.isLowerCase(c) && detector.letters().equals(String.valueOf(c));
    if (!inWord || !detector.isContinuedBy(c)) {
      flush();
      typeInstead = checkpoint.get();
    }
    if (CLOCK_KEYS.indexOf(c) >= 0 && (actions.isControlling() || !deferred.isEmpty())) {
      defer(() -> press(key, actions::run));
    } else if (repeats) {
      // The second command may depend on the first, such as the name of the next file.
      held.add(() -> press(key, this::runInOrder));
      detector.add(c, true, nowMillis);
    } else if (inWord) {
      boolean isKey = press(key, line -> hold(c, line)) || (SELECTING + CLOCK_KEYS).indexOf(c) >= 0;
      detector.add(c, isKey, nowMillis);
      if (detector.isWord(!held.isEmpty())) {
        moveWord();
      }
    } else {
      press(key, this::runInOrder);
    }
    return true;
  }

  private boolean press(KeyPress key, Consumer<String> itsCommand) {
    commands = itsCommand;
    try {
      return press.test(key);
    } finally {
      commands = this::runInOrder;
    }
  }

  /** Whether the key shows that the letters before it were a word. */
  boolean endsWord(KeyPress key) {
    return detector.isEndedBy(key, !held.isEmpty());
  }

  /** Whether the key may continue a command's name. */
  boolean continuesLetters(KeyPress key) {
    return detector.isContinuedBy(key.character())
        && detector.beginsWord(detector.letters() + key.character());
  }

  /** Takes the command of a key or a click. */
  void run(String line) {
    commands.accept(line);
  }

  private void hold(char letter, String line) {
    boolean stops = line.equals("clock stop");
    Runnable action =
        () -> {
          stoppedClock |= stops;
          runInOrder(line);
        };
    if (stops && SELECTING.indexOf(letter) >= 0) {
      action.run(); // it catches a message, which would arrive meanwhile
    } else {
      actions.announce(line);
      held.add(action);
    }
  }

  private void runInOrder(String line) {
    if (deferred.isEmpty()) {
      actions.run(line);
    } else {
      defer(() -> actions.run(line));
    }
  }

  private void defer(Runnable work) {
    if (deferred.size() < MAX_DEFERRED) {
      deferred.add(work);
    }
  }

  private void moveWord() {
    if (!held.isEmpty()) {
      held.clear();
      actions.clearNotice();
    }
    if (stoppedClock) {
      defer(() -> press(KeyPress.of('H'), actions::run));
    }
    typeInstead.accept(detector.letters());
    detector.reset();
    stoppedClock = false;
  }

  /** No key waits at this time. Runs the commands that are due. */
  void silentAt(long nowMillis) {
    detector.silentAt(nowMillis);
    while (!deferred.isEmpty() && !actions.isControlling()) {
      deferred.remove().run();
    }
    if (!held.isEmpty() && detector.mayAct()) {
      Iterables.consumingIterable(held).forEach(Runnable::run);
      detector.acted();
    }
  }

  /** The letters so far were keys, so their commands run now. */
  void flush() {
    Iterables.consumingIterable(held).forEach(Runnable::run);
    detector.reset();
    stoppedClock = false;
  }

  /** Whether a command waits for its time. */
  boolean isWaiting() {
    return !held.isEmpty() || !deferred.isEmpty();
  }
}
