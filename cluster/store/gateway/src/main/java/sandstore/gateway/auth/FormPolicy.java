// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.auth;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.gateway.http.BulkInput;
import sandstore.gateway.protocol.S3Error;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The signed conditions of an upload from a form. The signature covers only them, so each field of
 * the form must have a condition. See "POST Policy" in the S3 API Reference. Pure.
 */
final class FormPolicy {
  private static final Set<String> FREE =
      Set.of("policy", "x-amz-signature", "signature", SignatureV2.KEY_FIELD);
  private static final long MAX_BYTES = 5L << 30;

  private final Map<String, String> fields;
  private final Set<String> covered = new HashSet<>(FREE);
  private long minBytes;
  private long maxBytes = MAX_BYTES;

  /**
   * Checks the fields against the policy among them.
   *
   * @param fields with the bucket, and with the file's name in the key
   * @throws sandstore.gateway.protocol.S3Exception if it is malformed, has expired or is not met
   */
  FormPolicy(Map<String, String> fields, Instant now) {
    this.fields = fields;
    JsonNode policy;
    Instant expiration;
    try {
      policy =
          JsonMapper.shared()
              .readTree(Base64.getMimeDecoder().decode(fields.getOrDefault("policy", "")));
      expiration = Instant.parse(policy.path("expiration").asString(""));
    } catch (JacksonException | IllegalArgumentException | DateTimeParseException e) {
      throw S3Error.INVALID_POLICY_DOCUMENT.because(
          "The policy must be JSON in Base64, with an expiration such as 2030-01-31T12:00:00Z.");
    }
    S3Error.INVALID_POLICY_DOCUMENT.unless(
        policy.path("conditions").isArray(), "The policy needs a list of conditions.");
    S3Error.ACCESS_DENIED.unless(now.isBefore(expiration), "The policy has expired.");
    policy.path("conditions").forEach(this::check);
    for (String name : fields.keySet()) {
      S3Error.ACCESS_DENIED.unless(
          covered.contains(name) || name.startsWith("x-ignore-"),
          "The policy has no condition for the field " + name + ".");
    }
  }

  private void check(JsonNode condition) {
    // Read as an empty text, such a value would allow every key.
    S3Error.INVALID_POLICY_DOCUMENT.unless(
        condition.valueStream().noneMatch(value -> value.isNull() || value.isContainer()),
        "A value in a condition is a text or a number.");
    if (condition.isObject() && condition.size() == 1) {
      condition
          .properties()
          .forEach(one -> require(one.getKey(), one.getValue().asString("")::equals));
      return;
    }
    String operator =
        condition.size() == 3 ? condition.path(0).asString("").toLowerCase(Locale.ROOT) : "";
    String first = condition.path(1).asString("");
    String second = condition.path(2).asString("");
    if (operator.equals("content-length-range")
        && first.matches("[0-9]{1,18}")
        && second.matches("[0-9]{1,18}")) {
      minBytes = Math.max(minBytes, Long.parseLong(first));
      maxBytes = Math.min(maxBytes, Long.parseLong(second));
    } else if (operator.equals("eq") && first.startsWith("$")) {
      require(first.substring(1), second::equals);
    } else if (operator.equals("starts-with") && first.equalsIgnoreCase("$content-type")) {
      // A browser would use the last of several types.
      require(
          "content-type",
          value ->
              Splitter.on(',')
                  .trimResults()
                  .splitToStream(value)
                  .allMatch(type -> type.startsWith(second)));
    } else if (operator.equals("starts-with") && first.startsWith("$")) {
      require(first.substring(1), value -> value.startsWith(second));
    } else {
      throw S3Error.INVALID_POLICY_DOCUMENT.because(
          "A condition is {FIELD: VALUE}, or a list of three that begins with eq, starts-with or content-length-range.");
    }
  }

  private void require(String field, Predicate<String> test) {
    String name = field.toLowerCase(Locale.ROOT);
    covered.add(name);
    S3Error.ACCESS_DENIED.unless(
        test.test(fields.getOrDefault(name, "")),
        "The field " + name + " does not meet the policy.");
  }

  /** The same bytes. A read fails when their number is outside the policy's range. */
  InputStream limit(InputStream file) {
    return new BulkInput() {
      private long count;

      @Override
      public int read(byte[] to, int offset, int length) throws IOException {
        int n = file.read(to, offset, length);
        count += Math.max(0, n);
        if (count > maxBytes) {
          throw S3Error.ENTITY_TOO_LARGE.because(
              "The file may have at most " + maxBytes + " bytes. Nothing was stored.");
        }
        if (n < 0 && count < minBytes) {
          throw S3Error.ENTITY_TOO_SMALL.because(
              "The file needs at least " + minBytes + " bytes. Nothing was stored.");
        }
        return n;
      }
    };
  }
}
