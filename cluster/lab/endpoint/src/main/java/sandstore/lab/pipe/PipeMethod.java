// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.pipe;

/** The calls between the JUnit extension and its lab process. */
public enum PipeMethod {
  /**
   * Starts the cluster by a line. Returns the S3 address, the access key, the secret key, and the
   * home folder.
   */
  START,
  /** Runs a line. Returns its text. */
  RUN,
  /** Returns the number of S3 requests that have not ended. */
  UNANSWERED,
  /** Returns the message {@code Orders} with the present addresses and faults, in Base64. */
  FAULTS,
  /** Ends the open S3 requests. */
  END_REQUESTS,
  /** Writes the evidence to a folder. Returns the lines of the report. */
  KEEP_EVIDENCE,
  /** From the lab to the extension: a message {@code RequestServed}, in Base64. */
  SERVED
}
