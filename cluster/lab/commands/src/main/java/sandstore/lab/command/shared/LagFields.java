package sandstore.lab.command.shared;

import java.util.List;
import sandstore.proto.ExposedResponse;
import sandstore.proto.Lag;

/**
 * What a second site lacks.
 *
 * @param exposed the lagging and the unavailable files
 * @param lagSeconds the age of the oldest such write
 * @param restorableFiles unavailable files with a readable safe version
 * @param unavailableFiles files that cannot be read now
 */
public record LagFields(
    long lagChunks,
    long lagBytes,
    long lagSeconds,
    long laggingFiles,
    long unavailableFiles,
    long restorableFiles,
    List<Exposed> exposed) {
  /**
   * @param safeVersion 0 if the file has no readable safe version
   */
  record Exposed(String path, long safeVersion, boolean unavailable, long version) {}

  /** Takes the numbers from the answer of a node. */
  public static LagFields of(ExposedResponse answer) {
    Lag lag = answer.getLag();
    return new LagFields(
        lag.getChunks(),
        lag.getBytes(),
        lag.getSeconds(),
        answer.getLaggingFiles(),
        answer.getUnavailableFiles(),
        answer.getRestorableFiles(),
        answer.getFilesList().stream()
            .map(f ->
                new Exposed(f.getPath(), f.getSafeVersion(), f.getUnavailable(), f.getVersion()))
            .toList());
  }
}
