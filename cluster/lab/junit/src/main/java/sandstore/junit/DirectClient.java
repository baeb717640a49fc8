// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import sandstore.client.Listener;
import sandstore.client.StoreClient;
import sandstore.lab.pipe.PipeMethod;
import sandstore.proto.Orders;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.LinkRules;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Tls;
import sandstore.wire.TlsCredentials;
import sandstore.wire.Token;
import sandstore.wire.settings.AddressFile;

/**
 * A store client in the JVM of the test. Before each request, it asks the lab for the addresses and
 * the faults.
 */
final class DirectClient {
  final StoreClient store;
  private final ChildLab lab;
  private final LinkGate gate = new LinkGate();
  private final Channels channels;
  private final Set<NodeId> nodes = new TreeSet<>();

  DirectClient(Path home, ChildLab lab) {
    this.lab = lab;
    try {
      AddressFile addresses = AddressFile.parse(Files.readString(AddressFile.FILE.in(home)));
      Tls tls =
          Tls.of(addresses.certificates().map(folder -> TlsCredentials.in(folder, NodeId.LAB)));
      channels =
          new Channels(
              NodeId.CLIENT,
              new Token(Files.readString(home.resolve("token")).strip()),
              gate,
              RpcTap.SILENT,
              tls);
    } catch (IOException e) {
      throw new IllegalStateException("no cluster is up");
    }
    store = new StoreClient(NodeId.CLIENT.name(), channels, this::currentNodes, Listener.NONE);
  }

  /**
   * A dead node stays in the list, so the client retries until its timeout even if no node runs.
   */
  private synchronized List<NodeId> currentNodes() {
    try {
      Orders config =
          Orders.parseFrom(
              Base64.getDecoder().decode(lab.send(PipeMethod.FAULTS, "").join().get(0)));
      channels.follow(AddressBook.of(config.getAddressesList()));
      gate.obey(LinkRules.of(config));
    } catch (IOException | CompletionException labEnded) {
      channels.follow(AddressBook.EMPTY);
    }
    nodes.addAll(channels.book().addresses().keySet());
    return nodes.isEmpty() ? List.of(NodeId.of(1)) : List.copyOf(nodes);
  }

  void close() {
    store.close();
    channels.close();
  }
}
