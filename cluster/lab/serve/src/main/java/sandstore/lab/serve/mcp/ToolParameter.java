// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import com.google.common.base.CaseFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;

/** An option or a parameter of a command, as a property in the schema of its tool. Pure. */
record ToolParameter(ArgSpec spec, String description, boolean required) {
  /** Numbers are counts of events or entries. More would not fit into an answer. */
  private static final int MAX_COUNT = 500;

  private static final int MAX_CHARACTERS = 16_384;

  static ToolParameter of(ArgSpec spec) {
    String description = String.join(" ", spec.description());
    String start = "  " + spec.command().name() + " ";
    List<String> examples =
        Stream.of(spec.command().usageMessage().footer())
            .filter(line -> line.startsWith(start) && !line.contains("--"))
            .map(line -> '"' + line.substring(start.length()) + '"')
            .toList();
    if (spec.isMultiValue() && !examples.isEmpty()) {
      description += "; for example " + String.join(", ", examples);
    }
    return new ToolParameter(spec, description, spec.required());
  }

  /** {@code ifEtag} for {@code --if-etag}, and {@code node} for {@code NODE}. */
  String name() {
    return spec instanceof OptionSpec option
        ? CaseFormat.LOWER_HYPHEN.to(CaseFormat.LOWER_CAMEL, option.longestName().substring(2))
        : spec.paramLabel().toLowerCase(Locale.ROOT);
  }

  private String type() {
    return spec.type() == boolean.class
        ? "boolean"
        : spec.type() == int.class ? "integer" : "string";
  }

  Map<String, Object> schema() {
    Map<String, Object> schema = new TreeMap<>(Map.of("type", type(), "description", description));
    if (type().equals("integer")) {
      schema.putAll(Map.of("minimum", 1, "maximum", MAX_COUNT));
    } else if (type().equals("string")) {
      schema.put("maxLength", MAX_CHARACTERS);
    }
    return schema;
  }

  /**
   * The words for a value, not yet quoted. An option and its value are one word.
   *
   * @throws UsageException if the value does not fit the schema
   */
  List<String> words(@Nullable Object value) {
    // Assistants send an empty text for a filter that they do not need.
    if (value == null || (value.equals("") && !required && !name().equals("ifEtag"))) {
      require(!required, "is missing");
      return List.of();
    }
    switch (type()) {
      case "boolean" -> require(value instanceof Boolean, "must be true or false");
      case "integer" ->
          require(
              value instanceof Number n && isCount(n.doubleValue()),
              "must be a whole number from 1 to " + MAX_COUNT);
      default ->
          require(
              value instanceof String s && s.codePointCount(0, s.length()) <= MAX_CHARACTERS,
              "must be a string of at most " + MAX_CHARACTERS + " characters");
    }
    String text = value instanceof Number n ? Integer.toString(n.intValue()) : value.toString();
    if (spec instanceof OptionSpec option) {
      return List.of(option.longestName() + "=" + text);
    }
    return spec.isMultiValue() ? split(text) : List.of(text);
  }

  /** In JSON Schema, {@code 5.0} and {@code 1e1} are integers too. */
  private static boolean isCount(double value) {
    return value >= 1 && value <= MAX_COUNT && value == Math.rint(value);
  }

  private List<String> split(String text) {
    List<Statement> statements = CommandLineParser.parse(text);
    require(
        statements.size() == 1 && !statements.get(0).background(),
        "must be words on one line, without ; and &");
    return statements.get(0).words().stream().map(Word::text).toList();
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new UsageException(name() + " " + problem, name() + ": " + description);
    }
  }
}
