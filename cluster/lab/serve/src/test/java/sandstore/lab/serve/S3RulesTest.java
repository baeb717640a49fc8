package sandstore.lab.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.gateway.protocol.ClientDocuments;
import sandstore.gateway.protocol.XmlWriter;

/** Rules of S3's documents that the usual clients do not depend on. */
@Tag("slow")
final class S3RulesTest {
  private static final String[] WITH_CHECKSUM = {"x-amz-checksum-mode", "ENABLED"};

  /** Of the text 123456789, in Base64; the headers of an answer are in lower case. */
  private static final String CRC64 = "x-amz-checksum-crc64nvme: rosuhgp5mig=";

  @TempDir static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void up() {
    lab = new ServedLab(folder, "up basic; mkdir /abc");
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  private static String text(ServedLab.Answer answer, String element) {
    return answer.body().replaceAll("(?s).*<" + element + ">|</" + element + ">.*", "");
  }

  private static String header(ServedLab.Answer answer, String name) {
    return answer.head().replaceAll("(?s).*\n" + name + ": (\\S+).*", "$1");
  }

  /** Begins an upload, and returns its address. */
  private static String begin(String key, String... headers) throws IOException {
    return key + "?uploadId=" + text(lab.s3("POST", key + "?uploads", "", headers), "UploadId");
  }

  /** Uploads a part, and adds it to the list. The caller ends its element. */
  private static XmlWriter addPart(XmlWriter list, String upload, int number, String body)
      throws IOException {
    var stored = lab.s3("PUT", upload + "&partNumber=" + number, body);
    return list.begin("Part").add("PartNumber", number).add("ETag", header(stored, "etag"));
  }

  @Test
  void anObjectWithoutAChecksumGetsCrc64() throws IOException {
    assertThat(lab.s3("PUT", "/abc/put", "123456789").head()).contains(CRC64);
    lab.ok("put --text 123456789 /abc/file");
    lab.s3(
        "PUT",
        "/abc/copy",
        "",
        "x-amz-copy-source",
        "abc/file",
        "x-amz-checksum-algorithm",
        "CRC64NVME");
    String upload = begin("/abc/parts");
    lab.s3(
        "POST",
        upload,
        addPart(XmlWriter.of("CompleteMultipartUpload"), upload, 1, "123456789").finish());

    for (String key : new String[] {"put", "copy", "parts"}) {
      assertThat(lab.s3("HEAD", "/abc/" + key, "", WITH_CHECKSUM).head())
          .contains(CRC64, "x-amz-checksum-type: full_object");
      assertThat(lab.s3("GET", "/abc?prefix=" + key, "").body())
          .contains("<ChecksumAlgorithm>CRC64NVME<", "<ChecksumType>FULL_OBJECT<");
    }
    assertThat(
            lab.s3("GET", "/abc/put", "", "x-amz-checksum-mode", "ENABLED", "range", "bytes=0-99")
                .head())
        .contains(CRC64);
    assertThat(
            lab.s3("GET", "/abc/put", "", "x-amz-checksum-mode", "ENABLED", "range", "bytes=1-")
                .head())
        .doesNotContain("checksum");
  }

  @Test
  void anObjectKeepsTheChecksumsOfItsParts() throws IOException {
    String upload = begin("/abc/composite", "x-amz-checksum-algorithm", "CRC32");
    assertThat(text(lab.s3("GET", "/abc?uploads&prefix=composite", ""), "ChecksumType"))
        .isEqualTo("COMPOSITE");
    assertThat(
            lab.s3("PUT", upload + "&partNumber=1", "", "x-amz-checksum-crc32c", "AAAAAA==").body())
        .contains("another checksum algorithm");
    XmlWriter list =
        addPart(XmlWriter.of("CompleteMultipartUpload"), upload, 1, "x".repeat(5 << 20));
    list.add("ChecksumCRC32", text(lab.s3("GET", upload, ""), "ChecksumCRC32")).end();
    String complete = addPart(list, upload, 2, "hello").add("ChecksumCRC32", "NhCmhg==").finish();

    assertThat(text(lab.s3("POST", upload, complete.replace("NhCmhg==", "")), "Code"))
        .isEqualTo("InvalidRequest");
    assertThat(text(lab.s3("POST", upload, complete), "ChecksumCRC32")).endsWith("-2");
    assertThat(lab.s3("GET", "/abc/composite?partNumber=2", "", WITH_CHECKSUM).head())
        .contains("x-amz-checksum-crc32: nhcmhg==");
    assertThat(
            lab.s3("GET", "/abc/composite?attributes", "", "x-amz-object-attributes", "ObjectParts")
                .body())
        .contains("<Size>5</Size><ChecksumCRC32>NhCmhg==<");
  }

  @Test
  void bucketsHaveOneRegionAndNoReservedName() throws IOException {
    String elsewhere =
        XmlWriter.of("CreateBucketConfiguration").add("LocationConstraint", "eu-west-1").finish();
    assertThat(lab.s3("PUT", "/twice", elsewhere).status()).isEqualTo(200);
    assertThat(lab.s3("PUT", "/twice", "").status()).isEqualTo(200);
    assertThat(text(lab.s3("PUT", "/twice", elsewhere), "Code"))
        .isEqualTo("BucketAlreadyOwnedByYou");
    assertThat(lab.s3("GET", "/?bucket-region=us-east-1", "").body())
        .contains("twice</Name><BucketRegion>us-east-1<");
    assertThat(lab.s3("GET", "/?bucket-region=eu-west-1", "").body()).doesNotContain("twice");
    assertThat(text(lab.s3("PUT", "/xn--abc", ""), "Code")).isEqualTo("InvalidBucketName");
    assertThat(text(lab.s3("PUT", "/abc-s3alias", ""), "Code")).isEqualTo("InvalidBucketName");
  }

  @Test
  void aSettingThatIsOffIsAnEmptyDocument() throws IOException {
    for (String setting : new String[] {"logging", "notification", "accelerate"}) {
      assertThat(lab.s3("GET", "/abc?" + setting, "").status()).isEqualTo(200);
      assertThat(lab.s3("PUT", "/abc?" + setting, "").status()).isEqualTo(501);
    }
  }

  @Test
  void userMetadataMayHaveTheNameOfAMissingFeature() throws IOException {
    assertThat(lab.s3("PUT", "/abc/m", "", "x-amz-meta-server-side-encryption", "no").status())
        .isEqualTo(200);
  }

  @Test
  void aCopyOntoItselfMayNameTheStorageClass() throws IOException {
    lab.s3("PUT", "/abc/self", "");
    assertThat(lab.s3("PUT", "/abc/self", "", "x-amz-copy-source", "abc/self").status())
        .isEqualTo(400);
    assertThat(
            lab.s3(
                    "PUT",
                    "/abc/self",
                    "",
                    "x-amz-copy-source",
                    "abc/self",
                    "x-amz-storage-class",
                    "STANDARD")
                .status())
        .isEqualTo(200);
  }

  @Test
  void theChecksumMustBeTheNamedOne() throws IOException {
    String named = "x-amz-sdk-checksum-algorithm";
    assertThat(text(lab.s3("PUT", "/abc/k", "hello", named, "SHA512"), "Code"))
        .isEqualTo("InvalidRequest");
    assertThat(
            text(
                lab.s3(
                    "PUT", "/abc/k", "hello", named, "SHA512", "x-amz-checksum-crc32", "NhCmhg=="),
                "Code"))
        .isEqualTo("BadDigest");
  }

  /** Sends a request with the invocation id that all these requests share. */
  private static ServedLab.Answer sameId(
      String method, String target, String body, String... headers) throws IOException {
    return lab.s3(
        method,
        target,
        body,
        ObjectArrays.concat(
            new String[] {"amz-sdk-invocation-id", "forked"}, headers, String.class));
  }

  private static String content(String key) throws IOException {
    return lab.s3("GET", key, "").body();
  }

  @Test
  void aRepeatedIdWithOtherContentIsANewWrite() throws IOException {
    for (String start : List.of("", "x".repeat(2 << 20))) {
      sameId("PUT", "/abc/forked", start + "a");
      sameId("PUT", "/abc/forked", start + "b");
      assertThat(content("/abc/forked").substring(start.length())).isEqualTo("b");
      assertThat(
              sameId("PUT", "/abc/forked", start + "a", "amz-sdk-request", "attempt=10").status())
          .isEqualTo(200);
      assertThat(content("/abc/forked").substring(start.length()))
          .as("after a late retry")
          .isEqualTo("b");
    }
    String part = begin("/abc/forked") + "&partNumber=1";
    assertThat(header(sameId("PUT", part, "a"), "etag"))
        .isNotEqualTo(header(sameId("PUT", part, "b"), "etag"));
    for (String key : List.of("absent", "forked")) {
      sameId("POST", "/abc?delete", "<Delete><Object><Key>" + key + "</Key></Object></Delete>");
    }
    assertThat(content("/abc/forked")).contains("NoSuchKey");
  }

  @Test
  void aRepeatedIdWithOtherHeadersIsANewWrite() throws IOException {
    for (String value : List.of("one", "two")) {
      lab.s3("PUT", "/abc/source-" + value, value);
      sameId("PUT", "/abc/target", "", "x-amz-copy-source", "abc/source-" + value);
      assertThat(content("/abc/target")).isEqualTo(value);
      sameId("PUT", "/abc/labelled", "same", "x-amz-meta-label", value);
      assertThat(header(lab.s3("HEAD", "/abc/labelled", ""), "x-amz-meta-label")).isEqualTo(value);
    }
    assertThat(
            sameId("PUT", "/abc/labelled", "same", "x-amz-meta-label", "two", "if-none-match", "*")
                .status())
        .isEqualTo(412);
  }

  @Test
  void aFirstAttemptAndItsRetryNeverGetAnOlderSuccess() throws IOException {
    List<Integer> statuses = new ArrayList<>();
    for (int attempt : List.of(1, 2, 1, 2)) {
      String mark = "attempt=" + attempt + "; max=3";
      statuses.add(
          sameId("PUT", "/abc/claim", "x", "if-none-match", "*", "amz-sdk-request", mark).status());
      lab.s3("PUT", "/abc/scratch", "x");
      sameId("DELETE", "/abc/scratch", "", "amz-sdk-request", mark);
      assertThat(lab.s3("HEAD", "/abc/scratch", "").status()).isEqualTo(attempt == 1 ? 404 : 200);
    }
    assertThat(statuses).containsExactly(200, 200, 412, 412);
  }

  @Test
  void aRetryWaitsForItsRunningAttemptAndOtherContentDoesNotJoinIt() throws Exception {
    lab.ok("hold reply CommitFile node1 -> s3");
    List<FutureTask<ServedLab.Answer>> puts = new ArrayList<>();
    for (String body : List.of("a", "b", "a")) {
      var put = new FutureTask<>(() -> sameId("PUT", "/abc/running", body, "if-none-match", "*"));
      puts.add(put);
      new Thread(put).start();
      lab.ok("wait held.size() == 1 within 60s");
    }
    lab.ok("heal");
    assertThat(puts).extracting(put -> put.get().status()).containsExactly(200, 412, 200);
  }

  @Test
  void aCompletionIsRepeatedOnlyWhileItsAnswerIsTrue() throws IOException {
    String upload = begin("/abc/joined");
    String list = addPart(XmlWriter.of("CompleteMultipartUpload"), upload, 1, "x").finish();
    assertThat(lab.s3("POST", upload, list).body()).contains("<ETag>");
    assertThat(lab.s3("POST", upload, list, "if-match", "other").status()).isEqualTo(404);
    assertThat(lab.s3("POST", upload, list, "x-amz-mp-object-size", "2").status()).isEqualTo(400);
    lab.s3("DELETE", "/abc/joined", "");
    assertThat(lab.s3("POST", upload, list).status()).isEqualTo(200);
    assertThat(lab.s3("POST", upload, list, "amz-sdk-request", "attempt=1").status())
        .isEqualTo(404);
  }

  @Test
  void onlyAnEtagResumesADownload() throws IOException {
    String etag = header(lab.s3("PUT", "/abc/resumed", "abcd"), "etag");
    String date =
        lab.server()
            .client()
            .open("HEAD", "/abc/resumed", Map.of())
            .getHeaderField("last-modified");
    String[] byDate = {"range", "bytes=2-", "if-range", date};
    assertThat(lab.s3("GET", "/abc/resumed", "", byDate).body()).isEqualTo("abcd");
    assertThat(lab.api("api", "GET", "/files/abc/resumed", "", byDate).body()).isEqualTo("abcd");
    assertThat(lab.s3("GET", "/abc/resumed", "", "range", "bytes=2-", "if-range", etag).body())
        .isEqualTo("cd");
  }

  @Test
  void aFalseConditionStopsEveryChange() throws IOException {
    lab.s3("PUT", "/abc/guarded", "kept");
    String[][] conditions = {
      {"if-match", "other"},
      {"if-none-match", "*"},
      {"if-unmodified-since", "Thu Mar  4 05:06:07 2021"}
    };
    for (String[] condition : conditions) {
      assertThat(
              List.of(
                  lab.s3("PUT", "/abc/guarded", "x", condition),
                  lab.s3("DELETE", "/abc/guarded", "", condition),
                  lab.s3("DELETE", "/abc/guarded?tagging", "", condition),
                  lab.api("api", "PUT", "/files/abc/guarded", "x", condition),
                  lab.api("api", "DELETE", "/files/abc/guarded", "", condition)))
          .as(condition[0])
          .extracting(ServedLab.Answer::status)
          .containsOnly(412);
    }
    assertThat(lab.api("api", "PUT", "/files/abc/guarded", "x", "if-match", "").status())
        .isEqualTo(412);
    assertThat(lab.api("api", "GET", "/files/abc", "", conditions[0]).status()).isEqualTo(412);
    assertThat(content("/abc/guarded")).isEqualTo("kept");
    for (int i = 0; i < 2; i++) {
      assertThat(lab.s3("DELETE", "/abc/guarded", "", "if-none-match", "other").status())
          .isEqualTo(204);
    }
    assertThat(lab.api("api", "DELETE", "/files/abc/guarded", "", conditions[0]).status())
        .isEqualTo(404);
  }

  @Test
  void aDeleteMarkerIsNoSourceOfACopy() throws IOException {
    lab.s3("PUT", "/marked", "");
    lab.s3("PUT", "/marked?versioning", new String(ClientDocuments.versioning(true), UTF_8));
    lab.s3("PUT", "/marked/k", "tea");
    String marker = lab.s3("DELETE", "/marked/k", "").header("x-amz-version-id");
    assertThat(
            lab.s3("PUT", "/marked/c", "", "x-amz-copy-source", "marked/k?versionId=" + marker)
                .status())
        .isEqualTo(400);
    assertThat(lab.s3("PUT", "/marked/c", "", "x-amz-copy-source", "marked/k").status())
        .isEqualTo(404);
  }

  @Test
  void aPartHasTheChecksumTypeOfItsObject() throws IOException {
    lab.s3("PUT", "/typed", "");
    String upload =
        "/typed/parts?uploadId="
            + lab.s3("POST", "/typed/parts?uploads", "")
                .body()
                .replaceFirst("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
    List<String> etags =
        List.of(
            lab.s3("PUT", upload + "&partNumber=1", "x".repeat(5 << 20)).header("etag"),
            lab.s3("PUT", upload + "&partNumber=2", "y").header("etag"));
    lab.s3("POST", upload, new String(ClientDocuments.completion(etags), UTF_8));
    assertThat(
            lab.s3("GET", "/typed/parts?partNumber=2", "", "x-amz-checksum-mode", "ENABLED").head())
        .contains("x-amz-checksum-type: full_object")
        .doesNotContain("crc64");
  }
}
