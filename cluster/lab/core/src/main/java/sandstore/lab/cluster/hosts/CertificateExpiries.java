// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.hosts;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.proto.OldCertificates;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;

/**
 * When the certificates expire that the nodes and the lab have loaded. A process keeps the one that
 * it started with, so the files do not tell. Thread-safe.
 */
public final class CertificateExpiries {
  private static final Duration NOTICE = Duration.ofDays(30);

  private final Optional<Path> folder;
  private final boolean joined;
  private final Map<NodeId, Instant> loaded = new ConcurrentHashMap<>();

  /** Without a folder, there is no TLS and nothing expires. */
  public CertificateExpiries(Optional<Path> folder) {
    this(folder, false);
  }

  public CertificateExpiries(Optional<Path> folder, boolean joined) {
    this.joined = joined;
    this.folder = folder;
  }

  /** Records that this node, or the lab, loads its certificate now. */
  public void load(NodeId owner) throws IOException {
    if (folder.isPresent()) {
      loaded.put(owner, TlsCredentials.in(folder.get(), owner).expiry());
    }
  }

  /** Records what a node on another machine says about its certificate. */
  public void put(NodeId owner, Instant expiry) {
    loaded.put(owner, expiry);
  }

  /** Records that this node's process has ended. */
  public void unload(NodeId owner) {
    loaded.remove(owner);
  }

  /** The loaded certificates that expire within 30 days or have expired, sorted by name. */
  public SortedMap<String, Instant> due(Instant now) {
    SortedMap<String, Instant> due = new TreeMap<>();
    loaded.forEach((owner, expiry) -> {
      if (expiry.isBefore(now.plus(NOTICE))) {
        due.put(owner.name(), expiry);
      }
    });
    if (joined) {
      folder.ifPresent(keys -> addFilesDue(keys, now.plus(NOTICE), due));
    }
    return due;
  }

  /** The gateway and client programs do not report to the lab, so their files count. */
  private static void addFilesDue(Path keys, Instant limit, Map<String, Instant> due) {
    for (String name : List.of("client", "gateway", "gateway.https")) {
      try {
        Instant expiry =
            new TlsCredentials(
                    keys.resolve(name + ".pem"),
                    keys.resolve(name + ".key"),
                    TlsCredentials.authority(keys))
                .expiry();
        if (expiry.isBefore(limit)) {
          due.merge(name.replace(".https", ""), expiry, Comparators::min);
        }
      } catch (IOException missing) {
        // A lab may have been given only its own certificate.
      }
    }
  }

  /** The certificates that are {@link #due}, and how to renew them; empty if there are none. */
  public Optional<OldCertificates> old(Instant now) {
    SortedMap<String, Instant> due = due(now);
    if (due.isEmpty() || folder.isEmpty()) {
      return Optional.empty();
    }
    Instant first = Collections.min(due.values());

    String renew =
        "certs "
            + Style.sanitize(CommandLineParser.quoted(folder.get().toString()))
            + " --renew "
            + (joined ? "all" : String.join(",", due.keySet()));
    String load = due.containsKey(NodeId.LAB.name()) ? "down and up" : "restart one node at a time";
    if (joined) {
      load =
          "deploy again, restart one node at a time, restart the gateway and client programs, and join again";
    }
    return Optional.of(
        OldCertificates.newBuilder()
            .addAllOwners(due.keySet())
            .setFirstExpiryMillis(first.toEpochMilli())
            .setExpired(first.isBefore(now))
            .setRenewal(renew + ", then " + load)
            .build());
  }
}
