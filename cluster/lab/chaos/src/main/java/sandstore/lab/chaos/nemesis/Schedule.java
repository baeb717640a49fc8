package sandstore.lab.chaos.nemesis;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A list of faults with their times.
 *
 * @param seed the seed that produced it
 * @param topology the topology that it was planned for
 * @param nodes the number of nodes that it was planned for
 * @param seconds its length
 * @param nemeses the names of its nemeses
 * @param steps sorted by start time
 */
public record Schedule(
    long seed,
    String topology,
    int nodes,
    double seconds,
    List<String> nemeses,
    List<ScheduleStep> steps) {
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
  private static final int MAX_STEPS = 10_000;
  private static final int MAX_LINES = 100;
  private static final double MAX_SECONDS = 86_400;

  /** The commands that a schedule may run. None of them can remove the cluster or end the lab. */
  private static final List<String> COMMANDS =
      List.of(
          """
          kill start stop pause resume wipe powerloss partition isolate cut slow lose duplicate
          heal disk corrupt skew scrub snapshot member drain wait transfer elect clock\
          """
              .split("\\s"));

  public Schedule {
    nemeses = List.copyOf(nemeses);
    steps = List.copyOf(steps);
  }

  /** The file format that {@link #parse} reads. Its fields are the components of the records. */
  public String json() {
    ObjectNode root = JSON.createObjectNode().put("version", 1);
    root.setAll(JSON.<ObjectNode>valueToTree(this));
    return root.toPrettyString() + "\n";
  }

  /**
   * Reads what {@link #json} wrote.
   *
   * @throws UsageException if the text is not a valid schedule; the message says why
   */
  public static Schedule parse(String text) {
    JsonNode root;
    try {
      root = JSON.readTree(text);
    } catch (JacksonException e) {
      throw invalid(place(e.getLocation()) + withoutLibraryTerms(e.getOriginalMessage()));
    }
    if (root == null || !root.isObject() || root.path("version").asInt(0) != 1) {
      throw invalid("it is not a schedule of version 1");
    }
    if (root.path("steps").size() > MAX_STEPS) {
      throw invalid("more than " + MAX_STEPS + " steps");
    }
    List<ScheduleStep> steps = new ArrayList<>();
    for (JsonNode one : root.path("steps")) {
      steps.add(
          new ScheduleStep(
              seconds(one, "at"),
              seconds(one, "lasts"),
              Nemesis.CATALOG.named(one.path("nemesis").asString("")).name(),
              one.path("what").asString(""),
              lines(one, "begin"),
              lines(one, "end")));
    }
    return new Schedule(
        wholeNumber(root, "seed"),
        root.path("topology").asString(""),
        Ints.saturatedCast(wholeNumber(root, "nodes")),
        seconds(root, "seconds"),
        words(root, "nemeses"),
        steps);
  }

  /** The position of a syntax error. */
  private static String place(@Nullable TokenStreamLocation location) {
    return location == null
        ? "it is not JSON: "
        : "line " + location.getLineNr() + ", column " + location.getColumnNr() + " is not JSON: ";
  }

  /** What follows the first clause names the classes and options of the parser. */
  private static String withoutLibraryTerms(String message) {
    return message.replaceFirst("(?s)( \\((?!')|: ).*", "").replaceFirst("\\((?='.*')", "");
  }

  /** Zero if it is missing. */
  private static long wholeNumber(JsonNode parent, String name) {
    JsonNode number = parent.path(name);
    if (!number.isMissingNode()
        && !(number.canConvertToExactIntegral() && number.canConvertToLong())) {
      throw invalid("\"" + name + "\" must be a whole number");
    }
    return number.asLong(0);
  }

  private static double seconds(JsonNode parent, String name) {
    double seconds = parent.path(name).asDouble(-1);
    if (!(seconds >= 0 && seconds <= MAX_SECONDS)) {
      throw invalid("\"" + name + "\" must be a number of seconds, at most a day");
    }
    return seconds;
  }

  private static List<String> words(JsonNode parent, String name) {
    JsonNode array = parent.path(name);
    if (!array.isArray() || array.size() > MAX_LINES) {
      throw invalid("\"" + name + "\" must be a list of at most " + MAX_LINES + " lines");
    }
    List<String> words = new ArrayList<>();
    array.forEach(line -> words.add(line.asString("")));
    return words;
  }

  /** Reads lines that each hold one allowed command. */
  private static List<String> lines(JsonNode parent, String name) {
    List<String> lines = words(parent, name);
    for (String line : lines) {
      String verb = line.strip().split("\\s", 2)[0];
      if (!COMMANDS.contains(verb) || line.matches("(?s).*[;&#\\v].*")) {
        String allowed = String.join(", ", COMMANDS);
        throw invalid(
            "\"" + line + "\" is not allowed; each line must be one of these commands: " + allowed);
      }
    }
    return lines;
  }

  private static UsageException invalid(String problem) {
    return new UsageException(
        "this is not a schedule: " + Style.sanitize(problem),
        "nemesis start .. --save FILE writes one");
  }
}
