package sandstore.lessons.grade;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import sandstore.lab.local.LocalPaths;

/**
 * The files of a folder or a zip file, by name, with {@code /} between folders. It leaves out files
 * that operating systems add.
 */
final class FileTree implements Closeable {
  /** No class hands in more files. */
  private static final int MOST_FILES = 100_000;

  /** Continues a sentence that begins with "it". */
  static final String LINKED_FOLDER = "is a link to a folder; name that folder itself";

  private static final Pattern ADDED_BY_SYSTEMS =
      Pattern.compile("(^|.*/)(__MACOSX/.*|\\._[^/]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini)");

  /** Opens one file for reading. */
  private interface Opener {
    InputStream open() throws IOException;
  }

  private final SortedMap<String, Opener> files = new TreeMap<>();
  private final List<String> linkedFolders = new ArrayList<>();
  private final Closeable source;

  private FileTree(Closeable source) {
    this.source = source;
  }

  /**
   * All files below a folder. It does not enter {@link #linkedFolders}.
   *
   * @throws TooManyFilesException above {@value #MOST_FILES}
   */
  static FileTree folder(Path folder) throws IOException {
    FileTree tree = new FileTree(() -> {});
    Path root = folder.toRealPath();
    try (Stream<Path> all = Files.walk(root)) {
      for (Iterator<Path> each = all.iterator(); each.hasNext(); ) {
        Path path = each.next();
        String name = String.join("/", parts(root.relativize(path)));
        if (Files.isRegularFile(path)) {
          tree.add(name, () -> Files.newInputStream(path));
        } else if (Files.isSymbolicLink(path) && Files.isDirectory(path)) {
          tree.linkedFolders.add(name);
        }
      }
    }
    return tree;
  }

  /** The names in a path. A name that is not text is written as in a URL, so no two are equal. */
  static List<String> parts(Path path) {
    List<String> parts = new ArrayList<>();
    for (Path name : path) {
      parts.add(
          LocalPaths.isText(name)
              ? name.toString()
              : Path.of("/").resolve(name).toUri().getRawPath().replace("/", ""));
    }
    return parts;
  }

  /** Links to folders. A learner's link could lead to any folder of the teacher. */
  List<String> linkedFolders() {
    return List.copyOf(linkedFolders);
  }

  /**
   * All files in a zip file. Names that are not UTF-8 are read in the old code page of Windows.
   *
   * @throws ZipException if the file is no zip file
   * @throws TooManyFilesException above {@value #MOST_FILES}
   */
  static FileTree zip(Path file) throws IOException {
    if (!LocalPaths.isText(file)) { // ZipFile takes only a name that is text
      Path copy = Files.createTempFile("sandstore-submission", ".zip");
      try {
        return zip(Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING));
      } finally {
        Files.delete(copy); // the open file stays readable
      }
    }
    ZipFile zip;
    try {
      zip = new ZipFile(file.toFile(), StandardCharsets.UTF_8);
    } catch (ZipException e) {
      zip = new ZipFile(file.toFile(), oldCodePage());
    }
    ZipFile opened = zip;
    FileTree tree = new FileTree(opened);
    try {
      for (ZipEntry entry : Collections.list(opened.entries())) {
        if (!entry.isDirectory()) {
          // Null only for an entry that the zip does not have.
          tree.add(
              entry.getName().replace('\\', '/'),
              () -> Objects.requireNonNull(opened.getInputStream(entry)));
        }
      }
      return tree;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  private static Charset oldCodePage() {
    return Charset.isSupported("IBM437") ? Charset.forName("IBM437") : StandardCharsets.ISO_8859_1;
  }

  private void add(String name, Opener opener) throws TooManyFilesException {
    if (!ADDED_BY_SYSTEMS.matcher(name).matches()) {
      files.put(name, opener);
    }
    if (files.size() > MOST_FILES) {
      throw new TooManyFilesException();
    }
  }

  /** There are more than {@value #MOST_FILES} files. */
  static final class TooManyFilesException extends IOException {
    TooManyFilesException() {
      super("holds more than " + MOST_FILES + " files");
    }
  }

  /** In alphabetical order. */
  List<String> names() {
    return List.copyOf(files.keySet());
  }

  boolean has(String name) {
    return files.containsKey(name);
  }

  /**
   * @throws IllegalArgumentException if there is no such file
   */
  InputStream open(String name) throws IOException {
    Opener opener = files.get(name);
    if (opener == null) {
      throw new IllegalArgumentException(name);
    }
    return opener.open();
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
