// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.NodeId;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.file.KeptChunks;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.standalone.ClusterFile;

/**
 * The data of a cluster in its home. The lab records each node for which it has found the names
 * free. It neither uses nor deletes the entries of another node. Most of a node's entries appear
 * later, so each must also have the content of its kind.
 *
 * <pre>
 * nodeN/              one node: node.properties, orders, logs/, and what the node keeps
 * nodeN.born          this node has served in this cluster
 * nodeN.generationG/  the folder of a removed generation of this node
 * nodeN.chunks/       the chunks of a quarantined node, between its wipe and its next start
 * before-recovery/    copies of the metadata that recover has replaced
 * </pre>
 */
public record NodeFolders(LabHome home) {
  private static final String STARTED_SUFFIX = ".born";
  private static final String ARCHIVE_SUFFIX = ".generation";
  private static final Pattern ENTRY =
      Pattern.compile("(node[0-9]+)(|\\.born|\\.chunks|\\.generation[0-9]*(?:-[0-9]+)?)");
  private static final Pattern CHUNK = Pattern.compile("\\p{XDigit}+-[0-9]+-[0-9]+.*");

  /**
   * Whether this node has run in this cluster before. The marker is outside the node's folder, so
   * that an emptied folder does not look new.
   */
  public boolean hasStarted(NodeId node) {
    return isMarker(beside(node, STARTED_SUFFIX));
  }

  public void markStarted(NodeId node) throws IOException {
    own().claim(claimOf(node));
    Files.write(beside(node, STARTED_SUFFIX), new byte[0]);
    DurableFiles.forceName(beside(node, STARTED_SUFFIX));
  }

  /** Claims the names that this node needs. Throws a usage error if a file of the user has one. */
  public void requireUsable(NodeId node) throws IOException {
    for (String suffix : List.of("", STARTED_SUFFIX, KeptChunks.SUFFIX)) {
      Path entry = beside(node, suffix);
      boolean free =
          !Files.exists(entry, LinkOption.NOFOLLOW_LINKS)
              || (suffix.isEmpty() && Files.isDirectory(entry) && list(entry).isEmpty());
      if (!free && !isOwn(node, suffix)) {
        throw LabHome.notOwn(entry);
      }
    }
    own().claim(claimOf(node));
  }

  private OwnFiles own() {
    return new OwnFiles(home.root());
  }

  private static String claimOf(NodeId node) {
    return "the folders of " + node;
  }

  /** A release without records can have added the node, or the user has restored its folder. */
  private boolean isClaimed(NodeId node) throws IOException {
    return own().hasClaimed(claimOf(node)) || (hasStarted(node) && hasSettings(node));
  }

  /** Claims the nodes of a {@link ReleasedHome}. */
  static void adoptAll(OwnFiles own) throws IOException {
    for (Path entry : list(own.folder())) {
      Matcher name = ENTRY.matcher(String.valueOf(entry.getFileName()));
      if (name.matches()) {
        own.claim(claimOf(new NodeId(name.group(1))));
      }
    }
  }

  private boolean isOwn(NodeId node, String suffix) throws IOException {
    Path entry = beside(node, suffix);
    return isClaimed(node)
        && switch (suffix) {
          case "" -> hasStarted(node) || hasSettings(node);
          case STARTED_SUFFIX -> hasStarted(node);
          case KeptChunks.SUFFIX -> Files.isDirectory(entry) && hasOnlyChunks(entry);
          default -> Files.exists(entry.resolve(NodeSettings.RETIRED_FILE));
        };
  }

  /** A copy of another node's folder has that node's settings. */
  private boolean hasSettings(NodeId node) throws IOException {
    Path file = home.settingsFile(node);
    return Files.isRegularFile(file)
        && Files.readAllLines(file, StandardCharsets.ISO_8859_1).contains("node=" + node);
  }

  private static boolean hasOnlyChunks(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      return tree.filter(Files::isRegularFile)
          .allMatch(file -> CHUNK.matcher(String.valueOf(file.getFileName())).matches());
    }
  }

  private static boolean isMarker(Path file) {
    return Files.isRegularFile(file) && file.toFile().length() == 0;
  }

  private Path beside(NodeId node, String suffix) {
    return home.root().resolve(node + suffix);
  }

  /** Marks the folder of a removed node, so that no process starts on it again. */
  public void retire(NodeId node, long generation) throws IOException {
    home.requireInPlace();
    if (!Files.isDirectory(home.folder(node))) {
      Files.deleteIfExists(beside(node, STARTED_SUFFIX));
      return;
    }
    LabHome.replace(
        retiredFile(node), ("generation " + generation + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Whether {@link #retire} has marked the node's folder with this generation. */
  public boolean isRetired(NodeId node, long generation) throws IOException {
    return Files.exists(retiredFile(node))
        && Files.readString(retiredFile(node)).strip().equals("generation " + generation);
  }

  private Path retiredFile(NodeId node) {
    return home.folder(node).resolve(NodeSettings.RETIRED_FILE);
  }

  /** The chunks that the node gets back at its next start. */
  public KeptChunks keptChunks(NodeId node) {
    return new KeptChunks(home.folder(node));
  }

  /**
   * Renames a retired folder to {@code nodeN.generationG}, so that the next generation starts
   * empty.
   */
  public void archive(NodeId node) throws IOException {
    if (Files.exists(retiredFile(node))) {
      String suffix = ARCHIVE_SUFFIX + Files.readString(retiredFile(node)).replaceAll("[^0-9]", "");
      Path archive = beside(node, suffix);
      for (int copy = 2; Files.exists(archive, LinkOption.NOFOLLOW_LINKS); copy++) {
        archive = beside(node, suffix + "-" + copy);
      }
      Files.move(home.folder(node), archive);
      Files.deleteIfExists(beside(node, STARTED_SUFFIX));
      DurableFiles.forceName(home.folder(node));
    }
  }

  /** Removes a node's folder and all in it; does nothing if the lab has made none. */
  public void remove(NodeId node) throws IOException {
    home.requireInPlace();
    // The marker goes last: until then, it shows that a half-removed folder is the lab's.
    if (isOwn(node, "")) {
      markStarted(node);
      LabHome.removeTree(home.folder(node));
      Files.delete(beside(node, STARTED_SUFFIX));
    }
  }

  /** Holds the metadata that forced recoveries have replaced, in folders named 1, 2 and so on. */
  public Path recoveryFolder() {
    return home.root().resolve("before-recovery");
  }

  /** Exists while the user has not confirmed the last forced recovery. */
  public Path unconfirmedRecoveryFile() {
    return recoveryFolder().resolve("unconfirmed");
  }

  /** Removes the record of the cluster, and all of its data. The token and the logs stay. */
  public void removeAll() throws IOException {
    if (Files.exists(home.clusterFile())) {
      own().keepIfEdited(LabHome.CLUSTER_FILE);
      removeRecoveries();
      Files.delete(home.clusterFile());
    }
    for (Path entry : list(home.root())) {
      Matcher name = ENTRY.matcher(String.valueOf(entry.getFileName()));
      NodeId node = new NodeId(name.matches() ? name.group(1) : "");
      if (!node.isNode()) {
        continue;
      }
      String suffix = name.group(2);
      if (suffix.isEmpty() || suffix.equals(STARTED_SUFFIX)) {
        remove(node);
      } else if (isOwn(node, suffix)) {
        LabHome.removeTree(entry);
      }
    }
    for (int number = 1; number <= ClusterFile.MAX_NODES; number++) {
      own().release(claimOf(NodeId.of(number)));
    }
  }

  private void removeRecoveries() throws IOException {
    if (!Files.isDirectory(recoveryFolder())) {
      return;
    }
    for (Path entry : list(recoveryFolder())) {
      if (entry.equals(unconfirmedRecoveryFile()) ? isMarker(entry) : isMetadataCopy(entry)) {
        LabHome.removeTree(entry);
      }
    }
    if (list(recoveryFolder()).isEmpty()) {
      Files.delete(recoveryFolder());
    }
  }

  private static boolean isMetadataCopy(Path entry) throws IOException {
    return String.valueOf(entry.getFileName()).matches("[0-9]+")
        && Files.isDirectory(entry)
        && list(entry).stream()
            .allMatch(copy ->
                Files.isDirectory(copy) && new NodeId(String.valueOf(copy.getFileName())).isNode());
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }
}
