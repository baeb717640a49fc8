// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.proto.Operation;
import sandstore.proto.Policy;
import sandstore.proto.Quota;

/**
 * One operation of a sequence. It names no etag, so it can run in any state and on any store.
 *
 * @param to the second path of a copy, a move or a deletion of two; otherwise empty
 * @param number bytes to write, a limit, a version (0: the default), a position among the versions
 *     and delete markers of a key (1: the newest), a tag, or one of the origins
 * @param policy the changes of {@link Kind#POLICY}
 */
public record ModelStep(Kind kind, String path, String to, int number, Policy policy) {
  /** The web pages have the numbers from 0 to just below this. */
  static final int ORIGINS = 3;

  /** The operations, each with its line in a script and its share of a random sequence. */
  public enum Kind {
    MKDIR("mkdir -p PATH", 7),
    PUT("put NUMBER.bin PATH", 18),
    APPEND("append NUMBER.bin PATH", 5),
    COPY("cp PATH TO", 5),
    COPY_NEW("cp PATH TO --if-etag none", 1),
    MOVE("mv PATH TO", 4),
    MOVE_REPLACE("mv --replace PATH TO", 5),
    REMOVE("rm PATH", 5),
    REMOVE_TREE("rm -r PATH", 5),
    PURGE("rm -r --versions PATH", 1),
    PURGE_OLDER("rm -r --older PATH", 1),
    RESTORE("restore PATH", 7),
    RESTORE_VERSION("restore PATH --version NUMBER", 4),
    RESTORE_ALL("restore PATH --all", 2),
    POLICY("policy PATH", 8),
    INHERIT("policy PATH --inherit", 1),
    CONVERT("policy PATH --convert", 2),
    QUOTA_FILES("quota PATH --off; quota PATH --files NUMBER", 1),
    QUOTA_BYTES("quota PATH --off; quota PATH --bytes NUMBERB", 2),
    QUOTA_OFF("quota PATH --off", 2),
    S3_PUT("s3 put s3:/PATH NUMBER.bin", 8),
    S3_DELETE("s3 rm s3:/PATH", 5),
    S3_DELETE_VERSION("s3 rm s3:/PATH --version-id '~NUMBER'", 8),
    // These need format 6.
    S3_COPY("s3 cp s3:/PATH s3:/TO", 4),
    S3_UPLOAD("s3 put s3:/PATH NUMBER.bin --multipart", 4),
    S3_DELETE_TWO("s3 rm s3:/PATH s3:/TO", 3),
    S3_SUSPEND("s3 versioning s3:/PATH Suspended", 2),
    S3_TAG("s3 tag s3:/PATH tag=NUMBER", 1),
    S3_FORM("s3 put s3:/PATH NUMBER.bin --form", 3),
    S3_CORS("s3 cors s3:/PATH https://pageNUMBER.example", 2),
    S3_CORS_OFF("s3 cors s3:/PATH off", 1);

    private final String line;
    final int weight;

    Kind(String line, int weight) {
      this.line = line;
      this.weight = weight;
    }

    /** Whether the path is a bucket and a key. */
    public boolean isS3() {
      return compareTo(S3_PUT) >= 0;
    }

    boolean needsBucketFormat() {
      return compareTo(S3_COPY) >= 0;
    }
  }

  /** The log entry of a step that moves no bytes and is not one of S3, without a session. */
  public Operation.Builder operation() {
    Operation.Builder entry = Operation.newBuilder();
    switch (kind) {
      case MKDIR -> entry.getMakeFolderBuilder().setPath(path).setParents(true);
      case COPY -> entry.getCopyFileBuilder().setFrom(path).setTo(to);
      case COPY_NEW -> entry.getCopyFileBuilder().setFrom(path).setTo(to).setIfEtag(0);
      case MOVE, MOVE_REPLACE ->
          entry.getRenameBuilder().setFrom(path).setTo(to).setReplace(kind == Kind.MOVE_REPLACE);
      case REMOVE, REMOVE_TREE ->
          entry.getRemoveBuilder().setPath(path).setRecursive(kind == Kind.REMOVE_TREE);
      case PURGE, PURGE_OLDER ->
          entry
              .getRemoveVersionsBuilder()
              .setPath(path)
              .setRecursive(true)
              .setCurrent(kind == Kind.PURGE);
      case RESTORE, RESTORE_VERSION, RESTORE_ALL ->
          entry
              .getRestoreBuilder()
              .setPath(path)
              .setVersion(number)
              .setAll(kind == Kind.RESTORE_ALL);
      case POLICY, INHERIT ->
          entry
              .getSetPolicyBuilder()
              .setPath(path)
              .setChanges(policy)
              .setInherit(kind == Kind.INHERIT);
      case QUOTA_FILES, QUOTA_BYTES, QUOTA_OFF ->
          entry.getSetQuotaBuilder().setPath(path).setQuota(quota());
      default -> throw new IllegalStateException(kind + " is more than a log entry");
    }
    return entry;
  }

  /** The origin of the web page with this number. */
  public static String origin(int number) {
    return "https://page" + number + ".example";
  }

  Quota quota() {
    return switch (kind) {
      case QUOTA_FILES -> Quota.newBuilder().setFiles(number).build();
      case QUOTA_BYTES -> Quota.newBuilder().setBytes(number).build();
      default -> Quota.getDefaultInstance();
    };
  }

  /**
   * A script for {@code lab -k} that starts a cluster, makes the bucket, and runs the steps. The
   * chunk size is in bytes.
   */
  public static String script(String bucket, int chunkSize, List<ModelStep> steps) {
    String start =
        "up raft "
            + (steps.stream().anyMatch(step -> step.policy.hasAsync())
                ? "--sites 2+2+1"
                : "--nodes 5")
            + " --chunk-size "
            + chunkSize
            + "B\nserve s3 --port 0\nmkdir "
            + bucket
            + "\n";
    Stream<String> samples =
        steps.stream()
            .filter(step ->
                Set.of(Kind.PUT, Kind.APPEND, Kind.S3_PUT, Kind.S3_UPLOAD, Kind.S3_FORM)
                    .contains(step.kind))
            .map(step -> "sample " + step.number + "B " + step.number + ".bin")
            .distinct();
    return Stream.concat(samples, steps.stream().map(ModelStep::line))
        .collect(Collectors.joining("\n", start, "\n"));
  }

  /** The step as a line of a lab script. */
  public String line() {
    String line =
        kind.line
            .replace("NUMBER", Integer.toString(number))
            .replace("TO", to)
            .replace("PATH", path);
    if (policy.hasVersions()) {
      line += policy.getVersions() == 0 ? " --no-versions" : " --versions " + policy.getVersions();
    }
    if (policy.hasCompress()) {
      line += policy.getCompress() ? " --compress" : " --no-compress";
    }
    if (policy.hasDedup()) {
      line += policy.getDedup() ? " --dedup" : " --no-dedup";
    }
    if (policy.hasAsync()) {
      line += policy.getAsync() ? " --async" : " --no-async";
    }
    if (policy.hasData()) {
      line +=
          policy.getData() == 0
              ? " --no-code"
              : " --code " + policy.getData() + "+" + policy.getParity();
    }
    return policy.hasChunkSize() ? line + " --chunk-size " + policy.getChunkSize() + "B" : line;
  }
}
