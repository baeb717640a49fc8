// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import sandstore.shell.warmup.WarmUp;

/** {@code lab --train}: loads the classes of a session, so that the launcher can archive them. */
record TrainingMode(ProgramCall call) {
  int run() throws IOException {
    String nodes = System.getProperty("lab.nodes.make", "");
    Optional<Path> archive = nodes.isEmpty() ? Optional.empty() : Optional.of(Path.of(nodes));
    Path scratch = Files.createTempDirectory("sandstore-warm-up");
    ProgramCall.log(scratch);
    return WarmUp.run(call.settings(scratch), archive);
  }
}
