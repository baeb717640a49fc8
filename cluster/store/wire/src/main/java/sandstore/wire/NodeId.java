package sandstore.wire;

import java.util.Collection;
import java.util.List;

/** The name of a node ({@code node1}, {@code node2}, ..) or of another end of a link. */
public record NodeId(String name) implements Comparable<NodeId> {
  /** The lab's client, as link rules name it. */
  public static final NodeId CLIENT = new NodeId("client");

  /** The client inside the lab's S3 server. */
  public static final NodeId S3 = new NodeId("s3");

  /** The lab, which observes and sends commands. No fault affects it. */
  public static final NodeId LAB = new NodeId("lab");

  /** Stands for a missing fragment in a list of nodes. */
  public static final NodeId NONE = new NodeId("");

  private static final String PREFIX = "node";
  private static final int MAX_DIGITS = 4;

  /** {@code NodeId.of(3)} is {@code node3}. */
  public static NodeId of(int number) {
    return new NodeId("node" + number);
  }

  /** Returns the names of these nodes, in their order. */
  public static List<String> names(Collection<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).toList();
  }

  /** True for names such as {@code node1}; false for {@code client} and {@code lab}. */
  public boolean isNode() {
    return number() > 0;
  }

  /** Returns 3 for {@code node3}, and -1 if this is not a node. */
  public int number() {
    int digits = name.length() - PREFIX.length();
    if (digits < 1 || digits > MAX_DIGITS || !name.startsWith(PREFIX)) {
      return -1;
    }
    int number = 0;
    for (int i = PREFIX.length(); i < name.length(); i++) {
      char digit = name.charAt(i);
      if (digit < '0' || digit > '9' || (number == 0 && digit == '0')) {
        return -1;
      }
      number = 10 * number + digit - '0';
    }
    return number;
  }

  @Override
  public int compareTo(NodeId other) {
    int byNumber = Integer.compare(number(), other.number());
    return byNumber != 0 ? byNumber : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return name;
  }
}
