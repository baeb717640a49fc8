package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which submissions come to a teacher. */
class SubmissionFinderTest {
  private static final byte[] SUBMISSION = "sandstore submission 1\n".getBytes(UTF_8);
  private static final String FOUND = "found";

  @TempDir private Path folder;

  private static byte[] zip(Charset names, Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes, names)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] zip(String... names) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (String name : names) {
      files.put(name, SUBMISSION);
    }
    return zip(UTF_8, files);
  }

  /** Learners, and what became of each. */
  private Map<String, String> search(String... given) throws IOException {
    try (SubmissionFinder finder = new SubmissionFinder()) {
      for (String name : given) {
        finder.search(folder.resolve(name));
      }
      Iterator<HandIn> found = finder.found().iterator();
      Map<String, String> learners = new LinkedHashMap<>();
      for (String name : HandIn.names(finder.found())) {
        HandIn next = found.next();
        learners.put(
            name, next.submission().isPresent() ? FOUND : "not graded: it " + next.problem());
      }
      return learners;
    }
  }

  @Test
  void otherFilesOfLearnersAreListedButNotThoseOfTheTeacher() throws IOException {
    write("in/anna.zip", zip("submission.txt"));
    write("in/ben/work.zip", zip("submission.txt"));
    write("in/ben/report.pdf", new byte[1]);
    write("in/cleo.tar.gz", new byte[1]);
    write("in/dan/raft.py", new byte[1]);
    write("in/roster.csv", new byte[1]);

    assertThat(search("in", "in/anna.zip"))
        .containsOnlyKeys("anna", "ben/work", "cleo.tar.gz", "dan");
  }

  private void write(String name, byte[] bytes) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  @Test
  void noSubmissionIsSkippedOrMergedInSilence() throws IOException {
    write("in/anna.zip", zip("submission.txt"));
    write("in/anna.ZIP", new byte[] {1});
    write("elsewhere/ben.zip", zip("submission.txt"));
    Files.createSymbolicLink(folder.resolve("in/more"), folder.resolve("elsewhere"));

    assertThat(search("in")).containsOnlyKeys("anna", "anna (2)", "more");
    assertThat(search("in/more")).containsOnlyKeys("ben");
    assertThat(search("in/more/../elsewhere/ben.zip")).containsOnlyKeys("ben");
  }

  @Test
  void asTheLabWroteThem() throws IOException {
    write("in/anna.zip", zip("submission.txt"));
    write("in/ben.ZIP", zip("submission.txt"));

    assertThat(search("in/anna.zip")).containsExactly(entry("anna", FOUND));
    assertThat(search("in")).containsExactly(entry("anna", FOUND), entry("ben", FOUND));
  }

  @Test
  void packedAgainOnAMac() throws IOException {
    write(
        "anna.zip",
        zip(
            "Anna Müller/.DS_Store",
            "Anna Müller/submission.txt",
            "__MACOSX/Anna Müller/._submission.txt"));

    assertThat(search("anna.zip")).containsExactly(entry("anna", FOUND));
  }

  @Test
  void packedAgainOnWindows() throws IOException {
    Map<String, byte[]> files = Map.of("Müller\\submission.txt", SUBMISSION);
    write("müller.zip", zip(Charset.forName("IBM437"), files));

    assertThat(search("müller.zip")).containsExactly(entry("müller", FOUND));
  }

  @Test
  void unpackedOnTheWay() throws IOException {
    write("in/anna/submission.txt", SUBMISSION);
    write("in/ben/submission.txt", SUBMISSION);

    assertThat(search("in")).containsExactly(entry("anna", FOUND), entry("ben", FOUND));
  }

  @Test
  void aFolderForEachLearnerWithEqualNames() throws IOException {
    byte[] one = zip("submission.txt");
    write("in/Anna/submission.zip", one);
    write("in/Ben/submission.zip", one);

    assertThat(search("in")).containsExactly(entry("Anna", FOUND), entry("Ben", FOUND));
  }

  @Test
  void oneZipOfALearningPlatform() throws IOException {
    Map<String, byte[]> all = new LinkedHashMap<>();
    all.put("Anna Miller_11_assignsubmission_file_/submission.zip", zip("submission.txt"));
    all.put("Ben Ito_12_assignsubmission_file_/work.zip", zip("work/submission.txt"));
    all.put("Cleo Sy_13_assignsubmission_file_/notes.docx", new byte[9]);
    all.put("Dan Ek_14_assignsubmission_file_/dan.zip", new byte[9]);
    write("class.zip", zip(UTF_8, all));

    assertThat(search("class.zip"))
        .containsOnly(
            entry("Anna Miller", FOUND),
            entry("Ben Ito", FOUND),
            entry("Cleo Sy", "not graded: it is notes.docx, not a submission: submit makes one"),
            entry("Dan Ek", "not graded: it is not a zip file"));
  }

  @Test
  void learnersOfOneNameStayApart() throws IOException {
    byte[] one = zip("submission.txt");
    write("in/Ann Lee_1_assignsubmission_file_/submission.zip", one);
    write("in/Ann Lee_2_assignsubmission_file_/submission.zip", one);

    assertThat(search("in"))
        .containsOnlyKeys("Ann Lee_1_assignsubmission_file_", "Ann Lee_2_assignsubmission_file_");
  }

  @Test
  void somethingElse() throws IOException {
    write("empty.zip", zip("readme.txt"));

    assertThat(search("empty.zip"))
        .containsExactly(entry("empty", "not graded: it is not a submission: submit makes one"));
  }
}
