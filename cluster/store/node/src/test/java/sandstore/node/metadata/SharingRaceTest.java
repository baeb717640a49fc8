// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.proto.ChunkId;
import sandstore.proto.CommitFile;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;

/** The leader chooses an equal file, and other entries reach the log before its commit. */
@Tag("slow")
final class SharingRaceTest {

  private static final List<String> PATHS = List.of("/d/a", "/d/b", "/d/c", "/other/a");

  private final Multiset<String> outcomes = HashMultiset.create();

  static Namespace reloaded(Namespace namespace) {
    try {
      ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
      NamespaceCodec.write(namespace, snapshot);
      return NamespaceCodec.read(new ByteArrayInputStream(snapshot.toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void noByteIsWrongAndNoChunkIsLeftOver() {
    play(2_000);
  }

  @Test
  @Tag("prove")
  void tenThousandRacesEndWell() {
    play(10_000);
  }

  private void play(int seeds) {
    for (int seed = 0; seed < seeds; seed++) {
      new Race(seed).play();
    }
    assertThat(List.of("shared", "too late, kept its own", "too late, sent again"))
        .allSatisfy(
            outcome -> assertThat(outcomes.count(outcome)).as(outcome).isGreaterThan(seeds / 50));
  }

  private final class Race {
    final int seed;
    final SplittableRandom random;
    final Trace trace = new Trace();
    final Map<ChunkId, ByteString> disk = new HashMap<>();
    final Map<String, ByteString> files = new HashMap<>();
    final List<Operation.Builder> pending = new ArrayList<>();

    Race(int seed) {
      this.seed = seed;
      random = new SplittableRandom(seed);
      trace.run(
          "format 5\nopen alice 60000\nmkdir /d\nmkdir /other\npolicy /d dedup versions="
              + seed % 2);
    }

    void play() {
      for (int step = 1; step <= 24; step++) {
        String path = PATHS.get(random.nextInt(PATHS.size()));
        int kind = random.nextInt(8);
        if (kind < 3) {
          begin(path, step);
        } else if (kind < 6 && !pending.isEmpty()) {
          commit(pending.remove(random.nextInt(pending.size())));
        } else if (kind == 6 && files.containsKey(path)) {
          apply(trace.operation("mv", "-f", path, "/other/a"));
          files.put("/other/a", files.remove(path));
        } else {
          apply(trace.operation("rm", path));
          files.remove(path);
        }
        if (step == seed % 200) {
          trace.namespace = reloaded(trace.namespace);
        }
      }
      pending.forEach(this::commit);
      Map<String, ByteString> read = new HashMap<>();
      files
          .keySet()
          .forEach(path ->
              read.put(
                  path,
                  disk.getOrDefault(
                      trace.namespace.manifest(path).getChunks(0).getId(), ByteString.EMPTY)));
      assertThat(read).as("seed %s", seed).isEqualTo(files);
      apply(trace.operation("purge", "/d"));
      apply(trace.operation("purge", "/other"));
      assertThat(disk).as("seed %s", seed).isEmpty();
      assertThat(trace.namespace.tree.contents().contents()).isEmpty();
    }

    /** A file's bytes are their own hash. */
    void begin(String path, int upload) {
      Operation.Builder put =
          trace.operation("put", path, Integer.toString(upload), "32").toBuilder();
      CommitFile.Builder commit =
          put.getCommitFileBuilder()
              .setSha256(ByteString.copyFromUtf8((random.nextInt(4) == 0 ? "x" : "y").repeat(32)));
      trace
          .namespace
          .equalFiles()
          .candidates(commit.build(), 1)
          .forEach(equal -> commit.setShares(equal.id()));
      if (commit.hasShares() && random.nextBoolean()) {
        commit.clearChunks().setOnlyShared(true);
      } else {
        disk.put(commit.getChunks(0).getId(), commit.getSha256());
      }
      pending.add(put);
    }

    void commit(Operation.Builder put) {
      CommitFile commit = put.getCommitFile();
      OperationResult result = apply(put.build());
      if (result.hasFile()) {
        files.put(commit.getPath(), commit.getSha256());
      }
      if (commit.hasShares()) {
        assertThat(commit.getPath()).startsWith("/d/");
        outcomes.add(
            result.getFile().getShared()
                ? "shared"
                : result.hasFile() ? "too late, kept its own" : "too late, sent again");
      }
    }

    OperationResult apply(Operation operation) {
      Namespace.Step step = trace.namespace.apply(operation, trace.namespace.lastIndex() + 1);
      trace.namespace = step.next();
      Iterables.filter(step.effects(), Namespace.Effect.Garbage.class)
          .forEach(garbage -> garbage.chunks().forEach(disk::remove));
      return step.result();
    }
  }
}
