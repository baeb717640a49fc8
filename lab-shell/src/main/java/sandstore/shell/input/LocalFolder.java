package sandstore.shell.input;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.syntax.UsageException;

/** Lists folders on this machine, relative to the working folder. */
public record LocalFolder(Path workingFolder) implements FolderListing {

  @Override
  public Names names(String path, String begin) {
    return BoundedLookup.ask(() -> read(folder(path), begin));
  }

  private Path folder(String path) throws NoSuchFileException {
    try {
      return LocalPaths.resolve(workingFolder, path);
    } catch (UsageException e) {
      throw new NoSuchFileException(path);
    }
  }

  private static Names read(Path folder, String begin) throws IOException, InterruptedException {
    TreeSet<String> fitting = new TreeSet<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (name.startsWith(begin) && LocalPaths.isText(entry)) {
          fitting.add(name);
        }
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
    }
    List<String> names = new ArrayList<>(fitting);
    boolean more = names.size() > MOST;
    if (more) { // the first and the last name have the common beginning of all names
      names.subList(MOST - 1, names.size() - 1).clear();
    }
    names.replaceAll(n -> Files.isDirectory(folder.resolve(n)) ? n + "/" : n);
    return new Names(names, more);
  }
}
