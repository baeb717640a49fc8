package sandstore.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The fields that the manual's page {@code json.md} lists, in the notation of {@link JsonFields}.
 *
 * <p>A heading names kinds of results in backticks, or a shared object. The text below it declares
 * fields as {@code `a`, `b[].c` (type)}, and includes an object as {@code all fields of [Object]}.
 */
final class JsonPage {
  private static final Pattern SECTION = Pattern.compile("(?ms)^### ([^\n]+)(.*?)(?=^##|\\z)");
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");
  private static final Pattern DECLARATION =
      Pattern.compile(
          "((?:`[\\w.*\\[\\]]+`,\\s)*`[\\w.*\\[\\]]+`)\\s"
              + "\\((list of |map of )?(string|number|boolean|\\[\\w+])[()]");
  private static final Pattern INCLUSION = Pattern.compile("[Aa]ll fields of (\\[\\w+])");

  private final String text;

  /** The text of each section, by {@code kind} or {@code [Object]}. */
  private final Map<String, String> sections = new HashMap<>();

  private final Map<String, Set<String>> fieldsByKind = new HashMap<>();

  JsonPage() {
    this(Path.of("../cluster/docs/json.md"));
  }

  JsonPage(Path page) {
    text = read(page);
    for (MatchResult section : SECTION.matcher(text).results().toList()) {
      String heading = section.group(1);
      List<String> names =
          heading.startsWith("`")
              ? names(heading)
              : List.of("[" + heading.replace(" object", "") + "]");
      names.forEach(name -> sections.put(name, section.group(2)));
    }
    for (String kind : sections.keySet()) {
      if (!kind.startsWith("[")) {
        Set<String> fields = new TreeSet<>(Set.of("v number", "kind str"));
        collect(kind, "", fields);
        fieldsByKind.put(kind, fields);
      }
    }
  }

  private static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> names(String text) {
    return NAME.matcher(text).results().map(name -> name.group(1)).toList();
  }

  private void collect(String section, String prefix, Set<String> fields) {
    String body = Objects.requireNonNull(sections.get(section), section);
    INCLUSION.matcher(body).results().forEach(object -> collect(object.group(1), prefix, fields));
    for (MatchResult declaration : DECLARATION.matcher(body).results().toList()) {
      String container = declaration.group(2);
      String element = container == null ? "" : container.equals("list of ") ? "[]" : ".*";
      String type = declaration.group(3);
      for (String name : names(declaration.group(1))) {
        String path = prefix + name + element;
        switch (type) {
          case "string" -> fields.add(path + " str");
          case "number" -> fields.add(path + " number");
          case "boolean" -> fields.add(path + " bool");
          default -> collect(type, path + ".", fields);
        }
      }
    }
  }

  String text() {
    return text;
  }

  /** All fields, each with its kind and its type. */
  Set<String> fields() {
    Set<String> all = new TreeSet<>();
    fieldsByKind.forEach((kind, fields) -> fields.forEach(field -> all.add(kind + " " + field)));
    return all;
  }

  /** The observed fields that the page lacks, or lists with another type. */
  List<String> undocumented(Set<String> observed) {
    return observed.stream().filter(field -> !documents(field)).toList();
  }

  private boolean documents(String observed) {
    String kind = observed.substring(0, observed.indexOf(' '));
    String field = observed.substring(kind.length() + 1);
    Set<String> listed = fieldsByKind.getOrDefault(kind, Set.of());
    if (field.endsWith("[] ?")) { // a list whose elements were not seen
      return listed.stream().anyMatch(one -> one.startsWith(field.replace(" ?", "")));
    }
    return listed.contains(field)
        || listed.stream().anyMatch(one -> field.matches(withWildcards(one)));
  }

  private static String withWildcards(String field) {
    return Pattern.quote(field).replace("*", "\\E[^.]+\\Q");
  }
}
