package sandstore.node.raft;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import sandstore.wire.transport.DaemonThreads;

/** The thread pool for JRaft's short tasks. An idle node keeps none of its threads. */
final class GroupExecutor extends ThreadPoolExecutor {
  private static final int IDLE_THREAD_SECONDS = 5;

  /** JRaft knows one pool for each group in a process, and never removes it. */
  static final GroupExecutor SHARED = new GroupExecutor();

  private final Set<String> groups = ConcurrentHashMap.newKeySet();

  private GroupExecutor() {
    super(
        0,
        Integer.MAX_VALUE,
        IDLE_THREAD_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        new DaemonThreads("raft-task"));
  }

  /** Makes JRaft use this pool for the group. */
  void serve(String group) {
    if (groups.add(group)) {
      ThreadPoolsFactory.registerThreadPool(group, this);
    }
  }
}
