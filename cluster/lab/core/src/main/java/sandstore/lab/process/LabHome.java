package sandstore.lab.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.Token;
import sandstore.wire.error.FileErrors;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.file.HomeIdentity;
import sandstore.wire.file.KeptChunks;
import sandstore.wire.settings.AddressFile;
import sandstore.wire.settings.NodeSettings;

/**
 * The folder with all files of one lab. The lab holds an exclusive lock on it while it is open.
 *
 * <pre>
 * lab.lock            held by the lab; its text is the holder's process id
 * token               the secret of this home, readable by its owner only
 * door                the port for lab attach, readable by its owner only
 * cluster.properties  what cluster the folders below belong to
 * cluster.clock       the clock that the lab shares with the running nodes
 * addresses           where the running nodes listen, for client programs
 * serve.properties    the port and the keys of serve, readable by its owner only
 * remote/             the local files of lines that came over the network
 * pids                processes that were started and have not been seen to end
 * lab.log             the lab's own log
 * attached/lab.log    the log of the terminal that attached last
 * hosts/              the cluster file and the keys of up --on; reset keeps them
 * trials/             clusters on which lessons are being tried, each with a home of its own
 * before-recovery/    copies of the metadata that recover has replaced
 * nodeN.born          this node has served in this cluster
 * nodeN.generationG/  the folder of a removed generation of this node
 * nodeN.chunks/       the chunks of a quarantined node, between its wipe and its next start
 * nodeN/              one node: node.properties, orders, logs/, and what the node keeps
 * </pre>
 */
public final class LabHome implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LabHome.class);
  private static final String LOCK = HomeIdentity.LOCK_FILE;
  private static final String STARTED_SUFFIX = ".born";
  private static final String ARCHIVE_SUFFIX = ".generation";
  private static final String ATTACH_FILE = "door";
  private static final String TOKEN = "token";

  private final Path root;
  private final FileChannel lock;

  private final String identity;

  private LabHome(Path root, FileChannel lock) throws IOException {
    this.identity = HomeIdentity.of(root);
    this.root = root;
    this.lock = lock;
  }

  /**
   * Makes the folder if need be, and takes its lock.
   *
   * @throws HomeInUseException if a lab that runs has it
   */
  public static LabHome open(Path folder) throws IOException, HomeInUseException {
    Path root = folder.toAbsolutePath().normalize();
    makeFolder(root);
    FileChannel channel = FileChannel.open(root.resolve(LOCK), CREATE, READ, WRITE);
    if (tryLock(channel) == null) {
      channel.close();
      throw new HomeInUseException(root, Files.readString(root.resolve(LOCK)).strip());
    }
    // These ports belong to a killed lab, or to the lab whose home was copied.
    Files.deleteIfExists(root.resolve(ATTACH_FILE));
    Files.deleteIfExists(root.resolve(AddressFile.NAME));
    channel.truncate(0);
    channel.write(
        StandardCharsets.US_ASCII.encode(Long.toString(ProcessHandle.current().pid())), 0);
    LabHome home = new LabHome(root, channel);
    home.removeTrials();
    return home;
  }

  /** Removes the trials that a killed lab left. */
  private void removeTrials() {
    try {
      removeTree(trials(root));
    } catch (IOException | UncheckedIOException e) {
      LOG.info("failed to remove old trials; the next lab tries again: {}", e.toString());
    }
  }

  /** Creates the folder, for its owner only. An existing folder keeps its permissions. */
  public static void makeFolder(Path root) throws IOException {
    Path parent = root.getParent();
    if (Files.isDirectory(root) || parent == null) {
      return;
    }
    Files.createDirectories(parent);
    try {
      Files.createDirectory(root, permissions("rwx------"));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(root)) { // else another lab was quicker
        throw e;
      }
    }
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null; // another lab in this very process
    }
  }

  public Path root() {
    return root;
  }

  /** The {@link HomeIdentity} of the folder that this lab has locked. */
  public String identity() {
    return identity;
  }

  /** Whether {@link #root} still names that folder. After a move, another lab may own the path. */
  public boolean isInPlace() {
    try {
      return identity.equals(HomeIdentity.of(root));
    } catch (IOException gone) {
      return false;
    }
  }

  /** Throws {@link UsageException} unless the home {@link #isInPlace}. */
  public void requireInPlace() {
    if (!isInPlace()) {
      throw new UsageException(
          root + " was moved, removed or replaced while this lab ran",
          "move it back, or exit and start the lab again");
    }
  }

  /** The parent of the homes of lesson trials. It may not exist. */
  public static Path trials(Path home) {
    return home.resolve("trials");
  }

  /** Throws {@link UsageException} unless the home {@link #isInPlace}. */
  public Path clusterFile() {
    requireInPlace();
    return root.resolve("cluster.properties");
  }

  /** Holds the metadata that forced recoveries have replaced. */
  public Path recoveryFolder() {
    return root.resolve("before-recovery");
  }

  public Path tokenFile() {
    return root.resolve(TOKEN);
  }

  public Path clockFile() {
    return root.resolve(NodeSettings.CLOCK_FILE);
  }

  Path pidFile() {
    return root.resolve("pids");
  }

  public Path folder(NodeId node) {
    return root.resolve(node.name());
  }

  public Path settingsFile(NodeId node) {
    return folder(node).resolve(NodeSettings.FILE);
  }

  public Path faultConfigFile(NodeId node) {
    return folder(node).resolve(NodeSettings.FAULT_CONFIG_FILE);
  }

  public Path eventsFile(NodeId node) {
    return folder(node).resolve("events.log");
  }

  /** The standard error of the node's process. */
  public Path errorFile(NodeId node) {
    return folder(node).resolve("logs").resolve("process.err");
  }

  /**
   * The token of this home, created at first use. The attach server and {@code up} can ask at the
   * same time.
   */
  public synchronized Token token() throws IOException {
    if (!Files.exists(tokenFile()) || Files.size(tokenFile()) == 0) {
      replaceSecret(tokenFile(), Token.random().hex());
    }
    return token(tokenFile());
  }

  private static Token token(Path file) throws IOException {
    try {
      return new Token(Files.readString(file).strip());
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is damaged; remove it", e);
    }
  }

  /** Publishes the loopback port for {@code lab attach}, until {@link #close}. */
  public synchronized void setAttachPort(int port) throws IOException {
    if (!lock.isOpen()) {
      throw new IOException(root + " is not held any more");
    }
    replaceSecret(root.resolve(ATTACH_FILE), Integer.toString(port));
  }

  /** Like {@link #replace}, and only its owner can read it. */
  public static void replaceSecret(Path file, String line) throws IOException {
    Path temporary = temporary(file);
    Files.deleteIfExists(temporary);
    Files.createFile(temporary, permissions("rw-------"));
    replace(file, (line + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  private static Path temporary(Path file) {
    return file.resolveSibling(file.getFileName() + ".next");
  }

  /** The port and the token that {@code lab attach} needs. */
  public record AttachAddress(int port, Token token) {}

  /**
   * The address of the lab that holds this home; empty if it has not published one.
   *
   * @throws IOException if a file is unreadable or damaged
   */
  public static Optional<AttachAddress> attachAddress(Path folder) throws IOException {
    String port;
    try {
      port = Files.readString(folder.resolve(ATTACH_FILE)).strip();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    if (!port.matches("[0-9]{1,5}")) {
      throw new IOException(folder.resolve(ATTACH_FILE) + " is damaged");
    }
    return Optional.of(new AttachAddress(Integer.parseInt(port), token(folder.resolve(TOKEN))));
  }

  /** The process id of the lab that holds this home, as that wrote it; empty if none does. */
  public static Optional<String> holder(Path folder) throws IOException {
    Path file = folder.resolve(LOCK);
    try (FileChannel channel = FileChannel.open(file, READ);
        FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return free == null ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    } catch (OverlappingFileLockException e) {
      return Optional.of(Files.readString(file).strip()); // this process holds it
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Attributes for a new file with a mode such as {@code rw-------}; none without POSIX. */
  public static FileAttribute<?>[] permissions(String permissions) {
    if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
      return new FileAttribute<?>[0];
    }
    Set<PosixFilePermission> mode = PosixFilePermissions.fromString(permissions);
    return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(mode)};
  }

  /**
   * Whether this node has run in this cluster before. The marker is outside the node's folder, so
   * that an emptied folder does not look new.
   */
  public boolean hasStarted(NodeId node) {
    return Files.exists(startedFile(node));
  }

  public void markStarted(NodeId node) throws IOException {
    Files.write(startedFile(node), new byte[0]);
    DurableFiles.forceName(startedFile(node));
  }

  private Path startedFile(NodeId node) {
    return root.resolve(node + STARTED_SUFFIX);
  }

  /**
   * Replaces a small file atomically: a reader sees the old content or the new one, also after a
   * power failure.
   *
   * @throws IOException naming the file; the old one is still there
   */
  public static void replace(Path file, byte[] bytes) throws IOException {
    replace(file, bytes, true);
  }

  /** Like {@link #replace} without fsync, for a file that matters only while its processes run. */
  public static void replaceTransient(Path file, byte[] bytes) throws IOException {
    replace(file, bytes, false);
  }

  private static void replace(Path file, byte[] bytes, boolean durable) throws IOException {
    Path temporary = temporary(file);
    try {
      Files.write(temporary, bytes);
      if (durable) {
        DurableFiles.rename(temporary, file);
      } else {
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      Files.deleteIfExists(temporary);
      throw FileErrors.at(file, e);
    }
  }

  /** Marks the folder of a removed node, so that no process starts on it again. */
  public void retire(NodeId node, long generation) throws IOException {
    requireInPlace();
    if (!Files.isDirectory(folder(node))) {
      Files.deleteIfExists(startedFile(node));
      return;
    }
    replace(
        folder(node).resolve(NodeSettings.RETIRED_FILE),
        ("generation " + generation + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Whether {@link #retire} has marked the node's folder with this generation. */
  public boolean isRetired(NodeId node, long generation) throws IOException {
    Path retired = folder(node).resolve(NodeSettings.RETIRED_FILE);
    return Files.exists(retired)
        && Files.readString(retired).strip().equals("generation " + generation);
  }

  /** The chunks that the node gets back at its next start. */
  public KeptChunks keptChunks(NodeId node) {
    return new KeptChunks(folder(node));
  }

  /**
   * Renames a retired folder to {@code nodeN.generationG}, so that the next generation starts
   * empty.
   */
  public void archive(NodeId node) throws IOException {
    Path retired = folder(node).resolve(NodeSettings.RETIRED_FILE);
    if (Files.exists(retired)) {
      String generation = Files.readString(retired).strip().replaceAll("[^0-9]", "");
      Path archive = root.resolve(node + ARCHIVE_SUFFIX + generation);
      for (int copy = 2; Files.exists(archive); copy++) {
        archive = root.resolve(node + ARCHIVE_SUFFIX + generation + "-" + copy);
      }
      Files.move(folder(node), archive);
      Files.deleteIfExists(startedFile(node));
      DurableFiles.forceName(folder(node));
    }
  }

  /** Removes a node's folder and all in it; does nothing if there is none. */
  public void remove(NodeId node) throws IOException {
    requireInPlace();
    Files.deleteIfExists(startedFile(node));
    removeTree(folder(node));
  }

  /** Removes every node's folder and the record of the cluster; token and logs stay. */
  public void removeCluster() throws IOException {
    Files.deleteIfExists(clusterFile());
    removeTree(recoveryFolder());
    try (Stream<Path> entries = Files.list(root)) {
      for (Path entry : entries.toList()) {
        String name = entry.getFileName().toString();
        int aside = Math.max(name.indexOf(ARCHIVE_SUFFIX), name.indexOf(KeptChunks.SUFFIX));
        if (aside > 0 && new NodeId(name.substring(0, aside)).isNode()) {
          removeTree(entry);
          continue;
        }
        NodeId node =
            new NodeId(
                name.endsWith(STARTED_SUFFIX)
                    ? name.substring(0, name.length() - STARTED_SUFFIX.length())
                    : name);
        if (node.isNode()) {
          remove(node);
        }
      }
    }
  }

  private static void removeTree(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> tree = Files.walk(folder)) {
        for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }

  /**
   * Releases the lock. The lock file stays: without it, two labs could lock two different files.
   */
  @Override
  public synchronized void close() throws IOException {
    if (lock.isOpen() && isInPlace()) { // otherwise the file may belong to another lab
      Files.deleteIfExists(root.resolve(ATTACH_FILE));
    }
    lock.close();
  }
}
