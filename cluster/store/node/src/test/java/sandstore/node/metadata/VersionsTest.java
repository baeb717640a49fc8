// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;

/** Shared chunks, older versions, fragments and conversions in the namespace. */
@Tag("slow")
final class VersionsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "copy",
        "versions",
        "restore-folder",
        "restore-keeps-current",
        "restore-settings",
        "delete-markers",
        "versions-rename",
        "versions-quota",
        "fragments",
        "convert"
      })
  void scenario(String name) throws IOException {
    Trace trace = Trace.verify(name);
    assertThat(NamespaceText.of(SnapshotTest.reread(trace.namespace)))
        .isEqualTo(NamespaceText.of(trace.namespace));
  }

  @Test
  void theNearestPolicyCountsAndWhatIsNotNamedStays() {
    Trace trace = new Trace();
    trace.run(
        "open alice 60000\nmkdir -p /a/b/c\npolicy /a code=3+2\npolicy /a/b versions=4\npolicy /a code=4+1");
    assertThat(trace.namespace.policy("/a/b/c/new"))
        .isEqualTo(new StoragePolicy(new Redundancy(3, 2), false, 4, 0));
    assertThat(trace.namespace.policyFolder("/a/b/c")).isEqualTo("/a/b");
    assertThat(trace.namespace.policy("/other").isDefault()).isTrue();
    trace.run("policy -inherit /a/b");
    assertThat(trace.namespace.policy("/a/b/c"))
        .isEqualTo(new StoragePolicy(new Redundancy(4, 1), false, 0, 0));
    assertThat(trace.run("policy /a code=11+2\npolicy /a versions=1001").split("BAD_REQUEST", -1))
        .hasSize(3);
  }

  @Test
  void theCheckBeforeAPutCountsTheVersionThatItDrops() {
    Trace trace = new Trace();
    trace.run(
        "format 4\nopen alice 60000\npolicy / versions=1\nquota / - 1000\nput /f a1 900\nput /f a2 1");
    assertThat(trace.namespace.beforePut("/f", 0, 999).getVersion()).isEqualTo(2);
    assertThatThrownBy(() -> trace.namespace.beforePut("/f", 0, 1000))
        .hasMessageContaining("1001 bytes");
  }

  @Test
  void theMarkersOfOneKeyAreLimitedAndItsVersionStays() {
    Trace trace = new Trace();
    trace.run(
        "format 4\nopen alice 60000\npolicy / versions=1\nput /f a1 9\nrm /f\npolicy / versions=0");
    for (int i = 0; i < 2010; i++) {
      trace.run("ack " + 2 * i + "\nput /f - 0\nrm /f");
    }
    assertThat(trace.namespace.versions.of("/f"))
        .hasSize(2001)
        .last()
        .matches(OlderVersion::isRemovedFile);
  }

  @Test
  void theNameOfAnObjectInAFolderCannotHaltTheStateMachine() {
    Trace trace = new Trace();
    trace.run(
        "open alice 60000\npolicy / versions=2\nmkdir /d\nput /f a1 1\nrm /f\nput /f a2 2\nmv /f /d/%self\nmv /d/%self /g");
    assertThat(trace.run("restore -all /")).contains("nothing to restore");
    assertThat(trace.run("format 4\nrestore -all /")).contains("nothing to restore");
    assertThat(trace.run("mkdir /d/%self")).contains("BAD_PATH");
    assertThat(trace.run("mkdir /e\nmv /e /d/%self")).contains("BAD_PATH");
  }

  /** A node that goes through snapshots derives all counts again, so it must agree. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void randomOperationsKeepEachOwnedChunkAndFreeAllOthers(long seed) throws IOException {
    Random random = new Random(seed);
    Trace trace = new Trace();
    trace.run("open alice 100000000\nmkdir /a\nmkdir /b\npolicy /a versions=2");
    Set<ChunkName> written = new HashSet<>();
    for (int i = 0; i < 1500; i++) {
      trace.run("ack " + Math.max(0, i - 5));
      String line = line(random, trace.namespace, Integer.toHexString(i + 1));
      String answer = trace.run(line);
      Namespace now = trace.namespace;
      Multiset<ChunkName> owners = HashMultiset.create();
      Set<Long> etags = new HashSet<>();
      Consumer<FileVersion> count =
          file -> {
            file.chunks().forEach(chunk -> owners.add(chunk.name()));
            assertThat(etags.add(file.etag())).as("an etag names one version: %s", answer).isTrue();
          };
      FolderTree.forEachFile(now.tree.root(), count);
      now.versions
          .files()
          .forEach((path, history) -> {
            history.versions().forEach(older -> count.accept(older.file()));
            List<Long> numbers =
                Stream.concat(
                        Stream.ofNullable(VersionTable.current(now.tree, path)),
                        history.versions().stream().map(OlderVersion::file))
                    .map(FileVersion::version)
                    .toList();
            assertThat(numbers)
                .as("%s after %s", path, answer)
                .doesNotHaveDuplicates()
                .isSortedAccordingTo(Comparator.reverseOrder());
          });
      written.addAll(owners.elementSet());
      for (ChunkName name : written) {
        int counted = now.chunks.isReferenced(name) ? now.chunks.owners().of(name) : 0;
        if (counted != owners.count(name)
            || now.chunks.garbage().contains(name) != (counted == 0)) {
          throw new AssertionError(
              name
                  + " has "
                  + owners.count(name)
                  + " owners, not "
                  + counted
                  + ", after "
                  + answer);
        }
      }
      Namespace reread = SnapshotTest.reread(now);
      assertThat(reread.versions.bytesAt()).as(answer).isEqualTo(now.versions.bytesAt());
      assertThat(NamespaceText.of(reread)).as(answer).isEqualTo(NamespaceText.of(now));
    }
    assertThat(written).hasSizeGreaterThan(100);
  }

  private static String line(Random random, Namespace now, String upload) {
    String path = path(random);
    Inode there = now.tree.find(CheckedPath.parse(path));
    FileVersion file = there instanceof FileVersion version ? version : null;
    String form = List.of("", " compressed", " code=2+1").get(random.nextInt(3));
    List<OlderVersion> older = now.versions.of(path);
    OlderVersion some = older.isEmpty() ? null : older.get(random.nextInt(older.size()));
    return switch (random.nextInt(14)) {
      case 0 -> "mkdir -p " + path;
      case 1 -> "rm -r " + path;
      case 2, 3 -> "mv -f " + path + " " + path(random);
      case 4, 5 -> "cp " + path + " " + path(random);
      case 6 -> (random.nextInt(4) == 0 ? "restore -all " : "restore ") + path;
      case 7 -> "restore " + path + " " + (some == null ? 1 : some.file().version());
      case 8 -> "policy " + path + " versions=" + random.nextInt(4);
      case 9 ->
          some == null
              ? "purge -older " + path
              : "purge "
                  + path
                  + " "
                  + List.of(some.file().etag(), some.removedIndex(), file == null ? 0 : file.etag())
                      .get(random.nextInt(3));
      case 10 ->
          file == null
              ? "rm " + path
              : "put %s %s,%s %s convert if %s%s"
                  .formatted(path, upload, upload, file.length(), file.etag(), form);
      default -> {
        boolean append = file != null && random.nextBoolean();
        String first = append ? Long.toHexString(file.chunks().get(0).name().upload()) : upload;
        yield "put %s %s,%s %s%s"
            .formatted(path, first, upload, 66_000 + random.nextInt(1000), form);
      }
    };
  }

  private static String path(Random random) {
    StringBuilder path = new StringBuilder();
    for (int depth = 1 + random.nextInt(3); depth > 0; depth--) {
      path.append('/').append((char) ('a' + random.nextInt(2)));
    }
    return path.toString();
  }
}
