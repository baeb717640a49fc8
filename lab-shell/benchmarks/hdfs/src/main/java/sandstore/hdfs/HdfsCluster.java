package sandstore.hdfs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.DatanodeReportType;

/**
 * One namenode and some datanodes, on loopback and in one folder. Each is a JVM with default
 * flags. {@link #settings} changes ports and folders, and makes blocks like Sandstore's chunks:
 * they have 8 MiB, and are fsynced on close.
 */
final class HdfsCluster implements AutoCloseable {
  private static final String NAMENODE = "org.apache.hadoop.hdfs.server.namenode.NameNode";
  private static final String DATANODE = "org.apache.hadoop.hdfs.server.datanode.DataNode";
  private static final int REPLICAS = 3;
  private static final long START_TIMEOUT_SECONDS = 600;

  private final Path folder;
  private final int port;
  private final List<Process> processes = new ArrayList<>();

  private HdfsCluster(Path folder, int port) {
    this.folder = folder;
    this.port = port;
  }

  static HdfsCluster start(Path folder, int datanodes) throws IOException, InterruptedException {
    HdfsCluster cluster = new HdfsCluster(folder, freePort());
    try {
      Path name = cluster.configure("namenode");
      if (cluster.java(name, NAMENODE, "-format", "-force").waitFor() != 0) {
        throw new IOException("the namenode could not be formatted; see " + name);
      }
      cluster.processes.add(cluster.java(name, NAMENODE));
      for (int i = 1; i <= datanodes; i++) {
        cluster.processes.add(cluster.java(cluster.configure("datanode" + i), DATANODE));
      }
      cluster.awaitDatanodes(datanodes);
      return cluster;
    } catch (Throwable e) {
      cluster.close();
      throw e;
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private Map<String, String> settings(Path home) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("fs.defaultFS", "hdfs://127.0.0.1:" + port);
    settings.put("dfs.replication", String.valueOf(REPLICAS));
    settings.put("dfs.blocksize", String.valueOf(8 << 20));
    settings.put("dfs.datanode.synconclose", "true");
    settings.put("hadoop.tmp.dir", home.resolve("tmp").toString());
    settings.put("dfs.namenode.name.dir", home.resolve("name").toUri().toString());
    settings.put("dfs.datanode.data.dir", home.resolve("data").toUri().toString());
    settings.put("dfs.namenode.http-address", "127.0.0.1:0");
    settings.put("dfs.datanode.address", "127.0.0.1:0");
    settings.put("dfs.datanode.http.address", "127.0.0.1:0");
    settings.put("dfs.datanode.ipc.address", "127.0.0.1:0");
    settings.put("dfs.datanode.hostname", "127.0.0.1");
    settings.put("dfs.namenode.datanode.registration.ip-hostname-check", "false");
    settings.put("dfs.permissions.enabled", "false");
    return settings;
  }

  /** Creates the folder of a process, with its configuration files. */
  private Path configure(String process) throws IOException {
    Path home = Files.createDirectories(folder.resolve(process));
    // The servers refuse to start without the pages of their web interface, which no jar has.
    Files.createDirectories(home.resolve("webapps").resolve("hdfs"));
    Files.createDirectories(home.resolve("webapps").resolve("datanode"));
    String property = "  <property><name>%s</name><value>%s</value></property>\n";
    String xml =
        settings(home).entrySet().stream()
            .map(e -> property.formatted(e.getKey(), e.getValue()))
            .collect(Collectors.joining("", "<configuration>\n", "</configuration>\n"));
    Files.writeString(home.resolve("core-site.xml"), xml);
    Files.writeString(home.resolve("hdfs-site.xml"), xml);
    Files.writeString(
        home.resolve("log4j.properties"),
        "log4j.rootLogger=WARN,file\n"
            + "log4j.appender.file=org.apache.log4j.FileAppender\n"
            + "log4j.appender.file.File="
            + home.resolve("log")
            + "\n"
            + "log4j.appender.file.layout=org.apache.log4j.PatternLayout\n"
            + "log4j.appender.file.layout.ConversionPattern=%d %p %c: %m%n\n",
        StandardCharsets.ISO_8859_1);
    return home;
  }

  private Process java(Path home, String main, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // The web servers unpack files there, and leave them behind when they are killed.
    command.add("-Djava.io.tmpdir=" + Files.createDirectories(home.resolve("tmp")));
    command.add("-cp");
    command.add(home + ":" + System.getProperty("java.class.path"));
    command.add(main);
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectErrorStream(true).redirectOutput(home.resolve("output").toFile());
    return builder.start();
  }

  private void awaitDatanodes(int datanodes) throws IOException, InterruptedException {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
    try (FileSystem fs = client()) {
      while (live(fs) < datanodes) {
        if (!processes.stream().allMatch(Process::isAlive)) {
          throw new IOException("a process of HDFS ended; see " + folder);
        }
        if (System.nanoTime() - until > 0) {
          throw new IOException(
              "HDFS was not up in " + START_TIMEOUT_SECONDS + " s; see " + folder);
        }
        TimeUnit.MILLISECONDS.sleep(200);
      }
    }
  }

  private static int live(FileSystem fs) {
    try {
      return ((DistributedFileSystem) fs).getDataNodeStats(DatanodeReportType.LIVE).length;
    } catch (IOException e) {
      return 0; // the namenode does not answer yet
    }
  }

  /** A new client. The caller closes it. */
  FileSystem client() throws IOException {
    Configuration conf = new Configuration();
    settings(folder.resolve("client")).forEach(conf::set);
    return FileSystem.newInstance(conf);
  }

  /** The ids of all processes, separated by spaces. */
  String pids() {
    return processes.stream().map(p -> Long.toString(p.pid())).collect(Collectors.joining(" "));
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
  }
}
