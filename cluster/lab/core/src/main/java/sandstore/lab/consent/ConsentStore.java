// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.consent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.process.HomeFacts;
import sandstore.wire.standalone.ClusterFile;

/**
 * What a home remembers about programs: which files are the user's own work, and which versions of
 * other programs she has accepted. These are {@link HomeFacts}.
 */
public record ConsentStore(Path home) {
  private static final String OWN = "own";
  private static final String ACCEPTED = "accepted";

  /** Whether the program is the user's own, or she has accepted this version. */
  public boolean allows(NamedProgram program) {
    return new HomeFacts(home).has(OWN, program.origin())
        || new HomeFacts(home).has(ACCEPTED, program.origin(), program.content());
  }

  /** Whether the user has made or started this file herself. */
  public boolean isOwn(Path file) {
    try {
      return new HomeFacts(home).has(OWN, NamedProgram.originOf(file));
    } catch (IOException noFolder) {
      return false;
    }
  }

  /** Records the user's consent to this version of a program. */
  public void accept(NamedProgram program) throws IOException {
    new HomeFacts(home).add(ACCEPTED, program.origin(), program.content());
  }

  /** Records a file as the user's own work, with all its later versions. */
  public void addOwn(Path file) throws IOException {
    new HomeFacts(home).add(OWN, NamedProgram.originOf(file));
  }

  /** The same for a cluster file that the user has deployed. */
  public void addOwn(ClusterFile file) throws IOException {
    new HomeFacts(home).add(OWN, NamedProgram.originOf(file));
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
}
