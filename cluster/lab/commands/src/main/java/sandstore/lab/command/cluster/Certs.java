package sandstore.lab.command.cluster;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.deploy.Deployment;
import sandstore.lab.deploy.GatewaySecrets;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.text.English;

@AutoService(LabCommand.class)
@Rights
@Command(
    name = "certs",
    headerHeading = "Cluster",
    description = "Creates TLS certificates for the nodes, the lab and clients.",
    footer = {
      "The command creates a certificate authority, and certificates for each node, the lab and",
      "each named client. Only you can read the private keys. Existing certificates stay, so you",
      "can add certificates later.",
      "The file authority.key signs certificates. Nodes and clients do not need it. Only the",
      "commands that sign read it: certs, serve --tls, and lab deploy. At other times, you can",
      "store it on another disk.",
      "",
      "With up --tls DIR, all connections use TLS 1.3, and both ends present their certificates.",
      "The server also checks the cluster's token. Nodes that listen on an address other than",
      "loopback must use TLS.",
      "",
      "The command status warns 30 days before a certificate expires. --renew replaces the",
      "certificate, but not its key. A node loads the new certificate when it restarts, so you",
      "can renew one node at a time.",
      "",
      "  certs keys",
      "  certs keys --client alice",
      "  certs keys --renew node2; restart node2",
      "  up raft --tls keys",
      "  up raft --tls keys --bind 0.0.0.0"
    })
public final class Certs implements ImmediateCommand {
  private static final int DEFAULT_NODES = 15;
  private static final int MAX_NODES = 1000;
  private static final int MAX_DAYS = 3650;

  @Parameters(
      index = "0",
      paramLabel = "DIR",
      description = "the folder for the certificates; created if it is missing")
  private String folder = "";

  @Option(
      names = "--nodes",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "create certificates for node1 to nodeN (default: 15)")
  private @Nullable Integer nodes;

  @Option(
      names = "--client",
      paramLabel = "NAME",
      split = ",",
      description = "also create certificates for clients with these names")
  private List<String> clients = List.of();

  @Option(
      names = "--days",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "how many days the certificates are valid (default: 365)")
  private int days = 365;

  @Option(
      names = "--renew",
      paramLabel = "NAME",
      split = ",",
      description = "replace the certificates with these names, or all of them")
  private List<String> renew = List.of();

  @Option(
      names = "--force",
      description = "replace unrelated or edited files that have the names of keys or certificates")
  private boolean force;

  /**
   * @param authority whether the certificate authority was {@code made} or {@code found}
   * @param made the owners of the new certificates
   */
  @ResultKind("certs")
  record Issued(String authority, Path folder, List<String> made, @Nullable List<String> renewed) {}

  @Override
  public void run(CommandContext context) throws IOException {
    List<NodeId> owners = owners();
    Path path = context.local(folder);
    if (path.getParent() == null) {
      throw new UsageException("keys need a folder of their own, not " + path, "certs keys");
    }
    if (renew.isEmpty()) {
      make(context, path, owners);
    } else {
      renew(context, path);
    }
  }

  private void renew(CommandContext context, Path path) throws IOException {
    if (nodes != null || !clients.isEmpty()) {
      throw new UsageException(
          "--renew makes no new certificates", "leave out --nodes and --client");
    }
    CertificateAuthority authority = open(path);
    List<String> known = authority.owners().stream().map(NodeId::name).toList();
    for (String name : renew) {
      if (!name.equals("all") && !known.contains(name)) {
        throw new UsageException(
            "there is no certificate for " + Style.sanitize(name) + " in " + Style.sanitize(folder),
            "certs " + typedFolder() + " --renew all");
      }
    }
    List<String> names = renew.contains("all") ? known : renew.stream().distinct().toList();
    List<NodeId> owners = names.stream().map(NodeId::new).toList();
    TlsCredentials https = GatewaySecrets.https(path);
    boolean withHttps = owners.contains(Deployment.GATEWAY) && Files.exists(https.certificate());
    if (!force) {
      for (NodeId owner : owners) {
        authority.requireUnedited(TlsCredentials.in(path, owner).certificate());
      }
      if (withHttps) {
        authority.requireUnedited(https.certificate());
      }
    }
    authority.renew(owners, Duration.ofDays(days));
    if (withHttps) {
      authority.issueServer(https, CertificateAuthority.hosts(https), Duration.ofDays(days));
    }
    context.result(
        new Issued("found", path, List.of(), names),
        "renewed %s, valid for %s"
            .formatted(English.count(names.size(), "certificate"), English.count(days, "day")),
        Style.DIM.of("a node loads its certificate at restart, and the lab at up"));
  }

  private void make(CommandContext context, Path path, List<NodeId> owners) throws IOException {
    boolean found = CertificateAuthority.exists(path);
    CertificateAuthority earlier = found ? open(path) : null;
    for (NodeId owner : owners) {
      if (!force && (earlier == null || !earlier.has(owner))) {
        CertificateAuthority.requireFree(path, owner);
      }
    }
    CertificateAuthority authority = earlier != null ? earlier : CertificateAuthority.create(path);
    List<String> made = new ArrayList<>();
    for (NodeId owner : owners) {
      if (!authority.has(owner)) {
        authority.issue(owner, Duration.ofDays(days));
        made.add(owner.name());
        context.changed("make the certificate of", owner);
      }
    }
    String certificates =
        made.isEmpty()
            ? "all certificates exist already"
            : "made " + made.size() + " certificates, valid for " + days + " days";
    context.result(
        new Issued(found ? "found" : "made", path, made, null),
        (found ? "found the authority; " : "made an authority; ") + certificates,
        Style.DIM.of("up raft --tls " + typedFolder()));
  }

  /** The folder as a word of a command line. */
  private String typedFolder() {
    return Style.sanitize(CommandLineParser.quoted(folder));
  }

  /** The nodes, the lab and the clients. */
  private List<NodeId> owners() {
    int count = Objects.requireNonNullElse(nodes, DEFAULT_NODES);
    if (count > MAX_NODES || days > MAX_DAYS) {
      throw new UsageException(
          "1 to " + MAX_NODES + " nodes, valid for 1 to " + MAX_DAYS + " days",
          "certs keys --nodes 15 --days 365");
    }
    List<NodeId> owners = new ArrayList<>();
    IntStream.rangeClosed(1, count).mapToObj(NodeId::of).forEach(owners::add);
    owners.add(NodeId.LAB);
    for (String client : clients) {
      NodeId owner = new NodeId(client);
      if (!client.matches("[a-z][a-z0-9-]{0,39}") || owner.isNode()) {
        throw new UsageException(
            "a client cannot be called " + Style.sanitize(client),
            "use 1 to 40 lowercase letters, digits and -, but not the name of a node");
      }
      if (client.equals("authority")) {
        throw new UsageException("the authority has a certificate already", "choose another name");
      }
      owners.add(owner);
    }
    return owners;
  }

  private static CertificateAuthority open(Path folder) {
    try {
      return CertificateAuthority.open(folder);
    } catch (IOException e) {
      throw new UsageException(
          String.valueOf(e.getMessage()), "put it back, or name another folder");
    }
  }
}
