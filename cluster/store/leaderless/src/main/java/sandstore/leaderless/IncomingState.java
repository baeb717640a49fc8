// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import sandstore.proto.KeyVersions;
import sandstore.proto.ReplicaCall;
import sandstore.proto.VersionsStored;

/**
 * The versions of one key that another node has sent. Values may be absent.
 *
 * @param readNanos the cluster's time; the versions are no older
 */
record IncomingState(KeyVersions state, long readNanos, VersionsStored.Cause cause, String from) {
  static IncomingState of(KeyVersions state, ReplicaCall call, VersionsStored.Cause cause) {
    return new IncomingState(state, call.getReadNanos(), cause, call.getFrom());
  }

  IncomingState withState(KeyVersions other) {
    return new IncomingState(other, readNanos, cause, from);
  }
}
