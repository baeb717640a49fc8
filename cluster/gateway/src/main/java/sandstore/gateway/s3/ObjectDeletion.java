// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/**
 * The deletion of one object or version. Without a condition, one that does not exist counts as
 * deleted.
 *
 * @param change null if there is nothing to delete
 * @param headers of the answer, if a version was named
 */
record ObjectDeletion(
    @Nullable ObjectChange change, boolean conditional, Map<String, String> headers) {
  private static final String NO_NULL_VERSION =
      "Nothing was deleted: each version of this key has a number as its id, also one from before"
          + " versioning. ListObjectVersions shows the ids.";

  static S3Response one(S3Request request) throws IOException, InterruptedException {
    S3Target target = request.target;
    return request.commit(
        of(request, target.key(), target.parameter("versionId"), request.header("if-match"))::send);
  }

  /**
   * @param id of a version or a delete marker; empty for the object
   * @param match the ETag that the object must have; empty for any
   */
  static ObjectDeletion of(S3Request request, String key, String id, String match)
      throws InterruptedException {
    ObjectName name = request.target.object(key);
    if (id.equals(ObjectVersions.NULL)) {
      return ofNullVersion(request, name, match);
    }
    return id.isEmpty() ? ofObject(request, name, match) : ofVersion(request, name, id, match);
  }

  /** The store does not know which version is from before versioning, so it must not guess. */
  private static ObjectDeletion ofNullVersion(S3Request request, ObjectName name, String match)
      throws InterruptedException {
    boolean kept = ObjectVersions.areKept(request, name.bucket());
    FileInfo current;
    try {
      current = request.objects.stat(name);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND || !match.isEmpty()) {
        throw e;
      }
      S3Error.INVALID_ARGUMENT.unless(!ObjectVersions.isMarker(e), NO_NULL_VERSION);
      return new ObjectDeletion(
          null, false, kept ? Map.of(ObjectVersions.ID, ObjectVersions.NULL) : Map.of());
    }
    S3Error.INVALID_ARGUMENT.unless(!kept, NO_NULL_VERSION);
    return current.getVersioned() // by the policy of a folder inside the bucket
        ? ofVersion(request, name, Long.toString(current.getEtag()), match)
        : ofObject(request, name, match);
  }

  private static ObjectDeletion ofObject(S3Request request, ObjectName name, String match)
      throws InterruptedException {
    if (match.isEmpty() || match.equals("*")) {
      return new ObjectDeletion(ObjectChange.remove(name, null), !match.isEmpty(), Map.of());
    }
    FileInfo current = request.objects.stat(name);
    requireMatch(current, match);
    return new ObjectDeletion(ObjectChange.remove(name, current.getEtag()), true, Map.of());
  }

  private static void requireMatch(FileInfo version, String match) {
    if (!ObjectMetadata.validators(version).matches(match)) {
      throw S3Exception.conditionFailed();
    }
  }

  private static ObjectDeletion ofVersion(
      S3Request request, ObjectName name, String id, String match) throws InterruptedException {
    Map<String, String> headers = Map.of(ObjectVersions.ID, id);

    long number = ObjectVersions.parse(id);
    try {
      requireMatch(request.objects.open(name, number).getInfo(), match.isEmpty() ? "*" : match);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND || !match.isEmpty()) {
        throw e;
      }
      if (!ObjectVersions.isMarker(e)) {
        return new ObjectDeletion(null, false, headers);
      }
      headers = Map.of(ObjectVersions.ID, id, ObjectVersions.MARKER, "true");
    }
    return new ObjectDeletion(ObjectChange.removeVersion(name, number), false, headers);
  }

  S3Response send(S3Request request) throws InterruptedException {
    try {
      FileInfo marker =
          change == null ? FileInfo.getDefaultInstance() : request.objects.send(change);
      if (marker.getVersioned()) {
        return S3Response.of(
            204,
            Map.of(
                ObjectVersions.ID, Long.toString(marker.getEtag()), ObjectVersions.MARKER, "true"));
      }
    } catch (DefiniteFailure e) {
      if (conditional || e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
    }
    return S3Response.of(204, headers);
  }
}
