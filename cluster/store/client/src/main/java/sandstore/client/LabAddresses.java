package sandstore.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.file.HomeIdentity;
import sandstore.wire.settings.AddressFile;

/**
 * Lists the nodes of a running lab, and updates the channels when a node has a new port.
 *
 * <p>A node stays in the list after it has ended. Calls to it fail at once, so a client keeps
 * retrying until its timeout even while no node runs.
 */
final class LabAddresses implements Supplier<List<NodeId>> {
  private final Path home;
  private final Channels channels;
  private final Set<NodeId> known;

  LabAddresses(Path home, Channels channels) {
    this.home = home;
    this.channels = channels;
    known = new TreeSet<>(channels.book().addresses().keySet());
  }

  /**
   * Reads the address file of a home.
   *
   * @throws IOException if no node runs there, or the file is damaged
   */
  static AddressFile read(Path home) throws IOException {
    Path path = AddressFile.FILE.in(home);
    String down = "no cluster is up in " + home + "; start one in the lab: up raft";
    try {
      AddressFile file = AddressFile.parse(Files.readString(path));
      boolean copied = !file.home().isEmpty() && !file.home().equals(HomeIdentity.of(home));
      if (copied || file.nodes().isEmpty() || ProcessHandle.of(file.pid()).isEmpty()) {
        throw new IOException(down);
      }
      return file;
    } catch (NoSuchFileException e) {
      throw new IOException(down, e);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "no cluster is up in %s, or %s is damaged; in the lab, run down and then up"
              .formatted(home, path),
          e);
    }
  }

  @Override
  public synchronized List<NodeId> get() {
    try {
      channels.follow(AddressBook.of(read(home).nodes()));
    } catch (IOException down) {
      channels.follow(AddressBook.EMPTY); // other programs may get the old ports
    }
    known.addAll(channels.book().addresses().keySet());
    return List.copyOf(known);
  }
}
