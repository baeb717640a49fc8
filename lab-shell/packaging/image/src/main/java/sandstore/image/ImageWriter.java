package sandstore.image;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Packs a folder as an image, in a tar file that Docker and containerd load. */
public final class ImageWriter {
  private static final String USER = "10001:10001";
  private static final AbsoluteUnixPath DATA = AbsoluteUnixPath.get("/data");

  private ImageWriter() {}

  /**
   * Writes the image.
   *
   * @param args the folder that {@code make-root} has filled, the image's name, and the tar file
   */
  public static void main(String[] args)
      throws CacheDirectoryCreationException,
          ExecutionException,
          InterruptedException,
          InvalidImageReferenceException,
          IOException,
          RegistryException {
    Path work = Path.of(args[0]);
    Containerizer tar =
        Containerizer.to(TarImage.at(Path.of(args[2])).named(args[1]))
            .setBaseImageLayersCache(work.resolve("cache"))
            .setApplicationLayersCache(work.resolve("cache"))
            .setOfflineMode(true);
    Jib.fromScratch()
        .setPlatforms(Set.of(new Platform(architecture(), "linux")))
        .setFileEntriesLayers(layers(work.resolve("root")))
        .setUser(USER)
        .setEntrypoint("lab")
        .setWorkingDirectory(DATA)
        .addVolume(DATA)
        .addEnvironmentVariable("HOME", DATA.toString())
        .addEnvironmentVariable("JAVA_HOME", "/opt/java")
        .addEnvironmentVariable("LANG", "C.UTF-8")
        .addEnvironmentVariable("PATH", "/usr/local/bin:/opt/java/bin:/usr/bin:/bin")
        .containerize(tar);
  }

  /** The lab has a layer of its own, because the system and Java change less often. */
  private static List<FileEntriesLayer> layers(Path root) throws IOException {
    FileEntriesLayer.Builder system = FileEntriesLayer.builder().setName("system");
    FileEntriesLayer.Builder lab = FileEntriesLayer.builder().setName("lab");
    List<Path> files;
    try (Stream<Path> all = Files.walk(root)) {
      files = all.filter(file -> !file.equals(root)).sorted().toList();
    }
    for (Path file : files) {
      AbsoluteUnixPath path = AbsoluteUnixPath.get("/" + root.relativize(file));
      FileEntriesLayer.Builder layer = file.startsWith(root.resolve("opt/lab")) ? lab : system;
      layer.addEntry(
          file,
          path,
          FilePermissions.fromPosixFilePermissions(Files.getPosixFilePermissions(file)),
          FileEntriesLayer.DEFAULT_MODIFICATION_TIME,
          path.equals(DATA) ? USER : "0:0");
    }
    return List.of(system.build(), lab.build());
  }

  /** The name of this processor in an image. */
  private static String architecture() {
    String name = System.getProperty("os.arch");
    return name.equals("aarch64") ? "arm64" : name;
  }
}
