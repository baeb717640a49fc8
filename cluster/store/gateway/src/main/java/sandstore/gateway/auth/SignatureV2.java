// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;

/**
 * Signature version 2, in a presigned URL or in a form. boto3 and version 1 of the AWS CLI create
 * these by default. See "Signing and authenticating REST requests" in the S3 API Reference.
 */
final class SignatureV2 {
  static final String KEY_PARAMETER = "AWSAccessKeyId";
  static final String KEY_FIELD = "awsaccesskeyid";

  /** The parameters that belong to the signed resource, apart from {@code response-*}. */
  private static final Set<String> SUBRESOURCES =
      Set.of(
          "accelerate",
          "acl",
          "analytics",
          "attributes",
          "cors",
          "defaultObjectAcl",
          "delete",
          "inventory",
          "lifecycle",
          "location",
          "logging",
          "metrics",
          "notification",
          "object-lock",
          "partNumber",
          "policy",
          "replication",
          "requestPayment",
          "restore",
          "select",
          "select-type",
          "storageClass",
          "tagging",
          "torrent",
          "uploadId",
          "uploads",
          "versionId",
          "versioning",
          "versions",
          "website");

  private SignatureV2() {}

  /**
   * Verifies a presigned URL.
   *
   * @param subdomain the bucket in the host name; empty for path style
   * @throws sandstore.gateway.protocol.S3Exception if it is incomplete, has expired, or has a wrong
   *     signature
   */
  static void verifyUrl(
      AccessKey key, Exchange exchange, String subdomain, Map<String, String> query, Instant now) {
    S3Error.INVALID_ARGUMENT.unless(
        exchange.header("authorization").isEmpty(),
        "Use either the Authorization header or a presigned URL, not both.");
    String expires = query.getOrDefault("Expires", "");
    S3Error.ACCESS_DENIED.unless(
        expires.matches("[0-9]{1,18}") && query.containsKey("Signature"),
        "A presigned URL needs AWSAccessKeyId, Signature, and Expires in seconds since 1970.");
    S3Error.ACCESS_DENIED.unless(
        now.getEpochSecond() < Long.parseLong(expires), "Request has expired");
    String head =
        String.join(
            "\n",
            exchange.method(),
            exchange.header("content-md5"),
            exchange.header("content-type"),
            expires,
            amazonHeaders(exchange, query));
    String path = (subdomain.isEmpty() ? "" : "/" + subdomain) + exchange.rawPath();
    // Clients sign a bucket with or without a slash at its end.
    List<String> paths = path.matches("/[^/]+") ? List.of(path, path + "/") : List.of(path);
    Set<String> suffixes = new HashSet<>(Set.of(subresources(query)));
    // boto3 does not sign "attributes". The signed header of that operation then identifies it.
    if (exchange.method().equals("GET")
        && amazonHeaders(exchange, query)
            .lines()
            .anyMatch(line -> line.startsWith("x-amz-object-attributes:"))) {
      suffixes.add(subresources(Maps.filterKeys(query, name -> !name.equals("attributes"))));
    }
    SignedRequest.requireMatch(
        paths.stream()
            .flatMap(signed -> suffixes.stream().map(suffix -> head + signed + suffix))
            .anyMatch(text -> signs(key, text, query.getOrDefault("Signature", ""))));
  }

  /** Verifies the signature of a form's policy. The names of the fields are in lower case. */
  static void verifyForm(AccessKey key, Map<String, String> fields) {
    S3Error.INVALID_ARGUMENT.unless(
        fields.containsKey("policy") && fields.containsKey("signature"),
        "A form with AWSAccessKeyId also needs the fields policy and signature.");
    SignedRequest.requireMatch(
        signs(key, fields.getOrDefault("policy", ""), fields.getOrDefault("signature", "")));
  }

  /** The server treats such parameters as headers, so the signature must cover both. */
  private static String amazonHeaders(Exchange exchange, Map<String, String> query) {
    Map<String, String> headers = new TreeMap<>();
    query.forEach(
        (name, value) -> headers.put(name.toLowerCase(Locale.ROOT), UriText.asHeader(value)));
    headers.putAll(exchange.headers());
    return headers.entrySet().stream()
        .filter(header -> header.getKey().startsWith("x-amz-"))
        .map(header -> header.getKey() + ":" + header.getValue().strip() + "\n")
        .collect(Collectors.joining());
  }

  private static String subresources(Map<String, String> query) {
    StringJoiner signed = new StringJoiner("&", "?", "").setEmptyValue("");
    new TreeMap<>(query)
        .forEach((name, value) -> {
          if (SUBRESOURCES.contains(name) || name.startsWith("response-")) {
            signed.add(value.isEmpty() ? name : name + "=" + value);
          }
        });
    return UriText.asHeader(signed.toString());
  }

  private static boolean signs(AccessKey key, String text, String signature) {
    byte[] mac =
        Hashing.hmacSha1(key.secret().getBytes(UTF_8))
            .hashString(text, StandardCharsets.ISO_8859_1)
            .asBytes();
    return SignatureV4.same(Base64.getEncoder().encodeToString(mac), signature);
  }
}
