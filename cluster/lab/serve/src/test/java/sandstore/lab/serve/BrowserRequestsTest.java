// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.http.UriText;

/** What a page of another origin sends: preflights, requests with an origin, and forms. */
@Tag("slow")
final class BrowserRequestsTest {
  private static final String PAGE = "https://shop.example";
  private static final String SCOPE = "20300101/us-east-1/s3/aws4_request";
  private static final String RULES =
      "<CORSConfiguration><CORSRule><AllowedOrigin>https://*.example</AllowedOrigin><AllowedMethod>PUT</AllowedMethod>"
          + "<AllowedHeader>x-amz-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader></CORSRule></CORSConfiguration>";
  private static ServedLab lab;

  @BeforeAll
  static void up(@TempDir Path folder) throws IOException {
    lab = new ServedLab(folder, "up basic; mkdir /open; mkdir /closed; mkdir /forms");
    assertThat(lab.s3("PUT", "/open?cors=", RULES).status()).isEqualTo(200);
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  @ParameterizedTest
  @CsvSource({
    "/open/k, https://shop.example, PUT, X-Amz-Date, 200",
    "/open/k, https://shop.example.org, PUT, '', 403",
    "/open/k, https://shop.example, DELETE, '', 403",
    "/open/k, https://shop.example, PUT, authorization, 403",
    "/open/k, https://shop.example, '', '', 400",
    "/closed/k, https://shop.example, PUT, '', 403",
    "/absent/k, https://shop.example, PUT, '', 403",
    "/files/open/k, https://shop.example, PUT, '', 403"
  })
  void aPreflightNeedsARule(String path, String origin, String method, String headers, int status)
      throws IOException {
    var answer =
        lab.send(
            "OPTIONS",
            path,
            Map.of(
                "origin",
                origin,
                "access-control-request-method",
                method,
                "access-control-request-headers",
                headers),
            "");
    assertThat(answer.status()).isEqualTo(status);
    assertThat(answer.head().contains("access-control-allow-origin: " + origin))
        .isEqualTo(status == 200);
  }

  @Test
  void onlyARuleAdmitsAForeignOriginAndOnlyToS3() throws IOException {
    assertThat(lab.s3("PUT", "/open/k", "x", "origin", PAGE).head())
        .contains(" 200 ", "access-control-expose-headers: etag");
    assertThat(lab.send("PUT", "/open/k", Map.of("origin", PAGE), "x").head())
        .contains(" 403 ", "access-control-allow-origin");
    assertThat(lab.s3("PUT", "/closed/k", "x", "origin", PAGE).status()).isEqualTo(403);
    assertThat(lab.s3("GET", "/closed/k", "").status()).isEqualTo(404);
    assertThat(lab.api("api", "PUT", "/files/open/k", "x", "origin", PAGE).status()).isEqualTo(403);
  }

  @Test
  void rulesAreCheckedKeptAndDeleted() throws IOException {
    lab.ok("mkdir /rules");
    assertThat(lab.s3("PUT", "/rules?cors=", RULES.replace("PUT", "PATCH")).status())
        .isEqualTo(400);
    assertThat(lab.s3("PUT", "/rules?cors=", RULES).status()).isEqualTo(200);
    assertThat(lab.s3("GET", "/rules?cors=", "").body()).contains("https://*.example", "x-amz-*");
    assertThat(lab.s3("DELETE", "/rules?cors=", "").status()).isEqualTo(204);
    assertThat(lab.s3("GET", "/rules?cors=", "").body()).contains("NoSuchCORSConfiguration");
  }

  @Test
  void theLabSetsARuleAndSendsAForm() throws IOException {
    lab.ok("mkdir /typed; s3 cors s3://typed " + PAGE);
    lab.ok("s3 put 's3://typed/grüße \"${filename}\"' --text hello --form");
    String object = UriText.encodePath("/typed/grüße \"${filename}\"");
    assertThat(lab.s3("GET", object, "", "origin", PAGE).body()).isEqualTo("hello");
    lab.ok("s3 cors s3://typed off");
    assertThat(lab.s3("GET", object, "", "origin", PAGE).status()).isEqualTo(403);
  }

  /** A form that may store 2 to 99 bytes below {@code up/}, with any status and any note. */
  private static String form(String pair, String expiration, String more, String file) {
    AccessKey key = lab.key(pair);
    String policy =
        Base64.getEncoder()
            .encodeToString(
                ("{'expiration':'"
                        + expiration
                        + "','conditions':[{'bucket':'forms'},['starts-with','$key','up/'],['content-length-range',2,99],"
                        + "['starts-with','$success_action_status',''],['starts-with','$x-amz-meta-note',''],{'x-amz-algorithm':'AWS4-HMAC-SHA256'},"
                        + "['starts-with','$x-amz-credential',''],['starts-with','$x-amz-date','']]}")
                    .replace('\'', '"')
                    .getBytes(UTF_8));
    byte[] secret = ("AWS4" + key.secret()).getBytes(UTF_8);
    for (String part : Splitter.on('/').split(SCOPE)) {
      secret = Hashing.hmacSha256(secret).hashString(part, UTF_8).asBytes();
    }
    return field("key", "up/${filename}")
        + field("Policy", policy)
        + field("x-amz-algorithm", "AWS4-HMAC-SHA256")
        + field("x-amz-credential", key.id() + "/" + SCOPE)
        + field("x-amz-date", "20300101T000000Z")
        + field("x-amz-signature", Hashing.hmacSha256(secret).hashString(policy, UTF_8).toString())
        + more
        + file
        + "--B--\r\n";
  }

  private static String form(String more, String file) {
    return form("main", "2999-01-01T00:00:00Z", more, file);
  }

  private static String field(String name, String value) {
    return "--B\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
  }

  private static String file(String name, String content) {
    return "--B\r\nContent-Disposition: form-data; name=\"file\"; filename=\""
        + name
        + "\"\r\nContent-Type: message/rfc822\r\n\r\n"
        + content
        + "\r\n";
  }

  private static ServedLab.Answer post(String form) throws IOException {
    return lab.send(
        "POST",
        "/forms",
        Map.of("content-type", "multipart/form-data; boundary=B", "x-amz-meta-unsigned", "1"),
        form);
  }

  @Test
  void aFormStoresItsFileUnderItsName() throws IOException {
    String content = "To: a\r\n\r\n--A\r\n";
    var answer =
        post(
            form(
                field("success_action_status", "201") + field("x-amz-meta-note", "hi"),
                file("grüße; 1.txt", content)));
    assertThat(answer.status()).as(answer.body()).isEqualTo(201);
    assertThat(answer.body()).contains("<Key>up/grüße; 1.txt</Key>");
    var stored = lab.s3("GET", UriText.encodePath("/forms/up/grüße; 1.txt"), "");
    assertThat(stored.body()).isEqualTo(content);
    assertThat(stored.head()).contains("x-amz-meta-note: hi").doesNotContain("unsigned");
  }

  private static ServedLab.Answer postWithId(String form, String attempt) throws IOException {
    return lab.send(
        "POST",
        "/forms",
        Map.of(
            "content-type",
            "multipart/form-data; boundary=B",
            "amz-sdk-invocation-id",
            "same",
            "amz-sdk-request",
            attempt),
        form);
  }

  @Test
  void aRetryOfAFormTakesEffectOnce() throws IOException {
    String form = form("", file("retried", "first"));
    assertThat(postWithId(form, "attempt=1").status()).isEqualTo(204);
    lab.ok("put --text later /forms/up/retried");

    assertThat(postWithId(form, "attempt=2").status()).isEqualTo(204);
    assertThat(lab.s3("GET", "/forms/up/retried", "").body()).isEqualTo("later");

    assertThat(postWithId(form, "attempt=1").status()).isEqualTo(204);
    assertThat(lab.s3("GET", "/forms/up/retried", "").body()).isEqualTo("first");
    assertThat(postWithId(form("", file("retried", "other")), "").status()).isEqualTo(204);
    assertThat(lab.s3("GET", "/forms/up/retried", "").body()).isEqualTo("other");
    String otherStatus = form(field("success_action_status", "201"), file("retried", "other"));
    assertThat(postWithId(otherStatus, "").status()).isEqualTo(201);
  }

  static Stream<Arguments> badForms() {
    String file = file("bad", "hello");
    return Stream.of(
        Arguments.of("AccessDenied", form("main", "2001-01-01T00:00:00Z", "", file)),
        Arguments.of("AccessDenied", form("reader", "2999-01-01T00:00:00Z", "", file)),
        Arguments.of("InvalidPolicyDocument", form("main", "tomorrow", "", file)),
        Arguments.of("AccessDenied", form(field("content-type", "text/html"), file)),
        Arguments.of("AccessDenied", form("", file).replace("up/$", "down/$")),
        Arguments.of("AccessDenied", field("key", "up/bad") + file + "--B--\r\n"),
        Arguments.of(
            "SignatureDoesNotMatch", form("", file).replace("\r\n\r\neyJ", "\r\n\r\n eyJ")),
        Arguments.of("EntityTooSmall", form("", file("bad", "x"))),
        Arguments.of("EntityTooLarge", form("", file("bad", "x".repeat(100)))),
        Arguments.of("IncompleteBody", form("", file).replace("\r\n--B--\r\n", "")),
        Arguments.of("MalformedPOSTRequest", form("", "")),
        Arguments.of("MalformedPOSTRequest", "no form"),
        Arguments.of(
            "MalformedPOSTRequest", form(field("x-ignore-me", "x".repeat(100_000)), file)));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("badForms")
  void aBadFormStoresNothing(String code, String form) throws IOException {
    assertThat(post(form).body()).contains("<Code>" + code + "<");
    assertThat(lab.s3("GET", "/forms/up/bad", "").status()).isEqualTo(404);
  }
}
