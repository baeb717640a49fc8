package com.alipay.sofa.jraft.core;

import static com.alipay.sofa.jraft.core.PrivateMembers.constructor;
import static com.alipay.sofa.jraft.core.PrivateMembers.create;
import static com.alipay.sofa.jraft.core.PrivateMembers.field;
import static com.alipay.sofa.jraft.core.PrivateMembers.invoke;
import static com.alipay.sofa.jraft.core.PrivateMembers.method;
import static com.alipay.sofa.jraft.core.PrivateMembers.read;
import static com.alipay.sofa.jraft.core.PrivateMembers.write;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.Task;
import com.lmax.disruptor.RingBuffer;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantReadWriteLock.WriteLock;

/**
 * Appends tasks to the leader's log on the calling thread. It runs the same code of JRaft as {@link
 * Node#apply}, but that method passes the tasks to another thread first. Thread-safe.
 */
public final class DirectAppend {
  private static final Field QUEUE = field(NodeImpl.class, "applyQueue");
  private static final Method APPEND = method(NodeImpl.class, "executeApplyingTasks", List.class);
  private static final Constructor<?> EVENT = constructor(NodeImpl.class, "LogEntryAndClosure");
  private static final Field ENTRY = field(EVENT.getDeclaringClass(), "entry");
  private static final Field DONE = field(EVENT.getDeclaringClass(), "done");
  private static final Field TERM = field(EVENT.getDeclaringClass(), "expectedTerm");

  private final NodeImpl node;
  private final WriteLock lock;
  private final RingBuffer<?> queue;

  /**
   * @param node must be initialized
   */
  public DirectAppend(Node node) {
    this.node = (NodeImpl) node;
    this.lock = (WriteLock) this.node.writeLock;
    this.queue = (RingBuffer<?>) read(QUEUE, node);
  }

  /**
   * Appends all tasks or none, and waits for no disk. Each task needs a closure, which gets its
   * result.
   *
   * @return false if it did nothing: the node does not lead, its lock is held, or earlier tasks
   *     wait in its queue
   */
  public boolean tryAppend(List<Task> tasks) {
    List<Object> events = new ArrayList<>(tasks.size());
    tasks.forEach(task -> events.add(event(task)));
    if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
      return false;
    }
    try {
      if (node.getNodeState() != State.STATE_LEADER
          || queue.remainingCapacity() < queue.getBufferSize()) {
        return false;
      }
      invoke(APPEND, node, events);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private static Object event(Task task) {
    LogEntry entry = new LogEntry();
    entry.setData(task.getData());
    Object event = create(EVENT);
    write(ENTRY, event, entry);
    write(DONE, event, task.getDone());
    write(TERM, event, task.getExpectedTerm());
    return event;
  }
}
