// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The class path of the lab and its nodes. The artifact {@code sandstore-runtime} holds their jars
 * as resources, so neither a build tool nor a class loader mixes them with the user's libraries.
 */
final class RuntimeJars {
  private static final String FOLDER = "META-INF/sandstore-runtime/";
  private static final String KNOWN_JAR = FOLDER + "org.sandstore.sandstore-serve.jar";

  private static List<Path> entries = List.of(); // guarded by the class

  private RuntimeJars() {}

  /** The first call unpacks the jars to a temporary folder, which is deleted when the JVM exits. */
  static synchronized String classPath() throws IOException {
    if (entries.isEmpty()) {
      URL known = RuntimeJars.class.getResource("/" + KNOWN_JAR);
      entries =
          known != null && known.openConnection() instanceof JarURLConnection artifact
              ? unpack(artifact)
              : ownClassPath();
    }
    return entries.stream()
        .map(entry -> entry.toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static List<Path> unpack(JarURLConnection artifact) throws IOException {
    Path folder = Files.createTempDirectory("sandstore-runtime");
    folder.toFile().deleteOnExit();
    List<Path> unpacked = new ArrayList<>();
    artifact.setUseCaches(false);
    try (JarFile jar = artifact.getJarFile()) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().startsWith(FOLDER) && !entry.isDirectory()) {
          Path file = folder.resolve(unpacked.size() + ".jar");
          file.toFile().deleteOnExit();
          Files.copy(jar.getInputStream(entry), file);
          unpacked.add(file);
        }
      }
    }
    return unpacked;
  }

  /** For a test that has the whole lab on its class path, such as {@code lab.jar} of a release. */
  private static List<Path> ownClassPath() throws IOException {
    if (RuntimeJars.class.getResource("/sandstore/node/NodeMain.class") == null) {
      throw new IOException(
          "org.sandstore:sandstore-runtime is missing on the class path of the test");
    }
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }
}
