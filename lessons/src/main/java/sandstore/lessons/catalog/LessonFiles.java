package sandstore.lessons.catalog;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.Resources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.script.ImageFolder;
import sandstore.lessons.script.LessonImage;

/**
 * Reads lesson files, in the order of their names. There is no list: a file is a lesson if it has a
 * name such as {@code 10-name.md}, or is a Markdown file with front matter. Files of others are
 * untrusted: their number and size are limited, and a zip file is never unpacked to disk.
 */
final class LessonFiles {
  /** A file in the same folder as the lessons. */
  private static final String MARK = "/lessons/README.md";

  private static final String NAME = "[0-9]{2}-[a-z0-9-]+\\.md";
  private static final int FRONT_LINES = 40;
  private static final int MOST_FILES = 99;
  private static final int MOST_BYTES = 1 << 20;

  /** A zip file with more entries is refused. */
  private static final int MOST_ENTRIES = 10_000;

  /** The text of a lesson, and the place of its images. */
  record Source(String text, ImageFolder images) {}

  private LessonFiles() {}

  /** The lessons that come with the lab, in a folder such as {@code .} or {@code puzzles}. */
  static Map<String, Source> own(String folder) throws IOException {
    return beside(Resources.getResource(LessonFiles.class, MARK), folder);
  }

  /** The lessons in a folder beside this file, which may be in a jar. They have no images. */
  static Map<String, Source> beside(URL mark, String folder) throws IOException {
    try {
      if (!(mark.openConnection() instanceof JarURLConnection inJar)) {
        return folder(Path.of(mark.toURI()).resolveSibling(folder), ImageFolder.NONE);
      }
      // Opened by its path, a jar can be read by several threads at once. By its URI it cannot.
      try (FileSystem jar = FileSystems.newFileSystem(Path.of(inJar.getJarFileURL().toURI()))) {
        return folder(jar.getPath(MARK).resolveSibling(folder).normalize(), ImageFolder.NONE);
      }
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  /**
   * The lessons in a folder or a zip file, where they may be in any folder.
   *
   * @param named as the user typed it, for messages
   * @throws UsageException if there are none, or the file is no zip file
   */
  static Map<String, Source> at(Path source, String named) throws IOException {
    String shown = Style.sanitize(named);
    if (!Files.exists(source)) {
      throw new UsageException(
          "there is no " + shown, "--lessons takes a folder or a zip of lessons");
    }
    Map<String, Source> files =
        Files.isDirectory(source) ? folder(source, ImageFolder.at(source)) : zip(source, shown);
    if (files.isEmpty()) {
      throw new UsageException(
          "there are no lessons in " + shown,
          "a lesson is a Markdown file; lesson new NAME writes one");
    }
    return files;
  }

  private static Map<String, Source> folder(Path folder, ImageFolder images) throws IOException {
    Map<String, Source> files = new TreeMap<>();
    try (Stream<Path> list = Files.list(folder)) {
      for (Path path : list.sorted().toList()) {
        String name = String.valueOf(path.getFileName());
        if (isMarkdown(name) && Files.isRegularFile(path)) {
          try (InputStream in = Files.newInputStream(path)) {
            add(files, name, in, images);
          }
        }
      }
    }
    return files;
  }

  private static Map<String, Source> zip(Path file, String shown) throws IOException {
    Map<String, Source> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      if (zip.size() > MOST_ENTRIES) {
        throw new UsageException(shown + " has " + zip.size() + " files: too many for lessons", "");
      }
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName().replaceFirst("^.*/", "");
        if (!entry.isDirectory() && isMarkdown(name)) {
          try (InputStream in = zip.getInputStream(entry)) {
            add(files, name, in, inZip(file, entry.getName().replaceFirst("[^/]*$", "")));
          }
        }
      }
    } catch (ZipException e) {
      throw new UsageException(shown + " is neither a folder nor a zip file", "");
    }
    return files;
  }

  private static ImageFolder inZip(Path file, String folder) {
    return name -> {
      try (ZipFile zip = new ZipFile(file.toFile())) {
        ZipEntry entry = zip.getEntry(folder + name);
        if (entry == null) {
          throw new NoSuchFileException(name);
        }
        return zip.getInputStream(entry).readNBytes(LessonImage.MOST_BYTES + 1);
      }
    };
  }

  private static boolean isMarkdown(String name) {
    return LessonCatalog.isFile(name) && !name.startsWith(".");
  }

  /** Whether the name alone says that the file is a lesson. */
  static boolean isNumbered(String name) {
    return name.matches(NAME);
  }

  private static boolean isLesson(String name, String text) {
    return isNumbered(name)
        || text.lines()
            .limit(FRONT_LINES)
            .anyMatch(line -> line.matches("(?i)\\h*format\\h*:\\h*\\W?[0-9].*|format:.*"));
  }

  private static void add(
      Map<String, Source> files, String name, InputStream in, ImageFolder images)
      throws IOException {
    byte[] bytes = in.readNBytes(MOST_BYTES + 1); // whatever size the archive claims
    String text;
    try {
      text = TextFile.read(name, new ByteArrayInputStream(bytes), MOST_BYTES).text();
    } catch (UsageException e) {
      if (isLesson(name, new String(bytes, ISO_8859_1))) {
        throw e;
      }
      return;
    }
    if (!isLesson(name, text)) {
      return;
    }
    if (files.containsKey(name) && isNumbered(name)) {
      throw new UsageException("there are two lessons named " + name, "");
    }
    String free = name; // two folders of a zip file can have the same name in them
    for (int n = 2; files.containsKey(free); n++) {
      free = name.replaceFirst("(?=\\.[^.]*$)", " (" + n + ")");
    }
    files.put(free, new Source(text, images));
    if (files.size() > MOST_FILES) {
      throw new UsageException("there can be at most " + MOST_FILES + " lessons", "");
    }
  }
}
