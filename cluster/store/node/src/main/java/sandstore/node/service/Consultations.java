// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;
import sandstore.wire.part.SlicedWait;

/**
 * The streams on which this node asks the lab's parts. A part decides while its stream is open.
 * Thread-safe.
 */
public final class Consultations implements PartAdvisor {
  /** Longer than the lab's own limit for a program, so that the lab usually names the cause. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Map<PartKind, Consultation> open = new ConcurrentHashMap<>();

  /** Accepts a call of the lab. */
  StreamObserver<PartAnswer> accept(StreamObserver<PartQuestion> questions) {
    return new Consultation(questions);
  }

  @Override
  public boolean decides(PartKind kind) {
    return open.containsKey(kind);
  }

  @Override
  public Optional<PartAnswer> ask(PartQuestion question) {
    Consultation stream = open.get(PartKind.of(question));
    if (stream == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(SlicedWait.get(stream.send(question), TIMEOUT, () -> {}))
          .filter(answer -> !answer.getDeclined());
    } catch (TimeoutException e) {
      stream.end(to ->
          to.onError(
              Status.DEADLINE_EXCEEDED.withDescription(TIMEOUT.toSeconds() + " s").asException()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("an answer never fails", e);
    }
    return Optional.empty();
  }

  private final class Consultation implements StreamObserver<PartAnswer> {
    private static final PartAnswer DECLINED = PartAnswer.newBuilder().setDeclined(true).build();

    private final StreamObserver<PartQuestion> questions;
    private final Map<Long, CompletableFuture<PartAnswer>> waiting = new HashMap<>();
    private long sent;
    private boolean ended;

    Consultation(StreamObserver<PartQuestion> questions) {
      this.questions = questions;
      if (questions instanceof ServerCallStreamObserver<?> call) {
        call.setOnCancelHandler(
            () -> end(to -> {})); // with a handler, a late question throws nothing
      }
    }

    synchronized CompletableFuture<PartAnswer> send(PartQuestion question) {
      if (ended) {
        return CompletableFuture.completedFuture(DECLINED);
      }
      CompletableFuture<PartAnswer> answer = new CompletableFuture<>();
      waiting.put(++sent, answer);
      questions.onNext(question.toBuilder().setId(sent).build());
      return answer;
    }

    @Override
    public synchronized void onNext(PartAnswer answer) {
      if (answer.getId() != 0) {
        Optional.ofNullable(waiting.remove(answer.getId()))
            .ifPresent(asked -> asked.complete(answer));
      } else if (!ended) {
        PartKind.named(answer.getServes()).ifPresent(kind -> open.put(kind, this));
        questions.onNext(PartQuestion.getDefaultInstance());
      }
    }

    @Override
    public void onError(Throwable cause) {
      end(to -> {});
    }

    @Override
    public void onCompleted() {
      end(StreamObserver::onCompleted);
    }

    synchronized void end(Consumer<StreamObserver<PartQuestion>> how) {
      if (!ended) {
        ended = true;
        open.values().remove(this);
        waiting.values().forEach(asked -> asked.complete(DECLINED));
        waiting.clear();
        how.accept(questions);
      }
    }
  }
}
