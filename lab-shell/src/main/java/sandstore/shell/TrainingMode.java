// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import sandstore.lab.doctor.TemporaryFolder;
import sandstore.shell.warmup.WarmUp;

/** {@code lab --train}: loads the classes of a session, so that the launcher can archive them. */
record TrainingMode(ProgramCall call) {
  int run() throws IOException {
    String nodes = System.getProperty("lab.nodes.make", "");
    Optional<Path> archive = nodes.isEmpty() ? Optional.empty() : Optional.of(Path.of(nodes));
    TemporaryFolder folder = TemporaryFolder.ofSystem();
    if (archive.isPresent() && folder.problem().isPresent()) {
      folder = new TemporaryFolder(archive.get().resolveSibling(""));
      folder.useForLibraries();
    }
    Path scratch = Files.createTempDirectory(folder.path(), "sandstore-warm-up");
    ProgramCall.log(scratch);
    return WarmUp.run(call.settings(scratch), archive);
  }
}
