// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.program.Confinement;

/** What the programs of one grading may use, beside their own folders. Thread-safe. */
public final class GradingLimits {
  /** The help of the option that widens the limits. */
  public static final String ALLOW_HELP =
      "for another toolchain, let programs read and run a FOLDER, get a NAME=VALUE, or use the network; can be repeated";

  private static final String NETWORK = "network";
  private static final Pattern VARIABLE = Pattern.compile("(?s)([A-Za-z_]\\w*)=(.*)");

  /** The folders of the system's programs. On many systems, {@code resolv.conf} is a link. */
  private static final List<String> SYSTEM =
      List.of(
          "/bin",
          "/sbin",
          "/lib",
          "/lib32",
          "/lib64",
          "/usr/bin",
          "/usr/sbin",
          "/usr/lib",
          "/usr/lib32",
          "/usr/lib64",
          "/usr/libexec",
          "/usr/include",
          "/usr/share",
          "/usr/local/bin",
          "/usr/local/lib",
          "/usr/local/include",
          "/etc",
          "/etc/resolv.conf",
          "/proc",
          "/sys",
          "/snap",
          "/nix/store",
          "/gnu/store",
          "/home/linuxbrew/.linuxbrew");

  private final Duration time;
  private final List<Path> secrets = new ArrayList<>();
  private final List<Path> allowed = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  private final boolean network;
  private final InstalledLanguages languages;

  /**
   * @param time for the test of one program
   * @param allowances the words of {@code --allow}
   * @param classFiles the submissions, the roster and the reports
   * @throws UsageException if an allowance would expose one of them, or is no file
   */
  public GradingLimits(
      CommandContext context, Duration time, List<String> allowances, List<Path> classFiles)
      throws IOException {
    this.time = time;
    network = allowances.contains(NETWORK);
    languages = new InstalledLanguages(context.lab().home());
    // The lab unpacks the submissions in the system's temporary folder.
    for (Path path : List.of(context.lab().home(), Path.of(System.getProperty("java.io.tmpdir")))) {
      secrets.add(real(path));
    }
    for (Path path : classFiles) {
      secrets.add(real(path));
    }
    for (String word : allowances) {
      Matcher variable = VARIABLE.matcher(word);
      if (variable.matches()) {
        variables.put(variable.group(1), variable.group(2));
      } else if (!word.equals(NETWORK)) {
        allowed.add(checked(context.local(word), word));
      }
    }
  }

  /**
   * Says what this system cannot prevent, and then asks whether the programs of a class may run.
   *
   * @param agreed whether the user gave {@code --run-programs}
   * @param work the typed names of the submissions
   * @throws UsageException if they may not
   */
  public static void requireConsent(CommandContext context, boolean agreed, List<String> work)
      throws InterruptedException {
    Optional<String> gaps = Confinement.gaps();
    gaps.map(Style.WARN::of).ifPresent(context::note);
    context
        .agreeingIf(agreed)
        .consent()
        .confirm(
            gaps.isEmpty()
                ? "grading wants to run, each within its own folders"
                : "grading wants to run",
            List.of("the students' programs in " + String.join(", ", work)));
  }

  private Path checked(Path folder, String word) throws IOException {
    if (!Files.exists(folder)) {
      throw new UsageException(
          "there is no local folder " + Style.sanitize(word) + "; nothing was run",
          "--allow takes a folder, NAME=VALUE or the word network");
    }
    if (exposesSecret(folder)) {
      throw new UsageException(
          "with --allow %s, a program could read submissions or grades; nothing was run"
              .formatted(Style.sanitize(word)),
          "name only the folder of the toolchain");
    }
    return folder.toAbsolutePath();
  }

  private boolean exposesSecret(Path folder) throws IOException {
    Path real = real(folder);
    return secrets.stream().anyMatch(secret -> secret.startsWith(real));
  }

  /** Resolves links. A report may not exist yet. */
  private static Path real(Path path) throws IOException {
    return path.toFile().getCanonicalFile().toPath();
  }

  Duration time() {
    return time;
  }

  /** Whether a program that has failed within the usual limits might pass within these. */
  boolean areWidened() {
    return network || !allowed.isEmpty() || !variables.isEmpty();
  }

  InstalledLanguages languages() {
    return languages;
  }

  /** The folders of {@code --allow}. */
  List<Path> allowed() {
    return allowed;
  }

  Map<String, String> variables() {
    return variables;
  }

  boolean allowsNetwork() {
    return network;
  }

  /** All that a program with these toolchains may read. No such folder holds a grade. */
  List<Path> readable(List<Toolchain> toolchains) throws IOException {
    List<Path> wanted = new ArrayList<>(allowed);
    Stream.concat(
            SYSTEM.stream().map(Path::of),
            toolchains.stream().flatMap(toolchain -> toolchain.files().stream()))
        .forEach(wanted::add);
    List<Path> readable = new ArrayList<>();
    for (Path path : wanted) {
      if (Files.exists(path) && !exposesSecret(path)) {
        readable.add(path);
      }
    }
    return readable;
  }
}
