package sandstore.broken;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A part of a node with one passage replaced.
 *
 * @param mistake what it does wrong
 * @param detector the {@link Detectors} that notices it
 * @param source below the product's sources
 * @param passage stands there exactly once
 * @param instead takes its place
 */
record Mutant(String mistake, Detectors detector, String source, String passage, String instead) {
  private static final Path SOURCES = Path.of("src/main/java");

  static final List<Mutant> ALL =
      List.of(
          new Mutant(
              "no fsync",
              Detectors.CRASH_POINTS,
              "sandstore/node/journal/Segment.java",
              "    file.writeFully(out.flip(), end);\n    file.force();\n",
              "    file.writeFully(out.flip(), end);\n"),
          new Mutant(
              "answers before a quorum has it",
              Detectors.ANSWERED_IN_A_MINORITY,
              "sandstore/node/raft/RaftJournal.java",
              "    batcher.add(proposal);\n",
              """
                  batcher.add(proposal);
                  var now = machine.state().namespace();
                  proposal.applied(
                      new Outcome(now.apply(operation, now.lastIndex() + 1).result(), 1, 1));
              """),
          new Mutant(
              "reads what it has instead of ReadIndex",
              Detectors.READ_IN_A_MINORITY,
              "sandstore/node/raft/RaftJournal.java",
              "return r == null ? CompletableFuture.failedFuture(notLeader()) : r.begin();",
              "return CompletableFuture.completedFuture(readLocal());"),
          new Mutant(
              "applies a retry again",
              Detectors.RETRY,
              "sandstore/node/metadata/OperationApplier.java",
              "if (admission.earlier() != null) {",
              "if (index < 0) {"),
          new Mutant(
              "collects garbage without a mark",
              Detectors.COMMIT_OF_GARBAGE,
              "sandstore/node/metadata/ApplyMarkGarbage.java",
              "draft.chunks = draft.chunks.mark(name);",
              ""),
          new Mutant(
              "does not compare checksums",
              Detectors.ROTTEN_CHUNK,
              "sandstore/node/chunk/ChunkReader.java",
              "if (Crc32c.of(bytes.slice(at, n)) != header.blocks()[block]) {",
              "if (block < 0) {"),
          new Mutant(
              "collects a chunk that has another owner",
              Detectors.SHARED_CHUNK,
              "sandstore/node/metadata/ChunkRecords.java",
              "if (left > 0) {",
              "if (left > 1) {"),
          new Mutant(
              "closes the gap of a missing fragment",
              Detectors.FRAGMENT_POSITIONS,
              "sandstore/node/metadata/PlacedChunk.java",
              ".map(node -> gone.contains(node) ? NodeId.NONE : node)",
              ".filter(node -> !gone.contains(node))"),
          new Mutant(
              "never checks what a parity gives",
              Detectors.FORGED_PARITY,
              "sandstore/node/repair/FragmentRebuild.java",
              " && FragmentChecksums.fit(chunk, checksums)",
              ""),
          new Mutant(
              "answers before the second site has the chunk",
              Detectors.SECOND_SITE,
              "sandstore/node/metadata/ApplyCommitFile.java",
              "new SiteRules(draft).check(path, after, request.getConvert());",
              ""),
          new Mutant(
              "obeys any order",
              Detectors.ORDER_OF_A_DEPOSED_LEADER,
              "sandstore/node/repair/FencingIndex.java",
              "if (order.compareTo(seen) < 0) {",
              "if (seen.term() < 0) {"),
          new Mutant(
              "looks at the clock when it applies",
              Detectors.TWO_REPLICAS,
              "sandstore/node/metadata/OperationApplier.java",
              "Math.max(before.lastAtMillis(), operation.getAtMillis());",
              "System.currentTimeMillis();"),
          new Mutant(
              "takes a step-down for a failure",
              Detectors.STEP_DOWN,
              "sandstore/node/raft/Proposal.java",
              "return new UnknownOutcome(\n          Failure.Code.LEADER_STEPPED_DOWN",
              "return new DefiniteFailure(\n          Failure.Code.LEADER_STEPPED_DOWN"));

  /**
   * Compiles it.
   *
   * @param classes a folder, to stand before the node's own classes
   */
  void compile(Path classes) throws IOException {
    new SourceChange(mistake, SOURCES.resolve(source), passage, instead).compile(classes);
  }
}
