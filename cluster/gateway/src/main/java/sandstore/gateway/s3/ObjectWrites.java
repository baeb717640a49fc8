package sandstore.gateway.s3;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.proto.CommitFile;
import sandstore.proto.FileInfo;

/** Puts and copies whole objects. */
final class ObjectWrites {
  private static final long MAX_PUT_BYTES = 5L << 30;

  private ObjectWrites() {}

  static S3Response put(S3Request request) throws IOException, InterruptedException {
    S3Error.INVALID_ARGUMENT.unless(
        !request.target.query().containsKey("partNumber"), "A part needs an uploadId.");
    Map<String, String> attributes = ObjectMetadata.requested(request);
    attributes.putAll(ObjectTags.requested(request));
    Payload payload = payload(request, Optional.of(ChecksumAlgorithm.DEFAULT));
    Long ifEtag = checkTarget(request, payload.length());
    CommitFile upload = request.objects.upload(request.target.object(), payload, payload.length());
    Map<String, String> sums = payload.verify(upload.getSha256().toByteArray());
    sums.put(ObjectMetadata.CHECKSUM_TYPE, ObjectMetadata.FULL_OBJECT);
    attributes.putAll(sums);
    ObjectChange change = ObjectChange.put(upload, attributes, ifEtag);
    return request.commit(
        r -> {
          Map<String, String> headers = new TreeMap<>(sums);
          headers.putAll(ObjectVersions.header(r.objects.send(change)));
          return S3Response.of(200, headers);
        });
  }

  /** The body of an object or a part. */
  static Payload payload(S3Request request, Optional<ChecksumAlgorithm> otherwise) {
    S3Error.MISSING_CONTENT_LENGTH.unless(
        request.headers.containsKey("content-length") || request.exchange.length() < 0,
        "The request needs a Content-Length.");
    Payload payload = new Payload(request.signed, true, otherwise);
    S3Error.ENTITY_TOO_LARGE.unless(
        payload.length() <= MAX_PUT_BYTES,
        "One request has at most 5 GiB. Use a multipart upload.");
    return payload;
  }

  /**
   * Checks bucket, key, quota and conditions before any byte moves.
   *
   * @return the etag for the store's compare-and-set, which makes the conditions atomic; null
   *     without conditions
   */
  static @Nullable Long checkTarget(S3Request request, long length) throws InterruptedException {
    String match = request.header("if-match");
    String none = request.header("if-none-match");
    if (!none.isEmpty() && !none.equals("*")) {
      throw MissingFeatures.missing("If-None-Match with an ETag in a write");
    }
    FileInfo current = request.objects.beforePut(request.target.object(), length);
    boolean exists = current.getEtag() != 0;
    S3Error.NO_SUCH_KEY.unless(
        exists || match.isEmpty(), "If-Match needs an object, and the bucket has no such key.");
    if (exists) {
      WriteConditions.require(request, current);
    }
    return WriteConditions.arePresent(request) ? current.getEtag() : null;
  }

  static S3Response copy(S3Request request) throws IOException, InterruptedException {
    CopySource source = CopySource.of(request);
    ObjectName name = request.target.object();
    FileInfo info = source.version().getInfo();
    Map<String, String> attributes = ObjectMetadata.of(info);
    boolean newMetadata = replaces(request, "x-amz-metadata-directive");
    if (newMetadata) {
      attributes.keySet().removeIf(ObjectMetadata::isHeader);
      attributes.putAll(ObjectMetadata.requested(request));
    }
    if (replaces(request, "x-amz-tagging-directive")) {
      attributes.keySet().removeIf(ObjectTags::isTag);
      attributes.putAll(ObjectTags.requested(request));
    }
    var before = ChecksumAlgorithm.in(attributes);
    var algorithm =
        ChecksumAlgorithm.named(request.header("x-amz-checksum-algorithm")).or(() -> before);
    boolean sameChunks = source.name().equals(name) && source.current() && algorithm.equals(before);
    Long ifEtag = checkTarget(request, sameChunks ? 0 : info.getLength());
    if (sameChunks) {
      S3Error.INVALID_REQUEST.unless(
          newMetadata || !request.header("x-amz-storage-class").isEmpty(),
          "A copy onto itself must replace the metadata.");
      return CopySource.commit(
          request,
          ObjectChange.setAttributes(name, source.version(), attributes, true),
          "CopyObjectResult");
    }
    attributes.keySet().removeIf(a -> !ObjectMetadata.isHeader(a) && !ObjectTags.isTag(a));
    attributes.put(ObjectMetadata.CHECKSUM_TYPE, ObjectMetadata.FULL_OBJECT);
    var checksum = Optional.of(algorithm.orElse(ChecksumAlgorithm.DEFAULT));
    CommitFile upload = source.upload(request, source.range(""), name, checksum, attributes);
    return CopySource.commit(
        request, ObjectChange.put(upload, attributes, ifEtag), "CopyObjectResult");
  }

  private static boolean replaces(S3Request request, String directive) {
    String value = request.header(directive);
    S3Error.INVALID_ARGUMENT.unless(
        List.of("", "COPY", "REPLACE").contains(value), directive + " must be COPY or REPLACE.");
    return value.equals("REPLACE");
  }
}
