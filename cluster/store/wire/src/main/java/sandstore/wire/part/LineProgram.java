// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import sandstore.wire.program.MachineFaults;
import sandstore.wire.program.ProgramLauncher;

/**
 * A learner's program as a child process that answers each line with one line, with limits on its
 * time and output. One thread at a time may call {@link #exchange}.
 */
public final class LineProgram implements AutoCloseable {
  /** Follows a complaint about the output of a program. */
  public static final String OUTPUT_ADVICE =
      "; print debug output to standard error, and the answer on one line";

  private static final int MAX_LINE_BYTES = 4 << 20;

  /** A program that computes for this part of its time limit has not merely waited. */
  private static final int BUSY_DIVISOR = 3;

  private final ProgramLauncher launcher;
  private final ProgramPipes pipes;
  private final ExchangeTimer timer;
  private final Duration timeout;
  private final Duration startTimeout;
  private final StandardErrorBuffer errors;
  private final byte[] buffer = new byte[64 << 10];
  private volatile boolean hasAnswered;

  /**
   * Starts the program in a folder.
   *
   * @param startTimeout for the first answer, because the program may have to be compiled
   */
  public LineProgram(
      ProgramLauncher launcher,
      List<String> command,
      Path folder,
      Duration timeout,
      Duration startTimeout)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    this.launcher = launcher;
    this.timeout = timeout;
    this.startTimeout = startTimeout;
    pipes = ProgramPipes.start(launcher, builder);
    errors = new StandardErrorBuffer(pipes.process().getErrorStream());
    timer = new ExchangeTimer(this::attend, this::expire);
  }

  private void expire() {
    if (launcher.isConfined()
        && !hasAnswered
        && MachineFaults.hasNotBegun(pipes.process(), startTimeout.dividedBy(BUSY_DIVISOR))) {
      launcher.reportObstacle("it was still waiting to start");
    }
    pipes.close();
  }

  /** The program must neither block on its standard error nor outlast an interrupt. */
  private void attend() {
    errors.poll();
    if (!pipes.isOpen()) {
      pipes.close();
    }
  }

  /**
   * Sends a line, and reads the answer. An interrupt ends the program.
   *
   * @param reader throws {@link ProgramException} if the answer is invalid
   * @throws ProgramException with the input, the output and the standard error; the program is then
   *     ended
   */
  public <T> T exchange(String input, Function<String, T> reader) throws InterruptedException {
    String output = "";
    if (hasAnswered) {
      errors.clear();
    }
    try {
      output = answerInTime(input);
      hasAnswered = true;
      if (output.indexOf('\n') >= 0) {
        throw moreThanOneLine();
      }
      return reader.apply(output);
    } catch (ProgramException e) {
      List<String> details = new ArrayList<>(List.of("its input: " + input));
      output.lines().limit(3).forEach(line -> details.add("its output: " + line));
      List<String> printed = standardError();
      close();
      MachineFaults.ofErrors(printed).ifPresent(launcher::reportObstacle);
      details.add(printed.isEmpty() ? "its standard error is empty" : "its standard error:");
      printed.forEach(line -> details.add("  " + line));
      throw new ProgramException(String.valueOf(e.getMessage()), details);
    }
  }

  private static ProgramException moreThanOneLine() {
    return new ProgramException(
        "the program wrote more than one line to standard output" + OUTPUT_ADVICE, List.of());
  }

  /** Returns the output up to a line end. */
  private String writeAndRead(String input) throws IOException {
    if (hasAnswered
        && pipes.available() > 0
        && !new String(buffer, 0, pipes.read(buffer), UTF_8).isBlank()) {
      throw moreThanOneLine(); // it would be taken for the next answer
    }
    pipes.write((input + "\n").getBytes(UTF_8));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    while (output.size() <= MAX_LINE_BYTES) {
      int count = pipes.read(buffer);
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

  private String answerInTime(String input) throws InterruptedException {
    Duration limit = hasAnswered ? timeout : startTimeout;
    String output = null;
    boolean inTime;
    timer.begin(limit);
    try {
      output = writeAndRead(input);
    } catch (IOException e) {
      if (Thread.interrupted()) {
        close();
        throw new InterruptedException();
      }
    } finally {
      inTime = timer.end();
    }
    if (!inTime) {
      launcher.reportSlowness();
      throw new ProgramException(
          "the program did not answer within "
              + limit.toSeconds()
              + " s; look for an endless loop, and flush standard output after each line",
          List.of());
    }
    if (output == null) {
      Process process = pipes.process();
      String end = "closed its standard input or output";
      if (process.waitFor(2, TimeUnit.SECONDS)) {
        end = "ended with exit status " + process.exitValue();
        MachineFaults.ofStatus(process.exitValue()).ifPresent(launcher::reportObstacle);
      }
      throw new ProgramException("the program " + end + " before it answered", List.of());
    }
    return output;
  }

  /** The first and last lines that the program wrote to its standard error in the last exchange. */
  public List<String> standardError() {
    return errors.lines();
  }

  /** Kills the program and its children. */
  @Override
  public void close() {
    timer.close();
    pipes.close();
  }
}
