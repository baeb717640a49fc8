// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.util.List;
import sandstore.gateway.protocol.S3Exception;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/** The conditions of RFC 9110 on a request that changes an object. */
final class WriteConditions {
  static final List<String> HEADERS = List.of("if-match", "if-none-match", "if-unmodified-since");

  private WriteConditions() {}

  static boolean arePresent(S3Request request) {
    return HEADERS.stream().anyMatch(name -> !request.header(name).isEmpty());
  }

  /** Throws the error 412 if a condition is false for this version. */
  static void require(S3Request request, FileInfo version) {
    if (!ObjectMetadata.validators(version).allowsWrite(request::header)) {
      throw S3Exception.conditionFailed();
    }
  }

  /** Deletes an object. Its other conditions become an {@code If-Match} for the checked version. */
  static S3Response delete(S3Request request) throws IOException, InterruptedException {
    if (!(request.header("if-none-match") + request.header("if-unmodified-since")).isEmpty()) {
      try {
        FileInfo version = ObjectVersions.open(request).getInfo();
        require(request, version);
        request.headers.put("if-match", ObjectMetadata.etag(version));
      } catch (DefiniteFailure e) {
        if (e.code() != Failure.Code.NOT_FOUND || !request.header("if-match").isEmpty()) {
          throw e;
        }
        return S3Response.NO_CONTENT;
      }
    }
    return ObjectDeletion.one(request);
  }
}
