package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.gateway.protocol.XmlWriter;

/** Rules of S3's documents that the usual clients do not depend on. */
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
    lab.s3("PUT", "/abc/copy", "", "x-amz-copy-source", "abc/file");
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
}
