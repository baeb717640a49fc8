// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import sandstore.lab.process.DetachedCommand;
import sandstore.wire.part.LineProgram;

/** Starts the program of a part. Only a caller with the right to run programs gets one. */
record PartLauncher(List<String> command, Path folder) {
  LineProgram start(Duration timeout, Duration startTimeout) throws IOException {
    return new LineProgram(DetachedCommand.of(command), folder, timeout, startTimeout);
  }
}
