package sandstore.node.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disk of the operating system. Thread-safe, and so are the files that it opens.
 *
 * <p>It forces a folder through a read-only channel, which Linux and macOS allow. On macOS the JDK
 * forces the drive too ({@code F_FULLFSYNC}).
 */
public final class SystemDisk implements Disk {
  @Override
  public DiskFile open(Path file, Mode mode) throws IOException {
    return new SystemFile(file, FileChannel.open(file, mode.options));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public void makeFolders(Path folder) throws IOException {
    Deque<Path> missing = new ArrayDeque<>();
    for (@Nullable Path p = folder; p != null && !Files.isDirectory(p); p = p.getParent()) {
      missing.push(p);
    }
    for (Path p : missing) {
      Files.createDirectories(p); // another thread may have created it
      Path parent = p.getParent();
      if (parent != null) {
        forceFolder(parent);
      }
    }
  }

  @Override
  public List<String> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.map(p -> Objects.requireNonNull(p.getFileName()).toString()).sorted().toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  @Override
  public boolean delete(Path file) throws IOException {
    return Files.deleteIfExists(file);
  }

  @Override
  public boolean exists(Path file) {
    return Files.exists(file);
  }

  @Override
  public long size(Path file) throws IOException {
    return Files.size(file);
  }

  @Override
  public long usableBytes(Path folder) throws IOException {
    // A FileStore reads the table of mounts. It is needed only to distinguish 0 from an error.
    long bytes = folder.toFile().getUsableSpace();
    return bytes > 0 ? bytes : Files.getFileStore(folder).getUsableSpace();
  }
}
