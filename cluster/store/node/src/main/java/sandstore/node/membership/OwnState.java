package sandstore.node.membership;

import sandstore.proto.HeartbeatRequest;

/** What a node says about itself in a heartbeat and in its reply. Thread-safe. */
public interface OwnState {
  /** Returns the current state. It may wait for the disk. */
  HeartbeatRequest get();

  /** Returns the state without waiting. Its free space is that of the last {@link #get}. */
  default HeartbeatRequest getWithoutDisk() {
    return get();
  }
}
