// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The options that every JVM reads from the environment. A heap size or a collector there would
 * conflict with {@link NodeFlags}, so nodes get only the other options.
 */
public final class JavaOptions {
  private static final List<String> VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final Pattern MEMORY_OPTION =
      Pattern.compile(
          "(?<!\\S)(-Xm[snx]\\w+|-XX:\\w*(Heap|New|DirectMemory)Size=\\w+|-XX:[+-]Use\\w+GC)(?!\\S)");

  private JavaOptions() {}

  /** The names of the variables that have options. */
  public static List<String> variables(Map<String, String> environment) {
    return VARIABLES.stream()
        .filter(name -> !environment.getOrDefault(name, "").isBlank())
        .toList();
  }

  /** The options that nodes do not get. */
  public static List<String> ignored(Map<String, String> environment) {
    return variables(environment).stream()
        .flatMap(name -> MEMORY_OPTION.matcher(environment.getOrDefault(name, "")).results())
        .map(MatchResult::group)
        .toList();
  }

  /** Removes the {@linkplain #ignored ignored} options from the environment of a node. */
  public static void removeIgnored(Map<String, String> environment) {
    for (String name : VARIABLES) {
      String options = environment.remove(name);
      String rest = options == null ? "" : MEMORY_OPTION.matcher(options).replaceAll("").strip();
      if (!rest.isEmpty()) {
        environment.put(name, rest);
      }
    }
  }
}
