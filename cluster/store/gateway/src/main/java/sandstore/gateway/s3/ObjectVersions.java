// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.StatResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;

/**
 * S3's versioning, on the store's older versions. The id of a version is its etag in the store. The
 * id of a delete marker is the index of the entry that removed the object. The store also knows
 * which of them is the version {@code null}.
 */
final class ObjectVersions {
  static final String ID = "x-amz-version-id";
  static final String MARKER = "x-amz-delete-marker";

  /** The id of what was written while the bucket gave no ids. */
  static final String NULL = "null";

  private static final Set<String> SUBRESOURCES = Set.of("acl", "attributes", "tagging");

  private ObjectVersions() {}

  static S3Response status(S3Request request) throws InterruptedException {
    StatResponse bucket = request.objects.bucket(request.target.folder());
    return S3Response.of(
        XmlWriter.of("VersioningConfiguration").add("Status", Strings.emptyToNull(status(bucket))));
  }

  private static String status(StatResponse bucket) {
    if (bucket.getPolicy().getVersions() == 0) {
      return "";
    }
    return bucket.getInfo().getBucket().getSuspended() ? "Suspended" : "Enabled";
  }

  /** Whether a new version in the request's bucket gets an id other than {@code null}. */
  static boolean giveIds(S3Request request) throws InterruptedException {
    return status(request.objects.bucket(request.target.folder())).equals("Enabled");
  }

  static boolean areKept(S3Request request, String bucket) throws InterruptedException {
    return request.objects.bucket(bucket).getPolicy().getVersions() > 0;
  }

  /**
   * Whether the store does not know since when the bucket has versions. A read of {@code null} then
   * returns the first version of a key, but a log entry must name that version by its number.
   */
  static boolean haveUnknownStart(S3Request request) throws InterruptedException {
    StatResponse bucket = request.objects.bucket(request.target.folder());
    List<Long> switches = bucket.getInfo().getBucket().getSwitchesList();
    return switches.isEmpty() ? bucket.getPolicy().getVersions() > 0 : switches.get(0) == 0;
  }

  /** A bucket that keeps versions already keeps its number of them. */
  static S3Response configure(S3Request request) throws IOException, InterruptedException {
    XmlElement settings = request.document("VersioningConfiguration");
    String status = settings.textOf("Status");
    S3Error.MALFORMED_XML.unless(
        List.of("Enabled", "Suspended").contains(status), "Status must be Enabled or Suspended.");
    if (settings.textOf("MfaDelete").equals("Enabled")) {
      throw MissingFeatures.missing("MFA delete");
    }
    String folder = request.target.folder();
    request.objects.beforeBucketChange(folder);
    StatResponse bucket = request.objects.bucket(folder);
    if (status.equals(status(bucket))) {
      return S3Response.OK;
    }
    int kept = bucket.getPolicy().getVersions();
    int count = kept == 0 ? StoragePolicy.MAX_VERSIONS : kept;
    request.backend.allowAll();
    return request.commit(
        status.equals("Enabled")
            ? ObjectChange.keepVersions(folder, count)
            : ObjectChange.suspendVersions(folder, count),
        S3Response.OK);
  }

  /** The header with the id of a new version. As in S3, a version {@code null} has none. */
  static Map<String, String> header(FileInfo written) {
    return written.getNullVersion() ? Map.of() : header(written, "");
  }

  /**
   * The header with the id of a version; none in a bucket without versions.
   *
   * @param asked the id in the request; empty if it has none
   */
  static Map<String, String> header(FileInfo info, String asked) {
    if (!info.getVersioned()) {
      return Map.of();
    }
    return Map.of(ID, asked.isEmpty() ? id(info.getEtag(), info.getNullVersion()) : asked);
  }

  /** Like {@link #header(FileInfo, String)}, for the version that a request is about. */
  static Map<String, String> header(FileInfo info, S3Request request) {
    return header(info, request.target.parameter("versionId"));
  }

  static String id(long number, boolean isNull) {
    return isNull ? NULL : Long.toString(number);
  }

  /** The number of a version, also by its {@link EarlyVersionId}. */
  static long number(S3Request request, ObjectName name, String id) throws InterruptedException {
    return EarlyVersionId.isOne(id) ? EarlyVersionId.resolve(request, name, id) : parse(id);
  }

  static long parse(String id) {
    S3Error.INVALID_ARGUMENT.unless(id.matches("[1-9][0-9]{0,17}"), "The version id is invalid.");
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
        request.exchange.set(
            ID, id.isEmpty() ? id(e.failure().getEtag(), e.failure().getNullVersion()) : id);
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
    if (id.isEmpty()) {
      boolean readsBytes =
          request.exchange.method().equals("GET")
              && request.target.query().keySet().stream().noneMatch(SUBRESOURCES::contains);
      return readsBytes ? request.objects.openToRead(name) : request.objects.open(name);
    }
    try {
      return id.equals(NULL)
          ? request.objects.openNullVersion(name)
          : request.objects.open(name, number(request, name, id));
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND
          || isMarker(e)
          || (id.equals(NULL) && !areKept(request, name.bucket()))) {
        throw e;
      }
      throw S3Error.NO_SUCH_VERSION.because("The object has no such version.");
    }
  }

  static boolean isMarker(DefiniteFailure e) {
    return e.code() == Failure.Code.NOT_FOUND && e.failure().getEtag() != 0;
  }
}
