package sandstore.shell.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.primitives.Primitives;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.ChangingFiles;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.ResultKind;
import sandstore.wire.NodeId;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Writes the page {@code json.md} from the records with {@link ResultKind}. Jackson gives the names
 * and types, and the comments in the sources give the meanings. A record that several others use
 * gets a section of its own; any other is listed where it is used, as {@code nodes[].id}.
 */
final class JsonManual {
  private static final String SOURCES = "/src/main/java/";

  /** The source file of each top-level class. */
  private final Map<String, Path> files = new TreeMap<>();

  private final Map<String, List<Class<?>>> recordsByKind = new TreeMap<>();
  private final SetMultimap<Class<?>, Class<?>> users = HashMultimap.create();

  /**
   * @param root the folder of the top pom
   */
  JsonManual(Path root) throws IOException, ClassNotFoundException {
    for (String module : List.of("cluster", "lessons", "lab-shell")) {
      try (Stream<Path> all = ChangingFiles.walk(root.resolve(module))) {
        for (Path file : all.toList()) {
          String path = file.toString().replace('\\', '/');
          if (path.contains(SOURCES) && path.endsWith(".java") && !path.contains("/target/")) {
            files.put(path.replaceAll(".*" + SOURCES + "|\\.java$", "").replace('/', '.'), file);
          }
        }
      }
    }
    for (var file : files.entrySet()) {
      if (Files.readString(file.getValue(), UTF_8).contains("@ResultKind(")) {
        Stream.of(Class.forName(file.getKey()).getNestMembers())
            .sorted(Comparator.comparing(Class::getName))
            .forEach(this::addResult);
      }
    }
  }

  private void addResult(Class<?> type) {
    ResultKind kinds = type.getAnnotation(ResultKind.class);
    if (kinds != null) {
      for (String kind : kinds.value()) {
        recordsByKind.computeIfAbsent(kind, unused -> new ArrayList<>()).add(type);
      }
      addUse(type, ResultKind.class);
    }
  }

  private void addUse(Class<?> type, Class<?> user) {
    if (isObject(type) && users.put(type, user)) {
      properties(type).forEach(property -> addUse(element(property.getPrimaryType()), type));
    }
  }

  String page() {
    Map<List<Class<?>>, StringJoiner> headings = new LinkedHashMap<>();
    recordsByKind.forEach((kind, records) ->
        headings.computeIfAbsent(records, unused -> new StringJoiner(", ")).add("`" + kind + "`"));
    StringBuilder page = new StringBuilder("\n## Results\n");
    headings.forEach((records, heading) -> {
      page.append("\n### ").append(heading).append('\n');
      records.forEach(type ->
          page.append(isShared(type) ? "\nAll fields of " + link(type) + ".\n" : describe(type)));
    });
    page.append("\n## Shared objects\n");
    users.keySet().stream()
        .filter(this::isShared)
        .sorted(Comparator.comparing(JsonManual::title))
        .forEach(type -> page.append("\n### " + title(type) + " object\n" + describe(type)));
    return page.toString();
  }

  private String describe(Class<?> type) {
    String summary = comment(type).split("<p>|@param", -1)[0].strip();
    List<String> lines = new ArrayList<>();
    list(type, "", false, lines);
    return (summary.isEmpty() ? "" : "\n" + summary + "\n")
        + "\n"
        + (lines.isEmpty() ? "No further fields." : joined(lines))
        + "\n";
  }

  private void list(Class<?> owner, String prefix, boolean ownerIsOptional, List<String> lines) {
    for (BeanPropertyDefinition property : properties(owner)) {
      JavaType type = property.getPrimaryType();
      Class<?> element = element(type);
      boolean optional = ownerIsOptional || isNullable(owner, property);
      boolean unwrapped = property.getAccessor().hasAnnotation(JsonUnwrapped.class);
      String meaning = meaning(owner, property);
      String remark = (optional ? ", optional" : "") + (meaning.isEmpty() ? "" : ": " + meaning);
      String name = prefix + property.getName();
      if (property.getAccessor().hasAnnotation(JsonAnyGetter.class)) {
        lines.add("- `" + prefix + "*` (" + typeName(element) + ")" + remark);
      } else if (isObject(element) && !isShared(element)) {
        if (!meaning.isEmpty()) {
          lines.add(unwrapped ? "- " + meaning + ":" : "- `" + name + "`" + remark);
        }
        String inside = type.isCollectionLikeType() ? "[]." : type.isMapLikeType() ? ".*." : ".";
        List<String> parts = new ArrayList<>();
        list(element, unwrapped ? prefix : name + inside, optional && meaning.isEmpty(), parts);
        parts.forEach(part -> lines.add(meaning.isEmpty() ? part : "  " + part));
      } else if (unwrapped && prefix.isEmpty()) {
        lines.add("- all fields of " + link(element) + remark);
      } else if (unwrapped) {
        lines.add("- `" + prefix.replace("[].", "") + "` (list of " + link(element) + ")" + remark);
      } else {
        String container =
            type.isCollectionLikeType() ? "list of " : type.isMapLikeType() ? "map of " : "";
        lines.add("- `" + name + "` (" + container + typeName(element) + ")" + remark);
      }
    }
  }

  private static List<BeanPropertyDefinition> properties(Class<?> type) {
    var introspector = JsonLines.MAPPER.serializationConfig().classIntrospectorInstance();
    JavaType described = JsonLines.MAPPER.constructType(type);
    List<BeanPropertyDefinition> all =
        introspector
            .introspectForSerialization(
                described, introspector.introspectClassAnnotations(described))
            .findProperties()
            .stream()
            .filter(BeanPropertyDefinition::couldSerialize)
            .toList();
    assertThat(all)
        .as("the fields of %s are components, or have @JsonProperty", type)
        .allMatch(
            property -> property.hasConstructorParameter() || property.isExplicitlyIncluded());
    return all;
  }

  private static Class<?> element(JavaType type) {
    return (type.isContainerType() ? type.getContentType() : type).getRawClass();
  }

  private static boolean isObject(Class<?> type) {
    return type.isRecord() && type != NodeId.class;
  }

  private boolean isShared(Class<?> type) {
    return users.get(type).size() > 1;
  }

  /** A record that writes its nulls has no optional field. */
  private static boolean isNullable(Class<?> owner, BeanPropertyDefinition property) {
    return !owner.isAnnotationPresent(JsonInclude.class)
        && Stream.of(owner.getRecordComponents())
            .filter(part -> part.getName().equals(property.getInternalName()))
            .map(RecordComponent::getAnnotatedType)
            .anyMatch(type -> type.isAnnotationPresent(Nullable.class));
  }

  private static String typeName(Class<?> type) {
    Class<?> boxed = Primitives.wrap(type);
    if (isObject(type)) {
      return link(type);
    }
    return boxed == Boolean.class
        ? "boolean"
        : Number.class.isAssignableFrom(boxed) ? "number" : "string";
  }

  private static String title(Class<?> type) {
    return type.getSimpleName().replace("Fields", "");
  }

  private static String link(Class<?> type) {
    return "[%s](#%s-object)".formatted(title(type), title(type).toLowerCase(Locale.ROOT));
  }

  private String meaning(Class<?> owner, BeanPropertyDefinition property) {
    Matcher param =
        Pattern.compile("@param " + property.getInternalName() + " (.*?)(?= @param|$)")
            .matcher(comment(owner));
    return param.find() ? param.group(1) : "";
  }

  /** The comment of a record, as one line of Markdown; empty if there is none. */
  private String comment(Class<?> type) {
    try {
      String source =
          Files.readString(Objects.requireNonNull(files.get(type.getNestHost().getName())), UTF_8);
      String before = source.substring(0, source.indexOf("record " + type.getSimpleName() + "("));
      int end = before.lastIndexOf("*/");
      if (end < 0
          || before.substring(end).replaceAll("@\\w+\\([^)]*\\)", "").matches("(?s).*[;{}].*")) {
        return "";
      }
      return before
          .substring(before.lastIndexOf("/**") + "/**".length(), end)
          .replaceAll("\\s*\\n\\s*\\*?", " ")
          .replaceAll("\\s+", " ")
          .replaceAll("\\{@(?:code|link) #?([^}]*)}", "`$1`")
          .strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Neighbours of one type share a line, unless they have a meaning of their own. */
  private static String joined(List<String> lines) {
    return String.join("\n", lines)
        .replaceAll("(?m)` (\\(\\w[\\w ]*\\))\\n *- (?=`[^`]+` \\1$)", "`, ");
  }
}
