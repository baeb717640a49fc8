package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** The AWS SDK with its defaults, in both address styles. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
@Tag("slow")
final class AwsSdkTest {
  private static final int MIB = 1 << 20;
  @TempDir static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void up() {
    lab = new ServedLab(folder, "up raft");
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  private final String bucket = "b" + UUID.randomUUID();
  private final S3Client s3;
  private final S3Presigner presigner;

  AwsSdkTest(boolean pathStyle) {
    var keys =
        StaticCredentialsProvider.create(
            AwsBasicCredentials.create(lab.key("second").id(), lab.key("second").secret()));
    URI address = URI.create("http://localhost:" + lab.uri("").getPort());
    var style = S3Configuration.builder().pathStyleAccessEnabled(pathStyle).build();
    var loopback = new SystemDefaultDnsResolver() { // not every system resolves BUCKET.localhost
          @Override
          public InetAddress[] resolve(String host) throws UnknownHostException {
            return InetAddress.getAllByName("127.0.0.1");
          }
        };
    s3 =
        S3Client.builder()
            .endpointOverride(address)
            .region(Region.US_EAST_1)
            .credentialsProvider(keys)
            .serviceConfiguration(style)
            .httpClientBuilder(Apache5HttpClient.builder().dnsResolver(loopback))
            .build();
    presigner =
        S3Presigner.builder()
            .endpointOverride(address)
            .region(Region.US_EAST_1)
            .credentialsProvider(keys)
            .serviceConfiguration(style)
            .build();
    s3.createBucket(r -> r.bucket(bucket));
  }

  @AfterEach
  void closeClients() {
    s3.close();
    presigner.close();
  }

  private String put(String key, String text) {
    return s3.putObject(r -> r.bucket(bucket).key(key), RequestBody.fromString(text)).eTag();
  }

  private String get(String key) {
    return s3.getObjectAsBytes(r -> r.bucket(bucket).key(key)).asUtf8String();
  }

  private static AwsServiceException error(Executable call) {
    return Assertions.assertThrows(AwsServiceException.class, call);
  }

  private static void fails(String code, Executable call) {
    assertThat(error(call).awsErrorDetails().errorCode()).isEqualTo(code);
  }

  @Test
  void oddKeysStayApartAndAreListedInByteOrder() {
    List<String> keys =
        List.of(
            "%2E",
            "../up", "/lead", "a", "a b+c&<", "a-b", "a/", "a//b", "a/b", "e\u0301", "z\r\n",
            "\u00e9");
    Lists.reverse(keys).forEach(key -> put(key, key));

    assertThat(keys).allMatch(key -> get(key).equals(key));
    assertThat(
            s3.listObjectsV2Paginator(r -> r.bucket(bucket).maxKeys(5).encodingType("url"))
                .contents())
        .map(S3Object::key)
        .isEqualTo(keys);
    assertThat(s3.listObjects(r -> r.bucket(bucket).delimiter("/")).commonPrefixes())
        .map(CommonPrefix::prefix)
        .containsExactly("../", "/", "a/");
    assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions()).hasSameSizeAs(keys);
    fails("KeyTooLongError", () -> put("x".repeat(256), ""));
    fails("BucketNotEmpty", () -> s3.deleteBucket(r -> r.bucket(bucket)));
    var all = keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
    assertThat(s3.deleteObjects(r -> r.bucket(bucket).delete(d -> d.objects(all))).deleted())
        .hasSameSizeAs(keys);
    fails("NoSuchKey", () -> get("a"));
    s3.deleteBucket(r -> r.bucket(bucket));
    fails("NoSuchBucket", () -> put("a", ""));
  }

  @Test
  void readsHonourRangesAndConditions() {
    String etag = put("k", "hello");

    assertThat(etag).isEqualTo("\"5d41402abc4b2a76b9719d911017c592\"");
    assertThat(
            s3.getObjectAsBytes(r -> r.bucket(bucket).key("k").range("bytes=-2").ifMatch(etag))
                .asUtf8String())
        .isEqualTo("lo");
    assertThat(
            error(() -> s3.headObject(r -> r.bucket(bucket).key("k").ifNoneMatch(etag)))
                .statusCode())
        .isEqualTo(304);
    fails(
        "PreconditionFailed",
        () -> s3.getObject(r -> r.bucket(bucket).key("k").ifUnmodifiedSince(Instant.EPOCH)));
    fails("InvalidRange", () -> s3.getObject(r -> r.bucket(bucket).key("k").range("bytes=5-")));
    lab.ok("append --text ! /" + bucket + "/k");
    assertThat(s3.headObject(r -> r.bucket(bucket).key("k")).eTag()).matches("\"[0-9]+-1\"");
  }

  @Test
  void oneOfManyConditionalWritersWins() throws Exception {
    String etag = put("counter", "old");
    List<String> winners = new CopyOnWriteArrayList<>();
    IntConsumer writer =
        i -> {
          String key = i % 2 == 0 ? "lock" : "counter";
          try {
            s3.putObject(
                r -> (i % 2 == 0 ? r.ifNoneMatch("*") : r.ifMatch(etag)).bucket(bucket).key(key),
                RequestBody.fromString("" + i));
            winners.add("" + i);
          } catch (AwsServiceException e) {
            assertThat(e.statusCode()).isEqualTo(412);
          }
        };
    Executor threads = task -> new Thread(task).start();
    IntStream.range(0, 16)
        .mapToObj(i -> CompletableFuture.runAsync(() -> writer.accept(i), threads))
        .toList()
        .forEach(CompletableFuture::join);
    assertThat(winners).containsExactlyInAnyOrder(get("lock"), get("counter"));
  }

  @Test
  void aCopyKeepsMetadataAndACopyOntoItselfKeepsItsChunks() throws Exception {
    s3.putObject(
        r ->
            r.bucket(bucket)
                .key("k")
                .contentType("a/b")
                .metadata(Map.of("m", "1"))
                .tagging("t=x")
                .checksumAlgorithm("SHA1"),
        RequestBody.fromString("hello"));
    StoreClient store = lab.lab.cluster().orElseThrow().client();
    var chunk =
        store.manifest("/" + bucket + "/k", Call.DEFAULT).getManifest().getChunks(0).getId();

    s3.copyObject(r ->
        r.sourceBucket(bucket).sourceKey("k").destinationBucket(bucket).destinationKey("copy"));
    s3.copyObject(r ->
        r.sourceBucket(bucket)
            .sourceKey("k")
            .destinationBucket(bucket)
            .destinationKey("k")
            .metadataDirective("REPLACE")
            .metadata(Map.of("n", "2")));
    s3.putObjectTagging(r -> r.bucket(bucket).key("k").tagging(t -> t.tagSet(List.of())));

    var copy =
        s3.getObjectAsBytes(r -> r.bucket(bucket).key("copy").checksumMode("ENABLED")).response();
    assertThat(List.of(copy.contentType(), copy.metadata(), copy.checksumSHA1()))
        .isEqualTo(List.of("a/b", Map.of("m", "1"), "qvTGHdzF6KLavt4PO0gs2a6pQ00="));
    assertThat(s3.getObjectTagging(r -> r.bucket(bucket).key("copy")).tagSet().get(0).value())
        .isEqualTo("x");
    assertThat(s3.getObjectTagging(r -> r.bucket(bucket).key("k")).tagSet()).isEmpty();
    assertThat(s3.headObject(r -> r.bucket(bucket).key("k")).metadata())
        .isEqualTo(Map.of("n", "2"));
    assertThat(store.manifest("/" + bucket + "/k", Call.DEFAULT).getManifest().getChunks(0).getId())
        .isEqualTo(chunk);
  }

  @Test
  void partsAreHiddenUntilTheyBecomeOneObject() {
    byte[] first = new byte[9 * MIB + 1];
    new Random(1).nextBytes(first);
    put("source", "hello");
    String id =
        s3.createMultipartUpload(r ->
                r.bucket(bucket).key("big").checksumAlgorithm("CRC32").checksumType("FULL_OBJECT"))
            .uploadId();
    s3.uploadPartCopy(r ->
        r.sourceBucket(bucket)
            .sourceKey("source")
            .copySourceRange("bytes=1-3")
            .destinationBucket(bucket)
            .destinationKey("big")
            .uploadId(id)
            .partNumber(10_000));
    s3.uploadPart(
        r -> r.bucket(bucket).key("big").uploadId(id).partNumber(2), RequestBody.fromBytes(first));
    assertThat(s3.listMultipartUploads(r -> r.bucket(bucket)).uploads().get(0).uploadId())
        .isEqualTo(id);
    assertThat(s3.listObjectsV2(r -> r.bucket(bucket)).keyCount()).isOne();
    assertThat(lab.ok("ls /; s3 ls")).doesNotContain("uploads");
    assertThat(lab.ok("status")).contains("unfinished S3 uploads: 3 of the files");
    var parts =
        s3
            .listPartsPaginator(r -> r.bucket(bucket).key("big").uploadId(id).maxParts(1))
            .parts()
            .stream()
            .map(p ->
                CompletedPart.builder()
                    .partNumber(p.partNumber())
                    .eTag(p.eTag())
                    .checksumCRC32(p.checksumCRC32())
                    .build())
            .toList();
    fails("InvalidPartOrder", () -> complete(id, Lists.reverse(parts)));
    fails("InvalidPart", () -> complete(id, List.of(parts.get(0).toBuilder().eTag("0").build())));

    String etag = complete(id, parts);

    var page =
        s3.getObjectAttributes(r ->
                r.bucket(bucket)
                    .key("big")
                    .objectAttributesWithStrings("ObjectParts")
                    .partNumberMarker(1))
            .objectParts();
    assertThat(page.totalPartsCount()).isEqualTo(2);
    assertThat(page.parts())
        .extracting(p -> p.partNumber() + ": " + p.size())
        .containsExactly("2: 3");

    assertThat(etag).matches("\"[0-9a-f]{32}-2\"").isEqualTo(complete(id, parts));
    lab.ok("serve stop; serve all");
    assertThat(complete(id, parts)).isEqualTo(etag);
    assertThat(
            s3.getObjectAsBytes(r -> r.bucket(bucket).key("big").checksumMode("ENABLED"))
                .asByteArray())
        .isEqualTo(Bytes.concat(first, new byte[] {'e', 'l', 'l'}));
    assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("big").partNumber(2)).asUtf8String())
        .isEqualTo("ell");
    fails(
        "NoSuchUpload",
        () -> s3.abortMultipartUpload(r -> r.bucket(bucket).key("big").uploadId(id)));
  }

  private String complete(String id, List<CompletedPart> parts) {
    return s3.completeMultipartUpload(
            r -> r.bucket(bucket).key("big").uploadId(id).multipartUpload(m -> m.parts(parts)))
        .eTag();
  }

  @Test
  void anUploadStaysUntilItIsAborted() {
    String id = s3.createMultipartUpload(r -> r.bucket(bucket).key("a")).uploadId();
    String other = s3.createMultipartUpload(r -> r.bucket(bucket).key("b")).uploadId();
    s3.abortMultipartUpload(r -> r.bucket(bucket).key("a").uploadId(id));
    assertThat(s3.listMultipartUploads(r -> r.bucket(bucket)).uploads())
        .extracting(upload -> upload.key())
        .containsExactly("b");
    s3.abortMultipartUpload(r -> r.bucket(bucket).key("b").uploadId(other));
  }

  @Test
  void aPresignedAddressAllowsOneRequestAndIsInNoEvent() throws IOException {
    URL url =
        presigner
            .presignPutObject(p ->
                p.signatureDuration(Duration.ofMinutes(5))
                    .putObjectRequest(r -> r.bucket(bucket).key("a b")))
            .url();
    var host = Map.of("host", url.getAuthority());

    assertThat(lab.send("PUT", url.getFile(), host, "sent").status()).isEqualTo(200);
    assertThat(lab.send("DELETE", url.getFile(), host, "").body())
        .contains("SignatureDoesNotMatch");
    assertThat(lab.send("PUT", url.getFile().replace("Expires=300", "Expires=0"), host, "").body())
        .contains("expired");
    assertThat(get("a b")).isEqualTo("sent");
    lab.ok("status");
    assertThat(
            lab.lab.cluster().orElseThrow().events().after(0, Integer.MAX_VALUE).stream()
                .filter(e -> e.event().hasRequestServed()))
        .isNotEmpty()
        .noneMatch(e -> e.toString().contains("X-Amz"));
  }

  private String putVersion(String key, String text) {
    return s3.putObject(r -> r.bucket(bucket).key(key), RequestBody.fromString(text)).versionId();
  }

  private void enableVersions() {
    s3.putBucketVersioning(r -> r.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
  }

  @Test
  void aDeleteMarkerHidesAnObjectUntilItIsDeleted() {
    assertThat(putVersion("plain", "")).isNull();
    enableVersions();
    assertThat(s3.getBucketVersioning(r -> r.bucket(bucket)).statusAsString()).isEqualTo("Enabled");
    String one = putVersion("a/k", "one");
    String two = putVersion("a/k", "two");
    s3.putObjectTagging(
        r -> r.bucket(bucket).key("a/k").tagging(t -> t.tagSet(tag -> tag.key("x").value("y"))));
    assertThat(s3.headObject(r -> r.bucket(bucket).key("a/k")).versionId()).isEqualTo(two);

    var marker = s3.deleteObject(r -> r.bucket(bucket).key("a/k"));
    assertThat(marker.deleteMarker()).isTrue();
    assertThat(
            error(() -> get("a/k"))
                .awsErrorDetails()
                .sdkHttpResponse()
                .firstMatchingHeader("x-amz-delete-marker"))
        .hasValue("true");
    assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("a/k").versionId(one)).asUtf8String())
        .isEqualTo("one");
    fails(
        "MethodNotAllowed",
        () -> s3.getObject(r -> r.bucket(bucket).key("a/k").versionId(marker.versionId())));
    fails("NoSuchVersion", () -> s3.getObject(r -> r.bucket(bucket).key("a/k").versionId("1")));

    s3.deleteObject(r -> r.bucket(bucket).key("a/k").versionId(marker.versionId()));
    assertThat(get("a/k")).isEqualTo("two");
    s3.deleteObject(r -> r.bucket(bucket).key("a/k").versionId(two));
    assertThat(get("a/k")).isEqualTo("one");
    putVersion("a/k", "three");
    s3.copyObject(r ->
        r.sourceBucket(bucket)
            .sourceKey("a/k")
            .sourceVersionId(one)
            .destinationBucket(bucket)
            .destinationKey("a/k"));
    assertThat(get("a/k")).isEqualTo("one");
  }

  @Test
  void versionsAreListedInPagesAndABucketCanBeEmptied() {
    enableVersions();
    List<String> expected = new ArrayList<>();
    for (String key : List.of("%x", "../up", "a", "a-b", "a/", "a/b", "z")) {
      String first = putVersion(key, "1");
      expected.addAll(List.of(key + " " + putVersion(key, "2"), key + " " + first));
    }
    for (String key : List.of("../up", "a", "a/b")) {
      int at =
          IntStream.range(0, expected.size())
              .filter(i -> expected.get(i).startsWith(key + " "))
              .findFirst()
              .orElseThrow();
      expected.add(at, key + " " + s3.deleteObject(r -> r.bucket(bucket).key(key)).versionId());
    }
    List<String> listed = new ArrayList<>();
    for (var page : s3.listObjectVersionsPaginator(r -> r.bucket(bucket).maxKeys(1))) {
      page.deleteMarkers().forEach(m -> listed.add(m.key() + " " + m.versionId()));
      page.versions().forEach(v -> listed.add(v.key() + " " + v.versionId()));
    }
    assertThat(listed).isEqualTo(expected);
    var grouped = s3.listObjectVersions(r -> r.bucket(bucket).delimiter("/"));
    assertThat(grouped.commonPrefixes()).extracting(p -> p.prefix()).containsExactly("../", "a/");
    assertThat(grouped.deleteMarkers())
        .singleElement()
        .matches(m -> m.key().equals("a") && m.isLatest());

    fails("BucketNotEmpty", () -> s3.deleteBucket(r -> r.bucket(bucket)));
    for (String version : Lists.reverse(expected)) {
      String[] parts = version.split(" ", 2);
      assertThat(
              s3.deleteObjects(r ->
                      r.bucket(bucket)
                          .delete(d -> d.objects(o -> o.key(parts[0]).versionId(parts[1]))))
                  .errors())
          .isEmpty();
    }
    s3.deleteBucket(r -> r.bucket(bucket));
  }

  /** The SDK retries each fault by itself. What it reports must be what the store has. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "inject 500 --count 1",
        "inject 503 --count 1",
        "inject reset --count 1",
        "inject truncate --count 1",
        "inject drop-answer --count 1",
        "inject delay 50ms",
        "inject bandwidth 1MiB",
        "slow client <-> s3 20ms"
      })
  void aConditionalPutTakesEffectOnceUnderAFault(String fault) {
    enableVersions();
    lab.ok(fault);
    try {
      String id =
          s3.putObject(
                  r -> r.bucket(bucket).key("k").ifNoneMatch("*"), RequestBody.fromString("once"))
              .versionId();
      assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions())
          .map(v -> v.versionId())
          .containsExactly(id);
      assertThat(get("k")).isEqualTo("once");
    } finally {
      lab.ok("heal");
    }
  }

  @Test
  void aBucketHasTagsUntilItIsDeleted() {
    s3.putBucketTagging(
        r -> r.bucket(bucket).tagging(t -> t.tagSet(tag -> tag.key("team").value("blue"))));
    assertThat(s3.getBucketTagging(r -> r.bucket(bucket)).tagSet())
        .map(tag -> tag.key() + tag.value())
        .containsExactly("teamblue");
    s3.deleteBucket(r -> r.bucket(bucket));
    s3.createBucket(r -> r.bucket(bucket));
    fails("NoSuchTagSet", () -> s3.getBucketTagging(r -> r.bucket(bucket)));
  }

  @Test
  void missingFeaturesAreRefused() {
    fails("NoSuchBucketPolicy", () -> s3.getBucketPolicy(r -> r.bucket(bucket)));
    fails("NotImplemented", () -> s3.deleteBucketPolicy(r -> r.bucket(bucket)));
    fails(
        "NotImplemented",
        () ->
            s3.putBucketVersioning(r ->
                r.bucket(bucket)
                    .versioningConfiguration(v -> v.status("Enabled").mfaDelete("Enabled"))));
    fails(
        "NotImplemented",
        () -> s3.putObject(r -> r.bucket(bucket).key("k").acl("public-read"), RequestBody.empty()));
    fails(
        "NotImplemented",
        () ->
            s3.putObject(
                r -> r.bucket(bucket).key("k").serverSideEncryption("AES256"),
                RequestBody.empty()));
    assertThat(s3.listObjectsV2(r -> r.bucket(bucket)).keyCount()).isZero();
    assertThat(s3.getBucketAcl(r -> r.bucket(bucket)).grants()).hasSize(1);
  }
}
