// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.regex.Pattern;

/**
 * Recognises the earlier output of a command, which the command may replace without {@code
 * --force}. The content decides, never the name. A kind also recognises what released builds wrote.
 * In doubt, the file is the user's.
 */
@FunctionalInterface
public interface OutputKind {
  /** For a file that the user goes on to edit, or that cannot be made again. */
  OutputKind NONE = file -> false;

  /** Replaces each file, as {@code cp} does. */
  OutputKind ANY = file -> true;

  /** {@link #beginning} and {@link #ending} read this much of a file. */
  int PART_BYTES = 1 << 16;

  /**
   * Whether the command has written this file.
   *
   * @param file a regular file
   */
  boolean recognises(Path file) throws IOException;

  /** Text whose beginning matches the regular expression. */
  static OutputKind beginning(String regex) {
    return file -> {
      try (InputStream in = Files.newInputStream(file)) {
        String text = new String(in.readNBytes(PART_BYTES), UTF_8);
        return Pattern.compile(regex).matcher(text).lookingAt();
      }
    };
  }

  /** Text whose end matches the regular expression. */
  static OutputKind ending(String regex) {
    return file -> {
      try (InputStream in = Files.newInputStream(file)) {
        in.skipNBytes(Math.max(0, Files.size(file) - PART_BYTES));
        String text = new String(in.readNBytes(PART_BYTES), UTF_8);
        return Pattern.compile("(?:" + regex + ")\\z").matcher(text).find();
      }
    };
  }

  /**
   * Text in which each line matches the regular expression, so the user has added none. Test its
   * {@link #beginning} first: another file may have no line ends.
   */
  static OutputKind lines(String regex) {
    Pattern line = Pattern.compile(regex, Pattern.DOTALL);
    return file -> {
      try (var in = new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
        for (String text = in.readLine(); text != null; text = in.readLine()) {
          if (!line.matcher(text).matches()) {
            return false;
          }
        }
        return true;
      }
    };
  }

  default OutputKind and(OutputKind other) {
    return file -> recognises(file) && other.recognises(file);
  }

  default OutputKind or(OutputKind other) {
    return file -> recognises(file) || other.recognises(file);
  }

  /** The same kind without the files that the command reads, under any of their names. */
  default OutputKind except(Collection<Path> inputs) {
    return file -> {
      for (Path input : inputs) {
        if (Files.exists(input) && Files.isSameFile(input, file)) {
          return false;
        }
      }
      return recognises(file);
    };
  }

  /** Each file if the user gave {@code --force}, otherwise this kind. */
  default OutputKind orAnyIf(boolean force) {
    return force ? ANY : this;
  }
}
