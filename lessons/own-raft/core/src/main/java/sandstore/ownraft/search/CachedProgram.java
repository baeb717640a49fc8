// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.wire.part.ProgramException;

/**
 * Remembers the answers and the crashes of a program, because runs share many steps. It starts the
 * program again after a crash, and repeats some requests to detect hidden state.
 */
final class CachedProgram implements RaftProgram {
  private static final long MAX_CHARACTERS = 8 << 20;
  private static final int REPEAT_EVERY = 50;
  private static final int ENTRIES_PER_STEP = 40;
  private static final Duration SPARE_TIME = Duration.ofSeconds(40);
  private static final Duration TIME_PER_CALL = Duration.ofMillis(10);
  private static final Duration TIME_FOR_CRASHES = Duration.ofSeconds(10);

  private final RaftProgramFactory launcher;
  private final Map<Request, Answer> answers = new HashMap<>();
  private final Map<Request, ProgramException> crashes = new HashMap<>();
  private @Nullable RaftProgram program;
  private long characters;
  private long steps;
  private long work;
  private long nanosLeft = SPARE_TIME.toNanos();
  private long crashNanos;

  CachedProgram(RaftProgramFactory launcher) {
    this.launcher = launcher;
  }

  /** The number of steps so far, with those from the cache. */
  long steps() {
    return steps;
  }

  /** The same, but a step with a long log counts as several, because it takes that much longer. */
  long work() {
    return work;
  }

  /** For how many steps one step with so many entries counts. */
  static int weight(int entries) {
    return 1 + entries / ENTRIES_PER_STEP;
  }

  /** Gives the program the whole time for crashes again. */
  void forgetCrashTime() {
    crashNanos = 0;
  }

  /** A hang takes seconds, and so does the start of a program that is compiled. */
  boolean hasTimeForCrashes() {
    return crashNanos < TIME_FOR_CRASHES.toNanos();
  }

  @Override
  public Answer step(Request request) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    steps++;
    work += weight(request.state().log().size());
    Answer known = answers.get(request);
    if (known != null) {
      if (steps % REPEAT_EVERY == 0 && program != null) {
        HiddenState.repeat(this::call, request, known);
      }
      return known;
    }
    if (!crashes.isEmpty() && crashes.containsKey(request)) {
      throw crashes.get(request);
    }
    Answer answer = call(request);
    characters += answer.characters();
    if (characters > MAX_CHARACTERS) {
      answers.clear();
      characters = 0;
    }
    answers.put(request, answer);
    return answer;
  }

  private Answer call(Request request) throws InterruptedException {
    RaftProgram running = program == null ? start() : program;
    long began = System.nanoTime();
    Answer answer;
    try {
      answer = running.step(request);
    } catch (ProgramException e) {
      close();
      crashNanos += System.nanoTime() - began;
      crashes.put(request, e);
      throw e;
    }
    nanosLeft +=
        TIME_PER_CALL.toNanos()
            - ownShare(System.nanoTime() - began) / weight(request.state().log().size());
    if (nanosLeft < 0) {
      throw ProgramException.ofWholeProgram(
          "the program is too slow for a search: it needs more than "
              + TIME_PER_CALL.toMillis()
              + " ms for an average step",
          List.of("its last input: " + ContractWriter.request(request)));
    }
    return answer;
  }

  /** On an overloaded machine, most of a slow step is the wait for a processor. */
  private static long ownShare(long nanos) {
    if (nanos <= TIME_PER_CALL.toNanos()) {
      return nanos;
    }
    var machine = ManagementFactory.getOperatingSystemMXBean();
    return (long)
        (nanos / Math.max(1, machine.getSystemLoadAverage() / machine.getAvailableProcessors()));
  }

  /** The first answer of a process may take long, so a new process first gets a known request. */
  private RaftProgram start() throws InterruptedException {
    long began = System.nanoTime();
    try {
      RaftProgram started = launcher.start();
      program = started;
      if (!answers.isEmpty()) {
        var known = answers.entrySet().iterator().next();
        HiddenState.repeat(started, known.getKey(), known.getValue());
      }
      crashNanos += System.nanoTime() - began;
      return started;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the program answers any input. One with a syntax error does not. */
  boolean answersAnything() throws InterruptedException {
    if (!answers.isEmpty() || !hasTimeForCrashes()) {
      return !answers.isEmpty();
    }
    List<String> nodes = List.of("node1", "node2", "node3");
    ProgramInput vote =
        new ContractReader("node1", nodes)
            .input(
"""
{"type":"RequestVoteReply","from":"node2","to":"node1","term":1,"voteGranted":false}\
""");
    try {
      var unused = step(new Request("node1", nodes, ProgramState.INITIAL, vote));
      return true;
    } catch (ProgramException e) {
      return false;
    }
  }

  @Override
  public void close() {
    if (program != null) {
      program.close();
      program = null;
    }
  }
}
