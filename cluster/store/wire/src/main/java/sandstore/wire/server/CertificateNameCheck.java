package sandstore.wire.server;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.transport.Headers;

/**
 * Under TLS, rejects a caller that uses the name of a node or of the lab without the certificate
 * for that name. The name decides what a reply means and which link rules apply. A client may use
 * any name, since that is only a label in a history.
 */
final class CertificateNameCheck implements ServerInterceptor {
  /** The type of a subject alternative name (RFC 5280, 4.2.1.6). */
  private static final Integer DNS_NAME = 2;

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    String name = headers.get(Headers.FROM);
    if (name == null || allows(session, name)) {
      return next.startCall(call, headers);
    }
    call.close(
        Status.UNAUTHENTICATED.withDescription("the certificate does not name the caller"),
        new Metadata());
    return new ServerCall.Listener<A>() {};
  }

  /** Whether a caller may use this name. The session is null without TLS. */
  static boolean allows(@Nullable SSLSession session, String name) {
    return session == null || !needsCertificate(name) || hasCertificate(session, name::equals);
  }

  static boolean needsCertificate(String name) {
    return name.equals(NodeId.LAB.name()) || new NodeId(name).isNode();
  }

  static boolean hasCertificate(SSLSession session, Predicate<String> name) {
    try {
      // The first certificate is the caller's. The others are those of its issuers.
      if (!(session.getPeerCertificates()[0] instanceof X509Certificate own)) {
        return false;
      }
      Collection<List<?>> names = own.getSubjectAlternativeNames();
      return names != null
          && names.stream()
              .anyMatch(n -> DNS_NAME.equals(n.get(0)) && name.test(String.valueOf(n.get(1))));
    } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
      return false;
    }
  }
}
