package sandstore.lab.cluster.hosts;

/** Receives the progress of a cluster's start. */
public interface StartupListener {

  /**
   * Reports a step.
   *
   * @param done the number of nodes that have reported their state
   * @param detail what the start waits for, in a few words
   */
  void onProgress(int done, int total, String detail);
}
