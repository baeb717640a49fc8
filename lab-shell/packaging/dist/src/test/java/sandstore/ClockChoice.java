// SPDX-License-Identifier: Apache-2.0
package sandstore;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.regex.Pattern;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.clock.RealTime;

/**
 * Finds uses of real time that {@link RealTime} does not justify. Such a timeout would expire while
 * the cluster's clock is stopped. A timed wait is also allowed in a method that asks the {@link
 * ClusterClock} how long to wait.
 */
final class ClockChoice extends ArchCondition<JavaClass> {
  /** Matches the full name of a method or constructor that reads real time or schedules by it. */
  private static final Pattern REAL_TIME =
      anyOf(
          "java.lang.System.(nanoTime|currentTimeMillis)",
          "java.time.\\w+.(now|system\\w*)",
          "java.util.(Timer|concurrent.ScheduledThreadPoolExecutor).<init>",
          "java.util.concurrent.Executors.new\\w*Scheduled\\w*",
          "java.util.concurrent.CompletableFuture.(orTimeout|completeOnTimeout|delayedExecutor)",
          "io.grpc.netty.*.schedule\\w*",
          "com.google.common.base.Stopwatch.create\\w*(?=\\(\\))",
          "com.alipay.sofa.jraft.util.Utils.(monotonic\\w*|nowMs)");

  private static final Pattern TIMED_WAIT =
      Pattern.compile(
          ".*\\.wait\\(long.*"
              + "|(java|com.google)\\..*\\.(sleep\\w*|parkNanos|timedWait|timedJoin|awaitNanos|setSoTimeout)\\(.*"
              + "|java\\..*\\.(join|select)\\(.*long\\)"
              + "|(java|com.google)\\..*\\.(await|get|poll|offer|try)\\w*\\(.*TimeUnit\\)");

  private static final Pattern ASKS_THE_CLOCK =
      anyOf(ClusterClock.class.getName() + ".(await|realWaitNanos)");

  ClockChoice() {
    super("use the ClusterClock, or say with @RealTime why not");
  }

  private static Pattern anyOf(String... methods) {
    return Pattern.compile("(" + String.join("|", methods) + ")\\(.*");
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    for (JavaCodeUnitAccess<?> use : type.getCodeUnitAccessesFromSelf()) {
      String target = use.getTarget().getFullName();
      JavaCodeUnit user = declaring(use.getOrigin());
      boolean real =
          REAL_TIME.matcher(target).matches()
              || (TIMED_WAIT.matcher(target).matches() && !asksTheClock(user));
      if (real && !user.isAnnotatedWith(RealTime.class) && !isMarked(type)) {
        events.add(SimpleConditionEvent.violated(use, use.getDescription()));
      }
    }
  }

  /** ArchUnit takes a lambda of the Eclipse compiler for a method to which its creator refers. */
  private static JavaCodeUnit declaring(JavaCodeUnit code) {
    return code.getName().startsWith("lambda$")
        ? declaring(code.getAccessesToSelf().iterator().next().getOrigin())
        : code;
  }

  private static boolean asksTheClock(JavaCodeUnit method) {
    return method.getOwner().getMethodCallsFromSelf().stream()
        .filter(call -> declaring(call.getOrigin()).equals(method))
        .anyMatch(call -> ASKS_THE_CLOCK.matcher(call.getTarget().getFullName()).matches());
  }

  private static boolean isMarked(JavaClass type) {
    return type.isAnnotatedWith(RealTime.class)
        || type.getEnclosingClass().filter(ClockChoice::isMarked).isPresent();
  }
}
