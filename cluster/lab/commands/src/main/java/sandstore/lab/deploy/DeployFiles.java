// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.process.OwnFiles;
import sandstore.lab.text.ResourceText;
import sandstore.proto.Address;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.standalone.ClusterFile;

/** What the platforms have in common. */
final class DeployFiles {
  static final String PRIVATE = "rw-------";

  private DeployFiles() {}

  /** Writes a new secret. Only its owner can read it, and the lab never replaces it. */
  static void writeSecret(Path file, String text) throws IOException {
    OutputFile.of(file, OutputKind.NONE).withPermissions(PRIVATE).write(text);
  }

  /** Replaces and records a file of the deployment in this folder. Only its owner can read it. */
  static void write(Path folder, String name, String text) throws IOException {
    write(folder, name, text.getBytes(StandardCharsets.UTF_8), PRIVATE);
  }

  /** The same with a mode such as {@code rwx------}. */
  static void write(Path folder, String name, byte[] bytes, String mode) throws IOException {
    new OwnFiles(folder)
        .overwrite(
            name,
            bytes,
            (file, content) ->
                OutputFile.replacing(file).withPermissions(mode).write(out -> out.write(content)));
  }

  /** A template of this package, with each {@code @NAME@} replaced. */
  static String fill(String template, Map<String, ?> values) throws IOException {

    return Pattern.compile("@([A-Z_]+)@")
        .matcher(ResourceText.of(DeployFiles.class, template))
        .replaceAll(name ->
            Matcher.quoteReplacement(
                Objects.requireNonNull(values.get(name.group(1)), name.group()).toString()));
  }

  static Address address(NodeId node, String host, int port) {
    return Address.newBuilder().setNode(node.name()).setHost(host).setPort(port).build();
  }

  /** The cluster as its nodes see it: by these host names, on one port, and without commands. */
  static ClusterFile inside(ClusterFile file, Function<NodeId, String> host, int port) {
    return file.withNodes(
        file.nodes().stream()
            .map(node ->
                new ClusterFile.Entry(
                    address(node.id(), host.apply(node.id()), port), node.zone(), "", ""))
            .toList());
  }

  /** The files that a node or a client needs. The key of the authority is not among them. */
  static List<Path> keysOf(ClusterFile file, NodeId owner) {
    TlsCredentials own = file.credentials(owner);
    List<Path> keys =
        new ArrayList<>(List.of(own.authority(), own.certificate(), own.key(), file.tokenFile()));
    if (owner.equals(Deployment.GATEWAY)) {
      TlsCredentials https = GatewaySecrets.https(file.keys());
      keys.addAll(List.of(https.certificate(), https.key(), GatewaySecrets.file(file.keys())));
    }
    return keys;
  }
}
