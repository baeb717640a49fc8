// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;
import sandstore.proto.FileRenamed;
import sandstore.wire.ProcFiles;

/**
 * Removes from events what must not leave this machine: keys, local paths, addresses, and the names
 * of user and host.
 */
public final class EventRedactor {
  private static final String REMOVED = "(removed)";

  /** Fields that may quote the operating system or a library. */
  private static final Set<String> DIAGNOSTICS =
      Set.of("cause", "reason", "problem", "problems", "message", "file", "quarantined");

  /** Fields with texts of the user. All other fields have names that the lab has made. */
  private static final Set<String> TYPED =
      Set.of("path", "key", "text", "shown", "operations", "client", "sentence");

  private static final String ADDRESS =
      "[\\w.-]{0,253}/?\\b\\d{1,3}(?:\\.\\d{1,3}){3}\\b(?::\\d+)?|\\[[0-9a-f]*:[0-9a-f:]+\\](?::\\d+)?";
  private static final String KEY = "\\b[0-9a-f]{32,}\\b|SAND[0-9A-F]{16}";
  private static final Pattern PATH = Pattern.compile("(?<![\\w)])/[^\\s:;,']+");

  private final Pattern secrets;
  private final boolean contents;

  /** Two files must keep two names, or one would seem to replace the other. */
  private final Map<String, Integer> numbers = new HashMap<>();

  /**
   * @param folders local folders that the user may have typed
   * @param contents whether the contents of short files stay
   */
  public EventRedactor(List<Path> folders, boolean contents) {
    this(folders, List.of(System.getProperty("user.name"), hostName()), contents);
  }

  EventRedactor(List<Path> folders, List<String> names, boolean contents) {
    StringJoiner all = new StringJoiner("|").add(KEY).add("(?<![\\w.-])" + ADDRESS);
    Stream.concat(folders.stream(), Stream.of(Path.of(System.getProperty("user.home"))))
        .filter(folder -> folder.getNameCount() > 0)
        .map(Path::toString)
        .sorted(Comparator.reverseOrder())
        .forEach(folder -> all.add(Pattern.quote(folder) + "(?!\\w)\\S*"));
    // These words are in each replay, so they show nothing about this machine.
    names.stream()
        .filter(name -> !name.matches("|lab|client|node\\d*"))
        .forEach(
            name -> all.add("(?<![\\p{L}\\d])(?i:" + Pattern.quote(name) + ")(?![\\p{L}\\d])"));
    secrets = Pattern.compile(all.toString());
    this.contents = contents;
  }

  private static String hostName() {
    try {
      Path linux = ProcFiles.path("sys/kernel/hostname"); // needs no name server
      return Files.exists(linux)
          ? Files.readAllLines(linux).get(0)
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException unknown) {
      return System.getenv().getOrDefault("HOSTNAME", "");
    }
  }

  LabEvent redact(LabEvent at) {
    Event event = at.event();
    String stored = event.getOperationFailed().getPath() + event.getOperationUnknown().getPath();
    return EventTexts.map(at, (field, text) -> redact(field, text, stored));
  }

  private String redact(FieldDescriptor field, String text, String stored) {
    String name = field.getName();
    if (field.getFile().equals(ClockChanged.getDescriptor().getFile())) {
      // A step names files of the store, but only a condition can quote their contents.
      return !contents && text.matches("(?s).*(?<!\\w)['\"].*") ? REMOVED : withoutSecrets(text);
    }
    if (!contents && (name.equals("shown") || name.equals("sentence"))) {
      return name.equals("shown") ? "" : REMOVED; // a verdict can quote contents
    }
    if (DIAGNOSTICS.contains(name)) {
      return secrets.matcher(beforeLocalPath(text, stored)).replaceAll(REMOVED);
    }
    boolean typed =
        TYPED.contains(name) || field.getContainingType().equals(FileRenamed.getDescriptor());
    return typed ? withoutSecrets(text) : text;
  }

  synchronized String withoutSecrets(String text) {
    return secrets
        .matcher(text)
        .replaceAll(
            found ->
                "(removed "
                    + numbers.computeIfAbsent(found.group(), secret -> numbers.size() + 1)
                    + ")");
  }

  /**
   * Cuts a text at its first path, unless that is the operation's path in the store. A path can
   * have spaces, so its end is unknown.
   */
  private static String beforeLocalPath(String text, String stored) {
    return PATH.matcher(text)
        .results()
        .filter(path -> !stored.startsWith(path.group()))
        .findFirst()
        .map(path -> text.substring(0, path.start()) + REMOVED)
        .orElse(text);
  }
}
