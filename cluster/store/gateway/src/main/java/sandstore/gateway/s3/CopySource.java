package sandstore.gateway.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.client.Range;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.CommitFile;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;

/**
 * The version that a copy reads.
 *
 * @param current whether the request names no other version than the current one
 */
record CopySource(ObjectName name, Manifest version, boolean current) {
  static final String HEADER = "x-amz-copy-source";

  /** A smaller copy keeps its own status for an error. */
  private static final long LARGE_BYTES = CopyLimit.SMALL_BYTES;

  private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{1,18})");

  /** Opens the source, and checks the conditions on it. */
  static CopySource of(S3Request request) throws InterruptedException {
    String[] parts = request.header(HEADER).split("\\?", 2);
    S3Target source = S3Target.parse("", parts[0], parts.length > 1 ? parts[1] : "");
    S3Error.INVALID_ARGUMENT.unless(!source.key().isEmpty(), "The source must be BUCKET/KEY.");
    String id = source.parameter("versionId");
    Manifest version = open(request, source.object(), id);
    ObjectVersions.header(version.getInfo(), id)
        .values()
        .forEach(v -> request.exchange.set(HEADER + "-version-id", v));
    int status =
        ObjectMetadata.validators(version.getInfo())
            .status(name -> request.header(HEADER + "-" + name));
    S3Error.PRECONDITION_FAILED.unless(status == 200, "The precondition on the source failed.");
    return new CopySource(
        source.object(),
        version,
        id.isEmpty() || (id.equals(ObjectVersions.NULL) && !version.getInfo().getVersioned()));
  }

  private static Manifest open(S3Request request, ObjectName name, String id)
      throws InterruptedException {
    try {
      return ObjectVersions.open(request, name, id);
    } catch (DefiniteFailure e) {
      S3Error.INVALID_REQUEST.unless(
          id.isEmpty() || !ObjectVersions.isMarker(e),
          "The version id of the source names a delete marker, which cannot be copied.");
      throw e;
    }
  }

  /** The bytes that a header names; all for "". */
  Range range(String header) {
    long length = version.getInfo().getLength();
    if (header.isEmpty()) {
      return new Range(0, length);
    }
    Matcher range = RANGE.matcher(header);
    S3Error.INVALID_ARGUMENT.unless(
        range.matches() && Long.parseLong(range.group(1)) <= Long.parseLong(range.group(2)),
        "The range must be bytes=FIRST-LAST.");
    long first = Long.parseLong(range.group(1));
    long last = Long.parseLong(range.group(2));
    S3Error.INVALID_RANGE.unless(last < length, "The source has only " + length + " bytes.");
    return new Range(first, last - first + 1);
  }

  /** Uploads a copy of the bytes, and adds their ETag and checksum to the attributes. */
  CommitFile upload(
      S3Request request,
      Range range,
      ObjectName to,
      Policy form,
      Optional<ChecksumAlgorithm> algorithm,
      Map<String, String> attributes)
      throws IOException, InterruptedException {
    return read(
        request,
        range,
        algorithm,
        attributes,
        bytes -> request.copy(to, bytes, range.length(), form));
  }

  /** Like {@link #upload}, but it only reads the bytes. */
  void computeChecksums(
      S3Request request, ChecksumAlgorithm algorithm, Map<String, String> attributes)
      throws IOException, InterruptedException {
    request.memory.reserve(
        2 * Math.min(version.getInfo().getLength(), version.getInfo().getChunkSize()));
    var unused =
        read(
            request,
            range(""),
            Optional.of(algorithm),
            attributes,
            bytes -> bytes.transferTo(OutputStream.nullOutputStream()));
  }

  private interface Reader<R> {
    R readAll(InputStream bytes) throws IOException, InterruptedException;
  }

  private <R> R read(
      S3Request request,
      Range range,
      Optional<ChecksumAlgorithm> algorithm,
      Map<String, String> attributes,
      Reader<R> reader)
      throws IOException, InterruptedException {
    if (range.length() >= LARGE_BYTES) {
      request.keepAlive();
    }
    var md5 =
        new DigestInputStream(
            request.objects.stream(version, range), ChecksumAlgorithm.MD5.begin());
    var bytes = algorithm.map(a -> new DigestInputStream(md5, a.begin())).orElse(md5);
    R result = reader.readAll(bytes);
    attributes.put(
        ObjectMetadata.ETAG, '"' + HexFormat.of().formatHex(md5.getMessageDigest().digest()) + '"');
    algorithm.ifPresent(
        a -> attributes.put(a.header(), ChecksumAlgorithm.base64(bytes.getMessageDigest())));
    return result;
  }

  /** Commits a copy, and describes it in a document with this root. */
  static S3Response commit(S3Request request, ObjectChange change, String root)
      throws IOException, InterruptedException {
    return request.commit(r -> result(r.objects.send(change), root));
  }

  static S3Response result(FileInfo copy, String root) {
    XmlWriter xml =
        XmlWriter.of(root)
            .addTime("LastModified", copy.getModifiedMillis())
            .add("ETag", ObjectMetadata.etag(copy));
    return S3Response.of(
        ObjectMetadata.addChecksum(xml, ObjectMetadata.of(copy)), ObjectVersions.header(copy));
  }
}
