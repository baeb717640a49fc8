package sandstore.node.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.IoAction;
import sandstore.node.journal.Journal.Outcome;
import sandstore.node.metadata.Namespace;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.Operation;
import sandstore.wire.NodeId;
import sandstore.wire.settings.NodeSettings;

/**
 * Applies committed operations to the namespace. JRaft calls it on one thread. After an exception,
 * JRaft could apply entries twice or stop forever, so every failure halts the node.
 */
final class NamespaceStateMachine extends StateMachineAdapter {
  /**
   * The namespace after the operation with this index.
   *
   * @param index of the newest operation applied; or of the snapshot that was loaded
   */
  record State(Namespace namespace, long index) {}

  private final EventReporter reporter;
  private final Consumer<Namespace.Effect> effects;
  private final RoleReporter roles;
  private final LogProgressReporter progress;
  private final FailStop failStop;
  private final Executor executor;
  private final Runnable onCommit;
  private volatile State state = new State(Namespace.EMPTY, 0);

  NamespaceStateMachine(
      EventReporter reporter,
      Consumer<Namespace.Effect> effects,
      RoleReporter roles,
      LogProgressReporter progress,
      FailStop failStop,
      Executor executor,
      Runnable onCommit) {
    this.onCommit = onCommit;
    this.reporter = reporter;
    this.effects = effects;
    this.roles = roles;
    this.progress = progress;
    this.failStop = failStop;
    this.executor = executor;
  }

  State state() {
    return state;
  }

  @Override
  public void onApply(Iterator entries) {
    onCommit.run();
    while (entries.hasNext()) {
      ByteBuffer data = entries.getData();
      if (entries.getIndex() > state.index()
          && !apply(data, entries.getIndex(), entries.getTerm(), entries.done())) {
        entries.setErrorAndRollback(
            1, new Status(RaftError.ESTATEMACHINE, "entry %d", entries.getIndex()));
        return;
      }
      entries.next();
    }
    State s = state;
    progress.advance(s.index(), s.index(), s.namespace());
  }

  /** False when the node must end. */
  private boolean apply(ByteBuffer data, long index, long term, @Nullable Closure closure) {
    Namespace.Step step;
    try {
      Operation operation = Operation.parseFrom(data.duplicate());
      if (operation.getFormat() > NodeSettings.NEWEST_FORMAT) {
        throw new IllegalStateException(
            "it has format " + operation.getFormat() + ", which this version does not know");
      }
      step = state.namespace().apply(operation, index);
    } catch (InvalidProtocolBufferException | RuntimeException e) {
      failStop.broken("entry " + index + " cannot be applied", e);
      return false;
    }
    state = new State(step.next(), index);
    try {
      step.effects().forEach(effects);
    } catch (RuntimeException e) {
      failStop.broken("a side effect of entry " + index + " failed", e);
      return false;
    }
    if (closure instanceof Proposal proposal) {
      proposal.applied(new Outcome(step.result(), index, term));
    }
    return true;
  }

  /** The namespace is immutable, so another thread can write it. */
  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    State captured = state;
    IoAction write = () -> ((PendingSnapshot) writer).write(captured.namespace());
    executor.execute(() -> save(Path.of(writer.getPath()), write, done));
  }

  /** Replaces a damaged snapshot with the namespace of the same index, on another thread. */
  void saveAgain(Snapshots snapshots, SnapshotFile damaged, Namespace namespace, Closure done) {
    IoAction write =
        () ->
            snapshots.installSaved(
                snapshots.write(damaged.meta(), namespace), namespace.stateHash());
    executor.execute(() -> save(damaged.path(), write, done));
  }

  private void save(Path path, IoAction write, Closure done) {
    try {
      write.run();
      done.run(Status.OK());
    } catch (IOException e) {
      failStop.diskFailed(path, e);
      done.run(new Status(RaftError.EIO, "the snapshot could not be written: %s", e));
    } catch (RuntimeException e) {
      failStop.broken("the namespace cannot be saved", e);
      done.run(new Status(RaftError.ESTATEMACHINE, "the namespace cannot be saved"));
    }
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    SavedSnapshot snapshot = (SavedSnapshot) reader;
    long index = snapshot.load().getLastIncludedIndex();
    Namespace namespace;
    try {
      namespace = snapshot.namespace();
    } catch (IOException e) {
      failStop.broken("the snapshot cannot be read", e);
      return false;
    }
    state = new State(namespace, index);
    NodeId from = snapshot.from();
    if (from != null) {
      Event.Builder event = Event.newBuilder();
      var installed = event.getSnapshotInstalledBuilder().setIndex(index).setFrom(from.name());
      installed.setTerm(snapshot.load().getLastIncludedTerm()).setFiles(namespace.files());
      reporter.report(event);
      progress.advance(index, index, namespace);
    } else {
      progress.startAt(index);
    }
    return true;
  }

  @Override
  public void onLeaderStart(long term) {
    onCommit.run();
    roles.onLeaderStart(term);
  }

  @Override
  public void onLeaderStop(Status status) {
    roles.onLeaderStop(status);
  }

  @Override
  public void onStartFollowing(LeaderChangeContext leader) {
    roles.onStartFollowing(leader);
  }

  @Override
  public void onStopFollowing(LeaderChangeContext leader) {
    roles.onStopFollowing(leader);
  }

  @Override
  public void onConfigurationCommitted(Configuration configuration) {
    onCommit.run();
  }

  @Override
  public void onError(RaftException e) {
    failStop.broken("raft cannot go on", e);
  }

  @Override
  public void onShutdown() {}
}
