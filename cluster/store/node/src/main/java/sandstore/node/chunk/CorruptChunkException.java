package sandstore.node.chunk;

/** The file of a chunk does not hold that chunk. */
final class CorruptChunkException extends Exception {
  CorruptChunkException(String reason) {
    super(reason);
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
