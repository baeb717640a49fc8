// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.collect.MapMaker;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import sandstore.client.ObjectName;
import sandstore.proto.FileInfo;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.ListedVersion;
import sandstore.wire.Token;

/**
 * A second id for a version that does not exist yet. A long copy or completion sends its headers
 * before its commit, but the usual id is the index of that commit. So the headers get a random id,
 * and the version keeps it as an attribute. Thread-safe.
 */
final class EarlyVersionId {
  static final String ATTRIBUTE = "early-id";

  private static final int RANDOM_DIGITS = 32;
  private static final long NO_VERSION = 999_999_999_999_999_999L;

  /** By the write that they belong to, so that a retry that waits for it sends the same id. */
  private static final ConcurrentMap<String, EarlyVersionId> RUNNING =
      new MapMaker().weakValues().makeMap();

  private final String id = "e" + Token.random().hex().substring(0, RANDOM_DIGITS);
  private boolean sent;
  private boolean committing;

  /** The id of a write that begins to read bytes. */
  static EarlyVersionId begin(S3Request request) {
    EarlyVersionId early = request.sender.earlyId().orElseGet(EarlyVersionId::new);
    RUNNING.put(writeOf(request), early);
    synchronized (early) {
      early.committing = false;
    }
    return early;
  }

  /** The id of an earlier attempt of this request, if that is still reading bytes. */
  static Optional<EarlyVersionId> running(S3Request request) {
    return Optional.ofNullable(RUNNING.get(writeOf(request)));
  }

  private static String writeOf(S3Request request) {
    String upload = request.target.parameter("uploadId");
    return request.target.object().path()
        + "\n"
        + (upload.isEmpty() ? request.header("amz-sdk-invocation-id") : upload);
  }

  /** The id for the headers; empty if it is too late to store it. */
  synchronized Optional<String> send() {
    sent |= !committing;
    return sent ? Optional.of(id) : Optional.empty();
  }

  /** Adds the id to the attributes of the new version, if a client has got it. */
  synchronized void addTo(Map<String, String> attributes) {
    committing = true;
    if (sent) {
      attributes.put(ATTRIBUTE, id);
    }
  }

  static boolean isOne(String id) {
    return id.matches("e[0-9a-f]{" + RANDOM_DIGITS + "}");
  }

  /**
   * The usual id of the version that has this early one. {@code restore} copies attributes, so the
   * oldest counts. Without such a version, a number that none has.
   */
  static long resolve(S3Request request, ObjectName name, String id) throws InterruptedException {
    var query =
        ListObjectsRequest.newBuilder()
            .setBucket(name.bucket())
            .setVersions(true)
            .setPrefix(name.key())
            .setLimit(1)
            .addAttributes(ATTRIBUTE);
    return request.objects.list(query.build()).getObjectsList().stream()
        .filter(object -> object.getKey().equals(name.key()))
        .flatMap(object -> object.getVersionsList().stream())
        .map(ListedVersion::getInfo)
        .filter(info -> id.equals(ObjectMetadata.of(info).get(ATTRIBUTE)))
        .mapToLong(FileInfo::getEtag)
        .min()
        .orElse(NO_VERSION);
  }
}
