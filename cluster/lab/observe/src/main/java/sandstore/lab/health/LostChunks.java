// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.proto.UnreadableFiles;
import sandstore.proto.UnreadableFiles.Group;

/** Says which files have lost chunks, and leads to what is left of them. */
record LostChunks(UnreadableFiles files, FaultList faults) {
  /** The subject is such as {@code 2 chunks are}. */
  Problem problem(String subject) {
    Problem problem =
        new Problem(
                ProblemKind.LOST_CHUNKS,
                subject + " lost",
                subject + " lost: no intact copy is left, or too few fragments")
            .because(files.getGroupsList().stream().map(LostChunks::describe).toList());
    if (files.getGroupsCount() == 0) {
      return problem.otherwise(
          "\"get -r / saved\" names the affected files, and \"ls --versions\" shows what is left of each");
    }
    Group group = files.getGroups(0);
    // A removal is never in the field remedy: only the user knows whether a backup exists.
    return switch (group.getLeft()) {
      case SAFE_VERSION -> problem.advise("to go back to the safe version", restoreSafe(group));
      case OLDER_VERSION ->
          problem
              .advise(
                  "\"get --version\" saves any intact version; to go back to the newest",
                  commands(group, (path, version) -> "restore " + path + " --version " + version))
              .discarding("the oldest version of each file that is at its limit of versions");
      case CURRENT_VERSION ->
          problem
              .otherwise(
                  "\"get --version\" saves the intact versions; then, to give up the lost ones: "
                      + removal(group, "--older"))
              .discarding("all older versions of these files, also the intact ones");
      case LAGGING_VERSION ->
          problem.otherwise("this ends when the current version reaches a second site");
      default ->
          problem
              .otherwise(
                  "\"get -r / saved\" names the affected files; put them again from a backup; or, to give them up: "
                      + removal(group, "--versions"))
              .discarding("these files with their intact chunks");
    };
  }

  boolean sparesCurrentVersions() {
    return files.getGroupsCount() > 0
        && files.getGroups(0).getLeftValue() >= UnreadableFiles.Left.CURRENT_VERSION_VALUE;
  }

  private static String describe(Group group) {
    String paths = NamedItems.of(group.getPathsList(), group.getCount());
    return switch (group.getLeft()) {
      case SAFE_VERSION -> "the safe version of " + paths + " is intact";
      case OLDER_VERSION -> "an older version of " + paths + " is intact";
      case CURRENT_VERSION, LAGGING_VERSION -> "only older versions of " + paths + " are affected";
      default -> "no version of " + paths + " is intact";
    };
  }

  /** The client must reach the nodes, or it would also take back files that are only cut off. */
  private List<String> restoreSafe(Group group) {
    List<String> commands = new ArrayList<>();
    faults
        .of(ProblemKind.CUT_LINKS, ProblemKind.HELD_MESSAGES)
        .forEach(fault -> commands.addAll(fault.remedy()));
    commands.addAll(
        group.getCount() > group.getPathsCount()
            ? List.of("restore / --safe")
            : commands(group, (path, version) -> "restore " + path + " --safe"));
    return commands;
  }

  private static String removal(Group group, String option) {
    return String.join("; ", commands(group, (path, version) -> "rm " + option + " " + path));
  }

  private static List<String> commands(Group group, BiFunction<String, Long, String> command) {
    return Streams.zip(
            group.getPathsList().stream()
                .map(path -> CommandLineParser.quoted(Style.sanitize(path))),
            group.getVersionsList().stream(),
            command)
        .toList();
  }
}
