package sandstore.gateway.s3;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectChange;
import sandstore.client.Range;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.auth.SignatureV4;
import sandstore.gateway.http.BulkInput;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.CommitFile;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.Manifest;
import sandstore.proto.Policy;

/**
 * Makes one object of the parts of an upload. The object shares their chunks. It needs a copy of
 * their bytes if they are not whole chunks, or if their checksums do not give that of the object.
 */
final class UploadCompletion {
  static final long MIN_PART_BYTES = 5 << 20;

  private final S3Request request;
  private final SortedMap<Integer, XmlElement> listed = new TreeMap<>();
  private final SortedMap<Integer, FileInfo> parts = new TreeMap<>();
  private final String id;
  private final long minPartBytes;

  static S3Response run(S3Request request, RetryCache retries, long minPartBytes)
      throws IOException, InterruptedException {
    var completion = new UploadCompletion(request, minPartBytes);
    request.takesLong = true;
    return retries.alone(
        request.target.parameter("uploadId"),
        request,
        same -> retries.once(completion.id, same, r -> completion.completeOnce()));
  }

  private UploadCompletion(S3Request request, long minPartBytes) throws IOException {
    this.minPartBytes = minPartBytes;
    this.request = request;
    byte[] body = new Payload(request.signed, false, Optional.empty()).document();
    List<XmlElement> all = XmlElement.parse(body, "CompleteMultipartUpload").all("Part");
    S3Error.MALFORMED_XML.unless(
        !all.isEmpty() && all.size() <= MultipartUpload.MAX_PARTS, "List 1 to 10000 parts.");
    StringBuilder identity =
        new StringBuilder(
            request.target.object().path() + "\n" + request.target.parameter("uploadId"));
    for (XmlElement part : all) {
      int number = Objects.requireNonNullElse(Ints.tryParse(part.textOf("PartNumber").strip()), 0);
      S3Error.INVALID_ARGUMENT.unless(number >= 1, "Each part needs a PartNumber of 1 or more.");
      S3Error.INVALID_PART_ORDER.unless(
          listed.isEmpty() || number > listed.lastKey(), "List the parts in ascending order.");
      listed.put(number, part);
      identity.append('\n').append(number).append(' ').append(unquoted(part.textOf("ETag")));
    }
    for (String condition : WriteConditions.HEADERS) {
      if (!request.header(condition).isEmpty()) {
        identity.append('\n').append(condition).append(' ').append(request.header(condition));
      }
    }
    id = SignatureV4.hash(identity.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static String unquoted(String etag) {
    return etag.strip().replace("\"", "");
  }

  private S3Response completeOnce() throws IOException, InterruptedException {
    FileInfo current = request.objects.beforePut(request.target.object(), 0);
    if (id.equals(ObjectMetadata.of(current).get(ObjectMetadata.COMPLETION))) {
      requireSameClaims(current);
      request.repeated = true; // the server was started again since
      return finish(request, current);
    }
    MultipartUpload upload = MultipartUpload.of(request);
    return upload.withParts(r -> complete(upload));
  }

  /** A repeated completion must not confirm a size or a checksum that the object lacks. */
  private void requireSameClaims(FileInfo object) {
    requireLength(object.getLength());
    ChecksumAlgorithm.in(request.headers)
        .ifPresent(algorithm -> {
          String stored = ObjectMetadata.of(object).getOrDefault(algorithm.header(), "");
          S3Error.BAD_DIGEST.unless(
              List.of(stored, stored.split("-", 2)[0]).contains(request.header(algorithm.header())),
              "The upload was completed with another checksum. Nothing changed.");
        });
  }

  private void requireLength(long length) {
    S3Error.INVALID_REQUEST.unless(
        List.of("", Long.toString(length)).contains(request.header("x-amz-mp-object-size")),
        "The parts have " + length + " bytes.");
  }

  private S3Response complete(MultipartUpload upload) throws IOException, InterruptedException {
    findParts(upload);
    List<Long> sizes = parts.values().stream().map(FileInfo::getLength).toList();
    long length = sizes.stream().mapToLong(Long::longValue).sum();
    S3Error.ENTITY_TOO_SMALL.unless(
        sizes.stream().limit(sizes.size() - 1L).allMatch(size -> size >= minPartBytes),
        "Each part except the last must have at least 5 MiB.");
    requireLength(length);
    Long ifEtag = ObjectWrites.checkTarget(request, length);
    Map<String, String> attributes = new TreeMap<>(upload.attributes());
    attributes.keySet().removeIf(a -> !ObjectMetadata.isHeader(a) && !ObjectTags.isTag(a));
    MessageDigest md5 = ChecksumAlgorithm.MD5.begin();
    parts
        .values()
        .forEach(part -> md5.update(HexFormat.of().parseHex(unquoted(ObjectMetadata.etag(part)))));
    attributes.put(
        ObjectMetadata.ETAG,
        '"' + HexFormat.of().formatHex(md5.digest()) + "-" + parts.size() + '"');
    attributes.put(ObjectMetadata.PARTS, PartSizes.encode(sizes));
    attributes.put(ObjectMetadata.COMPLETION, id);
    UploadChecksum checksum = new UploadChecksum(request, upload, listed, parts);
    S3Request.Action withBytes =
        r -> upload.withParts(same -> copy(r, upload, checksum, length, attributes, ifEtag));
    if (!checksum.addFromParts(attributes)) {
      return withBytes.run(request);
    }
    List<FileInfo> sources =
        parts.entrySet().stream()
            .map(part ->
                part.getValue().toBuilder().setPath(upload.part(part.getKey()).path()).build())
            .toList();
    return Shortcut.join(
        request,
        ObjectChange.join(request.target.object(), sources, attributes, ifEtag),
        UploadCompletion::finish,
        withBytes);
  }

  private void findParts(MultipartUpload upload) throws InterruptedException {
    ListObjectsResponse page;
    do {
      page = upload.parts(parts.isEmpty() ? 0 : parts.lastKey(), 1000);
      page.getObjectsList()
          .forEach(part -> parts.put(MultipartUpload.number(part.getKey()), part.getInfo()));
    } while (page.getMore());
    parts.keySet().retainAll(listed.keySet());
    listed.forEach((number, element) -> {
      FileInfo part = parts.get(number);
      S3Error.INVALID_PART.unless(
          part != null && matches(element, part),
          "Part " + number + " is missing, or has another ETag or checksum.");
    });
  }

  private static boolean matches(XmlElement listed, FileInfo part) {
    Map<String, String> stored = ObjectMetadata.of(part);
    return unquoted(listed.textOf("ETag")).equals(unquoted(ObjectMetadata.etag(part)))
        && Stream.of(ChecksumAlgorithm.values())
            .allMatch(a ->
                List.of("", stored.getOrDefault(a.header(), ""))
                    .contains(listed.textOf(a.element())));
  }

  /** Uploads the joined parts again, and commits them. */
  private S3Response copy(
      S3Request attempt,
      MultipartUpload upload,
      UploadChecksum checksum,
      long length,
      Map<String, String> attributes,
      @Nullable Long ifEtag)
      throws IOException, InterruptedException {
    attempt.beginVersion();
    attempt.keepAlive();
    boolean known = attributes.containsKey(ObjectMetadata.CHECKSUM_TYPE);
    MessageDigest digest = checksum.algorithm.begin();
    InputStream joined = new JoinedParts(upload);
    CommitFile copy =
        attempt.copy(
            request.target.object(),
            known ? joined : new DigestInputStream(joined, digest),
            length,
            Policy.getDefaultInstance());
    if (!known) {
      checksum.add(digest.digest(), attributes);
    }
    attempt.endVersion(attributes);
    ObjectChange change = ObjectChange.put(copy, attributes, ifEtag);
    return attempt.commit(r -> finish(r, r.objects.send(change)));
  }

  private static S3Response finish(S3Request request, FileInfo object) throws InterruptedException {
    S3Target target = request.target;
    UploadFolders.tidy(
        request.store, UploadFolders.of(target.bucket()) + "/" + target.parameter("uploadId"));
    XmlWriter xml =
        XmlWriter.of("CompleteMultipartUploadResult").add("Location", request.exchange.url());
    xml.add("Bucket", target.bucket())
        .add("Key", target.key())
        .add("ETag", ObjectMetadata.etag(object));
    return S3Response.of(
        ObjectMetadata.addChecksum(xml, ObjectMetadata.of(object)), ObjectVersions.header(object));
  }

  /** The bytes of the listed parts. It opens each part when the one before has ended. */
  private final class JoinedParts extends BulkInput {
    private final MultipartUpload upload;
    private final Iterator<Map.Entry<Integer, FileInfo>> rest = parts.entrySet().iterator();
    private InputStream current = nullInputStream();

    JoinedParts(MultipartUpload upload) {
      this.upload = upload;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      int n = current.read(to, offset, length);
      while (n < 0 && rest.hasNext()) {
        var part = rest.next();
        try {
          Manifest version = request.objects.open(upload.part(part.getKey()));
          S3Error.INVALID_PART.unless(
              version.getInfo().getSha256().equals(part.getValue().getSha256()),
              "Part " + part.getKey() + " was replaced meanwhile.");
          current = request.objects.stream(version, Range.WHOLE);
        } catch (InterruptedException e) {
          throw new ClosedByInterruptException();
        }
        n = current.read(to, offset, length);
      }
      return n;
    }
  }
}
