// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * Decides which node runs on which host of {@code --on}. A node's data is in the home of one user
 * on one host, so it follows these rules:
 *
 * <ul>
 *   <li>A node whose login is in the list keeps it, at any position.
 *   <li>A node that may have data gets another login only if the list names it, as in {@code
 *       node2=host5}. That needs {@code --force}, and so does leaving such a node out.
 * </ul>
 *
 * @param earlier {@code [USER@]HOST} of each node of the last deployment
 * @param started whether those nodes may have data
 */
record HostAssignment(SortedMap<NodeId, String> earlier, boolean started, boolean force) {
  /**
   * Returns the login of each node.
   *
   * @param words each is {@code [NODE=][USER@]HOST}
   * @throws UsageException if that would break a rule, or the list is ambiguous
   */
  SortedMap<NodeId, String> assign(List<String> words) {
    SortedMap<NodeId, String> now = new TreeMap<>();
    List<String> unnamed = new ArrayList<>();
    for (String word : words) {
      Optional<NodeId> node = DeployOptions.nodeOf(word);
      if (node.isEmpty()) {
        unnamed.add(word);
      } else if (now.put(node.get(), DeployOptions.loginOf(word)) != null) {
        throw new UsageException("--on names " + node.get() + " twice");
      }
    }
    List<String> added = new ArrayList<>();
    for (String login : unnamed) {
      firstUnassigned(now, old -> sameLogin(old, login))
          .ifPresentOrElse(node -> now.put(node, login), () -> added.add(login));
    }
    if (started) {
      requireKept(now, added);
      requireUnambiguous(now, unnamed);
    }
    for (String login : added) {
      now.put(nameFor(now), login);
    }
    return now;
  }

  private Optional<NodeId> firstUnassigned(Map<NodeId, String> now, Predicate<String> login) {
    return earlier.entrySet().stream()
        .filter(old -> !now.containsKey(old.getKey()) && login.test(old.getValue()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private void requireKept(Map<NodeId, String> now, List<String> added) {
    for (String login : added) {
      Optional<NodeId> node =
          firstUnassigned(now, old -> SshPlatform.hostOf(old).equals(SshPlatform.hostOf(login)));
      if (node.isPresent()) {
        throw moves(node.get(), login);
      }
    }
    if (now.isEmpty() && !earlier.isEmpty()) {
      throw new UsageException(
          "this cluster is on " + String.join(",", earlier.values()) + "; nothing was changed",
          "name these hosts; another cluster needs a folder or a --home of its own");
    }
    if (force) {
      return;
    }
    earlier.forEach((node, old) -> {
      String login = now.get(node);
      if (login == null) {
        throw new UsageException(
            "--on lacks %s, where %s has its chunks and its vote; nothing was changed"
                .formatted(old, node),
            "drain and member remove it, then lab deploy with --force; there, %s=HOST replaces its host"
                .formatted(node));
      }
      if (!sameLogin(old, login)) {
        throw moves(node, login);
      }
    });
  }

  private UsageException moves(NodeId node, String login) {
    return new UsageException(
        "%s has its data on %s, not on %s; nothing was changed"
            .formatted(node, earlier.get(node), login),
        "to move it, stop it, and lab deploy with --force and %s=%s in --on"
            .formatted(node, login));
  }

  /** Of several nodes on one login, a list can drop the last ones only by ending early. */
  private void requireUnambiguous(SortedMap<NodeId, String> now, List<String> unnamed) {
    earlier.forEach((node, old) -> {
      if (!now.containsKey(node)
          && unnamed.stream().anyMatch(login -> sameLogin(old, login))
          && !(now.lastKey().compareTo(node) < 0 && List.copyOf(now.values()).equals(unnamed))) {
        throw new UsageException(
            old + " has several nodes, and --on does not say which stay; nothing was changed",
            "name each, such as " + node + "=" + old);
      }
    });
  }

  /** A new host takes the name of a node that is left out only if that has no data. */
  private NodeId nameFor(Map<NodeId, String> now) {
    int highest = earlier.isEmpty() ? 0 : earlier.lastKey().number();
    return (started ? Optional.<NodeId>empty() : firstUnassigned(now, any -> true))
        .or(() -> firstFree(highest + 1, now.keySet()))
        .or(() -> firstFree(1, now.keySet()))
        .orElseThrow();
  }

  private static Optional<NodeId> firstFree(int from, Collection<NodeId> taken) {
    return IntStream.rangeClosed(from, ClusterFile.MAX_NODES)
        .mapToObj(NodeId::of)
        .filter(node -> !taken.contains(node))
        .findFirst();
  }

  private static boolean sameLogin(String one, String other) {
    return SshPlatform.hostOf(one).equals(SshPlatform.hostOf(other))
        && one.substring(0, one.indexOf('@') + 1)
            .equals(other.substring(0, other.indexOf('@') + 1));
  }

  /** The value of {@code --on} for these nodes. It has their names only if a number is missing. */
  static String format(SortedMap<NodeId, String> logins) {
    boolean dense = Collections.max(logins.keySet()).number() == logins.size();
    return logins.entrySet().stream()
        .map(node -> dense ? node.getValue() : node.getKey() + "=" + node.getValue())
        .collect(Collectors.joining(","));
  }
}
