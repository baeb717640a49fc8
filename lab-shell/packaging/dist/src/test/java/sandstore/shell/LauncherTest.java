// SPDX-License-Identifier: Apache-2.0

package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the launcher says when it cannot start the lab, and when and how it builds. */
@Tag("slow")
class LauncherTest {
  private static final Instant BUILT = Instant.parse("2025-01-01T00:00:00Z");

  @TempDir private Path scratch;

  @Test
  void refusesADirectoryWithoutJava() throws Exception {
    Answer answer = launch(scratch);

    assertThat(answer.said())
        .isEqualTo("lab: JAVA_HOME is " + scratch + ", but there is no bin/java in it.\n");
    assertThat(answer.status()).isEqualTo(2);
  }

  @Test
  void refusesAnOldJavaWithoutStartingIt() throws Exception {
    pretendToBeJava("21.0.2", "exit 99");

    Answer answer = launch(scratch);

    assertThat(answer.said())
        .isEqualTo("lab: the lab needs Java 25 or later; " + scratch + "/bin/java is 21.0.2.\n");
    assertThat(answer.status()).isEqualTo(2);
  }

  @Test
  void givesJavaUtf8WhereTheLocaleHasNone() throws Exception {
    assumeTrue(charset("C.UTF-8").equals("UTF-8"), "this system has a locale called C.UTF-8");

    assertThat(locale("LANG", "C")).containsExactly("LANG=C", "LC_CTYPE=C.UTF-8");
    assertThat(locale("LC_ALL", "POSIX")).containsExactly("LANG=POSIX", "LC_CTYPE=C.UTF-8");
    assertThat(locale("LC_ALL", "C.UTF-8")).containsExactly("LC_ALL=C.UTF-8");
    assertThat(locale("LC_TIME", "nowhere.UTF-8")) // a single one makes Java ignore all others
        .containsExactly("LC_CTYPE=C.UTF-8");
  }

  /** With which locale a lab that is unpacked from the zip starts Java. */
  private List<String> locale(String category, String value) throws Exception {
    pretendToBeJava("25", "env | grep -e ^LANG -e ^LC_ | sort");
    Files.copy(Path.of("../../lab"), scratch.resolve("lab"), REPLACE_EXISTING, COPY_ATTRIBUTES);
    Files.writeString(scratch.resolve("lab.jar"), "");
    Files.createDirectories(scratch.resolve("archives/builds"));
    Files.writeString(
        scratch.resolve("archives/java-25.aot.tried"),
        scratch.toRealPath().resolve("lab.jar") + "\n");
    ProcessBuilder builder = new ProcessBuilder(scratch.resolve("lab").toString(), "status");
    builder.environment().keySet().removeIf(name -> name.matches("LANG.*|LC_.*"));
    builder.environment().putAll(Map.of("JAVA_HOME", scratch.toString(), category, value));
    return answer(builder).said().lines().toList();
  }

  private static String charset(String locale) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", "locale charmap");
    builder.environment().put("LC_ALL", locale);
    return answer(builder).said().strip();
  }

  @Test
  void takesOverALeftLockWithoutPsAndWithoutLinks() throws Exception {
    pretendToBeJava("25", "echo started");
    pretendToBe("ps", "exit 1");
    pretendToBe("ln", "exit 1");
    Path zip = unpacked();
    Files.createDirectories(zip.resolve("archives"));
    for (String owner : List.of("", "1 a-start-long-ago $(uname -n)")) {
      Files.deleteIfExists(zip.resolve("archives/java-25.aot.tried"));
      answer(
          new ProcessBuilder("sh", "-c", "echo " + owner + " >archives/lock")
              .directory(zip.toFile()));

      assertThat(launchCopy(zip)).endsWith("started\n");
      assertThat(zip.resolve("archives/java-25.aot.tried")).exists();
      assertThat(zip.resolve("archives/lock")).doesNotExist();
    }
  }

  @Test
  void archivesAreMadeWithoutMachineCodeSoThatTheyFitEachProcessor() throws Exception {
    pretendToBeJava("25", "case $* in *--train) echo $* >" + scratch + "/training ;; esac");
    launchCopy(unpacked());

    assertThat(scratch.resolve("training"))
        .content(UTF_8)
        .contains("-XX:AOTCacheOutput=", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");
  }

  @Test
  void aMovedLabMakesItsArchivesAgain() throws Exception {
    pretendToBeJava("25", "case $* in *--train) echo run >>" + scratch + "/trainings ;; esac");
    Path zip = unpacked();
    launchCopy(zip);
    launchCopy(zip);
    assertThat(scratch.resolve("trainings")).hasContent("run");

    Path moved = Files.move(zip, scratch.resolve("moved"));
    launchCopy(moved);
    launchCopy(moved);
    assertThat(scratch.resolve("trainings")).hasContent("run\nrun");
  }

  @Test
  void programsOfTheLabGetItsJavaAndLabRunGetsTheCallers() throws Exception {
    pretendToBeJava("25", "echo other; command -v java");
    ProcessBuilder launcher = withOwnJava("#!/bin/sh\necho own; command -v java\n");
    Path own = scratch.toRealPath().resolve("unpacked/runtime/bin/java");
    Path other = scratch.resolve("bin/java");
    assertThat(answer(launcher).said().lines()).containsExactly("own", own.toString());

    launcher.command().set(1, "run");
    assertThat(answer(launcher).said().lines()).containsExactly("own", other.toString());

    launcher.command().set(1, "status");
    launcher.environment().put("PATH", own.getParent() + ":" + System.getenv("PATH"));
    launcher.environment().put("LAB_JAVA_HOME", scratch.toString());
    assertThat(answer(launcher).said().lines()).containsExactly("other", other.toString());
  }

  @Test
  void aJavaForAnotherProcessorIsExplained() throws Exception {
    Answer answer = answer(withOwnJava("\177ELF\0\0\0\0"));

    assertThat(answer.said())
        .hasLineCount(1)
        .contains("does not run on this machine", "LAB_JAVA_HOME");
    assertThat(answer.status()).isEqualTo(2);
  }

  /** The launcher of a download whose {@code java} has this content. */
  private ProcessBuilder withOwnJava(String content) throws IOException {
    Path zip = unpacked();
    Path java = Files.createDirectories(zip.resolve("runtime/bin")).resolve("java");
    Files.writeString(java, content);
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(zip.resolve("runtime/release"), "JAVA_VERSION=\"25\"\n");
    ProcessBuilder launcher = launcherOf(zip);
    launcher.environment().put("LAB_ARCHIVES", "never");
    return launcher;
  }

  /** A lab as it comes out of the zip, with an empty jar. */
  private Path unpacked() throws IOException {
    Path zip = scratch.resolve("unpacked");
    Path scripts = Files.createDirectories(zip.resolve("lab-shell"));
    Files.copy(Path.of("../../lab"), scripts.resolve("lab"), COPY_ATTRIBUTES);
    Files.copy(Path.of("../../build.sh"), scripts.resolve("build.sh"));
    Files.writeString(zip.resolve("lab.jar"), "");
    return zip;
  }

  @Test
  void aFirstBuildShowsHowManyFilesAreCompiled() throws Exception {
    pretendToBeJava("25", "exit 0");
    pretendToBe("sleep", "exit 0"); // the launcher then reports without a delay
    pretendToBe(
        "mvn",
        """
        classes=proto/target/launch/classes
        mkdir -p $classes
        for n in $(seq 5000); do
          touch $classes/A.class $classes/B.class $classes/'B$Inner.class'
          grep -q ': 2 of' ../said && exit 1
        done\
        """);
    Path checkout = scratch.resolve("checkout");
    copyModules(checkout);
    // The mock of Maven ends when the launcher has reported its progress.
    Path said = scratch.resolve("said");
    answer(launcherOf(checkout).redirectOutput(said.toFile()));

    assertThat(said)
        .content(UTF_8)
        .containsPattern("preparing the lab .once.: 2 of [1-9][0-9]* files compiled\n");
  }

  @Test
  void theLabStartsAndEndsWhileItsArchivesAreMade() throws Exception {
    pretendToBeJava(
        "25",
        """
        case $* in *--train) ;; *) echo started; exit ;; esac
        echo run >>trainings
        for n in $(seq 600); do [ -e finish ] && break; sleep 0.1; done
        touch java-25.aot.new nodes-25.aot.new\
        """);
    Path zip = unpacked();
    Path archives = zip.resolve("archives");
    ProcessBuilder launcher = launcherOf(zip);
    launcher.environment().remove("LAB_ARCHIVES");

    assertThat(answer(launcher).said()).isEqualTo("started\n");
    await().until(() -> Files.exists(archives.resolve("trainings")));
    assertThat(answer(launcher).said()).isEqualTo("started\n");
    assertThat(archives.resolve("nodes-25.aot")).doesNotExist();

    Files.createFile(archives.resolve("finish"));
    await().until(() -> !Files.exists(archives.resolve("java-25.aot.lock")));
    assertThat(archives.toFile().list())
        .contains("java-25.aot", "nodes-25.aot", "java-25.aot.tried");
    assertThat(archives.resolve("trainings")).hasContent("run");
  }

  @Test
  void archivesCanBeTurnedOff() throws Exception {
    pretendToBeJava("25", "echo started");
    Path zip = unpacked();
    ProcessBuilder launcher = launcherOf(zip);
    launcher.environment().put("LAB_ARCHIVES", "never");
    assertThat(answer(launcher)).isEqualTo(new Answer(0, "started\n"));
    launcher.environment().put("LAB_ARCHIVES", "no");
    assertThat(answer(launcher))
        .isEqualTo(new Answer(2, "lab: LAB_ARCHIVES must be later, now or never.\n"));
    assertThat(zip.resolve("archives")).isEmptyDirectory();
  }

  @Test
  void noArchiveIsMadeOrUsedBesideAnOptionThatJavaRefusesWithIt() throws Exception {
    pretendToBeJava(
        "25",
        "case $* in *--train) cd "
            + scratch
            + "/unpacked/archives && touch java-25.aot.new nodes-25.aot.new ;; esac; echo $*");
    Path zip = unpacked();
    ProcessBuilder launcher = launcherOf(zip);
    launcher.environment().put("JAVA_TOOL_OPTIONS", "-Xshare:off");
    assertThat(answer(launcher).said()).contains("sandstore.shell.Main").doesNotContain(".aot");
    assertThat(zip.resolve("archives")).isEmptyDirectory();

    launcher.environment().remove("JAVA_TOOL_OPTIONS");
    assertThat(answer(launcher).said()).contains("java-25.aot", "nodes-25.aot");

    for (String option : List.of("-Xshare:auto", "-XX:SharedArchiveFile=own.jsa")) {
      launcher.environment().put("_JAVA_OPTIONS", "-Da=b " + option);
      assertThat(answer(launcher).said()).contains("sandstore.shell.Main").doesNotContain(".aot");
    }
  }

  @Test
  void rebuildsWhenASourceOfAnyModuleChanged() throws Exception {
    pretendToBeJava("25", "echo started");
    pretendToBe("mvn", "echo built >&2; exit 1");
    Path checkout = scratch.resolve("checkout");
    List<Path> sources = copyModules(checkout);
    assertThat(sources).hasSizeGreaterThan(10);
    Path home = Files.createDirectories(checkout.resolve("lab-shell/target/lab"));
    Path build = Files.createDirectories(home.resolve("builds/first"));
    Files.writeString(build.resolve("lab.jar"), "");
    Files.writeString(
        build.resolve("java-25.aot.tried"), build.toRealPath().resolve("lab.jar") + "\n");
    Files.writeString(home.resolve("current"), "first\n");
    Files.setLastModifiedTime(home.resolve("current"), FileTime.from(BUILT));

    assertThat(launchCopy(checkout)).isEqualTo("started\n");
    for (Path source : sources) {
      Files.setLastModifiedTime(source, FileTime.from(BUILT.plusSeconds(1)));
      assertThat(launchCopy(checkout)).as("%s is newer", source).contains("built");
      Files.setLastModifiedTime(source, FileTime.from(BUILT.minusSeconds(1)));
    }
    Path test = Files.createDirectories(checkout.resolve("cluster/store/node/src/test"));
    Files.writeString(test.resolve("NewTest.java"), "");
    assertThat(launchCopy(checkout)).isEqualTo("started\n");
  }

  @Test
  void onlyAnEditOfJavaCodeIsBuiltWithoutMaven() throws Exception {
    pretendToBeJava(
        "25",
        """
        for last; do :; done
        case $* in
          *IncrementalBuild*) cat "$last" >>../calls; [ ! -e ../decline ] && : >"${last%/*}/lab.jar" ;;
          *OneJar*) : >"$last" ;;
        esac\
        """);
    pretendToBe("jar", "mkdir META-INF; : >META-INF/MANIFEST.MF");
    pretendToBe("mvn", "echo maven >>../calls");
    Path checkout = scratch.resolve("checkout");
    copyModules(checkout);
    String name = "cluster/store/node/src/main/java/Edited.java";
    Path edited = checkout.resolve(name);
    Files.createDirectories(edited.getParent());
    Files.createFile(edited);
    assertThat(toolsAfterSaving(edited, checkout)).containsExactly("maven");

    Files.createFile(edited.resolveSibling("Edited.java~"));
    assertThat(toolsAfterSaving(edited, checkout)).containsExactly("./" + name);
    assertThat(toolsAfterSaving(checkout.resolve("pom.xml"), checkout)).containsExactly("maven");
    Path added = Files.createFile(edited.resolveSibling("Added.java"));
    assertThat(toolsAfterSaving(added, checkout)).containsExactly("maven");
    Files.delete(added);
    assertThat(toolsAfterSaving(edited, checkout)).containsExactly("maven");
    assertThat(toolsAfterTouching(edited, checkout)).isEmpty();
    Files.writeString(edited, "an older copy, moved back with its time");
    assertThat(toolsAfterTouching(edited.getParent(), checkout)).containsExactly("./" + name);
    Files.createFile(scratch.resolve("decline"));
    assertThat(toolsAfterSaving(edited, checkout)).containsExactly("./" + name, "maven");
  }

  private List<String> toolsAfterSaving(Path file, Path checkout) throws Exception {
    return toolsAfterTouching(Files.writeString(file, Files.readString(file) + "more"), checkout);
  }

  /** Makes one file newer than the build, starts the lab, and returns what the mocks have noted. */
  private List<String> toolsAfterTouching(Path file, Path checkout) throws Exception {
    try (Stream<Path> all = Files.walk(checkout)) {
      for (Path path : all.toList()) {
        Files.setLastModifiedTime(path, FileTime.from(BUILT));
      }
    }
    Files.setLastModifiedTime(file, FileTime.from(BUILT.plusSeconds(1)));
    Path calls = Files.writeString(scratch.resolve("calls"), "");
    launchCopy(checkout);
    return Files.readAllLines(calls);
  }

  @Test
  void aRebuildKeepsTheLastBuildAndEveryBuildInUse() throws Exception {
    pretendToBeJava("25", "exit 0");
    pretendToBe("jar", "mkdir META-INF; : >META-INF/MANIFEST.MF");
    pretendToBe(
        "mvn",
        "for m in lab-shell cluster/store/node; do mkdir -p $m/target/launch; : >$m/target/launch/sandstore-${m##*[-/]}.jar; done");
    if (Files.exists(Path.of("/proc/self"))) {
      pretendToBe("ps", "exit 1"); // as that of BusyBox does for our options
    }
    Path checkout = scratch.resolve("checkout");
    copyModules(checkout);
    Path builds = checkout.resolve("lab-shell/target/lab/builds");
    for (String name : List.of("unused", "used", "last")) {
      Files.createDirectories(builds.resolve(name));
    }
    Files.writeString(builds.resolveSibling("current"), "last\n");

    Process lab = new ProcessBuilder("sh", "-c", "read -r line", builds + "/used/lab.jar").start();
    try {
      launchCopy(checkout);
    } finally {
      lab.destroy();
    }

    String current = Files.readString(builds.resolveSibling("current")).strip();
    assertThat(builds.toFile().list()).containsExactlyInAnyOrder("used", "last", current);
  }

  /**
   * Copies the launcher, and from each module its {@code pom.xml} and one source.
   *
   * @return what was copied from modules, all older than the build
   */
  private static List<Path> copyModules(Path checkout) throws IOException {
    Path root = Path.of("../../..").toRealPath();
    List<Path> copied = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root, 4)) {
      for (Path pom : files.filter(file -> file.endsWith("pom.xml")).toList()) {
        copied.add(copy(pom, root, checkout));
        Path main = pom.resolveSibling("src/main");
        if (Files.isDirectory(main)) {
          try (Stream<Path> sources = Files.walk(main)) {
            copied.add(
                copy(sources.filter(Files::isRegularFile).findAny().orElseThrow(), root, checkout));
          }
        }
      }
    }
    Files.copy(root.resolve("lab-shell/lab"), checkout.resolve("lab-shell/lab"), COPY_ATTRIBUTES);
    Files.copy(root.resolve("lab-shell/build.sh"), checkout.resolve("lab-shell/build.sh"));
    try (Stream<Path> all = Files.walk(checkout)) {
      for (Path path : all.toList()) {
        Files.setLastModifiedTime(path, FileTime.from(BUILT.minusSeconds(1)));
      }
    }
    return copied;
  }

  private static Path copy(Path file, Path from, Path to) throws IOException {
    Path copy = to.resolve(from.relativize(file));
    Files.createDirectories(copy.getParent());
    return Files.writeString(copy, "");
  }

  private String launchCopy(Path checkout) throws IOException, InterruptedException {
    return answer(launcherOf(checkout)).said();
  }

  private ProcessBuilder launcherOf(Path checkout) {
    ProcessBuilder builder =
        new ProcessBuilder(checkout.resolve("lab-shell/lab").toString(), "status");
    builder.environment().put("JAVA_HOME", scratch.toString());
    builder.environment().put("LAB_ARCHIVES", "now");
    builder.environment().merge("PATH", scratch.resolve("bin") + ":", (path, bin) -> bin + path);
    return builder;
  }

  private void pretendToBeJava(String version, String script) throws IOException {
    pretendToBe("java", script);
    Files.writeString(scratch.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
  }

  private void pretendToBe(String program, String script) throws IOException {
    Path file = Files.createDirectories(scratch.resolve("bin")).resolve(program);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static Answer launch(Path javaHome) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("../../lab", "status");
    builder.environment().put("JAVA_HOME", javaHome.toString());
    return answer(builder);
  }

  private static Answer answer(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor(60, SECONDS)).isTrue();
    return new Answer(process.exitValue(), said);
  }

  private record Answer(int status, String said) {}
}
