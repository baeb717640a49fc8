// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static sandstore.lab.output.PathRedactor.REMOVED;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.ContentPolicy;
import sandstore.lab.output.PathRedactor;
import sandstore.proto.ClockChanged;
import sandstore.proto.FileRenamed;
import sandstore.wire.ProcFiles;

/**
 * Removes from events what must not leave this machine, besides local paths and private contents:
 * keys, addresses, and the names of user and host.
 */
public final class EventRedactor {

  /** Fields with texts of the user. All other fields have names that the lab has made. */
  private static final Set<String> TYPED =
      Set.of(
          "path", "paths", "subject", "key", "text", "shown", "operations", "client", "sentence");

  private static final String ADDRESS =
      "[\\w.-]{0,253}/?\\b\\d{1,3}(?:\\.\\d{1,3}){3}\\b(?::\\d+)?|\\[[0-9a-f]*:[0-9a-f:]+\\](?::\\d+)?";
  private static final String KEY = "\\b[0-9a-f]{32,}\\b|SAND[0-9A-F]{16}";

  private final PathRedactor paths;
  private final Pattern secrets;

  /** Two files must keep two names, or one would seem to replace the other. */
  private final Map<String, Integer> numbers = new HashMap<>();

  /** Dozens of events name the same file. */
  private final Map<String, String> redacted = new HashMap<>();

  /**
   * @param contents whether the short texts that were typed with {@code --text} stay
   */
  public EventRedactor(PathRedactor paths, boolean contents) {
    this(paths, List.of(System.getProperty("user.name"), hostName()), contents);
  }

  EventRedactor(PathRedactor paths, List<String> names, boolean contents) {
    this.paths = contents ? paths : paths.keeping(ContentPolicy.NONE);
    StringJoiner all = new StringJoiner("|").add(KEY).add("(?<![\\w.-])" + ADDRESS);

    // These words are in each replay, so they show nothing about this machine.
    names.stream()
        .filter(name -> !name.matches("|lab|client|node\\d*"))
        .forEach(
            name -> all.add("(?<![\\p{L}\\d])(?i:" + Pattern.quote(name) + ")(?![\\p{L}\\d])"));
    secrets = Pattern.compile(all.toString());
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

  PathRedactor paths() {
    return paths;
  }

  LabEvent redact(LabEvent original) {
    LabEvent at = paths.removeFrom(original);
    String stored = PathRedactor.storedPath(at.event());
    return EventTexts.map(at, (field, text) -> redact(field, text, stored));
  }

  private String redact(FieldDescriptor field, String text, String stored) {
    String name = field.getName();
    if (field.getFile().equals(ClockChanged.getDescriptor().getFile())) {
      return withoutSecrets(text); // a step names files of the store
    }
    if (PathRedactor.isDiagnostic(field)) {
      return secrets.matcher(PathRedactor.beforeLocalPath(text, stored)).replaceAll(REMOVED);
    }
    boolean typed =
        TYPED.contains(name) || field.getContainingType().equals(FileRenamed.getDescriptor());
    return typed ? withoutSecrets(text) : text;
  }

  synchronized String withoutSecrets(String text) {
    return redacted.computeIfAbsent(text, this::replaceSecrets);
  }

  private String replaceSecrets(String text) {
    return secrets
        .matcher(paths.removeFrom(text))
        .replaceAll(found ->
            "(removed "
                + numbers.computeIfAbsent(found.group(), secret -> numbers.size() + 1)
                + ")");
  }
}
