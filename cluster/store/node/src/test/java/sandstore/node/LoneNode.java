package sandstore.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import sandstore.wire.NodeId;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.ListenAddress;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.Timing;

/** Settings of {@code node1} of topology {@code basic}, which has no peers. */
public final class LoneNode {
  private LoneNode() {}

  /**
   * @param fresh nothing is in the folder yet, and nothing should be
   */
  public static NodeSettings settings(Path folder, boolean fresh) {
    return new NodeSettings(
        "c",
        NodeId.of(1),
        "basic",
        List.of(NodeId.of(1)),
        List.of("zone1"),
        1,
        1,
        "spread",
        65536,
        Timing.DEFAULT.with(Timing.Setting.HEARTBEAT, Duration.ofMillis(100)),
        folder,
        folder.resolve("token"),
        0,
        fresh,
        1,
        true,
        ListenAddress.LOOPBACK,
        ElectionMode.AUTOMATIC);
  }
}
