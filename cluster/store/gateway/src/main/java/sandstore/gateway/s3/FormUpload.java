// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.MultipartForm;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.ChecksumAlgorithm;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;

/**
 * An upload from an HTML form. The fields name the key and stand for the headers of a put. A signed
 * policy says what they may be.
 *
 * @param fields with the bucket, and with the file's name in the key
 */
record FormUpload(Map<String, String> fields, InputStream file) {
  static final String OPERATION = "PostObject";

  /** The fields that change the object or the answer, and are no headers of a put. */
  static final Set<String> OPTIONS =
      Set.of("tagging", "redirect", "success_action_redirect", "success_action_status");

  /** Reads the fields. The file follows in the body. */
  static FormUpload read(Exchange exchange, String bucket) throws IOException {
    String type = exchange.header("content-type");
    S3Error.REQUEST_IS_NOT_MULTI_PART_CONTENT.unless(
        type.toLowerCase(Locale.ROOT).startsWith(MultipartForm.TYPE),
        "A POST to a bucket is a form of the type multipart/form-data.");
    MultipartForm form;
    try {
      form = MultipartForm.read(type, exchange.body());
    } catch (IllegalArgumentException e) {
      throw S3Error.MALFORMED_POST_REQUEST.because(String.valueOf(e.getMessage()));
    }
    Map<String, String> fields = new TreeMap<>(form.fields());
    fields.put("bucket", bucket);
    fields.put("key", fields.getOrDefault("key", "").replace("${filename}", form.fileName()));
    FormUpload upload = new FormUpload(fields, form.file());
    S3Error.INVALID_ARGUMENT.unless(
        !upload.key().isEmpty(), "The form needs a field named key, before the file.");
    return upload;
  }

  String key() {
    return fields.getOrDefault("key", "");
  }

  /** Replaces the headers of the request by the fields, because no signature covers the headers. */
  void applyTo(S3Request request) {
    request.headers.clear();
    fields.forEach((name, value) ->
        request.headers.put(name.equals("acl") ? "x-amz-acl" : name, UriText.asHeader(value)));
  }

  static S3Response put(S3Request request) throws IOException, InterruptedException {
    Map<String, String> attributes = ObjectMetadata.requested(request);
    if (!request.header("tagging").isEmpty()) {
      attributes.putAll(
          ObjectTags.ofObject(
              XmlElement.parse(
                  request.header("tagging").getBytes(StandardCharsets.ISO_8859_1), "Tagging")));
    }
    Payload payload = new Payload(request.signed, true, Optional.of(ChecksumAlgorithm.DEFAULT));
    return ObjectWrites.store(request, payload, attributes, FormUpload::answer);
  }

  private static S3Response answer(S3Request request, Map<String, String> stored) {
    S3Target target = request.target;
    String etag = stored.getOrDefault(ObjectMetadata.ETAG, "");
    String location =
        request.exchange.url().replaceFirst("/$", "") + "/" + UriText.encodePath(target.key());
    Map<String, String> headers = new TreeMap<>(stored);
    String redirect =
        request.headers.getOrDefault("success_action_redirect", request.header("redirect"));
    if (redirect.matches("https?://[^#]+")) {
      String query =
          "bucket="
              + UriText.encode(target.bucket())
              + "&key="
              + UriText.encode(target.key())
              + "&etag="
              + UriText.encode(etag);
      headers.put("location", redirect + (redirect.contains("?") ? "&" : "?") + query);
      return S3Response.of(303, headers);
    }
    headers.put("location", location);
    return switch (request.header("success_action_status")) {
      case "200" -> S3Response.of(200, headers);
      case "201" -> {
        XmlWriter xml =
            XmlWriter.of("PostResponse")
                .add("Location", location)
                .add("Bucket", target.bucket())
                .add("Key", target.key())
                .add("ETag", etag);
        yield new S3Response(201, headers, xml.finish(), null);
      }
      default -> S3Response.of(204, headers);
    };
  }
}
