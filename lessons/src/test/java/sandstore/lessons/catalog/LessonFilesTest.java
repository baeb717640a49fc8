package sandstore.lessons.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lessons.script.ImageFolder;

final class LessonFilesTest {
  @TempDir private Path folder;

  /** As when two lessons start at the same time. */
  @Test
  void readsAJarThatAnotherThreadHasOpen() throws Exception {
    Path jar = folder.resolve("the lab.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String name : new String[] {"lessons/README.md", "lessons/10-first.md"}) {
        out.putNextEntry(new ZipEntry(name));
        out.write("# First\n".getBytes(UTF_8));
      }
    }
    URI mark = URI.create("jar:" + jar.toUri() + "!/lessons/README.md");

    try (FileSystem open = FileSystems.newFileSystem(mark, Map.of())) {
      assertThat(open.isOpen()).isTrue();
      assertThat(LessonFiles.beside(mark.toURL(), "."))
          .containsExactly(
              Map.entry("10-first.md", new LessonFiles.Source("# First\n", ImageFolder.NONE)));
    }
  }
}
