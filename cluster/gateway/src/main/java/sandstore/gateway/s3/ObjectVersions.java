// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;

/**
 * S3's versioning, on the store's older versions. The id of a version is its etag in the store. The
 * id of a delete marker is the index of the entry that removed the object.
 */
final class ObjectVersions {
  static final String ID = "x-amz-version-id";
  static final String MARKER = "x-amz-delete-marker";

  /** The id of each object in a bucket without versions. */
  static final String NULL = "null";

  private ObjectVersions() {}

  static S3Response status(S3Request request) throws InterruptedException {
    return S3Response.of(
        XmlWriter.of("VersioningConfiguration")
            .add("Status", areKept(request, request.target.folder()) ? "Enabled" : null));
  }

  static boolean areKept(S3Request request, String bucket) throws InterruptedException {
    request.objects.list(
        ListObjectsRequest.newBuilder().setBucket(bucket).build()); // it must exist
    return request.objects.keptVersions(bucket) > 0;
  }

  /** A suspended bucket must still keep the versions that it replaces; the store cannot do that. */
  static S3Response configure(S3Request request) throws IOException, InterruptedException {
    XmlElement settings = request.document("VersioningConfiguration");
    String status = settings.textOf("Status");
    S3Error.MALFORMED_XML.unless(
        List.of("Enabled", "Suspended").contains(status), "Status must be Enabled or Suspended.");
    if (status.equals("Suspended") || settings.textOf("MfaDelete").equals("Enabled")) {
      throw MissingFeatures.missing("suspended versioning and MFA delete");
    }
    return areKept(request, request.target.folder())
        ? S3Response.OK
        : request.commit(
            ObjectChange.keepVersions(request.target.folder(), StoragePolicy.MAX_VERSIONS),
            S3Response.OK);
  }

  /** The header with the id of a version; none in a bucket without versions. */
  static Map<String, String> header(FileInfo info) {
    return info.getVersioned() ? Map.of(ID, Long.toString(info.getEtag())) : Map.of();
  }

  static long parse(String id) {
    S3Error.INVALID_ARGUMENT.unless(id.matches("[1-9][0-9]{0,17}"), "This is no version id.");
    return Long.parseLong(id);
  }

  /** Opens the version that a request is about. If it is a delete marker, headers say so. */
  static Manifest open(S3Request request) throws InterruptedException {
    String id = request.target.parameter("versionId");
    try {
      return open(request, request.target.object(), id);
    } catch (DefiniteFailure e) {
      if (isMarker(e)) {
        request.exchange.set(MARKER, "true");
        request.exchange.set(ID, Long.toString(e.failure().getEtag()));
        S3Error.METHOD_NOT_ALLOWED.unless(id.isEmpty(), "This version is a delete marker.");
      }
      throw e;
    }
  }

  /**
   * @param id empty for the current version
   * @throws DefiniteFailure also for a delete marker
   */
  static Manifest open(S3Request request, ObjectName name, String id) throws InterruptedException {
    if (id.isEmpty() || (id.equals(NULL) && !areKept(request, name.bucket()))) {
      return request.objects.open(name);
    }
    try {
      if (!id.equals(NULL)) {
        return request.objects.open(name, parse(id));
      }
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND || isMarker(e)) {
        throw e;
      }
    }
    throw S3Error.NO_SUCH_VERSION.because("The object has no such version.");
  }

  static boolean isMarker(DefiniteFailure e) {
    return e.code() == Failure.Code.NOT_FOUND && e.failure().getEtag() != 0;
  }
}
