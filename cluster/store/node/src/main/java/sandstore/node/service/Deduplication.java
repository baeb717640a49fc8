// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.common.collect.Lists;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import sandstore.node.metadata.EqualFiles;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.Operation;
import sandstore.proto.ProposeResponse;
import sandstore.wire.SiteGroups;
import sandstore.wire.clock.ClusterClock;

/**
 * The leader's part of deduplication: before it proposes a commit, it looks for an equal file with
 * sound chunks, and names that in the entry.
 *
 * <p>Equal uploads that end at the same time would all find nothing. So one of them goes first, and
 * the others look again after it. Thread-safe.
 */
final class Deduplication {
  private static final int MAX_CANDIDATES = 3;
  private static final int MAX_ROUNDS = 6;

  /** An upload has chunks of its own, so its client need not wait longer for a verification. */
  private static final long UPLOAD_WAIT_SECONDS = 7;

  private final ClusterClock clock;
  private final NamespaceAccess access;
  private final ContentVerification verification;
  private final Map<List<?>, CompletableFuture<?>> firstCommits = new ConcurrentHashMap<>();

  Deduplication(NamespaceAccess access, ContentVerification verification, ClusterClock clock) {
    this.clock = clock;
    this.access = access;
    this.verification = verification;
  }

  /** Proposes a commit whose own chunks are verified. */
  CompletableFuture<ProposeResponse> propose(Operation operation) {
    return applies(operation.getCommitFile())
        ? search(operation, new HashSet<>(), MAX_ROUNDS)
        : access.propose(operation);
  }

  private Namespace namespace() {
    return access.journal().readLocal().namespace();
  }

  /** A commit that keeps chunks of the file is an append, or changes only attributes. */
  private boolean applies(CommitFile commit) {
    return access.allowsDedup()
        && commit.getLength() > 0
        && !commit.getSha256().isEmpty()
        && namespace().policy(commit.getPath()).dedup()
        && ChunkVerification.chunks(commit).stream()
            .noneMatch(chunk -> namespace().isReferenced(chunk.getId()));
  }

  private CompletableFuture<ProposeResponse> search(
      Operation operation, Set<Long> tried, int rounds) {
    CommitFile commit = operation.getCommitFile();
    Optional<EqualFiles.Candidate> next = untried(commit, tried);
    if (rounds == 0 || (next.isEmpty() && (rounds == 1 || commit.getOnlyShared()))) {
      return access.propose(operation);
    }
    if (next.isEmpty()) {
      return proposeFirst(operation, tried, rounds);
    }
    long id = next.get().id();
    tried.add(id);
    CompletableFuture<Boolean> sound = verification.isSound(next.get(), required(commit));
    if (!commit.getOnlyShared()) {
      var unused = clock.orTimeout(sound, UPLOAD_WAIT_SECONDS, TimeUnit.SECONDS);
    }
    return sound
        .handle((shares, late) -> Optional.ofNullable(shares)) // empty after a timeout
        .thenComposeAsync(shares ->
            shares.orElse(false)
                ? access.propose(
                    operation.toBuilder().setCommitFile(commit.toBuilder().setShares(id)).build())
                : search(operation, tried, shares.isPresent() ? rounds - 1 : 0));
  }

  private SiteGroups required(CommitFile commit) {
    return !commit.getConvert() && namespace().isAsync(commit.getPath())
        ? SiteGroups.NONE
        : access.sites().get().groups();
  }

  private CompletableFuture<ProposeResponse> proposeFirst(
      Operation operation, Set<Long> tried, int rounds) {
    CommitFile commit = operation.getCommitFile();
    List<?> key = List.of(namespace().policyFolder(commit.getPath()), commit.getSha256());
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    CompletableFuture<?> earlier = firstCommits.putIfAbsent(key, turn);
    if (earlier != null) {
      return earlier.thenComposeAsync(done -> search(operation, tried, rounds - 1));
    }
    // The first commit can have ended since the search. The last round takes no turn.
    return CompletableFuture.completedFuture(operation)
        .thenCompose(own -> search(own, tried, 1))
        .whenComplete((answer, failure) -> {
          firstCommits.remove(key);
          turn.complete(true);
        });
  }

  private Optional<EqualFiles.Candidate> untried(CommitFile commit, Set<Long> tried) {
    return namespace().equalFiles().candidates(commit, MAX_CANDIDATES).stream()
        .filter(candidate -> !tried.contains(candidate.id()) && hasSameChecksums(commit, candidate))
        .findFirst();
  }

  /** The hash is the client's word. The nodes have verified the checksums of the chunks. */
  private static boolean hasSameChecksums(CommitFile commit, EqualFiles.Candidate candidate) {
    return commit.getOnlyShared()
        || Lists.transform(ChunkVerification.chunks(commit), ChunkRef::getCrc32C)
            .equals(Lists.transform(candidate.chunks(), PlacedChunk::crc32c));
  }
}
