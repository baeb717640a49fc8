package sandstore.gateway.s3;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;

/** Deletes objects. A key that does not exist counts as deleted. */
final class ObjectDeletion {
  private static final int MAX_KEYS = 1000;

  private ObjectDeletion() {}

  static S3Response one(S3Request request) throws IOException, InterruptedException {
    ObjectChange change = change(request, request.target.key(), request.header("if-match"));
    return request.commit(
        r -> {
          send(r, change);
          return S3Response.NO_CONTENT;
        });
  }

  static S3Response many(S3Request request) throws IOException, InterruptedException {
    XmlElement document = request.document("Delete");
    List<XmlElement> objects = document.all("Object");
    S3Error.MALFORMED_XML.unless(
        !objects.isEmpty()
            && objects.size() <= MAX_KEYS
            && objects.stream().noneMatch(o -> o.textOf("Key").isEmpty()),
        "Name 1 to 1000 objects, each with a key.");
    request.requireBucket();
    request.sender.keepAlive();
    boolean quiet = Boolean.parseBoolean(document.textOf("Quiet").strip());
    XmlWriter xml = XmlWriter.of("DeleteResult");
    boolean available = true;
    for (XmlElement object : objects) {
      String key = object.textOf("Key");
      S3Exception error =
          available
              ? delete(request, object)
              : S3Error.SERVICE_UNAVAILABLE.because(
                  "Not deleted, because the store did not answer for an earlier key.");
      if (error != null) {
        available = error.status() != 503;
        xml.begin("Error")
            .add("Key", key)
            .add("Code", error.code())
            .add("Message", error.sentence())
            .end();
      } else if (!quiet) {
        xml.begin("Deleted")
            .add("Key", key)
            .add("VersionId", Strings.emptyToNull(object.textOf("VersionId")))
            .end();
      }
    }
    return S3Response.of(xml);
  }

  /** Returns null after a success. */
  private static @Nullable S3Exception delete(S3Request request, XmlElement object)
      throws InterruptedException {
    if (!(object.textOf("Size") + object.textOf("LastModifiedTime")).isEmpty()) {
      return MissingFeatures.missing("conditions on size and time");
    }
    try {
      MissingFeatures.refuseVersion(object.textOf("VersionId"));
      send(request, change(request, object.textOf("Key"), object.textOf("ETag")));
      return null;
    } catch (S3Exception e) {
      return e;
    } catch (StoreException e) {
      return S3Exception.of(e);
    }
  }

  private static ObjectChange change(S3Request request, String key, String match)
      throws InterruptedException {
    ObjectName name = request.target.object(key);
    if (match.isEmpty()) {
      return ObjectChange.remove(name, null);
    }
    FileInfo current = request.objects.stat(name);
    if (!ObjectMetadata.validators(current).matches(match)) {
      throw S3Exception.conditionFailed();
    }
    return ObjectChange.remove(name, current.getEtag());
  }

  private static void send(S3Request request, ObjectChange change) throws InterruptedException {
    try {
      request.objects.send(change);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
    }
  }
}
