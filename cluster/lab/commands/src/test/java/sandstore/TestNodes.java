package sandstore;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.process.NodeFlags;
import sandstore.lab.reply.CommandResult;
import sandstore.node.EmbeddedNodeLauncher;
import sandstore.node.NodeMain;
import sandstore.wire.NodeId;
import sandstore.wire.settings.ElectionMode;

/**
 * Starts the nodes of tests: inside this JVM, or as the launcher does, from the boot class path and
 * with an archive of loaded classes.
 *
 * <p>The first test that needs the archive makes it in {@code
 * cluster/store/node/target/test-nodes}. All modules share it. An archive needs jars, so folders of
 * classes become jars first. {@code -Dtest.release=FOLDER} names an unpacked zip that has been
 * started; the nodes then use its jar and its archive.
 */
public final class TestNodes {
  /** What a node does in a test; node1 leads, follows, and ends in order. */
  private static final String REHEARSAL =
      "up raft --nodes 3; transfer node1; put --text a /a; get /a COPY; transfer node2;"
          + " put --text b /a; kill node3; start node3; rm /a; kill node2; kill node3";

  /** The archive requires an application class path, and the launcher's is this missing file. */
  private static final String CLASS_PATH = "/dev/no-such.jar";

  private static final String ARCHIVE = "classes.aot";

  /**
   * Not made while the class is initialized, because the threads of the rehearsal would wait for
   * that.
   */
  private static @Nullable Archive archive;

  /**
   * @param jars the class path of a node
   */
  private record Archive(String jars, Path file) {}

  private TestNodes() {}

  /**
   * The settings of a lab that keeps its cluster in {@code folder/home} and works in {@code
   * folder}. Its nodes run inside this JVM, unless the test has {@link OnProcesses}, or the system
   * property {@code test.nodes} is {@code processes}.
   */
  public static LabSettings settings(Path folder) {
    return usesProcesses()
        ? settings(archive().jars(), archive().file().toString(), List.of(), folder)
        : settings("", "", List.of(EmbeddedNodeLauncher.FLAG), folder);
  }

  /**
   * The same for a test that never loses its leader. The nodes have no election timers, so only a
   * command changes the leader.
   */
  public static LabSettings withoutElections(Path folder) {
    return settings(folder).withElections(ElectionMode.ON_COMMAND);
  }

  /** Whether each node of the current test is a process of its own. */
  public static boolean usesProcesses() {
    return ProcessTurn.isTaken() || "processes".equals(System.getProperty("test.nodes"));
  }

  private static final String NATIVE = "--enable-native-access=ALL-UNNAMED";
  private static final String UNSAFE = "--sun-misc-unsafe-memory-access=allow";

  /** The JVM flags that make the program {@code lab} start its nodes as {@link #settings} does. */
  public static List<String> labFlags() {
    return usesProcesses()
        ? List.of(
            "-Dlab.jar=" + archive().jars(), "-Dlab.nodes=" + archive().file(), NATIVE, UNSAFE)
        : List.of(EmbeddedNodeLauncher.FLAG, "-Xmx512m", NATIVE, UNSAFE);
  }

  private static LabSettings settings(String jars, String archive, List<String> more, Path folder) {
    List<String> flags = new ArrayList<>(NodeFlags.of(jars, archive));
    flags.addAll(more);
    return new LabSettings(
        folder.resolve("home"),
        Path.of(System.getProperty("java.home"), "bin", "java"),
        CLASS_PATH,
        flags,
        folder);
  }

  private static synchronized Archive archive() {
    if (archive == null) {
      try {
        String release = System.getProperty("test.release");
        archive = release == null ? findOrMake() : ofRelease(Path.of(release).toRealPath());
      } catch (IOException | InterruptedException | URISyntaxException e) {
        throw new IllegalStateException("the archive for the nodes of tests cannot be made", e);
      }
    }
    return archive;
  }

  private static Archive ofRelease(Path lab) throws IOException {
    try (var archives = Files.newDirectoryStream(lab.resolve("archives"), "nodes-*.aot")) {
      return new Archive(lab.resolve("lab.jar").toString(), archives.iterator().next());
    }
  }

  private static Archive findOrMake() throws IOException, InterruptedException, URISyntaxException {
    Path node = Path.of(NodeMain.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path libraries = node.resolveSibling("libraries.txt");
    if (!Files.exists(libraries)) {
      throw new IOException(libraries + " is missing; add -am to the options of Maven");
    }
    List<Path> path =
        Stream.concat(
                Stream.of(node),
                Stream.of(Files.readString(libraries).split(File.pathSeparator)).map(Path::of))
            .toList();
    Path folder = Files.createDirectories(node.resolveSibling("test-nodes"));
    Path pointer = folder.resolve(Long.toHexString(stamp(path)));
    try (FileChannel lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE)) {
      var unused = lock.lock(); // another JVM of the tests may be making the archive
      if (!Files.exists(pointer)) {
        Files.writeString(pointer, fresh(path, folder).toString());
      }
      Path made = Path.of(Files.readString(pointer));
      return new Archive(inJars(path, made), made.resolve(ARCHIVE));
    }
  }

  private static Path fresh(List<Path> path, Path folder) throws IOException, InterruptedException {
    Path fresh = Files.createTempDirectory(folder, "made"); // an archive knows its jars by path
    try {
      make(path, fresh);
    } catch (IOException once) { // an election may spoil a rehearsal
      remove(fresh);
      Files.createDirectory(fresh);
      make(path, fresh);
    }
    return fresh;
  }

  /** Changes with the Java version, and with the name, length or time of any file. */
  private static long stamp(List<Path> path) throws IOException {
    CRC32 sum = new CRC32();
    sum.update(Runtime.version().toString().getBytes(StandardCharsets.UTF_8));
    for (Path entry : path) {
      try (Stream<Path> all = Files.walk(entry)) {
        for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
          String entryText =
              file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis();
          sum.update(entryText.getBytes(StandardCharsets.UTF_8));
        }
      }
    }
    return sum.getValue();
  }

  private static void make(List<Path> path, Path into) throws IOException, InterruptedException {
    for (int i = 0; i < path.size(); i++) {
      if (Files.isDirectory(path.get(i))) {
        jar(path.get(i), into.resolve(i + ".jar"));
      }
    }
    String flag = "-XX:AOTCacheOutput=" + ARCHIVE; // in the folder of each node
    Path home = Files.createDirectory(into.resolve("rehearsal"));
    try (Lab lab = new LocalLab(settings(inJars(path, into), "", List.of(flag), home))) {
      CommandResult ending = lab.run(REHEARSAL, reply -> {});
      if (ending.status() != 0) {
        throw new IOException("the rehearsal failed: " + ending.message());
      }
      long pid = lab.view().nodes().get(NodeId.of(1)).pid();
      ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
      process.destroy(); // as stop does, but without its haste
      process.onExit().get(1, TimeUnit.MINUTES);
      Files.move(home.resolve("home/node1").resolve(ARCHIVE), into.resolve(ARCHIVE));
    } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
      throw new IOException(e);
    }
    remove(home);
  }

  private static String inJars(List<Path> path, Path made) {
    List<String> jars = new ArrayList<>();
    for (int i = 0; i < path.size(); i++) {
      Path jar = Files.isDirectory(path.get(i)) ? made.resolve(i + ".jar") : path.get(i);
      jars.add(jar.toString());
    }
    return String.join(File.pathSeparator, jars);
  }

  private static void jar(Path folder, Path file) throws IOException {
    try (OutputStream bytes = Files.newOutputStream(file);
        JarOutputStream out = new JarOutputStream(bytes);
        Stream<Path> all = Files.walk(folder)) {
      for (Path one : all.filter(Files::isRegularFile).sorted().toList()) {
        String name = folder.relativize(one).toString().replace(File.separatorChar, '/');
        out.putNextEntry(new JarEntry(name));
        Files.copy(one, out);
      }
    }
  }

  private static void remove(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
