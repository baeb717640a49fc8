// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.server;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import javax.net.ssl.SSLSession;
import sandstore.proto.AdminServiceGrpc;
import sandstore.proto.BeginRequest;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.ClusterServiceGrpc;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.RepairServiceGrpc;
import sandstore.proto.StandaloneServiceGrpc;
import sandstore.wire.transport.Headers;

/**
 * Limits a client's certificate to files and to looking. Faults, members, repair and the messages
 * of Raft need the certificate of a node or of the lab. Nodes that run without a lab use it.
 */
public final class ClientRights implements ServerInterceptor {
  private static final Set<String> SERVICES =
      Set.of(
          FileServiceGrpc.SERVICE_NAME,
          MetadataServiceGrpc.SERVICE_NAME,
          ChunkServiceGrpc.SERVICE_NAME,
          ObserveServiceGrpc.SERVICE_NAME);

  private static final Set<String> METHODS =
      Set.of(
          AdminServiceGrpc.getMetricsMethod().getFullMethodName(),
          ClusterServiceGrpc.getMembersMethod().getFullMethodName(),
          MemberServiceGrpc.getTableMethod().getFullMethodName(),
          StandaloneServiceGrpc.getHelloMethod().getFullMethodName());

  private static final Context.Key<Boolean> PRIVILEGED =
      Context.keyWithDefault("sandstore-privileged", false);

  /** Whether the {@code Hello} that this thread serves comes from a node or from the lab. */
  public static boolean isPrivileged() {
    return PRIVILEGED.get();
  }

  @Override
  public <A, B> ServerCall.Listener<A> interceptCall(
      ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
    MethodDescriptor<A, B> method = call.getMethodDescriptor();
    if (StandaloneServiceGrpc.SERVICE_NAME.equals(method.getServiceName())
        && isPrivileged(call, headers)) {
      return Contexts.interceptCall(
          Context.current().withValue(PRIVILEGED, true), call, headers, next);
    }
    if (SERVICES.contains(method.getServiceName())
        || METHODS.contains(method.getFullMethodName())
        || isPrivileged(call, headers)) {
      return next.startCall(call, headers);
    }
    if (method.getFullMethodName().equals(RepairServiceGrpc.getBeginMethod().getFullMethodName())) {
      return onlyAbortOfUpload(call, next.startCall(call, headers));
    }
    deny(call);
    return new ServerCall.Listener<A>() {};
  }

  private static void deny(ServerCall<?, ?> call) {
    call.close(
        Status.PERMISSION_DENIED.withDescription(
            "nothing was changed: this call needs the certificate of the lab"),
        new Metadata());
  }

  /**
   * Of all repair work, a client may only have the chunks of an upload collected that it gives up.
   */
  private static <A> ServerCall.Listener<A> onlyAbortOfUpload(
      ServerCall<A, ?> call, ServerCall.Listener<A> handler) {
    return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(handler) {
      private boolean allowed;

      @Override
      public void onMessage(A message) {
        allowed =
            message instanceof BeginRequest request && !request.getCollect().getUpload().isEmpty();
        super.onMessage(message);
      }

      @Override
      public void onHalfClose() {
        if (allowed) {
          super.onHalfClose(); // only this runs the handler
        } else {
          deny(call);
        }
      }
    };
  }

  /**
   * {@link CertificateNameCheck} has checked the name in the headers, which spares reading the
   * certificate.
   */
  private static boolean isPrivileged(ServerCall<?, ?> call, Metadata headers) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    String name = headers.get(Headers.FROM);
    return session != null
        && ((name != null && CertificateNameCheck.needsCertificate(name))
            || CertificateNameCheck.hasCertificate(
                session, CertificateNameCheck::needsCertificate));
  }
}
