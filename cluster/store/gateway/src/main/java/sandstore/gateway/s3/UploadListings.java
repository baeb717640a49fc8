package sandstore.gateway.s3;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;

/** Lists unfinished uploads and their parts. */
final class UploadListings {
  private static final Comparator<String> BY_BYTES =
      Comparator.comparing(
          ByteString::copyFromUtf8, ByteString.unsignedLexicographicalComparator());
  private static final Comparator<Row> ORDER =
      Comparator.comparing(Row::key, BY_BYTES).thenComparing(Row::id);

  /** An upload; or a group of keys, with an empty id. */
  private record Row(String key, String id, long millis, Map<String, String> attributes) {}

  private UploadListings() {}

  static S3Response parts(S3Request request) throws InterruptedException {
    S3Target target = request.target;
    MultipartUpload upload = MultipartUpload.of(request);
    int last = target.number("part-number-marker", 0);
    ListObjectsResponse page = upload.parts(last, target.limit("max-parts"));
    XmlWriter xml =
        XmlWriter.of("ListPartsResult").add("Bucket", target.bucket()).add("Key", target.key());
    describe(xml, target.parameter("uploadId"), upload.attributes())
        .add("PartNumberMarker", last)
        .add("MaxParts", target.limit("max-parts"));
    for (ListedObject part : page.getObjectsList()) {
      FileInfo info = part.getInfo();
      last = MultipartUpload.number(part.getKey());
      xml.begin("Part")
          .add("PartNumber", last)
          .addTime("LastModified", info.getModifiedMillis())
          .add("ETag", ObjectMetadata.etag(info))
          .add("Size", info.getLength());
      ObjectMetadata.addChecksum(xml, ObjectMetadata.of(info)).end();
    }
    return S3Response.of(
        xml.add("NextPartNumberMarker", last).add("IsTruncated", KeyListings.next(page) != null));
  }

  private static XmlWriter describe(XmlWriter xml, String id, Map<String, String> attributes) {
    return xml.add("UploadId", id)
        .add("ChecksumAlgorithm", attributes.get(MultipartUpload.ALGORITHM))
        .add("ChecksumType", attributes.get(ObjectMetadata.CHECKSUM_TYPE))
        .addAccount("Initiator")
        .addAccount("Owner")
        .add("StorageClass", "STANDARD");
  }

  static S3Response uploads(S3Request request) throws InterruptedException {
    S3Target target = request.target;
    int limit = target.limit("max-uploads");
    Row marker =
        new Row(target.parameter("key-marker"), target.parameter("upload-id-marker"), 0, Map.of());
    List<Row> rows =
        rows(request).tailSet(marker, false).stream()
            .filter(row -> !marker.id.isEmpty() || !row.key.equals(marker.key))
            .toList();
    XmlWriter xml =
        KeyListings.echo(
            target, XmlWriter.of("ListMultipartUploadsResult").add("Bucket", target.bucket()));
    xml.add("KeyMarker", target.listed(marker.key))
        .add("UploadIdMarker", marker.id)
        .add("MaxUploads", limit)
        .add("IsTruncated", limit > 0 && rows.size() > limit);
    Row last = marker;
    for (Row row : Iterables.limit(rows, limit)) {
      if (row.id.isEmpty()) {
        xml.begin("CommonPrefixes").add("Prefix", target.listed(row.key)).end();
      } else {
        describe(xml.begin("Upload").add("Key", target.listed(row.key)), row.id, row.attributes)
            .addTime("Initiated", row.millis)
            .end();
      }
      last = row;
    }
    return S3Response.of(
        xml.add("NextKeyMarker", target.listed(last.key)).add("NextUploadIdMarker", last.id));
  }

  /** The store sorts uploads by id and not by key, so this reads all of the bucket. */
  private static NavigableSet<Row> rows(S3Request request) throws InterruptedException {
    request.requireBucket();
    String prefix = request.target.parameter("prefix");
    String delimiter = request.target.parameter("delimiter");
    TreeSet<Row> rows = new TreeSet<>(ORDER);
    for (FileInfo folder :
        UploadFolders.children(
            request.store, UploadFolders.of(request.target.bucket()), request.call)) {
      Map<String, String> attributes =
          MultipartUpload.describe(request, folder.getPath())
              .map(ObjectMetadata::of)
              .orElse(Map.of());
      String key = attributes.get(MultipartUpload.KEY);
      if (key != null && key.startsWith(prefix)) {
        int cut = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
        rows.add(
            cut < 0
                ? new Row(key, UploadFolders.id(folder), folder.getModifiedMillis(), attributes)
                : new Row(key.substring(0, cut + delimiter.length()), "", 0, Map.of()));
      }
    }
    return rows;
  }
}
