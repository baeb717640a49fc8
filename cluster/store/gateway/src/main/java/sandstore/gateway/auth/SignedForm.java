// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import sandstore.gateway.http.MultipartForm;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The body that a browser sends for an upload. Its signed policy allows exactly one object. */
final class SignedForm {
  private static final Duration VALIDITY = Duration.ofMinutes(15);

  private final String boundary = UUID.randomUUID().toString();
  private final byte[] head;
  private final byte[] tail = ("\r\n--" + boundary + "--\r\n").getBytes(UTF_8);

  SignedForm(AccessKey signer, String bucket, String key, Instant now) {
    String time = SignatureV4.TIME.format(now);
    String scope = SignatureV4.scope(time);
    Map<String, String> fields = new TreeMap<>();
    fields.put("bucket", bucket);
    fields.put("key", key);
    fields.put("x-amz-algorithm", SignatureV4.ALGORITHM);
    fields.put("x-amz-credential", signer.id() + "/" + scope);
    fields.put("x-amz-date", time);
    String policy = policy(fields, now.plus(VALIDITY));
    fields.put("policy", policy);
    fields.put("x-amz-signature", new SignatureV4(signer.secret(), time, scope).ofPolicy(policy));

    StringBuilder text = new StringBuilder();
    fields.forEach((name, value) -> text.append(partHeader(name, "")).append(value).append("\r\n"));
    // The server replaces ${filename} in the key by this name. So each key stays as it is.
    head = text.append(partHeader("file", "; filename=\"${filename}\"")).toString().getBytes(UTF_8);
  }

  private static String policy(Map<String, String> fields, Instant expiration) {
    ObjectNode policy =
        JsonNodeFactory.instance.objectNode().put("expiration", expiration.toString());
    ArrayNode conditions = policy.putArray("conditions");
    fields.forEach((name, value) -> conditions.addObject().put(name, value));
    return Base64.getEncoder().encodeToString(policy.toString().getBytes(UTF_8));
  }

  private String partHeader(String name, String parameters) {
    return "--"
        + boundary
        + "\r\nContent-Disposition: form-data; name=\""
        + name
        + "\""
        + parameters
        + "\r\n\r\n";
  }

  String contentType() {
    return MultipartForm.TYPE + "; boundary=" + boundary;
  }

  /** The bytes of the body that are not those of the file. */
  int overhead() {
    return head.length + tail.length;
  }

  InputStream body(InputStream file) {
    return new SequenceInputStream(
        Collections.enumeration(
            List.of(new ByteArrayInputStream(head), file, new ByteArrayInputStream(tail))));
  }
}
