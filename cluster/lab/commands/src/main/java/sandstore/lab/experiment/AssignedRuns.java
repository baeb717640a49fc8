// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import sandstore.lab.CommandContext;

/** What the command {@code experiment} needs from assignments. Found with {@link ServiceLoader}. */
public interface AssignedRuns {
  /** The run that the assignment of this home asks for; empty if it has no such experiment. */
  Optional<SeededRun> assigned(CommandContext context, String name) throws IOException;

  /** Reads the run in a file of an unpacked submission. */
  ExperimentResult handedIn(CommandContext context, Path file) throws IOException;
}
