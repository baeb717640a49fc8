package sandstore.client;

import com.google.common.base.Preconditions;
import com.google.common.base.Suppliers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sandstore.proto.Address;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.proto.Policy;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Tls;
import sandstore.wire.TlsCredentials;
import sandstore.wire.Token;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.settings.AddressFile;
import sandstore.wire.standalone.ClusterConnection;
import sandstore.wire.standalone.ClusterFile;

/**
 * A connection to a cluster. Start here.
 *
 * <pre>{@code
 * try (Sandstore store = Sandstore.connect(home)) {
 *   store.put(Path.of("report.pdf"), "/report.pdf");
 *   store.get("/report.pdf", Path.of("copy.pdf"));
 * }
 * }</pre>
 *
 * <p>An operation that fails throws {@link sandstore.wire.DefiniteFailure} if it did not happen,
 * and {@link sandstore.wire.UnknownOutcome} if it may have happened. After an {@link IOException}
 * or an {@link InterruptedException}, the store is unchanged. Threads may share a connection.
 */
public final class Sandstore implements AutoCloseable {
  private final Runnable disconnect;
  private final StoreClient client;
  private final Duration timeout;
  private final boolean staleReads;
  private final Progress progress;
  private volatile boolean closed;

  private Sandstore(Builder options, Channels channels, Supplier<List<NodeId>> nodes) {
    this(options, channels, nodes, channels::close);
  }

  private Sandstore(
      Builder options, Channels channels, Supplier<List<NodeId>> nodes, Runnable disconnect) {
    this.disconnect = disconnect;
    client = new StoreClient("program", channels, nodes, Listener.NONE);
    timeout = options.timeout;
    staleReads = options.staleReads;
    progress = options.progress;
  }

  /**
   * Connects to the lab that runs in this home, or by a cluster file; see {@link
   * Builder#connect(Path)}.
   */
  public static Sandstore connect(Path home) throws IOException {
    return builder().connect(home);
  }

  /** Returns a builder for other options, or for a connection by addresses. */
  public static Builder builder() {
    ProtobufVersion.require();
    return new Builder();
  }

  /** Stores a local file. It replaces a file at {@code path} atomically. */
  public FileInfo put(Path file, String path) throws IOException, InterruptedException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      InputStream from = java.nio.channels.Channels.newInputStream(channel);
      long size = Files.size(file); // 0 for a pipe and for files in /proc, whatever they hold
      return size == 0 || !Files.isRegularFile(file)
          ? client.put(from, size == 0 ? -1 : size, path, null, call(false), progress)
          : client.putRepeatable(
              () -> {
                channel.position(0);
                return from;
              },
              size,
              path,
              null,
              Policy.getDefaultInstance(),
              call(false),
              progress);
    }
  }

  /** Stores the bytes as a file. */
  public FileInfo put(byte[] bytes, String path) throws InterruptedException {
    return client.putRepeatable(
        () -> new ByteArrayInputStream(bytes),
        bytes.length,
        path,
        null,
        Policy.getDefaultInstance(),
        call(false),
        progress);
  }

  /** Stores a stream of any length with bounded memory. The caller closes the stream. */
  public FileInfo put(InputStream from, String path) throws InterruptedException {
    return client.put(from, -1, path, null, call(false), progress);
  }

  /** Reads a whole file into memory. */
  public byte[] get(String path) throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    get(path, bytes);
    return bytes.toByteArray();
  }

  /** Reads a file into a stream, which the caller closes. A failure may leave a part there. */
  public FileInfo get(String path, OutputStream to) throws InterruptedException {
    return client.get(path, to, Optional.empty(), call(staleReads), progress);
  }

  /**
   * Reads a file into a local file. An existing file keeps its permissions, and after a failure
   * also its content.
   *
   * @throws IOException if the local file cannot be created, or is a folder, pipe or device. A
   *     write that fails later, as on a full disk, is a {@code DefiniteFailure}
   */
  public FileInfo get(String path, Path file) throws IOException, InterruptedException {
    boolean exists = Files.exists(file);
    if (exists && !Files.isRegularFile(file)) {
      throw new IOException(file + " is not a regular file; nothing was written");
    }
    Path target = exists ? file.toRealPath() : file;
    Path part = target.resolveSibling("." + UUID.randomUUID() + ".part");
    try {
      FileInfo info;
      try (OutputStream to = Files.newOutputStream(part)) {
        if (exists && Files.getFileStore(part).supportsFileAttributeView("posix")) {
          Files.setPosixFilePermissions(part, Files.getPosixFilePermissions(target));
        }
        info = get(path, to);
      }
      DurableFiles.renameDownload(part, target);
      return info;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Returns the length, version and etag of a file or folder. */
  public FileInfo stat(String path) throws InterruptedException {
    return client.stat(path, call(staleReads)).getInfo();
  }

  /** Lists a folder in order of name. Above 1,000 entries this takes several reads. */
  public List<FileInfo> list(String folder) throws InterruptedException {
    ListResponse page = client.list(folder, "", 0, call(staleReads));
    List<FileInfo> entries = new ArrayList<>(page.getEntriesList());
    while (page.getMore()) {
      String last = entries.get(entries.size() - 1).getPath();
      page = client.list(folder, last.substring(last.lastIndexOf('/') + 1), 0, call(staleReads));
      entries.addAll(page.getEntriesList());
    }
    return entries;
  }

  /** Makes a folder and its missing parents. The folder may exist already. */
  public FileInfo makeFolder(String path) throws InterruptedException {
    return client.makeFolder(path, true, call(false));
  }

  /** Moves a file or folder. It fails if {@code to} exists. */
  public void rename(String from, String to) throws InterruptedException {
    client.rename(from, to, false, call(false));
  }

  /** Removes a file or an empty folder. */
  public void remove(String path) throws InterruptedException {
    client.remove(path, false, call(false));
  }

  /** Returns the client of this connection, for ranges, appends, compare-and-set and quotas. */
  public StoreClient client() {
    return client;
  }

  private Call call(boolean stale) {
    Preconditions.checkState(!closed, "the connection is closed; the operation did not happen");
    return new Call(Optional.empty(), timeout, stale);
  }

  /**
   * Closes the sockets. Running operations fail; later ones throw {@link IllegalStateException}.
   */
  @Override
  public void close() {
    closed = true;
    client.close();
    disconnect.run();
  }

  /** The options of a connection. No socket opens before the first operation. */
  public static final class Builder {
    private static final Duration ADDRESS_LIFETIME = Duration.ofMillis(100);

    private Duration timeout = Duration.ofMinutes(1);
    private boolean staleReads;
    private Progress progress = Progress.NONE;
    private Optional<TlsCredentials> credentials = Optional.empty();

    private Builder() {}

    /** Limits each operation, with its retries and its transfer. Positive; default one minute. */
    public Builder timeout(Duration timeout) {
      Preconditions.checkArgument(timeout.toMillis() > 0, "the timeout must be positive");
      this.timeout = timeout;
      return this;
    }

    /** Lets a node answer reads from its own state. Reads are then not linearizable. */
    public Builder staleReads() {
      staleReads = true;
      return this;
    }

    /** Reports the progress of each transfer. */
    public Builder progress(Progress progress) {
      this.progress = progress;
      return this;
    }

    /** Uses TLS with the files that {@code certs FOLDER --client NAME} made. */
    public Builder certificates(Path folder, String name) {
      credentials = Optional.of(TlsCredentials.in(folder, new NodeId(name)));
      return this;
    }

    /**
     * Connects to the lab that runs in this home. The connection follows nodes that restart or
     * join. If the nodes use TLS, the default certificate is the lab's.
     *
     * <p>For a cluster without a lab, name its cluster file or the folder that {@code lab deploy}
     * wrote. The connection follows host names and members. The default certificate is that of
     * {@code client}.
     *
     * @throws IOException if no cluster is up there, or the token or a certificate is unreadable
     */
    public Sandstore connect(Path home) throws IOException {
      if (Files.isRegularFile(home) || Files.exists(home.resolve(ClusterFile.NAME))) {
        ClusterFile cluster = ClusterFile.read(home);
        var connection =
            new ClusterConnection(
                cluster, NodeId.CLIENT, credentials.orElse(cluster.credentials(NodeId.CLIENT)));
        return new Sandstore(this, connection.channels(), connection::nodes, connection::close);
      }
      AddressFile file = LabAddresses.read(home);
      var ofLab = file.certificates().map(folder -> TlsCredentials.in(folder, NodeId.LAB));
      Tls tls = Tls.of(credentials.or(() -> ofLab));
      Channels channels = open(Files.readString(home.resolve("token")), file.nodes(), tls);
      LabAddresses nodes = new LabAddresses(home, channels);
      var cached = Suppliers.memoizeWithExpiration(nodes::get, ADDRESS_LIFETIME);
      return new Sandstore(this, channels, cached::get);
    }

    /**
     * Connects to nodes at fixed addresses.
     *
     * @param token the text of the file {@code token} in the lab's home
     * @param addresses of all nodes, each like {@code node1=127.0.0.1:7001}
     * @throws IllegalArgumentException if the token or an address is malformed
     * @throws IOException if a certificate is unreadable or invalid
     */
    public Sandstore connect(String token, String... addresses) throws IOException {
      Preconditions.checkArgument(addresses.length > 0, "give the address of at least one node");
      List<Address> parsed = Stream.of(addresses).map(AddressFile::parseAddress).toList();
      List<NodeId> nodes = parsed.stream().map(a -> new NodeId(a.getNode())).toList();
      return new Sandstore(this, open(token, parsed, Tls.of(credentials)), () -> nodes);
    }

    private static Channels open(String token, Collection<Address> nodes, Tls tls) {
      Token secret = new Token(token.strip());
      Channels channels = new Channels(NodeId.CLIENT, secret, new LinkGate(), RpcTap.SILENT, tls);
      channels.follow(AddressBook.of(nodes));
      return channels;
    }
  }
}
