package sandstore.node.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.node.disk.CrashDisk;
import sandstore.node.disk.CrashPoints;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.disk.ForeignDigits;

/** Logs whose files were named in the digits of one locale, or of several. */
final class LocaleDigitsTest {
  private static final Path FOLDER = Path.of("/node/log");
  private static final int SEGMENT = 100; // bytes: two entries
  private static final int ENTRIES = 9;
  private static final char PERSIAN = '\u06F0';
  private static final char BENGALI = '\u09E6';

  @BeforeEach
  void needsThem() {
    ForeignDigits.assumeInFileNames();
  }

  @Test
  void knowsTheDigitsOfEveryLocale() {
    String name = "g%06d-%018d.log";
    for (Locale locale : Locale.getAvailableLocales()) {
      assertThat(LocaleDigits.latin(String.format(locale, name, 12, 3_456_789_012L)))
          .as("%s", locale)
          .isEqualTo(String.format(Locale.ROOT, name, 12, 3_456_789_012L));
    }
  }

  @Test
  void aLogWithNamesOfSeveralLocalesIsWholeOverTwoRestarts() throws IOException {
    CrashDisk disk = new CrashDisk();
    RecordLog log = open(disk);
    append(log, ENTRIES);
    log.close();
    List<String> names = disk.list(FOLDER);
    rename(disk, 0, PERSIAN);
    rename(disk, 2, BENGALI);
    for (int restart = 1; restart <= 2; restart++) {
      log = open(disk);
      assertThat(texts(log)).hasSize(ENTRIES + restart - 1);
      assertThat(disk.list(FOLDER)).containsAll(names).allMatch(n -> n.matches("\\p{ASCII}+"));
      append(log, 1);
      log.close();
    }
  }

  /** The machine ends while the files are renamed, there and back. */
  @Test
  void noCrashLosesAnEntry() throws Exception {
    CrashPoints.Tried tried =
        CrashPoints.all(
            "locale digits",
            0,
            (disk, promises) -> {
              RecordLog log = open(disk);
              append(log, ENTRIES);
              log.close();
              for (int i = 0; i < 3; i++) {
                rename(disk, i, i == 0 ? PERSIAN : BENGALI);
              }
              disk.forceFolder(FOLDER);
              promises.made(ENTRIES);
              log = open(disk);
              append(log, 1);
              promises.made(ENTRIES + 1);
              log.close();
            },
            (disk, promised, underway, goesOn) -> {
              RecordLog log = open(disk);
              assertThat(texts(log).size()).isBetween(promised, underway);
              if (goesOn) {
                append(log, 1);
              }
              log.close();
            });
    assertThat(tried.states()).isGreaterThan(300);
  }

  @Test
  void ofTwoFilesOfOneNumberTheLongerCountsIfTheOtherIsItsBeginning() throws IOException {
    for (boolean foreignIsLonger : new boolean[] {false, true}) {
      CrashDisk disk = new CrashDisk();
      RecordLog log = open(disk);
      append(log, 2);
      log.close();
      String name = disk.list(FOLDER).get(0);
      byte[] whole = disk.readAll(FOLDER.resolve(name));
      byte[] older = java.util.Arrays.copyOf(whole, whole.length - 20);
      String foreign = ForeignDigits.in(name, PERSIAN);
      write(disk, foreign, foreignIsLonger ? whole : older);
      write(disk, name, foreignIsLonger ? older : whole);
      log = open(disk);
      assertThat(texts(log)).containsExactly("entry 1", "entry 2");
      assertThat(disk.list(FOLDER)).containsExactly(name, "witness");
      log.close();
    }
  }

  @Test
  void twoFilesOfOneNumberThatDifferAreRefusedAndStay() throws IOException {
    CrashDisk disk = new CrashDisk();
    RecordLog log = open(disk);
    append(log, 2);
    log.close();
    String name = disk.list(FOLDER).get(0);
    String foreign = ForeignDigits.in(name, PERSIAN);
    write(disk, foreign, "another".getBytes(UTF_8));
    List<String> before = disk.list(FOLDER);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> open(disk))
          .isInstanceOf(QuarantinedException.class)
          .hasMessageContainingAll(name, foreign, "have the same number");
      assertThat(disk.list(FOLDER)).isEqualTo(before);
    }
  }

  private static RecordLog open(Disk disk) throws IOException {
    disk.makeFolders(Path.of("/node"));
    return RecordLog.open(disk, FOLDER, SEGMENT);
  }

  private static void append(RecordLog log, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      long index = log.lastIndex() + 1;
      log.append(List.of(new RecordLog.Entry(index, 1, ("entry " + index).getBytes(UTF_8))));
    }
  }

  private static List<String> texts(RecordLog log) throws IOException {
    List<String> texts = new ArrayList<>();
    for (long i = log.firstIndex(); i <= log.lastIndex(); i++) {
      texts.add(new String(Objects.requireNonNull(log.get(i)).payload(), UTF_8));
      assertThat(texts.get(texts.size() - 1)).isEqualTo("entry " + i);
    }
    return texts;
  }

  /** The segment of this number in the folder. */
  private static void rename(Disk disk, int segment, char zero) throws IOException {
    String name =
        disk.list(FOLDER).stream()
            .filter(n -> n.endsWith(".log"))
            .sorted(java.util.Comparator.comparing(LocaleDigits::latin))
            .toList()
            .get(segment);
    disk.rename(FOLDER.resolve(name), FOLDER.resolve(ForeignDigits.in(name, zero)));
  }

  private static void write(Disk disk, String name, byte[] bytes) throws IOException {
    disk.delete(FOLDER.resolve(name));
    try (DiskFile file = disk.open(FOLDER.resolve(name), Disk.Mode.CREATE)) {
      file.writeFully(ByteBuffer.wrap(bytes), 0);
    }
  }
}
