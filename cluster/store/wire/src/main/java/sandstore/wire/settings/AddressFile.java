package sandstore.wire.settings;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.proto.Address;
import sandstore.wire.NodeId;
import sandstore.wire.file.HomeFile;

/**
 * The file through which programs find the nodes of a running lab. The lab replaces it whenever a
 * node starts or ends, because a node gets a new port at each start.
 *
 * @param pid the lab's process id; the file is stale when that process has ended
 * @param nodes where the running nodes listen
 * @param certificates the folder of certificates, if the nodes use TLS
 * @param home the {@link sandstore.wire.file.HomeIdentity} of the lab's home; empty from older labs
 */
public record AddressFile(
    long pid, Collection<Address> nodes, Optional<Path> certificates, String home) {
  private static final String HEADING = "where the nodes of this lab listen now";

  /** The file in the lab's home. */
  public static final HomeFile FILE = new HomeFile("addresses");

  private static final Pattern ADDRESS = Pattern.compile("(\\w+)=(\\S+):([1-9][0-9]{0,4})");

  /**
   * Parses an address such as {@code node1=127.0.0.1:7001}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Address parseAddress(String text) {
    Matcher parts = ADDRESS.matcher(text.strip());
    int port = parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
    if (port == 0 || port > 65_535 || !new NodeId(parts.group(1)).isNode()) {
      throw new IllegalArgumentException(text + " is not an address like node1=127.0.0.1:7001");
    }
    Address.Builder address = Address.newBuilder().setNode(parts.group(1));
    return address.setHost(parts.group(2)).setPort(port).build();
  }

  /**
   * Parses what {@link #format} wrote.
   *
   * @throws IllegalArgumentException if the text is damaged
   */
  public static AddressFile parse(String text) throws IOException {
    Properties values = new Properties();
    values.load(new StringReader(text));
    return new AddressFile(
        Long.parseLong(values.getProperty("pid", "")),
        text.lines().filter(l -> l.startsWith("node")).map(AddressFile::parseAddress).toList(),
        Optional.ofNullable(values.getProperty("certificates")).map(Path::of),
        values.getProperty("home", ""));
  }

  /** Returns the text of the file: Java properties, with one line for each node. */
  public String format() throws IOException {
    Properties values = new Properties();
    values.setProperty("pid", Long.toString(pid));
    values.setProperty("home", home);
    certificates.ifPresent(c -> values.setProperty("certificates", c.toAbsolutePath().toString()));
    StringWriter text = new StringWriter();
    values.store(text, HEADING);
    nodes.forEach(n -> text.write(n.getNode() + "=" + n.getHost() + ":" + n.getPort() + "\n"));
    return text.toString();
  }
}
