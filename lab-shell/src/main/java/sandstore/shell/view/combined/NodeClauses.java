// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.wire.text.English;

/** Joins the clauses of a sentence, and merges those that say the same about different nodes. */
final class NodeClauses {
  private static final Pattern ABOUT_ONE_NODE =
      Pattern.compile("(node\\d+)(( is |: its | has )[^;]*)");

  private NodeClauses() {}

  static String join(List<String> clauses, int clusterSize) {
    Map<String, List<String>> subjects = new LinkedHashMap<>();
    for (String clause : clauses) {
      Matcher parts = ABOUT_ONE_NODE.matcher(clause);
      if (parts.matches()) {
        subjects.computeIfAbsent(parts.group(2), key -> new ArrayList<>()).add(parts.group(1));
      } else {
        subjects.put(clause, List.of());
      }
    }
    return subjects.entrySet().stream()
        .map(entry -> merged(entry.getValue(), entry.getKey(), clusterSize))
        .collect(Collectors.joining("; "));
  }

  private static String merged(List<String> nodes, String predicate, int clusterSize) {
    if (nodes.size() < 2) {
      return String.join("", nodes) + predicate;
    }
    if (nodes.size() == clusterSize) {
      return ("each node" + predicate).replace("node: its ", "");
    }
    if (predicate.matches(" is \\w+")) {
      return English.and(nodes) + predicate.replace(" is ", " are ");
    }
    return "%s%s (also %s)"
        .formatted(nodes.get(0), predicate, English.and(nodes.subList(1, nodes.size())));
  }
}
