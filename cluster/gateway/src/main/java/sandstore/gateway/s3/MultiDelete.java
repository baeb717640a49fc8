package sandstore.gateway.s3;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.UnknownOutcome;

/**
 * Deletes a list of objects, one after the other. If the store stops answering, a retry goes on at
 * that object.
 */
final class MultiDelete {
  private static final int MAX_KEYS = 1000;

  private final Deque<XmlElement> rest;
  private final boolean quiet;
  private final XmlWriter xml = XmlWriter.of("DeleteResult");
  private @Nullable ObjectDeletion current;

  private MultiDelete(XmlElement document) {
    rest = new ArrayDeque<>(document.all("Object"));
    quiet = Boolean.parseBoolean(document.textOf("Quiet").strip());
    S3Error.MALFORMED_XML.unless(
        !rest.isEmpty()
            && rest.size() <= MAX_KEYS
            && rest.stream().noneMatch(o -> o.textOf("Key").isEmpty()),
        "Name 1 to 1000 objects, each with a key.");
  }

  static S3Response run(S3Request request) throws IOException, InterruptedException {
    MultiDelete list = new MultiDelete(request.document("Delete"));
    request.requireBucket();
    return request.commit(list::deleteRest);
  }

  private S3Response deleteRest(S3Request request) throws InterruptedException {
    for (; !rest.isEmpty(); rest.remove(), current = null) {
      XmlElement object = rest.element();
      String key = object.textOf("Key");
      try {
        Map<String, String> headers = delete(request, object).headers();
        if (!quiet) {
          boolean marker = headers.containsKey(ObjectVersions.MARKER);
          xml.begin("Deleted")
              .add("Key", key)
              .add("VersionId", Strings.emptyToNull(object.textOf("VersionId")))
              .add("DeleteMarker", marker ? true : null)
              .add("DeleteMarkerVersionId", marker ? headers.get(ObjectVersions.ID) : null)
              .end();
        }
      } catch (S3Exception error) {
        xml.begin("Error")
            .add("Key", key)
            .add("Code", error.code())
            .add("Message", error.sentence())
            .end();
      }
    }
    return S3Response.of(xml);
  }

  private S3Response delete(S3Request request, XmlElement object) throws InterruptedException {
    if (!(object.textOf("Size") + object.textOf("LastModifiedTime")).isEmpty()) {
      throw MissingFeatures.missing("conditions on size and time");
    }

    try {
      if (current == null) {
        current =
            ObjectDeletion.of(
                request, object.textOf("Key"), object.textOf("VersionId"), object.textOf("ETag"));
      }
      return current.send(request);
    } catch (DefiniteFailure e) {
      S3Exception error = S3Exception.of(e);
      throw error.status() < 500
          ? error
          : new UnknownOutcome(
              e.code(), "the last " + rest.size() + " keys are not deleted: " + e.getMessage(), e);
    }
  }
}
