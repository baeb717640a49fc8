package sandstore.gateway.s3;

import com.google.common.base.Strings;
import com.google.common.io.BaseEncoding;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Attribute;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListObjectsResponse;
import sandstore.proto.ListedObject;

/** The two forms of a listing of keys. Each is one call of the store. */
final class KeyListings {
  private static final BaseEncoding TOKEN = BaseEncoding.base64Url().omitPadding();

  /** The text of a token is this mark and the last key. */
  private static final String MARK = "after ";

  private KeyListings() {}

  static S3Response objects(S3Request request) throws InterruptedException {
    S3Target target = request.target;
    XmlWriter xml = XmlWriter.of("ListBucketResult");
    if (!target.parameter("list-type").equals("2")) {
      String marker = target.parameter("marker");
      ListObjectsResponse page = page(request, marker, xml.add("Marker", target.listed(marker)));
      if (!target.parameter("delimiter").isEmpty()) {
        xml.add("NextMarker", target.listed(next(page)));
      }
      return entries(target, page, xml, true);
    }
    String token = target.parameter("continuation-token");
    String text =
        TOKEN.canDecode(token) ? new String(TOKEN.decode(token), StandardCharsets.UTF_8) : "";
    S3Error.INVALID_ARGUMENT.unless(
        token.isEmpty() || text.startsWith(MARK), "The continuation token is invalid.");
    String after =
        token.isEmpty() ? target.parameter("start-after") : text.substring(MARK.length());
    ListObjectsResponse page = page(request, after, xml);
    String next = next(page);
    xml.add("KeyCount", page.getObjectsCount())
        .add("StartAfter", target.listed(target.query().get("start-after")))
        .add("ContinuationToken", target.query().get("continuation-token"));
    xml.add(
        "NextContinuationToken",
        next == null ? null : TOKEN.encode((MARK + next).getBytes(StandardCharsets.UTF_8)));
    return entries(target, page, xml, Boolean.parseBoolean(target.parameter("fetch-owner")));
  }

  private static ListObjectsResponse page(S3Request request, String after, XmlWriter xml)
      throws InterruptedException {
    S3Target target = request.target;
    var query =
        ListObjectsRequest.newBuilder()
            .setBucket(target.folder())
            .setAfter(after)
            .addAllAttributes(ObjectMetadata.LISTED);
    query
        .setPrefix(target.parameter("prefix"))
        .setDelimiter(target.parameter("delimiter"))
        .setLimit(target.limit("max-keys"));
    ListObjectsResponse page = request.objects.list(query.build());
    echo(target, xml.add("Name", target.bucket()))
        .add("MaxKeys", query.getLimit())
        .add("IsTruncated", next(page) != null);
    return page;
  }

  /** Repeats the parameters that all listings have. */
  static XmlWriter echo(S3Target target, XmlWriter xml) {
    return xml.add("Prefix", target.listed(target.parameter("prefix")))
        .add("Delimiter", target.listed(Strings.emptyToNull(target.parameter("delimiter"))))
        .add("EncodingType", target.query().get("encoding-type"));
  }

  /** Where the next page begins; null after the last. */
  static @Nullable String next(ListObjectsResponse page) {
    return page.getMore() && page.getObjectsCount() > 0
        ? page.getObjects(page.getObjectsCount() - 1).getKey()
        : null;
  }

  /** Adds what each listing says about an object. */
  static void describe(XmlWriter xml, FileInfo info) {
    xml.addTime("LastModified", info.getModifiedMillis()).add("ETag", ObjectMetadata.etag(info));
    xml.add("Size", info.getLength()).add("StorageClass", "STANDARD");
    for (Attribute attribute : info.getAttributesList()) {
      if (attribute.getName().equals(ObjectMetadata.CHECKSUM_TYPE)) {
        xml.add("ChecksumType", attribute.getValue());
      } else if (ObjectMetadata.isChecksum(attribute.getName())) {
        xml.add("ChecksumAlgorithm", ChecksumAlgorithm.named(attribute.getName()).orElseThrow());
      }
    }
  }

  private static S3Response entries(
      S3Target target, ListObjectsResponse page, XmlWriter xml, boolean owner) {
    for (ListedObject object : page.getObjectsList()) {
      if (object.hasInfo()) {
        describe(
            xml.begin("Contents").add("Key", target.listed(object.getKey())), object.getInfo());
        (owner ? xml.addAccount("Owner") : xml).end();
      }
    }
    for (ListedObject group : page.getObjectsList()) {
      if (!group.hasInfo()) {
        xml.begin("CommonPrefixes").add("Prefix", target.listed(group.getKey())).end();
      }
    }
    return S3Response.of(xml);
  }
}
