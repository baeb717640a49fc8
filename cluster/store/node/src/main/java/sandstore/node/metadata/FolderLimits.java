package sandstore.node.metadata;

import sandstore.proto.Quota;

/**
 * The quota of a folder and everything below it. -1 means no limit.
 *
 * @param bytes of file contents, without replication
 */
record FolderLimits(long files, long bytes) {
  static final FolderLimits NONE = new FolderLimits(-1, -1);

  static FolderLimits of(Quota quota) {
    return quota.hasFiles() || quota.hasBytes()
        ? new FolderLimits(
            quota.hasFiles() ? quota.getFiles() & Long.MAX_VALUE : -1,
            quota.hasBytes() ? quota.getBytes() & Long.MAX_VALUE : -1)
        : NONE;
  }

  boolean isNone() {
    return files < 0 && bytes < 0;
  }

  Quota toProto() {
    Quota.Builder quota = Quota.newBuilder();
    if (files >= 0) {
      quota.setFiles(files);
    }
    if (bytes >= 0) {
      quota.setBytes(bytes);
    }
    return quota.build();
  }
}
