package sandstore.lab.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.Token;
import sandstore.wire.error.FileErrors;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.file.HomeFile;
import sandstore.wire.file.HomeIdentity;
import sandstore.wire.settings.AddressFile;
import sandstore.wire.settings.NodeSettings;

/**
 * The folder with all files of one lab. The lab holds an exclusive lock on it while it is open.
 *
 * <p>The folder can also hold files of the user, under any name. So the lab deletes and replaces
 * only what is in its private folder, its {@link OwnFiles}, and the {@link NodeFolders} that it has
 * made.
 *
 * <pre>
 * lab.lock            held by the lab; its text is the holder's process id
 * token               the secret of this home, readable by its owner only
 * cluster.properties  what cluster the folders of the nodes belong to
 * addresses           where the running nodes listen, for client programs
 * serve.properties    the port and the keys of serve, readable by its owner only
 * remote/             the local files of lines that came over the network
 * lab.log             the lab's own log
 * hosts/              the cluster file and the keys of up --on; reset keeps them
 * .sandstore/         the private folder:
 *   attach-port       the port for lab attach, readable by its owner only
 *   cluster.clock     the clock that the lab shares with the running nodes
 *   pids              processes that were started and have not been seen to end
 *   history           the typed lines
 *   own/, written/    the records of the lab's files in the home, and of its outputs
 *   consent/          the programs and links that the user has made or accepted
 *   typed-texts       hashes of the texts that a recording may show
 *   attached.log      the log of the terminal that attached last
 *   trials/           the homes of temporary clusters, as for a lesson
 * </pre>
 */
public final class LabHome implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LabHome.class);
  private static final String LOCK = HomeIdentity.LOCK_FILE;
  private static final String ATTACH_FILE = "attach-port";
  private static final String HISTORY = "history";
  private static final String TOKEN = "token";
  private static final int MAX_PID_BYTES = 19;

  static final String CLUSTER_FILE = "cluster.properties";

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
   * @throws UsageException if it has {@link HomeLinks} that the user has not accepted
   */
  public static LabHome open(Path folder) throws IOException, HomeInUseException {
    Path root = LocalPaths.withoutDots(folder);
    makeFolder(root);
    HomeLinks.requireAccepted(root);
    Path lockFile = root.resolve(LOCK);
    FileChannel channel = FileChannel.open(lockFile, CREATE, READ, WRITE);
    try {
      boolean locked = tryLock(channel) != null;
      String holder = holderIn(channel, lockFile);
      if (!locked) {
        throw new HomeInUseException(root, holder);
      }
      ReleasedHome released = new ReleasedHome(root);
      if (!holder.isEmpty() && !released.wasUsed()) {
        throw notOwn(lockFile);
      }
      makePrivateFolder(root);
      released.upgrade(!holder.isEmpty());
      // These ports belong to a killed lab, or to the lab whose home was copied.
      Files.deleteIfExists(privateFile(root, ATTACH_FILE));
      new OwnFiles(root).delete(AddressFile.FILE);
    } catch (IOException | HomeInUseException | RuntimeException e) {
      channel.close();
      throw e;
    }
    channel.truncate(0);
    channel.write(
        StandardCharsets.US_ASCII.encode(Long.toString(ProcessHandle.current().pid())), 0);
    LabHome home = new LabHome(root, channel);
    home.removeTrials();
    return home;
  }

  /** Reads through the channel, because closing another one would release the lock. */
  private static String holderIn(FileChannel channel, Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_PID_BYTES + 1);
    channel.read(bytes, 0);
    String text = StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
    if (!text.matches("[0-9\\x00]*\\s?")) { // a power failure can leave zeros
      throw notOwn(file);
    }
    return text.strip();
  }

  /** The refusal to use a name that a file of the user has. */
  static UsageException notOwn(Path file) {
    return new UsageException(
        "the lab needs the name " + file + ", but did not make that file; nothing was changed",
        "move it away, or choose another home: lab --home DIR");
  }

  /** A home without this folder has its typed lines beside the token. They are copied. */
  private static void makePrivateFolder(Path root) throws IOException {
    makeFolder(root.resolve(HomeFile.PRIVATE_FOLDER));
    Path earlier = root.resolve(HISTORY);
    if (!Files.exists(historyFile(root))
        && Files.isRegularFile(earlier)
        && Files.exists(root.resolve(TOKEN))) {
      Files.copy(earlier, historyFile(root));
    }
  }

  /** A file or folder in the private folder of a home. */
  public static Path privateFile(Path home, String name) {
    return home.resolve(HomeFile.PRIVATE_FOLDER).resolve(name);
  }

  /** The file with the typed lines. */
  public static Path historyFile(Path home) {
    return privateFile(home, HISTORY);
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

  /** The parent of the homes of temporary clusters. It may not exist. */
  public static Path trials(Path home) {
    return privateFile(home, "trials");
  }

  /** Throws {@link UsageException} unless the home {@link #isInPlace}. */
  public Path clusterFile() {
    requireInPlace();
    return root.resolve(CLUSTER_FILE);
  }

  /** The data of the cluster. */
  public NodeFolders nodes() {
    return new NodeFolders(this);
  }

  public Path tokenFile() {
    return root.resolve(TOKEN);
  }

  public Path clockFile() {
    return root.resolve(NodeSettings.CLOCK_FILE);
  }

  Path pidFile() {
    return privateFile(root, "pids");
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
      throw new IOException(file + " is not a token of the lab; move it away", e);
    }
  }

  /** Publishes the loopback port for {@code lab attach}, until {@link #close}. */
  public synchronized void setAttachPort(int port) throws IOException {
    if (!lock.isOpen()) {
      throw new IOException(root + " is not held any more");
    }
    replaceSecret(privateFile(root, ATTACH_FILE), Integer.toString(port));
  }

  /** Like {@link #replaceSecret(Path, byte[])}, for one line. */
  public static void replaceSecret(Path file, String line) throws IOException {
    replaceSecret(file, (line + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Like {@link #replace}, and only its owner can read it. */
  public static void replaceSecret(Path file, byte[] bytes) throws IOException {
    Path temporary = temporary(file);
    Files.deleteIfExists(temporary);
    Files.createFile(temporary, permissions("rw-------"));
    replace(file, bytes);
  }

  private static Path temporary(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".sandstore-next");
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
      port = Files.readString(privateFile(folder, ATTACH_FILE)).strip();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    if (!port.matches("[0-9]{1,5}")) {
      throw new IOException(privateFile(folder, ATTACH_FILE) + " is damaged");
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

  /** Removes a folder and all in it; does nothing if there is none. Follows no link. */
  public static void removeTree(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /**
   * Releases the lock. The lock file stays: without it, two labs could lock two different files.
   */
  @Override
  public synchronized void close() throws IOException {
    if (lock.isOpen() && isInPlace()) { // otherwise the file may belong to another lab
      Files.deleteIfExists(privateFile(root, ATTACH_FILE));
    }
    lock.close();
  }
}
