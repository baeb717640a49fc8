// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.TestNodes;
import sandstore.lab.CommandSource;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** How commands read local names. Each test has its own folders, locally and in the store. */
@Tag("slow")
final class LocalFilesTest {
  private static final String COMPOSED = "r\u00e9sum\u00e9";
  private static final String DECOMPOSED = "re\u0301sume\u0301";

  @TempDir private static Path home;
  private static Lab lab;

  @TempDir private Path folder;
  private CommandSource source;
  private final List<String> printed = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() {
    lab = new LocalLab(TestNodes.withoutElections(home));
    assertThat(lab.run("up basic", reply -> {})).isEqualTo(CommandResult.OK);
  }

  @AfterAll
  static void stop() {
    lab.close();
  }

  @BeforeEach
  void enterOwnFolder() {
    use(folder, Access.FULL);
    run(0, "mkdir " + folder.getFileName() + "; cd " + folder.getFileName());
  }

  private void use(Path workingFolder, Access access) {
    source =
        new CommandSource(
            workingFolder,
            access,
            reply -> {
              if (reply instanceof Reply.Result result) {
                printed.addAll(result.text());
              }
            });
  }

  private String run(int status, String line) {
    printed.clear();
    CommandResult result = lab.runFrom(source, line);
    assertThat(result.status()).as("%s: %s %s", line, result, printed).isEqualTo(status);
    return Style.strip(String.join("\n", printed) + "\n" + result.message()).strip();
  }

  /** Each file has its name as its content. */
  private void make(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), name);
    }
  }

  /** The files below the current folder of the store. */
  private List<String> stored() throws IOException {
    Path copy = Files.createTempDirectory(home, "copy");
    run(0, "get -r -T . '" + copy + "'");
    try (Stream<Path> all = Files.walk(copy)) {
      return all.filter(Files::isRegularFile).map(f -> copy.relativize(f).toString()).toList();
    }
  }

  private static String completion(String summary) {
    assertThat(summary).contains("complete the copy: ");
    return summary.replaceFirst("(?s).*complete the copy: ([^\n]*).*", "$1");
  }

  @Test
  void aCaretLeavesFilesOut() throws IOException {
    make("secret.txt", "notes.txt", ".hidden.txt");
    run(0, "put [^s]*.txt .");
    assertThat(stored()).containsExactly("notes.txt");
  }

  @Test
  void aPatternWorksInEachPosition() throws IOException {
    make("a.txt", "b1.md", "c2.md", "one/x.log", "two/y.log", "out/keep");
    run(0, "put a.txt b?.md; put a.txt [c]*; put */?.log; append t*/y.* ./; get a.txt ou?/");
    assertThat(stored()).containsExactlyInAnyOrder("a.txt", "b1.md", "c2.md", "x.log", "y.log");
    assertThat(folder.resolve("out/a.txt")).hasContent("a.txt");
    assertThat(run(0, "cat y.log")).isEqualTo("two/y.logtwo/y.log");
    assertThat(run(2, "append *.md all")).contains("*.md matches 2 local files");
    assertThat(run(2, "put a.txt *.none")).contains("no local file matches *.none");
    assertThat(run(2, "put a.txt /b*")).contains("patterns match only local files");
  }

  @Test
  void onlyQuotesMakeAWildcardPlain() throws IOException {
    make("x[1]", "x1", "d/*", "d/other", "~/own");
    run(0, "put 'x[1]' quoted; put x[1] bare; put d/*; put -r '~'; put x1 'what*'");
    assertThat(run(0, "cat quoted; cat bare")).isEqualTo("x[1]\nx1");
    assertThat(stored())
        .containsExactlyInAnyOrder("quoted", "bare", "*", "other", "~/own", "what*");
    assertThat(run(2, "put -r ''")).contains("a local name is empty");
    assertThat(run(2, "put 'x*'")).contains("there is no file");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void namesThatAreEqualInTheStoreAreReported() throws IOException {
    make("d/e/" + COMPOSED, "d/e/" + DECOMPOSED, "d/" + COMPOSED + "/a", "d/" + DECOMPOSED + "/b");
    assertThat(run(2, "put d/e/*")).contains("would both be");
    assertThat(stored()).isEmpty();
    assertThat(run(1, "put -r d")).contains("2 of 4 files", "only in its Unicode form");
    assertThat(stored()).containsExactlyInAnyOrder("d/e/" + COMPOSED, "d/" + COMPOSED + "/b");
    assertThat(run(0, "why d/e/" + DECOMPOSED)).contains("/d/e/" + COMPOSED);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aNameThatIsNotTextIsReported() throws IOException {
    assumeTrue("UTF-8".equals(System.getProperty("native.encoding")));
    make("d/a.txt");
    Files.writeString(Path.of(URI.create(folder.toUri() + "d/gr%FCn.txt")), "latin");
    Path odd = Files.createDirectory(Path.of(URI.create(folder.toUri() + "d/%E8")));
    Files.writeString(odd.resolve("inner"), "inner");
    assertThat(run(1, "put d/*.txt")).contains("1 of 2 files", "is not valid text");
    assertThat(run(1, "put -r d")).contains("1 of 3 files").doesNotContain("there is no file");
    run(0, "put d/gr?n.txt named; put d/*/inner");
    assertThat(stored()).containsExactlyInAnyOrder("a.txt", "d/a.txt", "named", "inner");
  }

  @Test
  void anUnreadableFolderIsReported() throws IOException {
    make("d/open/x", "d/closed/x");
    Path closed = folder.resolve("d/closed");
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rw-------"));
    try {
      assumeFalse(Files.exists(closed.resolve("x")), "root reads each folder");
      assertThat(run(2, "put d/*/x")).contains("cannot search the local folder");
      assertThat(run(1, "put -r d")).contains("1 of 2 files", "not allowed to use");
    } finally {
      Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void dotsAfterALinkNameTheParentOfItsTarget() throws IOException {
    make("releases/v2/x", "releases/notes", "notes", "copy");
    Files.createSymbolicLink(folder.resolve("current"), Path.of("releases/v2"));
    run(0, "put current/../notes a; put cur*/../no* b; get a current/../copy");
    assertThat(run(0, "cat a; cat b")).isEqualTo("releases/notes\nreleases/notes");
    assertThat(folder.resolve("releases/copy")).hasContent("releases/notes");
    assertThat(run(2, "get a missing/../copy")).contains("there is no local folder");
    assertThat(folder.resolve("copy")).hasContent("copy");
  }

  @ParameterizedTest
  @EnumSource(names = {"CONFINED", "REMOTE"})
  void aConfinedCallerStaysInItsFolder(Access access) throws IOException {
    make("own/file", "outside/file");
    Files.createSymbolicLink(folder.resolve("own/link"), folder.resolve("outside"));
    Files.createSymbolicLink(folder.resolve("own/f"), folder.resolve("outside/file"));
    Files.createSymbolicLink(folder.resolve("own/broken"), folder.resolve("outside/new"));
    use(folder.resolve("own"), access);
    run(0, "put ./file /f");
    for (String line :
        List.of(
            "put ../outside/file /g",
            "put link/file /g",
            "put link/../outside/file /g",
            "put l*/* /",
            "get /f link/new",
            "get /f broken",
            "get /f",
            "sample 1KiB link/new")) {
      assertThat(run(2, line)).contains("outside of its own folder");
    }
    assertThat(folder.resolve("outside").toFile().list()).containsExactly("file");
    assertThat(folder.resolve("outside/file")).hasContent("outside/file");
  }

  @Test
  void theSummaryGivesTheCommandThatCompletesAPut() throws IOException {
    make("it's [1]/a");
    Path link = Files.createSymbolicLink(folder.resolve("it's [1]/b"), Path.of("a"));
    String line = completion(run(1, "put -r \"it's [1]\" 'x; y' --timeout 50s"));
    Files.delete(link);
    make("it's [1]/b");
    assertThat(line).contains("--timeout 50s");
    assertThat(run(0, "cd /; " + line + "; cd -")).doesNotContain("complete the copy");
    assertThat(stored()).containsExactlyInAnyOrder("x; y/a", "x; y/b");
  }

  @Test
  void theCommandThatCompletesAPutIncludesTheFolders() throws IOException {
    make("-a/inner", "-b/inner");
    String summary = run(1, "put -- -*");
    assertThat(summary).doesNotContain("all others");
    run(0, completion(summary));
    assertThat(stored()).containsExactlyInAnyOrder("-a/inner", "-b/inner");
  }

  @Test
  void theSummaryGivesTheCommandThatCompletesAGet() throws IOException {
    make("my copy/d/a/in the way");
    run(0, "mkdir d; put --text 1 d/a; put --text 2 d/b");
    String line = completion(run(1, "get -r d 'my copy'"));
    Files.move(folder.resolve("my copy/d/a"), folder.resolve("moved"));
    run(0, "cd /; " + line);
    assertThat(folder.resolve("my copy/d").toFile().list()).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void aRangeReplacesItsOriginalOnlyByForce() throws IOException {
    make("data.txt", "d/data.txt", "tiny");
    run(0, "put data.txt");
    for (String local : List.of("", "data.txt", "d", "d/", "tiny")) {
      assertThat(run(2, "get data.txt " + local + " --range 0-3")).contains("was not changed");
    }
    assertThat(List.of("data.txt", "d/data.txt", "tiny"))
        .allSatisfy(name -> assertThat(folder.resolve(name)).hasContent(name));
    run(0, "get data.txt --range 0-99");
    run(2, "get data.txt --range 0-3");
    run(0, "get data.txt --range 0-3 --force; get data.txt tiny");
    assertThat(folder.resolve("data.txt")).hasContent("data");
    assertThat(folder.resolve("tiny")).hasContent("data.txt");
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("data.txt", "d", "tiny");
  }

  @Test
  void aRangeReplacesAnEarlierRangeUntilTheUserChangesIt() throws IOException {
    make("same");
    run(0, "put --text same-and-more f; get f same --range 0-3");
    run(0, "get f part --range 0-7; get f part --range -4");
    assertThat(folder.resolve("part")).hasContent("more");
    make("part");
    run(2, "get f part --range -4");
    assertThat(folder.resolve("part")).hasContent("part");
  }
}
