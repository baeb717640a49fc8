package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.gateway.protocol.XmlWriter;

/** Each bad request gets its own error, and stores nothing. */
@Tag("slow")
final class BadRequestsTest {
  @TempDir static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void up() {
    lab = new ServedLab(folder, "up basic; mkdir /bad");
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  @AfterEach
  void nothingWasStored() {
    assertThat(lab.ok("s3 ls s3://bad")).contains("no objects");
  }

  private static void hasCode(ServedLab.Answer answer, String code) {
    assertThat(answer.body()).contains("<Code>" + code + "</Code>");
  }

  @ParameterizedTest
  @CsvSource({
    "content-length,6,IncompleteBody",
    "content-length,6000000000,EntityTooLarge",
    "content-md5,AAAAAAAAAAAAAAAAAAAAAA==,BadDigest",
    "content-md5,x,InvalidDigest",
    "x-amz-checksum-crc32c,AAAAAA==,BadDigest",
    "x-amz-checksum-crc64nvme,AAAAAAAAAAA=,BadDigest",
    "x-amz-checksum-other,x,InvalidRequest",
    "x-amz-content-sha256,x,InvalidArgument",
    "x-amz-copy-source,%25uploads/x,InvalidBucketName",
    "origin,http://other.example,AccessDenied",
    "if-match,x,NoSuchKey",
    "x-amz-tagging,aws:a=b,InvalidTag",
    "x-amz-tagging,a=%3F,InvalidTag",
    "x-amz-source-expected-bucket-owner,other,AccessDenied",
    "x-amz-copy-source-server-side-encryption-customer-key,x,NotImplemented",
    "x-amz-checksum-sha256,x,InvalidRequest"
  })
  void aHeaderDoesNotFit(String name, String value, String code) throws IOException {
    hasCode(lab.s3("PUT", "/bad/k", "hello", name, value), code);
  }

  @Test
  void theSenderIsNotAllowed() throws IOException {
    AccessKey main = lab.key("main");
    hasCode(put(new AccessKey(main.id(), "wrong", false), Instant.now()), "SignatureDoesNotMatch");
    hasCode(put(new AccessKey("other", main.secret(), false), Instant.now()), "InvalidAccessKeyId");
    hasCode(put(lab.key("reader"), Instant.now()), "AccessDenied");
    hasCode(put(main, Instant.now().minusSeconds(1000)), "RequestTimeTooSkewed");
    hasCode(lab.api("api", "PUT", "/bad/k", ""), "AccessDenied");
    for (String name : List.of("x-amz-meta-added", "host")) {
      Map<String, String> headers = lab.signed("PUT", "/bad/k");
      headers.put(name, "other.example");
      hasCode(lab.send("PUT", "/bad/k", headers, ""), "AccessDenied");
    }
  }

  /**
   * The body is larger than the buffers of a socket, so the refusal comes while the client sends.
   */
  private static ServedLab.Answer put(AccessKey key, Instant time) throws IOException {
    return lab.send(
        "PUT",
        "/bad/k",
        SignatureV4.signedHeaders(key, "PUT", lab.uri("/bad/k"), Map.of(), time),
        "x".repeat(12 << 20));
  }

  @Test
  void thePayloadIsNotTheAnnouncedOne() throws IOException {
    String kind = "x-amz-content-sha256";
    String[] trailer = {
      kind,
      "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
      "x-amz-trailer",
      "x-amz-checksum-crc32",
      "x-amz-decoded-content-length",
      "5"
    };
    String chunks = "2\r\nhe\r\n3\r\nllo\r\n0\r\n";
    assertThat(
            lab.s3("PUT", "/bad/k", chunks + "x-amz-checksum-crc32:NhCmhg==\r\n\r\n", trailer)
                .status())
        .isEqualTo(200);
    assertThat(lab.ok("s3 get s3://bad/k; s3 rm s3://bad/k")).startsWith("hello\n");
    hasCode(
        lab.s3("PUT", "/bad/k", chunks + "x-amz-checksum-crc32:AAAAAA==\r\n\r\n", trailer),
        "BadDigest");
    hasCode(lab.s3("PUT", "/bad/k", chunks + "\r\n", trailer), "MalformedTrailerError");
    hasCode(lab.s3("PUT", "/bad/k", "2\r\nhe\r\n", trailer), "IncompleteBody");
    hasCode(
        lab.s3("PUT", "/bad/k", chunks + "\r\n", kind, "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"),
        "SignatureDoesNotMatch");
    hasCode(lab.s3("PUT", "/bad/k", "hello", kind, "0".repeat(64)), "XAmzContentSHA256Mismatch");
  }

  @Test
  void aRequestIsTooLargeOrMalformed() throws IOException {
    hasCode(
        lab.s3("PUT", "/bad/k", "", "x-amz-meta-a", "x".repeat(1 << 20)),
        "RequestHeaderSectionTooLarge");
    String[] manyHeaders =
        IntStream.range(0, 20_000).mapToObj(i -> "x-" + i).toArray(String[]::new);
    hasCode(lab.s3("PUT", "/bad/k", "", manyHeaders), "RequestHeaderSectionTooLarge");
    hasCode(lab.s3("PUT", "/bad/k", "", "x-amz-meta-a", "x".repeat(3000)), "MetadataTooLarge");
    hasCode(lab.s3("PUT", "/bad/%ff", ""), "InvalidURI");
    hasCode(lab.s3("GET", "/bad?list-type=2&continuation-token=junk", ""), "InvalidArgument");
    hasCode(lab.s3("PUT", "/../k", ""), "InvalidBucketName");
    hasCode(lab.s3("PUT", "/bad/k?retention", ""), "NotImplemented");
    hasCode(
        lab.s3(
            "POST",
            "/bad?delete",
            "<!DOCTYPE d [<!ENTITY e 'k'>]><Delete><Object><Key>&e;</Key></Object></Delete>"),
        "MalformedXML");
    hasCode(lab.s3("POST", "/bad?delete", "<Delete>".repeat(100_000)), "MalformedXML");
    hasCode(lab.s3("POST", "/bad?delete", " ".repeat(5 << 20)), "MaxMessageLengthExceeded");
  }

  @Test
  void thePartsDoNotMakeAnObject() throws IOException {
    String upload =
        "/bad/k?uploadId="
            + lab.s3("POST", "/bad/k?uploads", "")
                .body()
                .replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    lab.s3("PUT", upload + "&partNumber=1", "");
    lab.s3("PUT", upload + "&partNumber=2", "");
    hasCode(lab.s3("PUT", upload + "&partNumber=10001", ""), "InvalidArgument");
    for (var refusal :
        Map.of(2, "EntityTooSmall", 10_000, "InvalidPart", 10_001, "MalformedXML").entrySet()) {
      XmlWriter list = XmlWriter.of("CompleteMultipartUpload");
      IntStream.rangeClosed(1, refusal.getKey())
          .forEach(i ->
              list.begin("Part")
                  .add("PartNumber", i)
                  .add("ETag", "d41d8cd98f00b204e9800998ecf8427e")
                  .end());
      hasCode(lab.s3("POST", upload, list.finish()), refusal.getValue());
    }
  }
}
