package sandstore.wire;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.File;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The transport security of a process: mutual TLS 1.3, or none on loopback, where the token is
 * enough.
 *
 * <p>A server must present a certificate for its own name, such as {@code node2}, at any address. A
 * caller must present a certificate of the same authority. To use the name of a node or of the lab,
 * it needs the certificate for that name. The token is still required.
 *
 * <p>Nodes run without the JVM's second compiler, and only that one uses the processor's AES
 * instructions. So this is BoringSSL, which comes with gRPC. It unpacks a library into the
 * temporary folder; where that fails, the JDK's TLS runs, and large files are ten times slower.
 */
public final class Tls {
  /** For loopback. */
  public static final Tls NONE = new Tls(null, null);

  private static final String VERSION = "TLSv1.3";

  private final @Nullable SslContext server;
  private final @Nullable SslContext client;

  private Tls(@Nullable SslContext server, @Nullable SslContext client) {
    this.server = server;
    this.client = client;
  }

  /** Returns {@link #NONE} if there are no credentials. */
  public static Tls of(Optional<TlsCredentials> credentials) throws IOException {
    return credentials.isPresent() ? of(credentials.get()) : NONE;
  }

  /**
   * @throws IOException with one line that says what is wrong with the credentials
   */
  public static Tls of(TlsCredentials credentials) throws IOException {
    credentials.check();
    File certificate = credentials.certificate().toFile();
    File key = credentials.key().toFile();
    try {
      var server = SslContextBuilder.forServer(certificate, key).clientAuth(ClientAuth.REQUIRE);
      var client = SslContextBuilder.forClient().keyManager(certificate, key);
      return new Tls(build(server, credentials), build(client, credentials));
    } catch (IllegalArgumentException e) {
      throw new IOException(key + " does not belong to " + certificate + ", or is not a key", e);
    }
  }

  private static SslContext build(SslContextBuilder builder, TlsCredentials credentials)
      throws IOException {
    builder.trustManager(credentials.authority().toFile()).protocols(VERSION);
    SslProvider provider = OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
    return GrpcSslContexts.configure(builder, provider).build();
  }

  /** Whether TLS is on. If so, no data may use a plain connection. */
  public boolean isEnabled() {
    return client != null;
  }

  public NettyServerBuilder configure(NettyServerBuilder builder) {
    return server == null ? builder : builder.sslContext(server);
  }

  /** Under TLS, the server must prove that it is {@code peer}. */
  NettyChannelBuilder configure(NettyChannelBuilder channel, NodeId peer) {
    return client == null
        ? channel.usePlaintext()
        : channel.sslContext(client).overrideAuthority(peer.name());
  }

  /** Returns an engine for an incoming data connection; null without TLS. */
  public @Nullable SSLEngine newServerEngine() {
    return server == null ? null : server.newEngine(ByteBufAllocator.DEFAULT);
  }

  /** Returns an engine for a data connection whose server must prove that it is {@code peer}. */
  SSLEngine newClientEngine(NodeId peer) {
    SSLEngine engine =
        Objects.requireNonNull(client).newEngine(ByteBufAllocator.DEFAULT, peer.name(), -1);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }
}
