// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.regex.Pattern;

/** Reads from the headers of a request whether it can be a retry of another one. */
final class RequestIdentity {
  /** These headers can differ between the attempts of one request. */
  private static final Pattern PER_ATTEMPT =
      Pattern.compile(
          "x-amz-(date|expires|credential|signature|signedheaders|security-token|user-agent)");

  private static final Pattern FIRST_ATTEMPT =
      Pattern.compile("(?i)(^|[;,])\\s*attempt\\s*=\\s*1\\s*($|[;,])");

  private RequestIdentity() {}

  /** Whether the client marks the request as new. Older SDKs count in {@code amz-sdk-retry}. */
  static boolean isFirstAttempt(S3Request request) {
    return FIRST_ATTEMPT.matcher(request.exchange.header("amz-sdk-request")).find()
        || request.exchange.header("amz-sdk-retry").startsWith("0/");
  }

  /** A hash of the id, the copy source, the conditions, the metadata and all other options. */
  static String of(String id, S3Request request) {
    // Another client means another start of the cluster, which may have other data.
    Hasher hash = Hashing.sha256().newHasher().putInt(System.identityHashCode(request.store));
    add(hash, id);
    request.headers.forEach((name, value) -> {
      if (affectsResult(name)) {
        add(hash, name);
        add(hash, value);
      }
    });
    return hash.hash().toString();
  }

  private static void add(Hasher hash, String text) {
    hash.putInt(text.length()).putUnencodedChars(text);
  }

  private static boolean affectsResult(String header) {
    return header.startsWith("x-amz-")
        ? !PER_ATTEMPT.matcher(header).matches()
        : header.startsWith("if-")
            || header.equals("content-md5")
            || FormUpload.OPTIONS.contains(header)
            || ObjectMetadata.isHeader(header);
  }
}
