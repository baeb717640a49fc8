// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.io.IOException;
import java.util.List;

/**
 * Restricts its own process, and then replaces it with a program. The arguments are pairs of a rule
 * and its value, then {@value #END}, and then the program with its arguments.
 *
 * <p>It runs before each start of a graded program, so it uses no library and no lambda.
 */
final class ConfinedStart {
  static final String READ = "read";
  static final String WRITE = "write";
  static final String PORT = "port";
  static final String NETWORK = "network";
  static final String END = "--";

  /** The exit status with which a shell reports that it may not run a program. */
  static final int CANNOT_RUN = 126;

  private static final int CLOSE_RANGE = 436;
  private static final int FIRST_OWN_FILE = 3;
  private static final int ON_EXEC = 4;
  private static final long CAPABILITY_VERSION = 0x20080522;
  private static final long CAP_DAC_OVERRIDE = 1 << 1;

  private ConfinedStart() {}

  static void main(String[] arguments) {
    List<String> words = List.of(arguments);
    int end = words.indexOf(END);
    try {
      restrict(words.subList(0, end));
      replaceProcess(words.subList(end + 1, words.size()));
    } catch (IOException e) {
      System.err.println("the program was not started: " + e.getMessage());
    }
    System.exit(CANNOT_RUN);
  }

  private static void restrict(List<String> rules) throws IOException {
    Landlock landlock = new Landlock(rules.contains(NETWORK));
    for (int i = 0; i < rules.size(); i += 2) {
      String value = rules.get(i + 1);
      switch (rules.get(i)) {
        case READ -> landlock.allowReading(value);
        case WRITE -> landlock.allowWriting(value);
        case PORT -> landlock.allowPort(Integer.parseInt(value));
        default -> {}
      }
    }
    dropCapabilities();
    landlock.enforce();
  }

  /**
   * Hosted graders run as root, whose capabilities would let a program read the variables of other
   * processes. It retains only the one that ignores the modes of files, because Landlock decides
   * about files.
   */
  private static void dropCapabilities() {
    long effectiveAndPermitted = CAP_DAC_OVERRIDE | CAP_DAC_OVERRIDE << Integer.SIZE;
    long header = LibC.numbers(CAPABILITY_VERSION);
    if (LibC.call("capset", header, LibC.numbers(effectiveAndPermitted, 0, 0)) < 0) {
      LibC.call("capset", header, LibC.numbers(0, 0, 0));
    }
  }

  private static void replaceProcess(List<String> command) throws IOException {
    long[] words = new long[command.size() + 1];
    for (int i = 0; i < command.size(); i++) {
      words[i] = LibC.text(command.get(i));
    }
    LibC.call("syscall", CLOSE_RANGE, FIRST_OWN_FILE, Integer.MAX_VALUE, ON_EXEC);
    LibC.call("execvp", words[0], LibC.numbers(words));
    throw new IOException("the kernel has refused to run " + command.getFirst());
  }
}
