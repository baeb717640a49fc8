// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Writer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.proto.RequestServed;

final class RequestLogTest {
  private final RequestLog log = new RequestLog(Writer.nullWriter());

  private static RequestServed.Builder put(int id, int status) {
    return RequestServed.newBuilder()
        .setId("r" + id)
        .setOperation("PutObject")
        .setKey("shop/k")
        .setWrites(true)
        .setStatus(status);
  }

  private List<String> summaryOf(RequestServed.Builder... requests) {
    Stream.of(requests).forEach(request -> log.accept(request.build()));
    return log.summary();
  }

  @Test
  void aNewCallOfAnSdkIsNoRetry() {
    assertThat(
            summaryOf(
                put(1, 503).setAttempt(1),
                put(2, 503).setAttempt(2),
                put(3, 200).setAttempt(1),
                put(4, 200).setAttempt(1)))
        .containsExactly(
            "4 requests: 0 met an injected fault, 2 failed, 1 retry",
            "apart from the SDK's retries, 1 new call repeated a failed request");
  }

  @Test
  void anotherPartIsNoRetry() {
    assertThat(summaryOf(put(1, 503).setVariant(1), put(2, 200).setVariant(2)).get(0))
        .endsWith("0 retries");
  }

  @Test
  void aRetryMayEndBeforeItsFirstAttempt() {
    assertThat(summaryOf(put(2, 200), put(1, 200).setAnswerLost(true)))
        .containsExactly(
            "2 requests: 0 met an injected fault, 1 failed, 1 retry",
            "1 write took effect, although the program saw an error or no answer:",
            "  r1 PutObject shop/k");
  }

  @Test
  void aWriteWithAnUnknownOutcomeIsNamed() {
    assertThat(summaryOf(put(1, 503).setUnknown(true)))
        .endsWith(
            "1 write got an error of the store or no answer, and may have happened:",
            "  r1 PutObject shop/k");
  }
}
