package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.node.disk.FailingDisk;
import sandstore.node.metadata.Namespace;
import sandstore.node.observe.EventReporter;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;

/** The guarantee "failed force", for the files of Raft. */
class FailedForceTest {
  private static final PeerId SELF = Peers.of(NodeId.of(1));
  private static final EventReporter SILENT = event -> {};

  private final FailingDisk disk = new FailingDisk();
  private final AtomicBoolean halted = new AtomicBoolean();
  private final FailStop failStop = new FailStop(SILENT, () -> halted.set(true));

  @TempDir private Path folder;

  @Test
  void aFailedForceOfTheLogHaltsTheNode() throws IOException {
    RaftFiles files = open();
    try {
      LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
      entry.setId(new LogId(1, 1));
      disk.failing = "force log/";

      assertThat(files.logStorage().appendEntry(entry)).isFalse();
      assertThat(halted).isTrue();
    } finally {
      files.log().close();
    }
  }

  @Test
  void aFailedForceOfASnapshotHaltsTheNode() throws IOException {
    RaftFiles files = open();
    var machine =
        new NamespaceStateMachine(
            SILENT,
            effect -> {},
            new RoleReporter(SELF, ClusterClock.REAL, SILENT),
            new LogProgressReporter(SILENT),
            failStop,
            Runnable::run,
            () -> {});
    try {
      SnapshotFile old =
          files.snapshots().write(SnapshotsTest.meta(Namespace.EMPTY), Namespace.EMPTY);
      List<Status> answers = new ArrayList<>();
      disk.failing = "force snapshots/";

      machine.saveAgain(files.snapshots(), old, Namespace.EMPTY, answers::add);

      assertThat(answers).singleElement().asString().contains("Input/output error");
      assertThat(halted).isTrue();
    } finally {
      files.log().close();
    }
  }

  private RaftFiles open() throws IOException {
    return RaftFiles.open(
        disk, folder, SELF, SILENT, term -> {}, (file, hash) -> {}, failStop, Runnable::run);
  }
}
