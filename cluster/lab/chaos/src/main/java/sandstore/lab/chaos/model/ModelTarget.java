// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.util.ArrayList;
import java.util.List;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;

/** A store that is compared with the model. Each method can throw a {@code StoreException}. */
public interface ModelTarget {
  /**
   * A line of S3's listing of versions.
   *
   * @param key with the bucket, as a path
   * @param id 0 if the listing says {@code null}
   * @param length in bytes; 0 for a delete marker
   */
  record Listed(String key, long id, boolean marker, boolean latest, long length) {}

  /**
   * Runs a step. After a failure that is no refusal, the next call has the same arguments, and the
   * step must take effect once. A multipart upload has one part for each chunk.
   *
   * @param bytes what the step writes
   * @param id of the version or delete marker that it deletes; 0 for {@code null}
   * @return what the answer says of the new version or marker; 0 in a field that it does not name
   */
  FileInfo run(ModelStep step, ModelBytes bytes, long id) throws InterruptedException;

  /** Describes a file or folder. */
  FileInfo stat(String path) throws InterruptedException;

  /** The entries of a folder. */
  List<FileInfo> list(String folder) throws InterruptedException;

  /** What {@code ls --versions} shows. */
  List<FileHistory> histories(String folder) throws InterruptedException;

  /** What S3 lists, by key and newest first. */
  List<Listed> versions(String bucket) throws InterruptedException;

  /** The chunks of the version with this number, not packed. */
  Manifest manifest(String key, long number) throws InterruptedException;

  /** Reads a version, and returns whether it has these bytes. */
  boolean holds(Manifest version, ModelBytes bytes) throws InterruptedException;

  /** Whether the CORS rules of a bucket let a page of this origin post a form. */
  boolean admits(String bucket, String origin);

  /** False if a fault or a lag can make a file keep its own chunks beside an equal one. */
  default boolean alwaysShares() {
    return false;
  }

  /** False if its entries are from before format 6, which has null versions and stacked markers. */
  default boolean hasBucketFormat() {
    return true;
  }

  /** All files and folders below a folder. */
  default List<FileInfo> walk(String folder) throws InterruptedException {
    List<FileInfo> all = new ArrayList<>();
    for (FileInfo entry : list(folder)) {
      all.add(entry);
      if (entry.getEntries() > 0) {
        all.addAll(walk(entry.getPath()));
      }
    }
    return all;
  }

  /**
   * Whether the last step may have left a safe version with this number. A real cluster can drop it
   * before the model asks.
   */
  default boolean mayHaveSafeVersion(String key, long number) {
    return true;
  }
}
