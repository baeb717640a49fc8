package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.node.InEachLocale;
import sandstore.node.disk.CrashDisk;
import sandstore.node.disk.CrashPoints;
import sandstore.node.disk.FailedForces;
import sandstore.node.disk.SystemDisk;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

final class FencingIndexTest {
  @TempDir Path folder;

  private FencingIndex fencingIndex() {
    return new FencingIndex(new SystemDisk(), folder.resolve("fence"));
  }

  private static void refused(FencingIndex fencingIndex, long term, long index) {
    assertThatThrownBy(() -> fencingIndex.pass(new FencingIndex.Point(term, index)))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessageContaining("older");
  }

  @InEachLocale
  void ordersOlderThanTheNewestAreRefusedAlsoAfterARestart() {
    FencingIndex before = fencingIndex();
    before.pass(new FencingIndex.Point(3, 70));
    before.pass(new FencingIndex.Point(3, 70));
    refused(before, 3, 69);
    refused(before, 2, 900);
    before.pass(new FencingIndex.Point(4, 10));
    refused(before, 3, 71);

    FencingIndex after = fencingIndex();
    refused(after, 4, 9);
    refused(after, 3, 71);
    after.pass(new FencingIndex.Point(4, 10));
  }

  @Test
  void theCopiesOfOneLeaderMayOvertakeEachOther() {
    FencingIndex fencingIndex = fencingIndex();
    fencingIndex.passInTerm(new FencingIndex.Point(3, 80));
    fencingIndex.passInTerm(new FencingIndex.Point(3, 70));
    refused(fencingIndex, 3, 79); // a late deletion
    assertThatThrownBy(() -> fencingIndex.passInTerm(new FencingIndex.Point(2, 900)))
        .hasMessageContaining("older");
  }

  @Test
  void aCopyThatALaterLeaderOvertookGetsNoName() {
    FencingIndex fencingIndex = fencingIndex();
    FencingIndex.Point order = new FencingIndex.Point(3, 70);
    fencingIndex.pass(order);
    fencingIndex.pass(new FencingIndex.Point(3, 80));
    assertThatCode(() -> fencingIndex.checkTerm(order)).doesNotThrowAnyException();
    fencingIndex.pass(new FencingIndex.Point(4, 1));
    assertThatThrownBy(() -> fencingIndex.checkTerm(order)).isInstanceOf(DefiniteFailure.class);
  }

  @Test
  void withoutAMemoryNothingIsObeyed() throws Exception {
    fencingIndex().pass(new FencingIndex.Point(3, 70));
    Files.write(folder.resolve("fence"), "2 70 1234\n".getBytes(StandardCharsets.US_ASCII));
    FencingIndex damaged = fencingIndex();
    assertThatThrownBy(() -> damaged.pass(new FencingIndex.Point(9, 9)))
        .isInstanceOf(DefiniteFailure.class)
        .hasMessageContaining("damaged");
  }

  @Test
  void noCrashAndNoFailedForceMakesItForget() throws Exception {
    CrashPoints.all("fence", 0L, FencingIndexTest::obey, FencingIndexTest::remembers);
    new FailedForces<>(
            0L, FencingIndexTest::obey, FencingIndexTest::obey, FencingIndexTest::remembers)
        .all("fence");
  }

  /** The leader repeats its commands, from the first that the node may not have obeyed. */
  private static void obey(CrashDisk disk, CrashPoints.Promises<Long> obeyed) throws IOException {
    Path folder = Path.of("/node");
    disk.makeFolders(folder);
    FencingIndex fencingIndex = new FencingIndex(disk, folder.resolve("fence"));
    for (long index = 1; index <= 4; index++) {
      try {
        fencingIndex.pass(new FencingIndex.Point(1, index));
        obeyed.made(index);
      } catch (DefiniteFailure refusal) {
        if (refusal.code() == Failure.Code.DISK_FAILED) {
          throw refusal;
        }
      }
    }
  }

  private static void remembers(CrashDisk disk, long obeyed, long underway, boolean goesOn) {
    disk.makeFolders(Path.of("/node"));
    FencingIndex fencingIndex = new FencingIndex(disk, Path.of("/node/fence"));
    if (obeyed > 0) {
      refused(fencingIndex, 1, obeyed - 1);
    }
    if (goesOn) {
      fencingIndex.pass(new FencingIndex.Point(2, 1));
    }
  }
}
