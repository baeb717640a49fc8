// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.ArrayList;
import java.util.List;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.XmlElement;

/**
 * One answer of ListObjectVersions, as a client reads it.
 *
 * @param entries by key, and newest first
 * @param nextQuery asks for the next page; empty after the last
 */
public record VersionPage(List<Entry> entries, String nextQuery) {
  /** A version, or a delete marker with 0 bytes. */
  @JsonPropertyOrder(alphabetic = true)
  public record Entry(String key, String id, boolean marker, boolean latest, long bytes) {}

  /** The query, with its question mark, for a first page of 1 to 1,000 entries. */
  public static String query(String prefix, int entries) {
    return "?versions=&encoding-type=url&max-keys=" + entries + "&prefix=" + UriText.encode(prefix);
  }

  /** Reads the answer to such a query. Another document throws an {@code S3Exception}. */
  public static VersionPage parse(byte[] document) {
    XmlElement page = XmlElement.parse(document, "ListVersionsResult");
    List<Entry> entries = new ArrayList<>();
    for (XmlElement child : page.children()) {
      boolean marker = child.name().equals("DeleteMarker");
      if (marker || child.name().equals("Version")) {
        entries.add(
            new Entry(
                UriText.decode(child.textOf("Key")),
                child.textOf("VersionId"),
                marker,
                Boolean.parseBoolean(child.textOf("IsLatest")),
                marker ? 0 : Long.parseLong(child.textOf("Size"))));
      }
    }
    if (!Boolean.parseBoolean(page.textOf("IsTruncated"))) {
      return new VersionPage(entries, "");
    }
    return new VersionPage(
        entries,
        query(UriText.decode(page.textOf("Prefix")), Integer.parseInt(page.textOf("MaxKeys")))
            + ("&key-marker=" + page.textOf("NextKeyMarker"))
            + ("&version-id-marker=" + page.textOf("NextVersionIdMarker")));
  }
}
