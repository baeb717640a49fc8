// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sandstore.wire.clock.ClockScheduler;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.transport.CallDeadline;
import sandstore.wire.transport.ExpiryCheck;
import sandstore.wire.transport.Headers;

/**
 * Enforces the deadlines of plain gRPC calls in cluster time. It hides the deadline from gRPC, and
 * cancels the call's context when the time is up. Unlike a cancel of the call itself, that is safe
 * while another thread sends.
 */
final class ClusterTimeouts implements ClientInterceptor {
  private final ClusterClock clock;
  private final ExpiryCheck check;
  private final ConcurrentHashMap<Context.CancellableContext, Long> dueNanos =
      new ConcurrentHashMap<>();

  ClusterTimeouts(ClockScheduler timer) {
    clock = timer.clock();
    check = new ExpiryCheck(timer, this::expire);
  }

  @Override
  public <A, B> ClientCall<A, B> interceptCall(
      MethodDescriptor<A, B> method, CallOptions options, Channel next) {
    Deadline deadline = options.getDeadline();
    if (deadline == null || !clock.isControllable() || deadline.isExpired()) {
      return next.newCall(method, options);
    }
    Context.CancellableContext context = Context.ROOT.withCancellation();
    Context before = context.attach();
    try {
      return new TimedCall<>(next.newCall(method, options.withDeadline(null)), context, deadline);
    } finally {
      context.detach(before);
    }
  }

  private long expire(long now) {
    long first = ExpiryCheck.NEVER;
    for (var call : dueNanos.entrySet()) {
      if (call.getValue() > now) {
        first = Math.min(first, call.getValue());
      } else if (dueNanos.remove(call.getKey()) != null) {
        call.getKey().cancel(new TimeoutException("no answer in time")); // gives DEADLINE_EXCEEDED
      }
    }
    return first;
  }

  private final class TimedCall<A, B> extends SimpleForwardingClientCall<A, B> {
    private final Context.CancellableContext context;
    private final Deadline deadline;

    TimedCall(ClientCall<A, B> call, Context.CancellableContext context, Deadline deadline) {
      super(call);
      this.context = context;
      this.deadline = deadline;
    }

    @Override
    public void start(Listener<B> listener, Metadata headers) {
      long nanos = deadline.timeRemaining(TimeUnit.NANOSECONDS);
      long due = CallDeadline.dueNanos(deadline, clock);
      headers.put(Headers.TIMEOUT, Long.toString(nanos));
      dueNanos.put(context, due);
      check.runAt(due);
      super.start(
          new SimpleForwardingClientCallListener<B>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
              dueNanos.remove(context);
              super.onClose(status, trailers);
            }
          },
          headers);
    }
  }
}
