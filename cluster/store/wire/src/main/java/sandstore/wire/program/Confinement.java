// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.text.English;

/**
 * What a graded program may do. It can signal only its own processes.
 *
 * @param home its {@code HOME}
 * @param temporary its {@code TMPDIR}
 * @param variables the rest of its environment, beside the locale
 * @param readable the files and folders that it may read and run
 * @param writable further folders of its own
 * @param ports the TCP ports of its own cluster
 * @param network whether it may use all of TCP and UDP
 */
public record Confinement(
    Path home,
    Path temporary,
    Map<String, String> variables,
    List<Path> readable,
    List<Path> writable,
    List<Integer> ports,
    boolean network) {
  /** The grader's other variables can hold secrets, or name its folders. */
  private static final Pattern INHERITED =
      Pattern.compile(
          "LANG|LC_\\w+|TZ|LAB_PORTABLE|LD_LIBRARY_PATH|GLIBC_TUNABLES|MALLOC_ARENA_MAX");

  /** {@code /dev/stdin} and {@code /dev/stdout} lead to the last two. */
  private static final List<String> DEVICES =
      List.of(
          "/dev/null",
          "/dev/zero",
          "/dev/full",
          "/dev/random",
          "/dev/urandom",
          "/proc/self/fd/0",
          "/proc/self/fd/1");

  private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

  /** What this system cannot prevent, as a sentence; empty if it enforces each limit. */
  public static Optional<String> gaps() {
    return gaps(Landlock.version());
  }

  static Optional<String> gaps(int version) {
    if (version < Landlock.FILES) {
      return Optional.of(
          "this system cannot confine programs (that needs Linux with Landlock), so a submission can read, change or send your files");
    }
    List<String> possible = new ArrayList<>();
    if (version < Landlock.TRUNCATION) {
      possible.add("empty your files");
    }
    if (version < Landlock.UDP) {
      possible.add(version < Landlock.TCP ? "use the network" : "send UDP");
    }
    if (version < Landlock.SIGNALS) {
      possible.add("signal your processes");
    }
    if (version < Landlock.LOCAL_SOCKETS) {
      possible.add("connect to local sockets");
    }
    return possible.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "this kernel is too old for some limits, so a submission can " + English.and(possible));
  }

  private static Stream<Path> classPath() {
    String jar = System.getProperty("lab.jar", "");
    return Splitter.on(File.pathSeparator)
        .splitToStream(jar.isEmpty() ? System.getProperty("java.class.path") : jar)
        .map(entry -> Path.of(entry).toAbsolutePath());
  }

  /** Java takes its folders from these flags, and not from the environment. */
  public List<String> javaFlags() {
    return List.of("-Duser.home=" + home, "-Djava.io.tmpdir=" + temporary, "-XX:-UsePerfData");
  }

  Confinement with(List<Path> moreReadable, List<Path> folders, Collection<Integer> morePorts) {
    return new Confinement(
        home,
        temporary,
        variables,
        ImmutableList.<Path>builder().addAll(readable).addAll(moreReadable).build(),
        ImmutableList.<Path>builder().addAll(writable).addAll(folders).build(),
        ImmutableList.<Integer>builder().addAll(ports).addAll(morePorts).build(),
        network);
  }

  /** Gives the builder the environment, and the limits as far as this system has them. */
  void applyTo(ProcessBuilder builder) {
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(INHERITED.asMatchPredicate().negate());
    environment.put("HOME", home.toString());
    environment.put("TMPDIR", temporary.toString());
    environment.putAll(variables);
    if (Landlock.version() >= Landlock.FILES) {
      List<String> command = new ArrayList<>(startCommand());
      command.addAll(rules());
      command.add(ConfinedStart.END);
      command.addAll(builder.command());
      builder.command(command);
    }
  }

  private static List<String> startCommand() {
    return List.of(
        JAVA_HOME.resolve("bin/java").toString(),
        "-Xint",
        "-Xmx16m",
        "-Xrs",
        "-XX:+UseSerialGC",
        "-XX:-UsePerfData",
        "-XX:+DisplayVMOutputToStderr",
        "-Xlog:disable",
        "--enable-native-access=ALL-UNNAMED",
        "-Xbootclasspath/a:"
            + String.join(File.pathSeparator, classPath().map(Path::toString).toList()),
        "-cp",
        "/dev/null", // not the program's folder
        ConfinedStart.class.getName());
  }

  private List<String> rules() {
    List<String> rules = new ArrayList<>();
    readable.forEach(path -> rules.addAll(List.of(ConfinedStart.READ, path.toString())));
    Stream.of(DEVICES, List.of(home, temporary), writable)
        .flatMap(List::stream)
        .forEach(path -> rules.addAll(List.of(ConfinedStart.WRITE, path.toString())));
    ports.forEach(port -> rules.addAll(List.of(ConfinedStart.PORT, port.toString())));
    if (network) {
      rules.addAll(List.of(ConfinedStart.NETWORK, "all"));
    }
    return rules;
  }
}
