// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part.example;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * One decision of the store. The lab sends each question as a line of JSON, and reads one line
 * back.
 */
public interface PartRule {
  /**
   * Returns the answer. To see what it does, print to System.err; the command part list shows that.
   */
  PartJson decide(PartJson question);

  /** Answers one line. */
  default String answer(String line) {
    return decide(PartJson.parse(line)).toString();
  }

  /** Answers each line of standard input. */
  default void serve() throws IOException {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var out =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      out.println(answer(line));
    }
  }

  /** A number from 0 to 2^48 that looks random, but is always the same for one text. */
  static long hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits()
        >>> 16;
  }
}
