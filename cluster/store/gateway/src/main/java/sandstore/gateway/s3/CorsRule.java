// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.s3;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;

/**
 * One CORS rule of a bucket: which pages may send which requests. An origin or an allowed header
 * may have one {@code *}. Pure.
 *
 * @param maxAge seconds for which a browser may keep the answer; empty for its default
 */
record CorsRule(
    String id,
    List<String> origins,
    List<String> methods,
    List<String> headers,
    List<String> exposed,
    String maxAge) {
  static final String ROOT = "CORSConfiguration";
  private static final int MAX_RULES = 100;
  private static final List<String> METHODS = List.of("GET", "PUT", "POST", "DELETE", "HEAD");
  private static final List<String> ELEMENTS =
      List.of(
          "ID", "AllowedOrigin", "AllowedMethod", "AllowedHeader", "ExposeHeader", "MaxAgeSeconds");

  /** Reads and checks the rules of a document. */
  static List<CorsRule> parse(XmlElement document) {
    List<XmlElement> rules = document.all("CORSRule");
    S3Error.MALFORMED_XML.unless(
        !rules.isEmpty() && rules.size() <= MAX_RULES, "Name 1 to 100 elements CORSRule.");
    return rules.stream().map(CorsRule::of).toList();
  }

  private static CorsRule of(XmlElement element) {
    CorsRule rule =
        new CorsRule(
            element.textOf("ID"),
            texts(element, "AllowedOrigin"),
            texts(element, "AllowedMethod"),
            texts(element, "AllowedHeader"),
            texts(element, "ExposeHeader"),
            element.textOf("MaxAgeSeconds").strip());
    S3Error.MALFORMED_XML.unless(
        element.children().stream().allMatch(child -> ELEMENTS.contains(child.name())),
        "A rule can contain only " + String.join(", ", ELEMENTS) + ".");
    S3Error.MALFORMED_XML.unless(
        !rule.origins.isEmpty() && !rule.methods.isEmpty() && rule.maxAge.matches("[0-9]{0,9}"),
        "A rule needs an AllowedOrigin and an AllowedMethod. MaxAgeSeconds is a whole number.");
    S3Error.INVALID_REQUEST.unless(
        METHODS.containsAll(rule.methods),
        "The supported methods are " + String.join(", ", METHODS) + ".");
    S3Error.INVALID_REQUEST.unless(
        Stream.concat(rule.origins.stream(), rule.headers.stream())
                .allMatch(text -> text.indexOf('*') == text.lastIndexOf('*'))
            && rule.exposed.stream().noneMatch(text -> text.contains("*")),
        "An origin or an allowed header can contain one *, but an exposed header cannot.");
    return rule;
  }

  private static List<String> texts(XmlElement rule, String name) {
    return rule.all(name).stream().map(child -> child.text().strip()).toList();
  }

  /** Reverses {@link #parse}. */
  static String document(List<CorsRule> rules) {
    XmlWriter xml = XmlWriter.of(ROOT);
    for (CorsRule rule : rules) {
      xml.begin("CORSRule").add("ID", Strings.emptyToNull(rule.id));
      rule.headers.forEach(header -> xml.add("AllowedHeader", header));
      rule.methods.forEach(method -> xml.add("AllowedMethod", method));
      rule.origins.forEach(origin -> xml.add("AllowedOrigin", origin));
      rule.exposed.forEach(header -> xml.add("ExposeHeader", header));
      xml.add("MaxAgeSeconds", Strings.emptyToNull(rule.maxAge)).end();
    }
    return xml.finish();
  }

  /** Whether a page of this origin may send this method with these headers. */
  boolean admits(String origin, String method, List<String> asked) {
    return methods.contains(method)
        && matchesAny(origins, origin)
        && asked.stream().allMatch(header -> matchesAny(headers, header));
  }

  private static boolean matchesAny(List<String> patterns, String given) {
    String text = given.toLowerCase(Locale.ROOT);
    return patterns.stream()
        .map(pattern -> pattern.toLowerCase(Locale.ROOT).split("\\*", 2))
        .anyMatch(parts ->
            parts.length == 1
                ? text.equals(parts[0])
                : text.startsWith(parts[0])
                    && text.substring(parts[0].length()).endsWith(parts[1]));
  }

  /** The headers of the answer to a request that this rule admits. */
  Map<String, String> answer(String origin, List<String> asked) {
    boolean any = origins.contains("*");
    Map<String, String> answer =
        Map.of(
            "access-control-allow-origin",
            any ? "*" : origin,
            "access-control-allow-credentials",
            any ? "" : "true",
            "access-control-allow-methods",
            String.join(", ", methods),
            "access-control-allow-headers",
            String.join(", ", asked),
            "access-control-expose-headers",
            String.join(", ", exposed),
            "access-control-max-age",
            maxAge);
    return Maps.filterValues(answer, value -> !value.isEmpty());
  }
}
