// SPDX-License-Identifier: Apache-2.0
package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Node;
import java.util.concurrent.locks.Lock;

/** Gives tests the lock of a JRaft node. */
public final class NodeLocks {
  private NodeLocks() {}

  /** JRaft holds this lock while it changes the node. */
  public static Lock writeLock(Node node) {
    return ((NodeImpl) node).writeLock;
  }
}
