// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sandstore.wire.ProcessTree;
import sandstore.wire.transport.DaemonThreads;

/**
 * A learner's program as a child process, with limits on its time and output. One thread at a time
 * may call {@link #step}.
 */
public final class ProgramProcess implements RaftProgram, AutoCloseable {
  private static final int MAX_LINE_BYTES = 4 << 20;
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The first answer may take so many times as long, because the program may have to be compiled.
   */
  private static final int START_FACTOR = 5;

  /** The first {@code go run} on a machine also compiles the standard library. */
  private static final int GO_START_FACTOR = 36;

  private static final long SLICE_MILLIS = 20;

  private final Process process;
  private final Duration timeout;
  private final Duration startTimeout;
  private final StandardErrorBuffer errors;
  private final byte[] buffer = new byte[64 << 10];

  /** A pipe has no timeout and ignores interrupts, so another thread uses it. */
  private final ExecutorService pipe =
      Executors.newSingleThreadExecutor(new DaemonThreads("program"));

  private boolean hasAnswered;

  /** Starts a command line of {@code sh} in a folder. The program has the user's permissions. */
  public ProgramProcess(String command, Path folder) throws IOException {
    this(command, folder, STEP_TIMEOUT);
  }

  ProgramProcess(String command, Path folder, Duration timeout) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(folder.toFile());
    builder
        .environment()
        .put("PYTHONHASHSEED", "0"); // the order of a set is then equal in all processes
    this.timeout = timeout;
    startTimeout =
        timeout.multipliedBy(command.contains("go run") ? GO_START_FACTOR : START_FACTOR);
    process = builder.start();
    errors = new StandardErrorBuffer(process.getErrorStream());
  }

  @Override
  public Answer step(Request request) throws InterruptedException {
    String input = ContractWriter.request(request);
    String output = "";
    if (hasAnswered) {
      errors.clear();
    }
    try {
      output = await(pipe.submit(() -> exchange(input)));
      hasAnswered = true;
      if (output.indexOf('\n') >= 0) {
        throw new ProgramException(
            "the program wrote more than one line to standard output"
                + ContractReader.OUTPUT_ADVICE,
            List.of());
      }
      return new ContractReader(request.node(), request.nodes()).answer(output);
    } catch (ProgramException e) {
      List<String> details = new ArrayList<>(List.of("its input: " + input));
      output.lines().limit(3).forEach(line -> details.add("its output: " + line));
      List<String> printed = standardError();
      close();
      details.add(printed.isEmpty() ? "its standard error is empty" : "its standard error:");
      printed.forEach(line -> details.add("  " + line));
      throw new ProgramException(String.valueOf(e.getMessage()), details);
    }
  }

  /** Returns the output up to a line end. */
  private String exchange(String input) throws IOException {
    process.getOutputStream().write((input + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    while (output.size() <= MAX_LINE_BYTES) {
      int count = process.getInputStream().read(buffer);
      if (count < 0) {
        throw new EOFException();
      }
      output.write(buffer, 0, count);
      if (buffer[count - 1] == '\n') {
        String text = output.toString(UTF_8).strip();
        if (!text.isEmpty()) {
          return text.startsWith("\uFEFF") ? text.substring(1) : text;
        }
      }
    }
    throw new ProgramException(
        "the program wrote more than " + (MAX_LINE_BYTES >> 20) + " MiB for one input", List.of());
  }

  /** Waits in slices, so that a pause of this process does not count against the program. */
  private String await(Future<String> output) throws InterruptedException {
    Duration limit = hasAnswered ? timeout : startTimeout;
    for (long waited = SLICE_MILLIS; ; waited += SLICE_MILLIS) {
      try {
        return output.get(SLICE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        errors.poll();
        if (waited >= limit.toMillis()) {
          throw new ProgramException(
              "the program did not answer within "
                  + limit.toSeconds()
                  + " s; look for an endless loop, and flush standard output after each line",
              List.of());
        }
      } catch (ExecutionException e) {
        if (e.getCause() instanceof ProgramException problem) {
          throw problem;
        }
        String end =
            process.waitFor(2, TimeUnit.SECONDS)
                ? "ended with exit status " + process.exitValue()
                : "closed its standard input or output";
        throw new ProgramException("the program " + end + " before it answered", List.of());
      }
    }
  }

  /** The first and last lines that the program wrote to its standard error in the last step. */
  @Override
  public List<String> standardError() {
    return errors.lines();
  }

  /** Kills the program and its children. */
  @Override
  public void close() {
    List<ProcessHandle> children = ProcessTree.descendants(process);
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    pipe.shutdownNow();
  }
}
