package sandstore.lab.cluster.state;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import sandstore.proto.CopyCounts;
import sandstore.proto.Failure;
import sandstore.proto.Sites;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.error.FileErrors;

/** The current specification and members of a cluster. Every change is written to the home. */
public final class ClusterStateFile {
  private final @Nullable Supplier<Path> file;
  private volatile StoredCluster stored;

  /** Creates it. A joined cluster has no file, so that no lab starts empty nodes with its id. */
  public ClusterStateFile(@Nullable Supplier<Path> file, StoredCluster stored) {
    this.file = file;
    this.stored = stored;
  }

  public boolean isJoined() {
    return file == null;
  }

  public String cluster() {
    return stored.cluster();
  }

  /** Changes with the members. A later {@code up} must match it. */
  public ClusterSpec spec() {
    return stored.spec();
  }

  public NodeList nodeList() {
    return stored.nodeList();
  }

  /** Writes the file before it returns. */
  public synchronized void change(UnaryOperator<NodeList> change) {
    write(stored.with(change.apply(stored.nodeList())));
  }

  /** Where the present members and the clients are. */
  public Sites sites() {
    StoredCluster now = stored;
    return now.spec()
        .sites()
        .published(Maps.transformValues(now.nodeList().members(), NodeList.Member::zone));
  }

  public synchronized void setSites(SiteLayout layout) {
    write(stored.withSpec(stored.spec().with(layout)));
  }

  /** The cluster's number of copies; it can be above the number of nodes. */
  public int copies() {
    return stored.copies();
  }

  public synchronized void setCopies(int copies) {
    write(stored.withCopies(copies));
  }

  /** Empty for a joined cluster, whose nodes read the numbers from their cluster file. */
  public CopyCounts copyCounts() {
    return isJoined() ? CopyCounts.getDefaultInstance() : stored.copyCounts();
  }

  /** The format of the operations in the log. */
  public int format() {
    return hasOwnRaft() ? StoredCluster.NEWEST_FORMAT : stored.format();
  }

  /** Whether a learner's program is the Raft of this cluster. */
  public boolean hasOwnRaft() {
    return stored.hasOwnRaft();
  }

  /** Forces the number to disk, so that no older version opens the home after a power loss. */
  public synchronized void raiseFormat(int format) {
    write(
        new StoredCluster(
            stored.cluster(),
            stored.spec(),
            stored.nodeList(),
            Math.max(format, stored.format()),
            stored.copies()));
  }

  private void write(StoredCluster next) {
    try {
      if (file != null) {
        next.write(file.get());
      }
    } catch (IOException e) {
      throw unwritable(e);
    }
    stored = next;
  }

  private static DefiniteFailure unwritable(IOException e) {
    return new DefiniteFailure(
        Failure.Code.INTERNAL, "the home cannot be written: " + FileErrors.describe(e), e);
  }
}
