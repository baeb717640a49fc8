package sandstore.lab.cluster.control;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.OwnFiles;
import sandstore.proto.Address;
import sandstore.wire.settings.AddressFile;

/** Keeps the {@link AddressFile} of a home up to date. */
public final class AddressPublisher {
  private final LabHome home;
  private final Optional<Path> certificates;
  private List<Address> written = List.of();
  private boolean closed;

  public AddressPublisher(LabHome home, Optional<Path> certificates) {
    this.home = home;
    this.certificates = certificates;
  }

  /** Only logs a failure: the lab must still stop and start nodes when its disk is full. */
  public synchronized void publish(List<Address> nodes) {
    if (closed || nodes.equals(written) || !home.isInPlace()) {
      return;
    }
    try {
      String text =
          new AddressFile(ProcessHandle.current().pid(), nodes, certificates, home.identity())
              .format();
      new OwnFiles(home.root())
          .write(
              AddressFile.FILE, text.getBytes(StandardCharsets.UTF_8), LabHome::replaceTransient);
      written = nodes;
    } catch (IOException | UncheckedIOException e) {
      LoggerFactory.getLogger(AddressPublisher.class).warn("failed to write the addresses", e);
    }
  }

  /** Publishes that no node runs. */
  public synchronized void close() {
    publish(List.of());
    closed = true;
  }
}
