// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

import com.google.common.base.Joiner;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramMessage;
import tools.jackson.databind.JsonNode;

/**
 * Finds the numbers that a program keeps under names of its own. The lab can only guess what they
 * mean, so they explain a failure, and never cause a warning.
 */
final class OwnNumbers {
  private static final Pattern NEXT_ENTRY =
      Pattern.compile("(?i)next|first|conflict|retry|resume|hint|from");
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.-]{1,60}");

  private OwnNumbers() {}

  /** The numbers of a reply by their fields, except terms. */
  static Map<String, Long> of(ProgramMessage reply) {
    Map<String, Long> numbers = new TreeMap<>();
    collect("", ContractReader.parse(reply.json()), numbers);
    numbers.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).contains("term"));
    return numbers;
  }

  /** The numbers that a node's memory has for one peer, by paths such as {@code acked.node2}. */
  static Map<String, Long> about(String peer, HostedNode node) {
    Map<String, Long> numbers = new TreeMap<>();
    collect("", ContractReader.parse(node.state().memory().json()), numbers);
    numbers.keySet().removeIf(name -> !name.contains(peer));
    return numbers;
  }

  private static void collect(String path, JsonNode value, Map<String, Long> numbers) {
    // A name becomes part of a sentence, so it must be plain.
    if (value.isIntegralNumber()
        && value.canConvertToLong()
        && PLAIN_NAME.matcher(path).matches()) {
      numbers.put(path, value.asLong());
    }
    value
        .properties()
        .forEach(field ->
            collect(
                (path.isEmpty() ? "" : path + ".") + field.getKey(), field.getValue(), numbers));
  }

  /** Whether the name suggests the entry to send next, and not the last entry that is stored. */
  static boolean namesNextEntry(String name) {
    return NEXT_ENTRY.matcher(name).find();
  }

  /** Such as {@code acked.node2 = 1 and cursor.node2 = 1}. */
  static String text(Map<String, Long> numbers) {
    return Joiner.on(" and ").withKeyValueSeparator(" = ").join(numbers);
  }
}
