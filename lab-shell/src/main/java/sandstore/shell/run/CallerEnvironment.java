// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * The environment with which the user has called the launcher. The launcher changes variables, so
 * it passes the original ones in a file.
 */
final class CallerEnvironment {
  private final Map<String, String> original = new HashMap<>();

  /**
   * Reads the file, which is possible only once. Without a launcher, the environment of this
   * process is the caller's.
   */
  CallerEnvironment() throws IOException {
    String file = System.getProperty("lab.environment", "");
    if (!file.isEmpty() && Files.isReadable(Path.of(file))) {
      byte[] bytes =
          HexFormat.of()
              .parseHex(CharMatcher.whitespace().removeFrom(Files.readString(Path.of(file))));
      for (String variable :
          Splitter.on('\0')
              .split(new String(bytes, Charset.forName(System.getProperty("native.encoding"))))) {
        int equals = variable.indexOf('=');
        if (equals > 0) {
          original.putIfAbsent(variable.substring(0, equals), variable.substring(equals + 1));
        }
      }
    }
  }

  /**
   * Undoes the launcher's changes. Other values are not touched, so their bytes need not be valid
   * text.
   */
  void restore(Map<String, String> environment) {
    if (!original.isEmpty()) {
      environment.keySet().retainAll(original.keySet());
      original.forEach((name, value) -> {
        if (!value.equals(environment.get(name))) {
          environment.put(name, value);
        }
      });
    }
  }
}
