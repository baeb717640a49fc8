// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Rights;

/** Generates the lines that run each command of the catalog with its defaults. */
final class DefaultLines {
  private DefaultLines() {}

  /** Each command alone, with each of its actions, and as in the examples without options. */
  static List<String> of(CommandCatalog catalog) {
    return catalog.names().stream()
        .flatMap(name -> of(catalog.spec(name).orElseThrow()))
        .distinct()
        .toList();
  }

  private static Stream<String> of(CommandSpec command) {
    List<String> lines = new ArrayList<>(List.of(command.name()));
    command.positionalParameters().stream()
        .limit(1)
        .filter(first -> first.completionCandidates() != null)
        .flatMap(first -> StreamSupport.stream(first.completionCandidates().spliterator(), false))
        .filter(action ->
            command.positionalParameters().get(0).paramLabel().matches("ACTION|VERB|WHAT"))
        .filter(action -> action.equals(action.toLowerCase(Locale.ROOT)))
        .forEach(action -> lines.add(command.name() + " " + action));
    boolean isFault = CommandCatalog.rights(command).effect() == Rights.Effect.FAULT;
    Stream.of(command.usageMessage().footer())
        .filter(example -> example.startsWith("  " + command.name() + " "))
        .flatMap(example -> Stream.of(example.strip().split("; |  +", -1)))
        .filter(line -> line.startsWith(command.name() + " "))
        .map(line -> line.replaceFirst(" (--|&).*", "").replaceAll(" (/tmp|~)/", " "))
        .limit(isFault ? 1 : Long.MAX_VALUE)
        .forEach(lines::add);
    return lines.stream();
  }
}
