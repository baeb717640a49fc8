// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.util.function.Predicate;
import sandstore.client.ObjectChange;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/**
 * Commits an object in a cheap way that the store may refuse. Then the bytes take the usual way.
 */
final class Shortcut {
  /** Answers the request for the new object. */
  interface Answer {
    S3Response of(S3Request request, FileInfo object) throws InterruptedException;
  }

  private Shortcut() {}

  /**
   * Makes an object of chunks that exist; see {@link ObjectChange#join}.
   *
   * @param withBytes also reports a source that is gone
   */
  static S3Response join(
      S3Request request, ObjectChange join, Answer answer, S3Request.Action withBytes)
      throws IOException, InterruptedException {
    request.backend.allowAll();
    return commit(
        request,
        join,
        e -> e.code() == Failure.Code.UNSUPPORTED || e.code() == Failure.Code.VERSION_GONE,
        answer,
        withBytes);
  }

  /**
   * @param declined accepts the failures after which {@code usual} runs
   */
  static S3Response commit(
      S3Request request,
      ObjectChange change,
      Predicate<DefiniteFailure> declined,
      Answer answer,
      S3Request.Action usual)
      throws IOException, InterruptedException {
    return request.commit(r -> {
      FileInfo object;
      try {
        object = r.objects.send(change);
      } catch (DefiniteFailure e) {
        if (!declined.test(e)) {
          throw e;
        }
        r.commit = null; // the change is settled
        return usual.run(r);
      }
      return answer.of(r, object);
    });
  }
}
