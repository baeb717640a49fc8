package sandstore.gateway.s3;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlWriter;

/**
 * An answer that can be sent again.
 *
 * @param xml the body without its declaration; may be empty
 * @param error null after a success
 */
record S3Response(
    int status, Map<String, String> headers, String xml, @Nullable S3Exception error) {
  static final S3Response OK = of(200, Map.of());
  static final S3Response NO_CONTENT = of(204, Map.of());

  static S3Response of(int status, Map<String, String> headers) {
    return new S3Response(status, headers, "", null);
  }

  static S3Response of(XmlWriter document) {
    return of(document, Map.of());
  }

  static S3Response of(XmlWriter document, Map<String, String> headers) {
    return new S3Response(200, headers, document.finish(), null);
  }

  static S3Response of(S3Exception error, String requestId) {
    return new S3Response(error.status(), Map.of(), error.document(requestId).finish(), error);
  }

  byte[] body() {
    return xml.isEmpty()
        ? new byte[0]
        : (XmlWriter.DECLARATION + xml).getBytes(StandardCharsets.UTF_8);
  }
}
