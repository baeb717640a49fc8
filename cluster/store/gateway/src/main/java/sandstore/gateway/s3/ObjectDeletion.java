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
 * @param noNullVersion whether a read has just found no version {@code null}
 */
record ObjectDeletion(ObjectChange change, String id, boolean conditional, boolean noNullVersion) {
  private static final String UNKNOWN_NULL_VERSION =
      "Nothing was deleted: the versioning of the bucket changed meanwhile. Send the request again.";

  private ObjectDeletion(ObjectChange change, String id, boolean conditional) {
    this(change, id, conditional, false);
  }

  static S3Response one(S3Request request) throws IOException, InterruptedException {
    S3Target target = request.target;
    String id = target.parameter("versionId");
    boolean readsNull = id.equals(ObjectVersions.NULL) && ObjectVersions.haveUnknownStart(request);
    ObjectDeletion deletion = of(request, target.key(), id, request.header("if-match"), readsNull);
    if (!deletion.id.isEmpty()) {
      request.backend.allowAll();
    }
    return request.commit(r -> {
      try {
        return S3Response.of(204, deletion.headers(r.objects.send(deletion.change)));
      } catch (DefiniteFailure e) {
        return S3Response.of(204, deletion.headers(e));
      }
    });
  }

  /**
   * Plans a deletion. Nothing changes yet.
   *
   * @param match the ETag that the object must have; empty for any
   * @param readsNull whether only a read finds the version {@code null} in this bucket
   */
  static ObjectDeletion of(
      S3Request request, String key, String id, String match, boolean readsNull)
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
      if (!version.getVersioned() || version.getNullVersion() || id.equals(ObjectVersions.NULL)) {
        return new ObjectDeletion(ObjectChange.removeVersion(name, version.getEtag()), id, true);
      }
    }
    if (readsNull && id.equals(ObjectVersions.NULL)) {
      return ofNullAsRead(request, name);
    }
    return new ObjectDeletion(
        id.equals(ObjectVersions.NULL)
            ? ObjectChange.removeNullVersion(name)
            : ObjectChange.removeVersion(name, ObjectVersions.number(request, name, id)),
        id,
        false);
  }

  /** Deletes by its number the version that a read of {@code null} returns. */
  private static ObjectDeletion ofNullAsRead(S3Request request, ObjectName name)
      throws InterruptedException {
    try {
      long etag = request.objects.openNullVersion(name).getInfo().getEtag();
      return new ObjectDeletion(ObjectChange.removeVersion(name, etag), ObjectVersions.NULL, false);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
      // The store finds a delete marker that is null by itself.
      return new ObjectDeletion(
          ObjectChange.removeNullVersion(name), ObjectVersions.NULL, false, true);
    }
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
    if (refusal.code() == Failure.Code.BAD_REQUEST && id.equals(ObjectVersions.NULL)) {
      S3Error.INVALID_ARGUMENT.unless(noNullVersion, UNKNOWN_NULL_VERSION);
    } else if (conditional || refusal.code() != Failure.Code.NOT_FOUND) {
      throw refusal;
    }
    return headers(FileInfo.getDefaultInstance());
  }
}
