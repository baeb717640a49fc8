package sandstore.gateway.s3;

import com.google.common.base.Strings;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.client.Range;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.CommitFile;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;

/**
 * An unfinished upload; see {@link UploadFolders}.
 *
 * @param attributes the key, the checksum algorithm, and the metadata of the future object
 */
record MultipartUpload(S3Request request, String folder, Map<String, String> attributes) {
  static final int MAX_PARTS = 10_000;
  static final String KEY = "key";
  static final String DESCRIPTION = "upload";
  private static final String PART = "part-";
  static final String ALGORITHM = "x-amz-checksum-algorithm";

  /** The default checksum of a part whose upload names none. Clients do not see it. */
  static final String DEFAULT_CHECKSUM = "crc64nvme";

  static S3Response create(S3Request request) throws IOException, InterruptedException {
    S3Target target = request.target;
    Map<String, String> checksum = checksumSettings(request);
    Map<String, String> attributes = ObjectMetadata.requested(request);
    attributes.putAll(ObjectTags.requested(request));
    attributes.putAll(checksum);
    attributes.put(KEY, target.key());
    request.objects.beforePut(target.object(), 0);
    request.store.makeFolder(UploadFolders.of(target.bucket()), true, request.call);
    String id = UploadFolders.newId();
    ObjectName name = new ObjectName(UploadFolders.of(target.bucket()), id + "/" + DESCRIPTION);
    CommitFile empty = request.objects.upload(name, InputStream.nullInputStream(), 0);
    XmlWriter xml =
        XmlWriter.of("InitiateMultipartUploadResult")
            .add("Bucket", target.bucket())
            .add("Key", target.key())
            .add("UploadId", id);
    return request.commit(ObjectChange.put(empty, attributes, null), S3Response.of(xml, checksum));
  }

  private static Map<String, String> checksumSettings(S3Request request) {
    String type = request.header(ObjectMetadata.CHECKSUM_TYPE);
    ChecksumAlgorithm algorithm = ChecksumAlgorithm.named(request.header(ALGORITHM)).orElse(null);
    if (algorithm == null) {
      S3Error.INVALID_REQUEST.unless(type.isEmpty(), "A checksum type needs an algorithm.");
      return Map.of();
    }
    List<String> types =
        switch (algorithm) {
          case CRC64NVME -> List.of(ObjectMetadata.FULL_OBJECT);
          case CRC32, CRC32C -> List.of(ObjectMetadata.COMPOSITE, ObjectMetadata.FULL_OBJECT);
          case SHA1, SHA256, SHA512, MD5 -> List.of(ObjectMetadata.COMPOSITE);
        };
    S3Error.INVALID_REQUEST.unless(
        type.isEmpty() || types.contains(type),
        "The checksum type must be " + String.join(" or ", types) + ".");
    return Map.of(
        ALGORITHM,
        algorithm.name(),
        ObjectMetadata.CHECKSUM_TYPE,
        type.isEmpty() ? types.get(0) : type);
  }

  /** The upload that a request names. */
  static MultipartUpload of(S3Request request) throws InterruptedException {
    String id = request.target.parameter("uploadId");
    String folder = UploadFolders.of(request.target.bucket()) + "/" + id;
    Optional<FileInfo> description =
        UploadFolders.isId(id) ? describe(request, folder) : Optional.empty();
    Map<String, String> attributes = description.map(ObjectMetadata::of).orElse(Map.of());
    if (!request.target.key().equals(attributes.get(KEY))) {
      request.requireBucket();
      throw gone();
    }
    return new MultipartUpload(request, folder, attributes);
  }

  static Optional<FileInfo> describe(S3Request request, String folder) throws InterruptedException {
    try {
      return Optional.of(request.objects.stat(new ObjectName(folder, DESCRIPTION)));
    } catch (DefiniteFailure e) {
      if (UploadFolders.isMissing(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static S3Exception gone() {
    return S3Error.NO_SUCH_UPLOAD.because(
        "There is no such upload. It may be completed or aborted.");
  }

  /** Runs an action on the parts. Another request may remove them meanwhile. */
  S3Response withParts(S3Request.Action action) throws IOException, InterruptedException {
    try {
      return action.run(request);
    } catch (DefiniteFailure e) {
      throw UploadFolders.isMissing(e) ? gone() : e;
    }
  }

  static int partNumber(S3Target target) {
    int number = target.number("partNumber", 0);
    S3Error.INVALID_ARGUMENT.unless(
        number >= 1 && number <= MAX_PARTS, "partNumber must be 1 to 10000.");
    return number;
  }

  Optional<ChecksumAlgorithm> algorithm() {
    return ChecksumAlgorithm.named(attributes.getOrDefault(ALGORITHM, ""));
  }

  String checksumType() {
    return attributes.getOrDefault(ObjectMetadata.CHECKSUM_TYPE, ObjectMetadata.FULL_OBJECT);
  }

  ObjectName part(int number) {
    return new ObjectName(folder, PART + Strings.padStart(Integer.toString(number), 5, '0'));
  }

  static int number(String part) {
    return Integer.parseInt(part.substring(PART.length()));
  }

  /** One page of the parts after this number, with ETags and checksums. */
  ListObjectsResponse parts(int after, int limit) throws InterruptedException {
    var query =
        ListObjectsRequest.newBuilder()
            .setBucket(folder)
            .setPrefix(PART)
            .setAfter(part(Math.min(after, MAX_PARTS)).key())
            .setLimit(limit);
    return request.objects.list(
        query.addAllAttributes(ObjectMetadata.LISTED).addAttributes(DEFAULT_CHECKSUM).build());
  }

  S3Response putPart() throws IOException, InterruptedException {
    Payload payload = ObjectWrites.payload(request, algorithm());
    S3Error.INVALID_REQUEST.unless(
        algorithm().isEmpty() || algorithm().equals(payload.algorithm()),
        "The upload began with another checksum algorithm.");
    MessageDigest digest = ChecksumAlgorithm.DEFAULT.begin();
    InputStream bytes = algorithm().isEmpty() ? new DigestInputStream(payload, digest) : payload;
    CommitFile upload =
        request.objects.upload(part(partNumber(request.target)), bytes, payload.length(), form());
    Map<String, String> sums = payload.verify(upload.getSha256().toByteArray());
    Map<String, String> stored = new TreeMap<>(sums);
    if (algorithm().isEmpty()) {
      stored.put(DEFAULT_CHECKSUM, ChecksumAlgorithm.base64(digest));
    }
    return withParts(
        r -> r.commit(ObjectChange.put(upload, stored, null), S3Response.of(200, sums)));
  }

  /** A part has the form of the future object, so that the object can share its chunks. */
  private Policy form() throws InterruptedException {
    return request.objects.form(request.target.object()).toProto();
  }

  S3Response copyPart() throws IOException, InterruptedException {
    CopySource source = CopySource.of(request);
    Range range = source.range(request.header("x-amz-copy-source-range"));
    Map<String, String> sums = new TreeMap<>();
    CommitFile upload =
        source.upload(
            request,
            range,
            part(partNumber(request.target)),
            form(),
            algorithm().or(() -> Optional.of(ChecksumAlgorithm.DEFAULT)),
            sums);
    if (algorithm().isEmpty()) {
      sums.put(DEFAULT_CHECKSUM, sums.remove(ChecksumAlgorithm.DEFAULT.header()));
    }
    return withParts(
        r -> CopySource.commit(r, ObjectChange.put(upload, sums, null), "CopyPartResult"));
  }

  S3Response abort() throws IOException, InterruptedException {
    return withParts(r -> r.commit(ObjectChange.removeTree(folder), S3Response.NO_CONTENT));
  }
}
