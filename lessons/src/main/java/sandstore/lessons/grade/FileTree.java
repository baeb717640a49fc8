package sandstore.lessons.grade;

import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import sandstore.lab.local.LocalPaths;
import sandstore.lessons.work.UngradableException;

/**
 * The files of a folder or a zip file, by name, with {@code /} between folders. It leaves out files
 * that operating systems add.
 */
public final class FileTree implements Closeable {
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
  private final Map<String, Path> paths = new HashMap<>();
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
          tree.paths.put(name, path);
        } else if (Files.isSymbolicLink(path) && Files.isDirectory(path)) {
          tree.linkedFolders.add(name);
        }
      }
    }
    return tree;
  }

  /** Files in memory. */
  static FileTree of(Map<String, byte[]> contents) {
    FileTree tree = new FileTree(() -> {});
    contents.forEach((name, bytes) -> tree.files.put(name, () -> new ByteArrayInputStream(bytes)));
    return tree;
  }

  /** Writes files as a zip file, and closes the stream. */
  public static void writeZip(Map<String, byte[]> contents, OutputStream out) throws IOException {
    try (var zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, byte[]> file : contents.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
  }

  /**
   * Opens a zip file among these files.
   *
   * @throws UngradableException if it must be unpacked, and is larger than that
   */
  FileTree zipInside(String name, long mostBytes) throws IOException, UngradableException {
    Path path = paths.get(name);
    if (path != null) {
      return zip(path);
    }
    Path copy = Files.createTempFile("sandstore-submission", ".zip");
    try (InputStream in = ByteStreams.limit(open(name), mostBytes + 1)) {
      if (Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING) > mostBytes) {
        throw new UngradableException("is larger than " + (mostBytes >> 20) + " MiB");
      }
      return zip(copy);
    } finally {
      Files.delete(copy); // the open file stays readable
    }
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
  public static FileTree zip(Path file) throws IOException {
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
  public List<String> names() {
    return List.copyOf(files.keySet());
  }

  /** Those that begin with the prefix. */
  List<String> namesFrom(String prefix) {
    return List.copyOf(files.subMap(prefix, prefix + Character.MAX_VALUE).keySet());
  }

  /** Reads a file. The limit holds whatever size an archive claims. */
  public byte[] bytes(String name, int most) throws IOException, UngradableException {
    try (InputStream in = open(name)) {
      byte[] bytes = in.readNBytes(most + 1);
      if (bytes.length > most) {
        throw new UngradableException("holds a file that is too large: " + name);
      }
      return bytes;
    } catch (ZipException | EOFException e) {
      throw new UngradableException("is damaged: " + name);
    }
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
