// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sandstore.client.ObjectClient;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * Admits requests from web pages by the CORS rules of their bucket. Amazon's S3 runs such a request
 * also without a rule, and the browser hides the answer. This server refuses it, because any page
 * can reach loopback.
 */
final class CrossOrigin {
  private CrossOrigin() {}

  /** Whether a browser asks if it may send a request. This question has no signature. */
  static boolean isPreflight(Exchange exchange) {
    return exchange.method().equals("OPTIONS");
  }

  /**
   * Sets the headers of the first rule that admits the request.
   *
   * @param foreign whether the page has another origin than the server
   * @throws S3Exception if a preflight or a foreign request has no such rule
   */
  static void admit(Exchange exchange, S3Target target, ObjectClient objects, boolean foreign)
      throws InterruptedException {
    boolean preflight = isPreflight(exchange);
    String origin = exchange.header("origin");
    String method =
        preflight ? exchange.header("access-control-request-method") : exchange.method();
    S3Error.INVALID_REQUEST.unless(
        !origin.isEmpty() && !method.isEmpty(),
        "OPTIONS needs the headers Origin and Access-Control-Request-Method.");
    List<String> asked =
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToList(
                preflight
                    ? exchange.header("access-control-request-headers").toLowerCase(Locale.ROOT)
                    : "");
    exchange.set("vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method");
    Optional<CorsRule> rule =
        rules(target, objects).stream().filter(r -> r.admits(origin, method, asked)).findFirst();
    (preflight ? S3Error.ACCESS_FORBIDDEN : S3Error.ACCESS_DENIED)
        .unless(
            rule.isPresent() || !(foreign || preflight),
            "No CORS rule of the bucket allows this Origin with this method and these headers.");
    rule.ifPresent(r -> r.answer(origin, asked).forEach(exchange::set));
  }

  /** A missing bucket has no rules, so a page cannot find out which buckets exist. */
  private static List<CorsRule> rules(S3Target target, ObjectClient objects)
      throws InterruptedException {
    try {
      String document =
          target.bucket().isEmpty() ? "" : BucketDocument.CORS.of(objects, target.folder());
      return document.isEmpty()
          ? List.of()
          : CorsRule.parse(XmlElement.parse(document.getBytes(UTF_8), CorsRule.ROOT));
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_A_FOLDER) {
        throw e;
      }
      return List.of();
    }
  }
}
