package sandstore.wire.chunk;

/** Why a node removes a sound copy of a chunk. Recordings have the texts, so do not reword them. */
public enum TrashReason {
  EXCESS("there are enough copies elsewhere"),
  GARBAGE("no version refers to it");

  private final String text;

  TrashReason(String text) {
    this.text = text;
  }

  /** The reason in the event {@code ChunkTrashed}. */
  public String text() {
    return text;
  }
}
