// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.util.Map;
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
 * @param id of a version or a delete marker; empty for the object
 */
record ObjectDeletion(ObjectChange change, String id, boolean conditional) {
  private static final String UNKNOWN_NULL_VERSION =
      "Nothing was deleted: the store does not know since when this bucket has versions, and so"
          + " which one is null. ListObjectVersions shows the ids.";

  static S3Response one(S3Request request) throws IOException, InterruptedException {
    S3Target target = request.target;
    ObjectDeletion deletion =
        of(request, target.key(), target.parameter("versionId"), request.header("if-match"));
    if (!deletion.id.isEmpty()) {
      request.backend.allowAll();
    }
    return request.commit(
        r -> {
          try {
            return S3Response.of(204, deletion.headers(r.objects.send(deletion.change)));
          } catch (DefiniteFailure e) {
            return S3Response.of(204, deletion.headers(e));
          }
        });
  }

  /**
   * @param match the ETag that the object must have; empty for any
   */
  static ObjectDeletion of(S3Request request, String key, String id, String match)
      throws InterruptedException {
    ObjectName name = request.target.object(key);
    if (id.isEmpty() && (match.isEmpty() || match.equals("*"))) {
      return new ObjectDeletion(
          match.isEmpty() ? ObjectChange.removeOrMark(name) : ObjectChange.remove(name, null),
          id,
          !match.isEmpty());
    }
    if (!match.isEmpty()) {
      FileInfo version =
          id.isEmpty()
              ? request.objects.stat(name)
              : ObjectVersions.open(request, name, id).getInfo();
      if (!ObjectMetadata.validators(version).matches(match)) {
        throw S3Exception.conditionFailed();
      }
      if (id.isEmpty()) {
        return new ObjectDeletion(ObjectChange.remove(name, version.getEtag()), id, true);
      }
      // In a bucket with versions, a read of null can be a guess. Only the store may refuse that.
      if (!version.getVersioned() || version.getNullVersion()) {
        return new ObjectDeletion(ObjectChange.removeVersion(name, version.getEtag()), id, true);
      }
    }
    return new ObjectDeletion(
        id.equals(ObjectVersions.NULL)
            ? ObjectChange.removeNullVersion(name)
            : ObjectChange.removeVersion(name, ObjectVersions.parse(id)),
        id,
        false);
  }

  /** The headers for the result of the change. It is versioned if a marker came or went. */
  Map<String, String> headers(FileInfo result) {
    if (!result.getVersioned()) {
      return id.isEmpty() ? Map.of() : Map.of(ObjectVersions.ID, id);
    }
    return Map.of(
        ObjectVersions.ID,
        id.isEmpty() ? ObjectVersions.id(result.getEtag(), result.getNullVersion()) : id,
        ObjectVersions.MARKER,
        "true");
  }

  /** The headers for a refusal that counts as a success. Any other is thrown. */
  Map<String, String> headers(DefiniteFailure refusal) {
    S3Error.INVALID_ARGUMENT.unless(
        refusal.code() != Failure.Code.BAD_REQUEST || !id.equals(ObjectVersions.NULL),
        UNKNOWN_NULL_VERSION);
    if (conditional || refusal.code() != Failure.Code.NOT_FOUND) {
      throw refusal;
    }
    return headers(FileInfo.getDefaultInstance());
  }
}
