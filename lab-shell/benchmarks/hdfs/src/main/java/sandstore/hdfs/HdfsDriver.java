package sandstore.hdfs;

import org.apache.hadoop.hdfs.DistributedFileSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsShell;

/**
 * Starts an HDFS cluster, and runs commands from standard input as its client.
 *
 * <p>The commands are {@code put N BYTES}, {@code get N BYTES} and {@code remove N BYTES} (N files
 * at once), and {@code create N MILLIS} and {@code stat N MILLIS} (N clients for that time).
 * {@code put-folder N FILES} and {@code get-folder N FILES} copy the local folder, which has so many
 * files, as {@code hdfs dfs} does with N threads. Each command
 * gets one line on standard output:
 * {@code ok OPERATIONS NANOSECONDS} with the total time, or {@code failed WHY}.
 * The first line of output is {@code ready PID..}, with the processes of the cluster. The driver
 * stops the cluster and exits when the input ends.
 */
public final class HdfsDriver {
  private static final int BUFFER = 1 << 20;
  private static final String CODE = "RS-3-2-1024k";

  /**
   * Files in one folder; a namenode takes 1,048,576 (dfs.namenode.fs-limits.max-directory-items).
   */
  private static final long FILES_PER_FOLDER = 500_000;

  private final FileSystem fs;
  private final byte[] randomBytes = new byte[BUFFER];
  private final ExecutorService workers = Executors.newCachedThreadPool();
  private final AtomicLong created = new AtomicLong();
  private final String tree;
  private int storedTrees;
  private int fetchedTrees;

  private HdfsDriver(FileSystem fs, String tree) {
    this.tree = tree;
    this.fs = fs;
    new SplittableRandom(1).nextBytes(randomBytes);
  }

  /**
   * The first argument is an empty folder, in which the cluster keeps everything. The second is the
   * local folder to copy. With {@code coded} as the third, five datanodes store all files with
   * Reed-Solomon 3+2.
   */
  public static void main(String[] args) throws Exception {
    PrintStream out = System.out;
    System.setOut(System.err); // keeps the output of libraries out of the protocol
    boolean coded = List.of(args).contains("coded");
    try (HdfsCluster cluster = HdfsCluster.start(Path.of(args[0]), coded ? 5 : 3);
        FileSystem fs = cluster.client();
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      if (coded && fs instanceof DistributedFileSystem hdfs) {
        hdfs.enableErasureCodingPolicy(CODE);
        hdfs.mkdirs(path(""));
        hdfs.setErasureCodingPolicy(path(""), CODE);
      }
      out.println("ready " + cluster.pids());
      out.flush();
      HdfsDriver driver = new HdfsDriver(fs, args[1]);
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.println(driver.answer(line));
        out.flush();
      }
    }
    Runtime.getRuntime().halt(0);
  }

  private interface Work {
    /** Returns how many operations it did. */
    long run(int number) throws IOException;
  }

  private String answer(String line) throws InterruptedException {
    String[] words = line.split(" ");
    int clients = Integer.parseInt(words[1]);
    long amount = Long.parseLong(words[2]);
    try {
      return switch (words[0]) {
        case "put" -> timed(clients, number -> put(number, amount));
        case "get" -> timed(clients, number -> get(number, amount));
        case "remove" -> timed(clients, number -> fs.delete(file(number, amount), false) ? 1 : 0);
        case "create" -> timed(clients, number -> repeatFor(amount, this::create));
        case "stat" -> {
          fs.create(path("statted")).close();
          yield timed(clients, number -> repeatFor(amount, this::stat));
        }
        case "put-folder" -> copy("-put", clients, amount, tree, storedTree(++storedTrees));
        case "get-folder" ->
            copy("-get", clients, amount, storedTree(storedTrees), tree + "-hdfs" + ++fetchedTrees);
        default -> "failed no such command";
      };
    } catch (ExecutionException | IOException | UncheckedIOException e) {
      return "failed " + String.valueOf(e).replace('\n', ' ');
    }
  }

  private String timed(int clients, Work work) throws InterruptedException, ExecutionException {
    long started = System.nanoTime();
    List<Future<Long>> running = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      int number = i;
      running.add(workers.submit(() -> work.run(number)));
    }
    long operations = 0;
    for (Future<Long> one : running) {
      operations += one.get();
    }
    return "ok " + operations + " " + (System.nanoTime() - started);
  }

  private String storedTree(int number) {
    return fs.getUri() + "/tree" + number;
  }

  /** Runs the command of {@code hdfs dfs} in this JVM, whose start therefore does not count. */
  private String copy(String command, int threads, long files, String from, String to) {
    long started = System.nanoTime();
    int status;
    try {
      status = new FsShell(fs.getConf()).run(new String[] {command, "-t", "" + threads, from, to});
    } catch (Exception e) {
      return "failed " + String.valueOf(e).replace('\n', ' ');
    }
    return status == 0
        ? "ok " + files + " " + (System.nanoTime() - started)
        : "failed with status " + status + "; see driver.log";
  }

  private interface Step {
    void run() throws IOException;
  }

  private static long repeatFor(long millis, Step step) throws IOException {
    long until = System.nanoTime() + millis * 1_000_000;
    long count = 0;
    while (System.nanoTime() - until < 0) {
      step.run();
      count++;
    }
    return count;
  }

  private long put(int number, long bytes) throws IOException {
    try (FSDataOutputStream to = fs.create(file(number, bytes), true)) {
      for (long left = bytes; left > 0; left -= BUFFER) {
        to.write(randomBytes, 0, (int) Math.min(BUFFER, left));
      }
    }
    return 1;
  }

  private long get(int number, long bytes) throws IOException {
    long got = 0;
    byte[] buffer = new byte[BUFFER];
    try (FSDataInputStream from = fs.open(file(number, bytes))) {
      for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
        got += n;
      }
    }
    if (got != bytes) {
      throw new IOException("read " + got + " bytes instead of " + bytes);
    }
    return 1;
  }

  private void create() throws IOException {
    long n = created.incrementAndGet();
    fs.create(path("created" + n / FILES_PER_FOLDER + "/" + n), false).close();
  }

  private void stat() throws IOException {
    fs.getFileStatus(path("statted"));
  }

  /** The name includes the size, so that tasks do not share files. */
  private static org.apache.hadoop.fs.Path file(int number, long bytes) {
    return path("file" + number + "-" + bytes);
  }

  private static org.apache.hadoop.fs.Path path(String name) {
    return new org.apache.hadoop.fs.Path("/bench/" + name);
  }
}
