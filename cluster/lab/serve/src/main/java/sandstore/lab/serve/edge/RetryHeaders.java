// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.edge;

import com.google.common.collect.Maps;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.gateway.http.Exchange;

/** Reads from a request whether it may be a retry. */
final class RetryHeaders {
  private static final Pattern ATTEMPT = Pattern.compile("\\battempt=([0-9]{1,6})");
  private static final Pattern EARLIER_RETRIES = Pattern.compile("^([0-9]{1,6})/");
  private static final Pattern CONTENT =
      Pattern.compile(
          "range|content-(md5|length)|x-amz-(content-sha256|checksum-.*|copy-source.*)");
  private static final Pattern SIGNATURE =
      Pattern.compile("(X-Amz-(Date|Signature)|Expires|Signature)=[^&]*");

  private RetryHeaders() {}

  /** The number that an AWS SDK gives to the attempt, from 1; 0 for other clients. */
  static int attempt(Exchange exchange) {
    Matcher attempt = ATTEMPT.matcher(exchange.header("amz-sdk-request"));
    if (attempt.find()) {
      return Integer.parseInt(attempt.group(1));
    }
    Matcher retries = EARLIER_RETRIES.matcher(exchange.header("amz-sdk-retry"));
    return retries.find() ? Integer.parseInt(retries.group(1)) + 1 : 0;
  }

  /** A hash that differs between the parts, pages, ranges and contents of one operation and key. */
  static int variant(Exchange exchange) {
    return Objects.hash(
        SIGNATURE.matcher(exchange.rawQuery()).replaceAll(""),
        Maps.filterKeys(exchange.headers(), name -> CONTENT.matcher(name).matches()));
  }
}
