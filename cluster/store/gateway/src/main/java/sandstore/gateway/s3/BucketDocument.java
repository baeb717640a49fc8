// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.base.Utf8;
import java.io.IOException;
import java.util.Map;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectClient;
import sandstore.gateway.protocol.S3Error;
import sandstore.proto.Attribute;

/**
 * The settings of a bucket that are one XML document each. The store keeps the checked document as
 * an attribute of the bucket; its name is part of the home's format.
 */
enum BucketDocument {
  CORS("cors", S3Error.NO_SUCH_CORS_CONFIGURATION),
  TAGS("tags", S3Error.NO_SUCH_TAG_SET);

  private static final int MAX_TAGS = 50;
  private static final int MAX_BYTES = 64 << 10;

  private final String attribute;
  private final S3Error missing;

  BucketDocument(String attribute, S3Error missing) {
    this.attribute = attribute;
    this.missing = missing;
  }

  /** The document of a bucket; empty if it has none. */
  String of(ObjectClient objects, String bucket) throws InterruptedException {
    return objects.bucket(bucket).getInfo().getBucket().getAttributesList().stream()
        .filter(a -> a.getName().equals(attribute))
        .map(Attribute::getValue)
        .findAny()
        .orElse("");
  }

  S3Response get(S3Request request) throws InterruptedException {
    String document = of(request.objects, request.target.folder());
    missing.unless(!document.isEmpty(), "The bucket has no such setting.");
    return new S3Response(200, Map.of(), document, null);
  }

  S3Response put(S3Request request) throws IOException, InterruptedException {
    return switch (this) {
      case CORS ->
          set(
              request,
              CorsRule.document(CorsRule.parse(request.document(CorsRule.ROOT))),
              S3Response.OK);
      case TAGS -> {
        Map<String, String> tags = ObjectTags.parse(request.document("Tagging"), MAX_TAGS);
        yield set(
            request,
            tags.isEmpty() ? "" : ObjectTags.document(tags).finish(),
            S3Response.NO_CONTENT);
      }
    };
  }

  S3Response delete(S3Request request) throws IOException, InterruptedException {
    return set(request, "", S3Response.NO_CONTENT);
  }

  private S3Response set(S3Request request, String document, S3Response response)
      throws IOException, InterruptedException {
    S3Error.MAX_MESSAGE_LENGTH_EXCEEDED.unless(
        Utf8.encodedLength(document) <= MAX_BYTES, "This setting can have at most 64 KiB.");
    if (document.equals(of(request.objects, request.target.folder()))) {
      return response;
    }
    request.backend.allowAll();
    return request.commit(
        ObjectChange.setBucketAttribute(request.target.folder(), attribute, document), response);
  }
}
