package sandstore.lessons.engine;

import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** Finds the commands that can change the outcome of a prediction. */
public final class FaultCommands {
  private static final Set<String> GROUPS = Set.of("Processes", "Network", "Disks", "Files");
  private static final Set<String> READING = Set.of("cat", "get", "ls", "stat", "quota", "sample");

  private FaultCommands() {}

  public static boolean changes(CommandSpec command) {
    String heading = command.usageMessage().headerHeading();
    return heading != null && GROUPS.contains(heading.strip()) && !READING.contains(command.name());
  }
}
