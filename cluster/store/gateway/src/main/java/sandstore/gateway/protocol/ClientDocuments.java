// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** The documents that a client sends, in UTF-8. */
public final class ClientDocuments {
  private ClientDocuments() {}

  /** For DeleteObjects. */
  public static byte[] delete(List<String> keys) {
    XmlWriter xml = XmlWriter.of("Delete");
    keys.forEach(key -> xml.begin("Object").add("Key", key).end());
    return bytes(xml);
  }

  /** Enables or suspends the versioning of a bucket. */
  public static byte[] versioning(boolean enabled) {
    return bytes(
        XmlWriter.of("VersioningConfiguration").add("Status", enabled ? "Enabled" : "Suspended"));
  }

  /** Replaces all tags by this one. */
  public static byte[] tagging(String key, String value) {
    return bytes(
        XmlWriter.of("Tagging").begin("TagSet").begin("Tag").add("Key", key).add("Value", value));
  }

  /** Replaces all CORS rules by one that admits each request from pages of this origin. */
  public static byte[] cors(String origin) {
    XmlWriter xml =
        XmlWriter.of("CORSConfiguration").begin("CORSRule").add("AllowedOrigin", origin);
    List.of("GET", "PUT", "POST", "DELETE", "HEAD")
        .forEach(method -> xml.add("AllowedMethod", method));
    return bytes(xml.add("AllowedHeader", "*").add("ExposeHeader", "ETag"));
  }

  /** Completes an upload whose parts have the numbers 1, 2, 3 and these ETags. */
  public static byte[] completion(List<String> etags) {
    XmlWriter xml = XmlWriter.of("CompleteMultipartUpload");
    for (int i = 0; i < etags.size(); i++) {
      xml.begin("Part").add("PartNumber", i + 1).add("ETag", etags.get(i)).end();
    }
    return bytes(xml);
  }

  private static byte[] bytes(XmlWriter xml) {
    return xml.finish().getBytes(UTF_8);
  }
}
