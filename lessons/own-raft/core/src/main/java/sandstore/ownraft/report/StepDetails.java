// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.search.Simulation;
import tools.jackson.databind.JsonNode;

/** What a step changed in the program's own variables, and what the program printed. Pure. */
public final class StepDetails {

  private StepDetails() {}

  /**
   * One line for all changes, then one for each printed line. The text is the program's, and is not
   * sanitized.
   */
  public static List<String> lines(Simulation.Played step) {
    List<String> changes =
        changes(step.transition().before().state(), step.transition().after().state());
    List<String> lines = new ArrayList<>();
    if (!step.crashed()) {
      lines.add("changed: " + (changes.isEmpty() ? "nothing" : String.join("; ", changes)));
    }
    step.printed().forEach(line -> lines.add("printed: " + line));
    return lines;
  }

  /** Each changed variable, as in {@code matchIndex.node2 0 → 1}. A new one has only its value. */
  static List<String> changes(ProgramState before, ProgramState after) {
    Map<String, String> old = variables(before);
    Map<String, String> now = variables(after);
    List<String> changes = new ArrayList<>();
    now.forEach((name, value) -> {
      String earlier = old.remove(name);
      if (!value.equals(earlier)) {
        changes.add(name + (earlier == null ? " = " : " " + earlier + " → ") + value);
      }
    });
    old.keySet().forEach(name -> changes.add(name + " removed"));
    return changes;
  }

  private static Map<String, String> variables(ProgramState state) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("term", String.valueOf(state.term()));
    all.put("votedFor", state.votedFor().isEmpty() ? "null" : state.votedFor());
    int index = 0;
    for (ProgramEntry entry : state.log()) {
      all.put("entry " + ++index, "(term " + entry.term() + ", id " + entry.id() + ")");
    }
    ContractReader.parse(state.memory().json())
        .properties()
        .forEach(field ->
            flatten(
                (all.containsKey(field.getKey()) ? "memory." : "") + field.getKey(),
                field.getValue(),
                all));
    return all;
  }

  private static void flatten(String name, JsonNode value, Map<String, String> all) {
    if (value.isObject()) {
      value
          .properties()
          .forEach(field -> flatten(name + "." + field.getKey(), field.getValue(), all));
    } else {
      all.put(
          name,
          value.isString() && !value.asString("").isEmpty()
              ? value.asString("")
              : value.toString());
    }
  }
}
