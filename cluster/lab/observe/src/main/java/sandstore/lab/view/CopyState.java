package sandstore.lab.view;

import sandstore.proto.ChunkState;

/**
 * The state of a chunk on one node, with its signs and words. The command {@code chunks} draws what
 * the nodes answer now; the views and the page draw the last survey.
 */
public enum CopyState {
  STORED('■', "has it", "stored"),
  MISSING('╳', "should have it, but has lost it", "missing"),
  CORRUPT('!', "has found its copy damaged", "corrupt"),
  WRITING('…', "is writing it", "being written"),
  EXTRA('+', "has it, but is not listed", "stored, but not in the metadata"),
  NONE('·', "does not have it", "none"),
  UNKNOWN('?', "has not reported whether it has it", "unknown, the node does not answer"),
  OFFLINE('▨', "is unavailable, so its copy does not count", "unavailable"),
  TRASHED('□', "has it in the trash", "in the trash");

  /** The sign on all screens. */
  public final char glyph;

  /** Follows the name of the node in a sentence. */
  public final String predicate;

  /** Explains {@link #glyph} below the table of the command. */
  public final String legend;

  CopyState(char glyph, String predicate, String legend) {
    this.glyph = glyph;
    this.predicate = predicate;
    this.legend = legend;
  }

  /**
   * What the node reports counts. Without a report, the metadata says whether the node should have
   * the chunk.
   *
   * @param listed whether the metadata names the node
   * @param answered whether the node has answered the question for its chunks
   */
  public static CopyState of(ChunkState.Condition reported, boolean listed, boolean answered) {
    return switch (reported) {
      case STORED -> STORED;
      case WRITING -> WRITING;
      case CORRUPT -> CORRUPT;
      case TRASHED -> TRASHED;
      default -> !listed ? NONE : answered ? MISSING : UNKNOWN;
    };
  }
}
