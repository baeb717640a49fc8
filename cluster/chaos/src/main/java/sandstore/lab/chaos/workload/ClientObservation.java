package sandstore.lab.chaos.workload;

/** A fact that one client can see alone, without a search of the history. */
public sealed interface ClientObservation {
  /** A write was acknowledged; the store can be written. */
  record Acknowledged(long nanos) implements ClientObservation {}

  /** A read returned bytes that no client wrote. */
  record BadBytes(String path, String client, String detail) implements ClientObservation {}

  /** An acknowledged write is gone, and no client removed it. */
  record Lost(String path, String detail) implements ClientObservation {}

  /** The only client of a folder got another answer than the reference model gives. */
  record Differs(String detail) implements ClientObservation {}

  /** The last comparison with the reference model could not be made. */
  record NotCompared(String detail) implements ClientObservation {}

  /** One request, sent several times under one id, had two different outcomes. */
  record TwoAnswers(String path, String client, String detail) implements ClientObservation {}
}
