package sandstore.lab.doctor;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.FileLock;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import sandstore.lab.doctor.CheckFinding.Level;

/**
 * Tries every call that the lab and its nodes make on the file system of the home. Memory sticks,
 * network shares and encrypted folders lack some of them. A few are optional.
 */
final class FileSystemProbes {
  static final String ABOUT = "file system";

  private static final String ELSEWHERE = "; choose another place with --home DIR";
  private static final int MAPPED_BYTES = 4096;

  private static final int REMOVAL_ATTEMPTS = 20;
  private static final int REMOVAL_PAUSE_MILLIS = 50;

  /** Longer than any name that the lab gives to a file. */
  private static final int NAME_LENGTH = 100;

  private static final StandardOpenOption[] NEW = {
    StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE
  };

  private FileSystemProbes() {}

  /** Works in an empty folder; throws if the call does not do what it should. */
  interface Call {
    void run(Path folder) throws IOException;
  }

  /**
   * @param name of the call, in a few words
   * @param level the severity of a failure
   * @param meaning what the lab cannot do then, and what helps
   */
  record Probe(String name, Level level, String meaning, Call call) {}

  private static Probe required(String name, String consequence, Call call) {
    return new Probe(name, Level.PROBLEM, consequence + ELSEWHERE, call);
  }

  static final List<Probe> ALL =
      List.of(
          required(
              "writing a file and forcing it to the disk",
              "no node starts",
              FileSystemProbes::force),
          required(
              "renaming a file over another",
              "a node cannot replace its vote safely",
              FileSystemProbes::replace),
          required(
              "forcing a folder to the disk",
              "no node starts, since new names might be lost",
              FileSystemProbes::forceFolder),
          required(
              "locking a file",
              "no lab starts, since two could use one home",
              FileSystemProbes::lock),
          required(
              "mapping a file into memory", "a node cannot keep its events", FileSystemProbes::map),
          required(
              "truncating a file",
              "a node cannot repair the end of its log",
              FileSystemProbes::truncate),
          required(
              "a name of " + NAME_LENGTH + " characters",
              "chunks and logs cannot be stored",
              folder -> create(folder.resolve("n".repeat(NAME_LENGTH)))),
          new Probe(
              "reading a file that was deleted while open",
              Level.WARN,
              "a follower copies a snapshot again when the leader has saved a newer one",
              FileSystemProbes::readDeleted),
          new Probe(
              "renaming a folder",
              Level.WARN,
              "member add cannot move the old folder of a node aside" + ELSEWHERE,
              FileSystemProbes::renameFolder),
          new Probe(
              "a hard link",
              Level.WARN,
              "the lab works and data is safe, but powerloss cannot undo every rename",
              FileSystemProbes::link),
          new Probe(
              "a symbolic link",
              Level.OK,
              "the lab and its launcher need none",
              folder -> Files.createSymbolicLink(folder.resolve("link"), Path.of("a"))),
          new Probe(
              "a file that only its owner can read (mode 0600)",
              Level.WARN,
              "other users of this machine can read the token, and so reach the nodes" + ELSEWHERE,
              FileSystemProbes::ownerOnly));

  /** A finding for each call that fails; a single one when all work. */
  static List<CheckFinding> run(Path home, List<Probe> trials) throws InterruptedException {
    Path place = SystemProbes.nearest(home);
    List<CheckFinding> findings = new ArrayList<>();
    try {
      String type = Files.getFileStore(place).type();
      for (Probe trial : trials) {
        String problem = problem(place, trial.call());
        if (!problem.isEmpty()) {
          String found = type + ": " + trial.name() + " does not work: " + problem;
          findings.add(new CheckFinding(trial.level(), ABOUT, found, trial.meaning()));
        }
      }
      if (findings.isEmpty()) {
        findings.add(CheckFinding.ok(ABOUT, type + ", supports everything that a node needs"));
      }
    } catch (IOException e) {
      findings.add(CheckFinding.problem(ABOUT, reason(e), "nothing was tried" + ELSEWHERE));
    }
    return findings;
  }

  /** Empty if the call works. Throws if the temporary folder cannot be created. */
  private static String problem(Path place, Call call) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(place, ".doctor");
    try {
      call.run(folder);
      return "";
    } catch (IOException e) {
      return reason(e);
    } catch (UnsupportedOperationException e) {
      return "not supported";
    } finally {
      remove(folder);
    }
  }

  /** The system's error text, without paths. */
  private static String reason(IOException e) {
    String reason = e instanceof FileSystemException system ? system.getReason() : e.getMessage();
    return Objects.requireNonNullElse(reason, "refused");
  }

  /**
   * Some file systems keep a file that was deleted while in use under a hidden name, and remove it
   * a moment after its last use. Memory that is mapped on it is in use until it is collected.
   */
  private static void remove(Path folder) throws IOException, InterruptedException {
    for (int i = 1; ; i++) {
      try (Stream<Path> all = Files.walk(folder)) {
        for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(path);
        }
        return;
      } catch (IOException | UncheckedIOException e) {
        if (i == REMOVAL_ATTEMPTS) {
          throw new IOException(folder + " cannot be removed", e);
        }
        System.gc();
        Thread.sleep(REMOVAL_PAUSE_MILLIS);
      }
    }
  }

  private static Path create(Path file) throws IOException {
    return Files.writeString(file, file.getFileName().toString(), US_ASCII);
  }

  private static void require(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException(otherwise);
    }
  }

  private static void force(Path folder) throws IOException {
    try (FileChannel file = FileChannel.open(folder.resolve("a"), NEW)) {
      file.write(US_ASCII.encode("line"), 0);
      file.force(true);
    }
  }

  private static void replace(Path folder) throws IOException {
    Path old = create(folder.resolve("old"));
    Path fresh = create(folder.resolve("new"));
    Files.move(fresh, old, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    require(Files.readString(old, US_ASCII).equals("new"), "the old file is still there");
  }

  private static void forceFolder(Path folder) throws IOException {
    create(folder.resolve("a"));
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static void lock(Path folder) throws IOException {
    try (FileChannel file = FileChannel.open(folder.resolve("lock"), NEW);
        FileLock lock = file.tryLock()) {
      require(lock != null, "another process holds the lock of a new file");
    }
  }

  private static void map(Path folder) throws IOException {
    try (FileChannel file = FileChannel.open(folder.resolve("mapped"), NEW)) {
      file.write(ByteBuffer.allocate(MAPPED_BYTES), 0);
      MappedByteBuffer memory = file.map(MapMode.READ_WRITE, 0, MAPPED_BYTES);
      memory.put(1, (byte) 'x');
      ByteBuffer read = ByteBuffer.allocate(1);
      file.read(read, 1);
      require(read.get(0) == 'x', "what is written to memory is not in the file");
    }
  }

  private static void truncate(Path folder) throws IOException {
    try (FileChannel file = FileChannel.open(folder.resolve("a"), NEW)) {
      file.write(US_ASCII.encode("line"), 0);
      file.truncate(2);
      require(file.size() == 2, "the length of the file did not change");
    }
  }

  private static void readDeleted(Path folder) throws IOException {
    Path path = create(folder.resolve("deleted"));
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      Files.delete(path);
      require(file.read(ByteBuffer.allocate(1), 0) == 1, "it is empty");
    }
  }

  private static void renameFolder(Path folder) throws IOException {
    Path old = Files.createDirectory(folder.resolve("old"));
    create(old.resolve("a"));
    Files.move(old, folder.resolve("new"), StandardCopyOption.ATOMIC_MOVE);
    require(Files.exists(folder.resolve("new").resolve("a")), "its contents were lost");
  }

  private static void link(Path folder) throws IOException {
    Files.createLink(folder.resolve("link"), create(folder.resolve("a")));
  }

  private static void ownerOnly(Path folder) throws IOException {
    String wanted = "rw-------";
    Path file =
        Files.createFile(
            folder.resolve("token"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(wanted)));
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    require(mode.equals(wanted), "its mode is " + mode);
  }
}
