// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.hash.HashCode;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import sandstore.lab.written.WrittenFiles;
import sandstore.wire.file.HomeFile;

/**
 * Gives a home of version 1.3 or older its records, once. Those versions kept none, so a file is
 * adopted if all of it has the form in which they wrote it. Any other file counts as edited: it is
 * still read, but not replaced. A folder that was no home before adopts nothing.
 */
public record ReleasedHome(Path root) {
  /** The purpose of the reports of {@code assignment grade} that version 1.3 has recorded. */
  public static final String GRADES = "assignment grade of version 1.3";

  private static final String HAS_RECORDS = "the home has records";
  private static final String DATE = "#\\w{3} \\w{3} \\d\\d [\\d:]{8} \\S+ \\d{4}\n";
  private static final String LOG = "|[-0-9T:. ]+ (TRACE|DEBUG|INFO|WARN|ERROR) +\\[(?s:.*)";
  private static final int MAX_BYTES = 64 << 20;

  private static final Map<String, String> FORMS =
      Map.of(
          "addresses",
          "#where the nodes of this lab listen now\n" + DATE + "(\\w+=.*\n)++",
          LabHome.CLUSTER_FILE,
          "#the cluster whose data is in the folders beside\n" + DATE + "([\\w.-]+=.*\n)++",
          "drill.txt",
          "([a-z-]+ \\d+ of \\d+\n)++",
          "lab.log",
          LOG,
          "lessons.txt",
          "# How far you are in the lessons\\. Remove a line to forget it\\.\n([a-z]+ [^\n]+\n)*+",
          "plain-lessons",
          "",
          "practice.txt",
          "((ack|read|retry|fencing|no-[a-z-]+|(raft|review|part)/\\S+)\n)++",
          "serve.properties",
          "port=\\d+\n(s3\\.\\w+\\.(id|secret)=[\\w-]+\n){6}(token\\.[a-z-]+=[\\w-]+\n)++");

  /** Whether a lab has used this folder, so that a process id in its lock file is a lab's. */
  boolean wasUsed() throws IOException {
    return Files.isDirectory(root.resolve(HomeFile.PRIVATE_FOLDER))
        || hasToken()
        || hasForm("lab.log", LOG);
  }

  /**
   * @param wasLocked whether the lock file had the process id of an earlier lab
   */
  void upgrade(boolean wasLocked) throws IOException {
    OwnFiles own = new OwnFiles(root);
    if (own.hasClaimed(HAS_RECORDS)) {
      return;
    }
    boolean hasCluster = Files.exists(root.resolve(LabHome.CLUSTER_FILE));
    if (wasLocked || (hasCluster && hasToken())) {
      for (var form : FORMS.entrySet()) {
        String name = form.getKey();
        if (!Files.exists(LabHome.privateFile(root, name)) && hasForm(name, form.getValue())) {
          own.adopt(name);
        }
      }
      if (hasCluster) {
        NodeFolders.adoptAll(own);
      }
      adoptGrades();
    }
    own.claim(HAS_RECORDS);
  }

  private void adoptGrades() throws IOException {
    Path marks = LabHome.privateFile(root, "reports");
    for (Path mark : Files.isDirectory(marks) ? MoreFiles.listFiles(marks) : List.<Path>of()) {
      String hash = String.valueOf(mark.getFileName());
      if (hash.matches("[0-9a-f]{64}")) {
        WrittenFiles.outputsOf(root).add(GRADES, HashCode.fromString(hash));
      }
    }
  }

  private boolean hasToken() throws IOException {
    return hasForm("token", "[0-9a-f]{64}\\s*");
  }

  private boolean hasForm(String name, String form) throws IOException {
    Path file = root.resolve(name);
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && Files.isReadable(file)
        && Files.size(file) <= MAX_BYTES
        && Pattern.matches(form, Files.readString(file, ISO_8859_1));
  }
}
