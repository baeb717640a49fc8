package sandstore.node.metadata;

import com.google.protobuf.ByteString;
import java.util.List;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Attribute;
import sandstore.proto.MemberEntry;
import sandstore.proto.OperationResult;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;

/**
 * A 64-bit hash of each record of the state. The hash of the whole state is their sum (wrapping),
 * so that an operation adds what it wrote and subtracts what it replaced, and the order in which
 * records came does not matter.
 *
 * <p>The construction is AdHash (Bellare and Micciancio, EUROCRYPT 1997) with a mixer that is good
 * against accidents, not against an adversary: it finds nodes that diverged.
 */
final class StateHash {
  /** 2^64 divided by the golden ratio. It separates the starting values of the hashes. */
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  // Each kind of record has its own tag.
  private static final long ENTRY = 1;
  private static final long FOLDER = 2;
  private static final long FILE = 3;
  private static final long GARBAGE = 4;
  private static final long SESSION = 5;
  private static final long ANSWER = 6;
  private static final long SCALARS = 7;
  private static final long MEMBER = 25;
  private static final long PLACE = 8;
  private static final long DRAINING = 9;
  private static final long OLDER = 10;
  private static final long REMOVED_FOLDER = 11;
  private static final long LAGGING = 12;
  private static final long CONTENT = 13;

  private StateHash() {}

  /** The name of a child in a folder. */
  static long entry(long parent, String name, long child) {
    return fold(fold(fold(start(ENTRY), parent), name), child);
  }

  /** A folder's own record; its entries are records of their own. */
  static long folder(Folder folder) {
    long h = fold(fold(start(FOLDER), folder.id()), folder.madeMillis());
    h = folder.policy() == null ? h : fold(h, folder.policy());
    h = folder.hasBucket() ? fold(h, folder.bucket().toByteString()) : h;
    FolderLimits limits = folder.limits();
    return limits.isNone() ? h : fold(fold(h, limits.files()), limits.bytes());
  }

  static long file(FileVersion file) {
    long h = fold(fold(fold(start(FILE), file.id()), file.version()), file.etag());
    h = fold(fold(fold(h, file.length()), file.chunkSize()), file.modifiedMillis());
    h = fold(h, file.sha256());
    h = file.policy().isDefault() ? h : fold(h, file.policy());
    for (Attribute attribute : file.attributes()) {
      h = fold(fold(h, attribute.getName()), attribute.getValue());
    }
    h = fold(h, file.chunks().size());
    for (PlacedChunk chunk : file.chunks()) {
      h = fold(h, chunk.name());
      h = fold(h, ((long) chunk.length() << 32) | (chunk.crc32c() & 0xFFFF_FFFFL));
    }
    return h;
  }

  /**
   * The replicas of a chunk. They are a separate record, because they change while the file does
   * not.
   */
  static long place(PlacedChunk chunk) {
    long h = fold(fold(start(PLACE), chunk.name()), chunk.replicas());
    return chunk.redundancy().isDefault() ? h : fold(h, chunk.redundancy());
  }

  static long older(String path, OlderVersion version) {
    long h = fold(fold(start(OLDER), path), version.fileHash());
    return fold(fold(h, version.removedIndex()), version.removedMillis());
  }

  static long removedFolder(String path, VersionTable.RemovedFolder removed) {
    return fold(fold(fold(start(REMOVED_FOLDER), path), folder(removed.folder())), removed.index());
  }

  static long lagging(LaggingFiles.Entry entry) {
    return fold(
        fold(
            fold(
                fold(fold(start(LAGGING), entry.current().id()), entry.current().etag()),
                entry.position()),
            entry.sinceMillis()),
        entry.safe() == null ? 0 : entry.safe().fileHash());
  }

  /** Equal for files that have the same chunks. Log entries name content by it. */
  static long content(FileVersion file) {
    long h = start(CONTENT);
    for (PlacedChunk chunk : file.chunks()) {
      h = fold(h, chunk.name());
    }
    return h;
  }

  static long form(StoragePolicy policy) {
    return fold(start(CONTENT), policy);
  }

  static long draining(NodeId node) {
    return fold(start(DRAINING), node.number());
  }

  static long garbage(ChunkName name) {
    return fold(start(GARBAGE), name);
  }

  /** A session's own record; the answers that it keeps are records of their own. */
  static long session(ClientSession session) {
    long h = fold(fold(start(SESSION), session.id()), session.client());
    h = fold(fold(h, session.timeoutMillis()), session.activeMillis());
    return fold(h, session.acknowledgedBelow());
  }

  static long answer(long session, long sequence, OperationResult result) {
    return fold(fold(fold(start(ANSWER), session), sequence), result.toByteString());
  }

  static long member(MemberEntry entry) {
    return fold(start(MEMBER), entry.toByteString());
  }

  /** The single values of the state, such as the last index. */
  static long scalars(long... values) {
    long h = start(SCALARS);
    for (long value : values) {
      h = fold(h, value);
    }
    return h;
  }

  private static long start(long kind) {
    return mix(kind + GOLDEN);
  }

  /** For a fixed h a bijection of the value, and the other way round. */
  private static long fold(long h, long value) {
    return mix((h + GOLDEN) ^ value);
  }

  private static long fold(long h, StoragePolicy policy) {
    long folded = fold(fold(h, policy.redundancy()), policy.compress() ? 1 : 0);
    int flags = (policy.async() ? 1 : 0) + (policy.dedup() ? 2 : 0);
    folded = fold(fold(folded, policy.versions()), policy.chunkSize());
    return flags == 0 ? folded : fold(folded, flags);
  }

  private static long fold(long h, Redundancy redundancy) {
    return fold(fold(h, redundancy.data()), redundancy.parity());
  }

  private static long fold(long h, ChunkName name) {
    return fold(fold(h, name.upload()), ((long) name.index() << 32) | name.attempt());
  }

  private static long fold(long h, List<NodeId> nodes) {
    long folded = fold(h, nodes.size());
    for (NodeId node : nodes) {
      folded = fold(folded, node.number());
    }
    return folded;
  }

  /** The length, then four UTF-16 units at a time. */
  private static long fold(long h, String text) {
    long folded = fold(h, text.length());
    long word = 0;
    for (int i = 0; i < text.length(); i++) {
      word = (word << 16) | text.charAt(i);
      if ((i & 3) == 3 || i == text.length() - 1) {
        folded = fold(folded, word);
        word = 0;
      }
    }
    return folded;
  }

  /** The length, then eight bytes at a time. */
  private static long fold(long h, ByteString bytes) {
    long folded = fold(h, bytes.size());
    long word = 0;
    for (int i = 0; i < bytes.size(); i++) {
      word = (word << 8) | (bytes.byteAt(i) & 0xFF);
      if ((i & 7) == 7 || i == bytes.size() - 1) {
        folded = fold(folded, word);
        word = 0;
      }
    }
    return folded;
  }

  /** David Stafford's "Mix13" finaliser, as in SplitMix64. */
  private static long mix(long z) {
    long y = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    y = (y ^ (y >>> 27)) * 0x94D049BB133111EBL;
    return y ^ (y >>> 31);
  }
}
