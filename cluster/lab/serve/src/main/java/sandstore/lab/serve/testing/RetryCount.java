// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.testing;

import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sandstore.proto.RequestServed;

/**
 * Counts retries. An AWS SDK numbers its attempts. For other clients, a request is a retry if the
 * previous equal request has failed. Not thread-safe.
 */
final class RetryCount {
  /**
   * The result.
   *
   * @param newCalls requests that repeat a failed one, although the SDK marks them as first
   *     attempts
   */
  record Total(long retries, long newCalls) {}

  private record Attempt(
      long arrival, long identity, int number, boolean recognized, boolean failed) {}

  private final List<Attempt> attempts = new ArrayList<>();

  void add(RequestServed request, boolean failed) {
    long identity =
        Hashing.farmHashFingerprint64()
            .hashUnencodedChars(
                request.getVariant() + request.getOperation() + " " + request.getKey())
            .asLong();
    attempts.add(
        new Attempt(
            Long.parseLong(request.getId().substring(1)),
            identity,
            request.getAttempt(),
            request.getRepeated(),
            failed));
  }

  Total total() {
    // A request whose answer is lost can end after its retry.
    attempts.sort(Comparator.comparingLong(Attempt::arrival));
    Set<Long> failed = new HashSet<>();
    long retries = 0;
    long newCalls = 0;
    for (Attempt attempt : attempts) {
      boolean followsFailure = failed.remove(attempt.identity());
      if (attempt.number() > 1
          || attempt.recognized()
          || (followsFailure && attempt.number() == 0)) {
        retries++;
      } else if (followsFailure) {
        newCalls++;
      }
      if (attempt.failed()) {
        failed.add(attempt.identity());
      }
    }
    return new Total(retries, newCalls);
  }
}
