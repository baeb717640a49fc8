package sandstore.gateway.auth;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.Validators;
import sandstore.gateway.protocol.S3Error;

/** What a request says about its signature. Its form and its time are valid. */
record Credential(
    String keyId,
    String scope,
    String time,
    List<String> signedHeaders,
    String signature,
    boolean presigned) {
  private static final Duration MAX_SKEW = Duration.ofMinutes(15);
  private static final Duration MAX_VALIDITY = Duration.ofDays(7);
  private static final Pattern FORM = Pattern.compile("([^/]*)/(([0-9]{8})/[^/]*/s3/aws4_request)");

  static Credential of(Exchange exchange, Map<String, String> query, Instant now) {
    String header = exchange.header("authorization");
    S3Error.INVALID_REQUEST.unless(
        !header.startsWith("AWS "),
        "Signature version 2 is supported only in presigned URLs and forms. Please use AWS4-HMAC-SHA256.");
    if (query.containsKey("X-Amz-Algorithm")) {
      S3Error.INVALID_ARGUMENT.unless(
          header.isEmpty(), "Use either the Authorization header or a presigned URL, not both.");
      return inQuery(query, now);
    }
    S3Error.ACCESS_DENIED.unless(
        header.startsWith(SignatureV4.ALGORITHM),
        "The request is not signed. In the lab, serve s3 --config aws prints a key.");
    Map<String, String> fields = new HashMap<>();
    for (String field : header.substring(SignatureV4.ALGORITHM.length()).split(",", -1)) {
      String[] parts = field.strip().split("=", 2);
      fields.put("X-Amz-" + parts[0], parts[parts.length - 1]);
    }
    Instant time = time(exchange.headers().getOrDefault("x-amz-date", exchange.header("date")));
    if (Duration.between(time, now).abs().compareTo(MAX_SKEW) > 0) {
      throw S3Error.REQUEST_TIME_TOO_SKEWED.because(
          "The request is from "
              + time
              + ", more than 15 minutes from the server's time "
              + now
              + ".");
    }
    return of(fields, time, false);
  }

  private static Credential of(Map<String, String> fields, Instant at, boolean presigned) {
    S3Error malformed =
        presigned
            ? S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR
            : S3Error.AUTHORIZATION_HEADER_MALFORMED;
    String time = SignatureV4.TIME.format(at);
    Matcher credential = FORM.matcher(fields.getOrDefault("X-Amz-Credential", ""));
    malformed.unless(
        credential.matches() && time.startsWith(credential.group(3)),
        "The credential must be KEY/DAY/REGION/s3/aws4_request, with the day of the request.");
    List<String> signed = List.of(fields.getOrDefault("X-Amz-SignedHeaders", "").split(";"));
    malformed.unless(
        signed.contains("host") && Set.copyOf(signed).size() == signed.size(),
        "The signed headers must include host, and each only once.");
    String signature = fields.getOrDefault("X-Amz-Signature", "");
    malformed.unless(!signature.isEmpty(), "The signature is missing.");
    return new Credential(
        credential.group(1), credential.group(2), time, signed, signature, presigned);
  }

  /** Reads the fields of a form. Its policy says how long it is valid. */
  static Credential inForm(Map<String, String> fields) {

    S3Error.ACCESS_DENIED.unless(
        fields.containsKey("policy") || fields.containsKey("x-amz-signature"),
        "The form is not signed. It needs a policy and its signature.");
    S3Error.INVALID_ARGUMENT.unless(
        SignatureV4.ALGORITHM.equals(fields.get("x-amz-algorithm"))
            && fields
                .keySet()
                .containsAll(
                    List.of("policy", "x-amz-credential", "x-amz-date", "x-amz-signature")),
        "A form needs policy, x-amz-credential, x-amz-date, x-amz-signature, and x-amz-algorithm AWS4-HMAC-SHA256.");
    return of(
        Map.of(
            "X-Amz-Credential", fields.getOrDefault("x-amz-credential", ""),
            "X-Amz-SignedHeaders", "host",
            "X-Amz-Signature", fields.getOrDefault("x-amz-signature", "")),
        time(fields.getOrDefault("x-amz-date", "")),
        true);
  }

  private static Credential inQuery(Map<String, String> query, Instant now) {
    long seconds =
        Objects.requireNonNullElse(Longs.tryParse(query.getOrDefault("X-Amz-Expires", "")), -1L);
    S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR.unless(
        seconds >= 0
            && seconds <= MAX_VALIDITY.toSeconds()
            && SignatureV4.ALGORITHM.equals(query.get("X-Amz-Algorithm")),
        "X-Amz-Algorithm must be AWS4-HMAC-SHA256, and X-Amz-Expires at most 604800 seconds.");
    Instant time = time(query.getOrDefault("X-Amz-Date", ""));
    S3Error.ACCESS_DENIED.unless(now.isBefore(time.plusSeconds(seconds)), "Request has expired");
    S3Error.ACCESS_DENIED.unless(
        time.isBefore(now.plus(MAX_SKEW)), "The presigned URL is not valid yet.");
    return of(query, time, true);
  }

  private static Instant time(String text) {
    try {
      return SignatureV4.TIME.parse(text, Instant::from);
    } catch (DateTimeParseException e) {
      return Validators.parseDate(text)
          .orElseThrow(
              () -> S3Error.ACCESS_DENIED.because("The request needs a valid x-amz-date or Date."));
    }
  }
}
