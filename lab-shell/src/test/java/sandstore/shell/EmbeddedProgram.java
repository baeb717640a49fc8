// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import sandstore.TestNodes;
import sandstore.log.LogFile;
import sandstore.node.EmbeddedNodeLauncher;

/**
 * Runs the program {@code lab} wherever the nodes of the test run. Inside this JVM, it saves the
 * seconds of a cold start. A test that needs input, a signal or variables uses {@link LabProcess}.
 *
 * @param folder the working folder of the program
 */
record EmbeddedProgram(Path folder) {
  LabProcess.Answer run(String... arguments) throws IOException, InterruptedException {
    if (TestNodes.usesProcesses()) {
      return new LabProcess(folder).run(arguments);
    }
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var output = new StandardOutput(out, () -> false);
    var errors = new PrintStream(err, true, UTF_8);
    var handler = Thread.getDefaultUncaughtExceptionHandler();
    System.setProperty(EmbeddedNodeLauncher.PROPERTY, "true");
    try {
      int status = output.status(Main.run(arguments, output, errors, folder.toRealPath()), errors);
      return LabProcess.Answer.of(status, out.toString(UTF_8), err.toString(UTF_8));
    } finally {
      // The program has taken over the log of this JVM.
      System.clearProperty(EmbeddedNodeLauncher.PROPERTY);
      Thread.setDefaultUncaughtExceptionHandler(handler);
      LogFile.open(Path.of("target/tests.log"), true, "INFO", Map.of());
    }
  }
}
