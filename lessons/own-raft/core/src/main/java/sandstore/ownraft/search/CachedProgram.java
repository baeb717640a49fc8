// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.ProgramException;
import sandstore.ownraft.contract.RaftProgram;

/**
 * Remembers the answers of a program, because runs share many steps. It repeats some requests to
 * detect a program that is not a pure function.
 */
final class CachedProgram implements RaftProgram {
  private static final long MAX_CHARACTERS = 8 << 20;
  private static final int REPEAT_EVERY = 50;
  private static final Duration SPARE_TIME = Duration.ofSeconds(40);
  private static final Duration TIME_PER_CALL = Duration.ofMillis(10);

  private final RaftProgram program;
  private final Cache<Request, Answer> answers =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(MAX_CHARACTERS)
          .weigher((Request request, Answer answer) -> ContractWriter.answer(answer).length())
          .build();
  private long steps;
  private Duration timeLeft = SPARE_TIME;

  CachedProgram(RaftProgram program) {
    this.program = program;
  }

  /** The number of steps so far, with those from the cache. */
  long steps() {
    return steps;
  }

  @Override
  public Answer step(Request request) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Answer known = answers.getIfPresent(request);
    return ++steps % REPEAT_EVERY == 0 || known == null ? ask(request) : known;
  }

  /** Calls the program, and compares its answer with the earlier one. */
  Answer ask(Request request) throws InterruptedException {
    long began = System.nanoTime();
    Answer answer = program.step(request);
    timeLeft = timeLeft.plus(TIME_PER_CALL).minusNanos(System.nanoTime() - began);
    if (timeLeft.isNegative()) {
      throw new ProgramException(
          "the program is too slow for a search: it needs more than "
              + TIME_PER_CALL.toMillis()
              + " ms for an average step",
          List.of("its last input: " + ContractWriter.request(request)));
    }
    Answer known = answers.asMap().putIfAbsent(request, answer);
    if (known != null && !known.equals(answer) && !unordered(known).equals(unordered(answer))) {
      throw new ProgramException(
          "the program gave two different answers to the same input; put all state into saved or memory, and use no global variable, clock or random number",
          List.of(
              "its input: " + ContractWriter.request(request),
              "its first answer: " + ContractWriter.answer(known),
              "its second answer: " + ContractWriter.answer(answer)));
    }
    return answer;
  }

  /**
   * In some languages, the order of a map changes by itself, and so does the order of fields and
   * messages.
   */
  private static List<Object> unordered(Answer answer) {
    return List.of(
        ContractReader.parse(ContractWriter.answer(new Answer(answer.state(), List.of()))),
        answer.messages().stream()
            .map(message -> ContractReader.parse(message.json()))
            .collect(Collectors.toSet()));
  }
}
