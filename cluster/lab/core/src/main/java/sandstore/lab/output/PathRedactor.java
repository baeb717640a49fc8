// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import com.google.common.base.Suppliers;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ViewCodec;
import sandstore.proto.Event;
import sandstore.proto.Picture;

/**
 * Removes local paths from a file that is made to be handed on. They often contain the user's name.
 *
 * <ul>
 *   <li>A file in the lab's home is named relative to the home. The working folder becomes {@code
 *       (working folder)}, and the user's home directory {@code ~}. Two paths stay different, and a
 *       path in the store stays absolute.
 *   <li>A recording may come from another machine, whose folders are unknown. So a text of the
 *       operating system also loses each other absolute path.
 *   <li>A picture is drawn from events without paths, because it wraps and cuts its lines.
 *   <li>Events and views also lose the private contents of stored files; see {@link
 *       ContentRedactor}. So no caller can remove the paths and forget the contents.
 * </ul>
 */
public final class PathRedactor {
  /** What stands for a removed text. */
  public static final String REMOVED = "(removed)";

  private static final String HOME = "(home)";

  /** Fields that may quote the operating system or a library. */
  private static final Set<String> DIAGNOSTICS =
      Set.of(
          "cause",
          "reason",
          "problem",
          "problems",
          "message",
          "answers",
          "failure",
          "file",
          "quarantined");

  /** Messages whose diagnostics are about the node's machine, and never name a stored file. */
  private static final Set<String> OF_THE_MACHINE =
      Set.of(
          "DiskFailed", "Quarantined", "NodeExited", "ExitReason", "NodeState", "SnapshotDamaged");

  private static final Set<String> STORED_PATHS = Set.of("path", "paths", "key");

  /** Operations that read or write a local file. */
  private static final Set<String> TRANSFERS = Set.of("get", "put", "append");

  private static final String PATH_BEGINS = "(?<![\\w)~./])/";
  private static final Pattern PATH = Pattern.compile(PATH_BEGINS + "[^\\s:;,']+");
  private static final Pattern ANY_HOME = Pattern.compile(PATH_BEGINS + "[^\\n:;]*/(?=node\\d+/)");

  /** The name that stands for each folder; the longest folder is first. */
  private final Map<String, String> names =
      new TreeMap<>(Comparator.comparing(String::length).reversed().thenComparing(name -> name));

  private final Map<Pattern, String> patterns = new LinkedHashMap<>();

  /** Each folder up to its first character that could be escaped. Few texts have one of them. */
  private final Set<String> beginnings = new HashSet<>();

  private final ContentPolicy policy;

  /** Lazy, because it loads the descriptors of all events. */
  private final Supplier<ContentRedactor> contents = Suppliers.memoize(this::newContentRedactor);

  /**
   * A folder directly below the root, such as {@code /tmp}, stays unless it is the user's home
   * directory. It says nothing about the user, and the store may have a folder of that name.
   */
  public PathRedactor(List<Path> homes, List<Path> workingFolders) {
    policy = ContentPolicy.TYPED;
    workingFolders.forEach(folder -> add(folder, 2, "(working folder)"));
    Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
        .filter(folder -> folder != null && folder.startsWith("/"))
        .forEach(folder -> add(Path.of(folder), 1, "~"));
    homes.forEach(home -> add(home, 2, HOME));
    compile();
  }

  private PathRedactor(PathRedactor others, List<Path> homes, ContentPolicy policy) {
    this.policy = policy;
    names.putAll(others.names);
    homes.forEach(home -> add(home, 2, HOME));
    compile();
  }

  /** The same paths and the home of another lab, such as that of a trial. */
  public PathRedactor andHome(Path home) {
    return new PathRedactor(this, List.of(home), policy);
  }

  /** The same paths, for another file in which these contents stay. */
  public PathRedactor keeping(ContentPolicy allowed) {
    return new PathRedactor(this, List.of(), allowed);
  }

  private ContentRedactor newContentRedactor() {
    return new ContentRedactor(policy);
  }

  private void compile() {
    names.forEach((folder, name) -> patterns.put(pattern(folder), name));
    names.keySet().forEach(folder -> beginnings.add(folder.split("[^/\\p{Alnum}]", 2)[0]));
  }

  private void add(Path folder, int leastDepth, String name) {
    Path absolute = folder.toAbsolutePath();
    Stream.of(absolute, absolute.normalize(), withoutLinks(absolute))
        .filter(spelling -> spelling.getNameCount() >= leastDepth)
        .filter(spelling -> spelling.normalize().getNameCount() >= leastDepth)
        .forEach(spelling -> names.put(spelling.toString().replaceFirst("/\\.$", ""), name));
  }

  private static Path withoutLinks(Path folder) {
    try {
      return folder.toRealPath();
    } catch (IOException missing) {
      return folder;
    }
  }

  /** Finds the folder also where Markdown, JSON or XML has escaped its punctuation. */
  private static Pattern pattern(String folder) {
    StringBuilder regex = new StringBuilder(folder.lastIndexOf('/') == 0 ? "(?<![\\w)~])" : "");
    folder
        .codePoints()
        .forEach(c -> {
          String literal = Pattern.quote(Character.toString(c));
          boolean plain = c == '/' || Character.isLetterOrDigit(c);
          String entity = "&<>\"'".indexOf(c) >= 0 ? "&#?\\w+;|" : "";
          regex.append(plain ? literal : "(?:" + entity + "\\\\?" + literal + ")");
        });
    return Pattern.compile(regex + "(?![\\p{L}\\d_-]|\\.[\\p{L}\\d])");
  }

  /** Removes the known folders from a text. */
  public String removeFrom(String text) {
    return named(text, "").replace(HOME + "/", "");
  }

  private String named(String text, String prefix) {
    if (beginnings.stream().noneMatch(text::contains)) {
      return text;
    }
    String result = text;
    for (var each : patterns.entrySet()) {
      result = each.getKey().matcher(result).replaceAll(prefix + each.getValue());
    }
    return result;
  }

  /** Removes each quoted content that has not stayed in an earlier event, and each hash. */
  public String removeContentsFrom(String sentence) {
    return contents.get().sentence(sentence);
  }

  public LabEvent removeFrom(LabEvent at) {
    Event event = (Event) contents.get().removeFrom(at.event());
    String kind = event.getOperationFailed().getKind() + event.getOperationUnknown().getKind();
    Event changed =
        (Event)
            MessageTexts.map(
                event,
                (field, text) ->
                    TRANSFERS.contains(kind) && isDiagnostic(field)
                        ? beforeLocalPath(removeFrom(field, text), storedPath(event))
                        : removeFrom(field, text));
    return new LabEvent(at.order(), at.receivedNanos(), changed);
  }

  public ClusterView removeFrom(ClusterView view) {
    Picture picture = ViewCodec.of(view);
    Picture changed =
        (Picture) MessageTexts.map(contents.get().removeFrom(picture), this::removeFrom);
    return changed.equals(picture) ? view : ViewCodec.view(changed, view.order());
  }

  public EventTimeline removeFrom(EventTimeline timeline) {
    return new RedactedTimeline(timeline, this::removeFrom, this::removeFrom);
  }

  private String removeFrom(FieldDescriptor field, String text) {
    if (text.indexOf('/') < 0) {
      return text;
    }
    if (isStoredPath(field)) {
      return named(text, "/");
    }
    if (!isDiagnostic(field)) {
      return removeFrom(text);
    }
    // A folder of an unknown home may lie in a known folder, so this comes first.
    String relative = removeFrom(ANY_HOME.matcher(text).replaceAll(""));
    return OF_THE_MACHINE.contains(field.getContainingType().getName())
        ? beforeLocalPath(relative, "")
        : relative;
  }

  /** Whether a field has the name of a file in the store. */
  public static boolean isStoredPath(FieldDescriptor field) {
    return STORED_PATHS.contains(field.getName())
        || field.getContainingType().getName().equals("FileRenamed");
  }

  /** Whether a field may quote the operating system or a library. */
  public static boolean isDiagnostic(FieldDescriptor field) {
    return DIAGNOSTICS.contains(field.getName())
        || field.getContainingType().getName().equals("ExitReason");
  }

  /** The file in the store on which an operation has failed; empty for other events. */
  public static String storedPath(Event event) {
    return event.getOperationFailed().getPath() + event.getOperationUnknown().getPath();
  }

  /**
   * Cuts a text at its first absolute path, unless that is the given path in the store. A path can
   * have spaces, so its end is unknown.
   */
  public static String beforeLocalPath(String text, String stored) {
    return PATH.matcher(text)
        .results()
        .filter(path -> !stored.startsWith(path.group()))
        .findFirst()
        .map(path -> text.substring(0, path.start()) + REMOVED)
        .orElse(text);
  }
}
