// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.consent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import sandstore.lab.process.LabHome;
import sandstore.wire.standalone.ClusterFile;

/**
 * What a home remembers about programs: which files are the user's own work, and which versions of
 * other programs she has accepted. It also remembers which symbolic links the lab may follow.
 *
 * <ul>
 *   <li>Each fact is an empty file, whose name is a hash. So {@code lab deploy} can add one while a
 *       lab holds the home.
 *   <li>The hash includes the inode and the change time of the file {@code anchor}. The system sets
 *       both, and no copy or archive can restore them. So a home that was handed over brings no
 *       consent along, and a renamed one keeps it.
 *   <li>A fact that cannot be read does not exist, and the lab asks again.
 * </ul>
 */
public record ConsentStore(Path home) {
  private static final String ANCHOR = "anchor";
  private static final String OWN = "own";
  private static final String ACCEPTED = "accepted";
  private static final String LINK = "link";
  private static final String SEARCHED = "searched";

  /** Whether the program is the user's own, or she has accepted this version. */
  public boolean allows(NamedProgram program) {
    return has(OWN, program.origin()) || has(ACCEPTED, program.origin(), program.content());
  }

  /** Whether the user has made or started this file herself. */
  public boolean isOwn(Path file) {
    try {
      return has(OWN, NamedProgram.originOf(file));
    } catch (IOException noFolder) {
      return false;
    }
  }

  /** Records the user's consent to this version of a program. */
  public void accept(NamedProgram program) throws IOException {
    add(ACCEPTED, program.origin(), program.content());
  }

  /** Records a file as the user's own work, with all its later versions. */
  public void addOwn(Path file) throws IOException {
    add(OWN, NamedProgram.originOf(file));
  }

  /** The same for a cluster file that the user has deployed. */
  public void addOwn(ClusterFile file) throws IOException {
    add(OWN, NamedProgram.originOf(file));
  }

  /** Whether the user has accepted the link at this path of the home, with this target. */
  public boolean allowsLink(Path link, Path target) {
    return has(LINK, link.toString(), target.toString());
  }

  public void acceptLink(Path link, Path target) throws IOException {
    add(LINK, link.toString(), target.toString());
  }

  /** Whether a search has found only accepted links in this folder of the home. */
  public boolean wasSearched(Path folder) {
    return has(SEARCHED, folder.toString());
  }

  public void addSearched(Path folder) throws IOException {
    add(SEARCHED, folder.toString());
  }

  /** The cluster file without the shell lines that may not run. */
  public ClusterFile allowedPart(ClusterFile file) throws IOException {
    String origin = NamedProgram.originOf(file);
    List<ClusterFile.Entry> nodes = new ArrayList<>();
    for (ClusterFile.Entry node : file.nodes()) {
      nodes.add(
          new ClusterFile.Entry(
              node.address(),
              node.zone(),
              ifAllowed(origin, node.command()),
              ifAllowed(origin, node.forward())));
    }
    return file.withNodes(nodes);
  }

  private String ifAllowed(String origin, String line) {
    return allows(new NamedProgram(line, origin, line)) ? line : "";
  }

  private Path folder() {
    return LabHome.privateFile(home, "consent");
  }

  private boolean has(String... fact) {
    try {
      return Files.exists(fileOf(fact), NOFOLLOW_LINKS);
    } catch (IOException noAnchor) {
      return false;
    }
  }

  private void add(String... fact) throws IOException {
    LabHome.makeFolder(home);
    LabHome.makeFolder(folder().resolveSibling(""));
    LabHome.makeFolder(folder());
    createIfMissing(folder().resolve(ANCHOR));
    createIfMissing(fileOf(fact));
  }

  private static void createIfMissing(Path file) throws IOException {
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException known) {
      // It has no content to update.
    }
  }

  private Path fileOf(String... fact) throws IOException {
    var anchor = Files.readAttributes(folder().resolve(ANCHOR), "unix:ino,ctime", NOFOLLOW_LINKS);
    Hasher hash =
        Hashing.sha256()
            .newHasher()
            .putString(System.getProperty("user.name") + new TreeMap<>(anchor), UTF_8);
    for (String word : fact) {
      hash.putInt(word.length()).putString(word, UTF_8);
    }
    return folder().resolve(hash.hash().toString());
  }
}
