package sandstore.gateway.s3;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.client.Range;
import sandstore.gateway.http.HttpRange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.http.Validators;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.ChunkRefs;

/** Reads objects. The headers and all bytes of an answer are from one version. */
final class ObjectReads {
  private static final int TRIES = 5;
  private static final int SMALL_BYTES = ChunkRefs.SMALL_BYTES;

  private ObjectReads() {}

  static S3Response get(S3Request request) throws IOException, InterruptedException {
    for (int tries = 1; ; tries++) {
      try {
        return send(request, ObjectVersions.open(request));
      } catch (DefiniteFailure e) {
        if (e.code() == Failure.Code.BAD_REQUEST && e.getCause() instanceof IOException) {
          throw clientClosed();
        }
        if (e.code() != Failure.Code.VERSION_GONE
            || request.exchange.hasBegun()
            || tries == TRIES) {
          throw e;
        }
      }
    }
  }

  private static S3Response send(S3Request request, Manifest version)
      throws IOException, InterruptedException {
    FileInfo info = version.getInfo();
    Validators validators = ObjectMetadata.validators(info);
    int condition = validators.status(request::header);
    S3Error.PRECONDITION_FAILED.unless(condition != 412, "The precondition failed.");
    Map<String, String> headers = validators.headers();
    headers.putAll(ObjectVersions.header(info, request));
    if (condition == 304) {
      headers.putAll(
          Maps.filterKeys(ObjectMetadata.of(info), Set.of("cache-control", "expires")::contains));
      return S3Response.of(304, headers);
    }
    Map<String, String> attributes = ObjectMetadata.of(info);
    addMetadata(request, attributes, headers);
    Optional<HttpRange> range =
        request.target.query().containsKey("partNumber")
            ? part(request, info, headers)
            : validators.range(request.exchange, info.getLength());
    if (range.isPresent() && range.get().length() == 0) {
      request.exchange.set("content-range", range.get().header());
      throw S3Error.INVALID_RANGE.because("The object has only " + info.getLength() + " bytes.");
    }
    range.ifPresent(r -> headers.put("content-range", r.header()));
    if (request.header("x-amz-checksum-mode").equalsIgnoreCase("ENABLED")) {
      headers.putAll(checksum(request, attributes, range));
    }
    int status = range.isPresent() ? 206 : 200;
    OutputStream out =
        request.exchange.beginLater(
            status, headers, range.map(HttpRange::length).orElse(info.getLength()));
    if (request.exchange.method().equals("GET")) {
      write(request, version, range.map(HttpRange::inStore).orElse(Range.WHOLE), out);
    }
    out.flush();
    return S3Response.of(status, Map.of());
  }

  /** A small object has nothing to fetch ahead, so this thread fetches it. */
  private static void write(S3Request request, Manifest version, Range range, OutputStream out)
      throws InterruptedException {
    if (version.getInfo().getLength() > SMALL_BYTES) {
      request.objects.read(version, range, out);
      return;
    }
    try {
      byte[] bytes = new byte[(int) version.getInfo().getLength()];
      out.write(
          bytes, 0, request.objects.stream(version, range).readNBytes(bytes, 0, bytes.length));
    } catch (ClosedByInterruptException e) {
      throw new InterruptedException();
    } catch (IOException e) {
      throw clientClosed();
    }
  }

  private static S3Exception clientClosed() {
    return new S3Exception(499, "ClientClosedRequest", "The client stopped reading.");
  }

  private static void addMetadata(
      S3Request request, Map<String, String> attributes, Map<String, String> headers) {
    headers.put("content-type", "binary/octet-stream");
    headers.putAll(Maps.filterKeys(attributes, ObjectMetadata::isHeader));
    for (String name : ObjectMetadata.STANDARD) {
      String override = request.target.parameter("response-" + name);
      if (!override.isEmpty()) {
        headers.put(name, UriText.asHeader(override));
      }
    }
    int tags = Maps.filterKeys(attributes, ObjectTags::isTag).size();
    if (tags > 0) {
      headers.put("x-amz-tagging-count", Integer.toString(tags));
    }
  }

  /**
   * The headers with the checksum of exactly the bytes that are sent; none if it is not kept. A
   * part always has the object's checksum type.
   */
  private static Map<String, String> checksum(
      S3Request request, Map<String, String> attributes, Optional<HttpRange> range) {
    int part = request.target.number("partNumber", 0);
    PartChecksums parts = PartChecksums.of(attributes).orElse(null);
    if (part > 0 && parts != null) {
      return Map.of(
          parts.algorithm.header(),
          parts.ofPart(part),
          ObjectMetadata.CHECKSUM_TYPE,
          ObjectMetadata.COMPOSITE);
    }
    return range.map(r -> r.length() == r.total()).orElse(true)
        ? Maps.filterKeys(attributes, ObjectMetadata::isChecksum)
        : Maps.filterKeys(
            attributes, name -> part > 0 && name.equals(ObjectMetadata.CHECKSUM_TYPE));
  }

  private static Optional<HttpRange> part(
      S3Request request, FileInfo info, Map<String, String> headers) {
    S3Error.INVALID_REQUEST.unless(
        request.header("range").isEmpty(), "Ask for a range or for a part, not both.");
    int number = MultipartUpload.partNumber(request.target);
    String runs = ObjectMetadata.of(info).get(ObjectMetadata.PARTS);
    List<Long> sizes = runs == null ? List.of(info.getLength()) : PartSizes.decode(runs);
    S3Error.INVALID_PART_NUMBER.unless(
        number <= sizes.size(), "The object has no part with this number.");
    if (runs != null) {
      headers.put("x-amz-mp-parts-count", Integer.toString(sizes.size()));
    }
    long offset = sizes.stream().limit(number - 1L).mapToLong(Long::longValue).sum();
    return info.getLength() == 0
        ? Optional.empty()
        : Optional.of(new HttpRange(offset, sizes.get(number - 1), info.getLength()));
  }

  /** Adds one page of parts. They are numbered from 1 on, as in a read of one part. */
  private static void addParts(
      S3Request request, List<Long> sizes, Optional<PartChecksums> checksums, XmlWriter xml) {
    int marker = request.numberInHeader("x-amz-part-number-marker", 0);
    int max = Math.min(1000, request.numberInHeader("x-amz-max-parts", 1000));
    long end = Math.min(sizes.size(), (long) marker + max);
    xml.add("PartNumberMarker", marker)
        .add("NextPartNumberMarker", end)
        .add("MaxParts", max)
        .add("IsTruncated", end < sizes.size());
    for (int i = marker; i < end; i++) {
      int number = i + 1;
      xml.begin("Part").add("PartNumber", number).add("Size", sizes.get(i));
      checksums.ifPresent(all -> xml.add(all.algorithm.element(), all.ofPart(number)));
      xml.end();
    }
  }

  static S3Response attributes(S3Request request) throws InterruptedException {
    FileInfo info = ObjectVersions.open(request).getInfo();
    int condition = ObjectMetadata.validators(info).status(request::header);
    S3Error.PRECONDITION_FAILED.unless(condition != 412, "The precondition failed.");
    Map<String, String> attributes = ObjectMetadata.of(info);
    String etag = ObjectMetadata.etag(info).replace("\"", "");
    XmlWriter xml = XmlWriter.of("GetObjectAttributesResponse");
    for (String name :
        Splitter.on(',').trimResults().split(request.header("x-amz-object-attributes"))) {
      switch (name) {
        case "ETag" -> xml.add(name, etag);
        case "ObjectSize" -> xml.add(name, info.getLength());
        case "StorageClass" -> xml.add(name, "STANDARD");
        case "Checksum" ->
            ObjectMetadata.addChecksum(
                    xml.begin(name),
                    Maps.transformValues(attributes, value -> value.split("-", 2)[0]))
                .end();
        case "ObjectParts" -> {
          if (attributes.containsKey(ObjectMetadata.PARTS)) {
            xml.begin(name).add("PartsCount", etag.substring(etag.indexOf('-') + 1));
            String runs = attributes.getOrDefault(ObjectMetadata.PARTS, "");
            if (!runs.isEmpty()) {
              addParts(request, PartSizes.decode(runs), PartChecksums.of(attributes), xml);
            }
            xml.end();
          }
        }
        default ->
            throw S3Error.INVALID_ARGUMENT.because(
                "The supported attributes are ETag, ObjectSize, StorageClass, Checksum and ObjectParts.");
      }
    }
    Map<String, String> headers = ObjectMetadata.validators(info).headers();
    headers.putAll(ObjectVersions.header(info, request));
    return condition == 304 ? S3Response.of(304, headers) : S3Response.of(xml, headers);
  }
}
