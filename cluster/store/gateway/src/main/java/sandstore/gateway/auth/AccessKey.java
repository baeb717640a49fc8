package sandstore.gateway.auth;

/** A key pair of S3. */
public record AccessKey(String id, String secret, boolean readOnly) {
  /** Leaves the secret out of logs. */
  @Override
  public String toString() {
    return id;
  }
}
