package sandstore.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.node.disk.SystemDisk;
import sandstore.wire.settings.NodeSettings;

/** The guarantee "folder identity". */
class NodeIdentityTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"cluster=", "node="})
  void theFolderOfAnotherClusterOrNodeIsRefusedAndNotChanged(String key) throws IOException {
    NodeSettings settings = LoneNode.settings(folder, true);
    assertThat(NodeIdentity.begin(new SystemDisk(), settings).incarnation()).isEqualTo(1);
    Path file = settings.folder().resolve("identity");
    String foreign = Files.readString(file).replace(key, key + "other-");
    Files.writeString(file, foreign);

    assertThatThrownBy(() -> NodeIdentity.begin(new SystemDisk(), settings))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("belongs to", "other-");
    assertThat(file).hasContent(foreign);
  }
}
