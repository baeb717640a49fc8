package sandstore.node;

/**
 * Which log entries the newest {@link ReplicaRegistration} covers. Registrations are log entries
 * too. They must not count as new entries, or each one would cause the next.
 *
 * @param newest index of the newest registration; 0 if there is none
 * @param other index of the newest entry before it that is not a registration
 */
record RegisteredReplicas(long newest, long other) {
  static final RegisteredReplicas NOTHING = new RegisteredReplicas(0, 0);

  /** After another registration at this index. */
  RegisteredReplicas at(long index) {
    return new RegisteredReplicas(index, index == newest + 1 ? other : index - 1);
  }

  /** Whether entries were committed after the newest registration. */
  boolean isBehind(long committed) {
    return committed > newest;
  }

  /**
   * Whether a node has more entries than its registration says, without counting registrations.
   *
   * @param registered durable index of the node in the member table
   * @param known durable index that the leader knows
   */
  boolean isOutdated(long registered, long known) {
    return registered < Math.min(known, other);
  }
}
