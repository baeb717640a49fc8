// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import com.google.common.reflect.Reflection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sandstore.node.journal.Journal;
import sandstore.node.journal.VotingGroup;
import sandstore.node.metadata.Namespace;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.Role;
import sandstore.wire.NodeId;

/** One log that commits each entry at once. It stands for a Raft group that has a leader. */
final class MemoryJournal implements Journal {
  private Namespace namespace = Namespace.EMPTY;

  private final Executor later;

  /**
   * The executor confirms the linearizable reads, so a step can come between a read and its answer.
   */
  MemoryJournal(Executor later) {
    this.later = later;
  }

  Namespace namespace() {
    return namespace;
  }

  @Override
  public void start() {}

  @Override
  public CompletableFuture<Outcome> propose(Operation operation) {
    Namespace.Step step = namespace.apply(operation, namespace.lastIndex() + 1);
    namespace = step.next();
    return CompletableFuture.completedFuture(new Outcome(step.result(), namespace.lastIndex(), 1));
  }

  @Override
  public CompletableFuture<Reading> readLinearizable() {
    return CompletableFuture.supplyAsync(this::readLocal, later);
  }

  @Override
  public Reading readLocal() {
    return new Reading(namespace, namespace.lastIndex(), 0, false);
  }

  @Override
  public NodeId leader() {
    return NodeId.of(1);
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public void describe(NodeState.Builder state) {
    state.setRole(Role.LEADER).setTerm(1).setAppliedIndex(namespace.lastIndex());
  }

  @Override
  public List<LogItem> entries(long first, int limit) {
    throw new UnsupportedOperationException("the entries are not kept");
  }

  @Override
  public String elect() {
    return "there is only one log";
  }

  /** Codes need a group. The model keeps its voters itself, so each call on this one fails. */
  @Override
  public Optional<VotingGroup> group() {
    return Optional.of(
        Reflection.newProxy(
            VotingGroup.class,
            (group, method, arguments) -> {
              throw new UnsupportedOperationException(method.getName());
            }));
  }

  @Override
  public void close() {}
}
