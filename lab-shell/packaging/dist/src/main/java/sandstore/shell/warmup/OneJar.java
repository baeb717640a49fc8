package sandstore.shell.warmup;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Joins the class path into one jar. If two files have the same name, the first one counts, as on
 * the class path. A search for services looks into every jar, and with fifty jars that takes a
 * tenth of a node's start. The jar is not compressed, because it is read far more often than
 * written. The Maven Shade Plugin cannot replace this class, because it does not keep the licence
 * files of each library apart.
 */
public final class OneJar {

  private static final String SERVICES = "META-INF/services/";

  /** Has a folder for each library, because their licences and notices have equal names. */
  private static final String LICENSES = "META-INF/licenses/";

  private static final Pattern LEGAL =
      Pattern.compile("(?i)(META-INF/(?!services/).*|[^/]*)(licen[cs]e|notice|copying).*");

  /** Inflating takes most of the time. Each of these libraries is in memory whole. */
  private static final int LIBRARIES_AT_ONCE = 3;

  private final JarOutputStream out;
  private final Set<String> written = new HashSet<>();
  private final Map<String, ByteArrayOutputStream> services = new TreeMap<>();

  private OneJar(JarOutputStream out) {
    this.out = out;
  }

  /**
   * Joins the class path of this process.
   *
   * @param args the jar to write
   */
  public static void main(String[] args) throws IOException {
    Path target = Path.of(args[0]);
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.put(Attributes.Name.MULTI_RELEASE, "true");
    try (JarOutputStream out =
        new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(target), 1 << 16))) {
      out.setMethod(JarOutputStream.STORED);
      OneJar jar = new OneJar(out);
      ByteArrayOutputStream text = new ByteArrayOutputStream();
      manifest.write(text);
      jar.write(JarFile.MANIFEST_NAME, text.toByteArray());
      Stream<Map<String, byte[]>> libraries =
          Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
              .gather(Gatherers.mapConcurrent(LIBRARIES_AT_ONCE, path -> read(Path.of(path))));
      for (var each = libraries.iterator(); each.hasNext(); ) {
        for (Map.Entry<String, byte[]> file : each.next().entrySet()) {
          jar.add(file.getKey(), file.getValue());
        }
      }
      jar.writeServices();
    }
  }

  /** Returns the files of a jar or a folder, under their names in the one jar. */
  private static Map<String, byte[]> read(Path path) {
    String library = path.getFileName().toString().replaceFirst("\\.jar$", "");
    Map<String, byte[]> files = new LinkedHashMap<>();
    BiConsumer<String, byte[]> keep =
        (name, bytes) -> files.putIfAbsent(targetName(name, library), bytes);
    try {
      if (Files.isDirectory(path)) {
        readFolder(path, keep);
      } else {
        readJar(path, keep);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }

  private static void readJar(Path jar, BiConsumer<String, byte[]> keep) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (!entry.isDirectory()) {
          try (InputStream in = zip.getInputStream(entry)) {
            keep.accept(entry.getName(), in.readNBytes(Math.toIntExact(entry.getSize())));
          }
        }
      }
    }
  }

  private static void readFolder(Path folder, BiConsumer<String, byte[]> keep) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(folder)) {
      files = all.filter(Files::isRegularFile).sorted().toList();
    }
    for (Path file : files) {
      String name = folder.relativize(file).toString().replace(File.separatorChar, '/');
      keep.accept(name, Files.readAllBytes(file));
    }
  }

  private static String targetName(String name, String library) {
    boolean legal = !name.endsWith(".class") && LEGAL.matcher(name).matches();
    return legal ? LICENSES + library + "/" + name.replaceFirst("^META-INF/", "") : name;
  }

  private void add(String name, byte[] bytes) throws IOException {
    if (isSignature(name) || written.contains(name)) {
      return;
    }
    if (name.startsWith(SERVICES)) {
      ByteArrayOutputStream lines =
          services.computeIfAbsent(name, n -> new ByteArrayOutputStream());
      lines.write(bytes);
      lines.write('\n');
    } else {
      write(name, bytes);
    }
  }

  /** Signatures are only valid for the jar that they came in. */
  private static boolean isSignature(String name) {
    return name.startsWith("META-INF/")
        && (name.endsWith(".SF") || name.endsWith(".RSA") || name.endsWith(".DSA"));
  }

  private void writeServices() throws IOException {
    for (Map.Entry<String, ByteArrayOutputStream> service : services.entrySet()) {
      write(service.getKey(), service.getValue().toByteArray());
    }
  }

  private void write(String name, byte[] bytes) throws IOException {
    written.add(name);
    JarEntry entry = new JarEntry(name);
    CRC32 crc = new CRC32();
    crc.update(bytes);
    entry.setCrc(crc.getValue());
    entry.setSize(bytes.length);
    out.putNextEntry(entry);
    out.write(bytes);
    out.closeEntry();
  }
}
