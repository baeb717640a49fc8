// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.SurveyedFile;

/**
 * Adds the path of its file to each event about a chunk, because nodes know chunks only by id. Not
 * thread-safe.
 */
final class ChunkPaths {
  private static final int MAX_UPLOADS = 50_000;
  private static final Pattern UPLOAD_IN_FILE_NAME = Pattern.compile("([0-9a-f]{16})-\\d+-\\d+");

  /** The oldest first. */
  private final Map<String, String> pathOfUpload = new LinkedHashMap<>();

  private final TreeMap<String, Set<String>> uploadsAtPath = new TreeMap<>();

  /** Each node reports each log entry. Only the first report counts. */
  private long lastIndex;

  /** Returns the event, with its path if it is about a chunk of a known file. */
  Event mark(Event event) {
    learn(event);
    String path = pathOfUpload.get(upload(event));
    return path == null ? event : event.toBuilder().setPath(path).build();
  }

  private void learn(Event event) {
    if (event.hasChunkSent()) {
      put(event.getChunkSent().getId().getUpload(), event.getChunkSent().getPath());
    } else if (event.getFileCommitted().getIndex() > lastIndex) {
      FileCommitted file = event.getFileCommitted();
      lastIndex = file.getIndex();
      if (file.getShiftsCount()
          == 0) { // in a joined file, the index of a chunk is not its position
        file.getUploadsList().forEach(upload -> put(upload, file.getPath()));
      }
    } else if (event.getFileRenamed().getIndex() > lastIndex) {
      lastIndex = event.getFileRenamed().getIndex();
      rename(event.getFileRenamed().getFrom(), event.getFileRenamed().getTo());
    } else if (event.hasContentsSurveyed()) {
      event.getContentsSurveyed().getFilesList().forEach(this::learn);
    }
  }

  private void learn(SurveyedFile file) {
    for (int position = 0; position < file.getChunksCount(); position++) {
      if (file.getChunks(position).getIndex() == position) {
        put(file.getChunks(position).getUpload(), file.getPath());
      }
    }
  }

  private void rename(String from, String to) {
    var moved = new TreeMap<>(uploadsAtPath.subMap(from, true, from, true));
    moved.putAll(uploadsAtPath.subMap(from + '/', from + (char) ('/' + 1)));
    moved.forEach(
        (path, uploads) ->
            List.copyOf(uploads)
                .forEach(upload -> put(upload, to + path.substring(from.length()))));
  }

  private void put(String upload, String path) {
    remove(upload);
    pathOfUpload.put(upload, path);
    uploadsAtPath.computeIfAbsent(path, unused -> new HashSet<>(2)).add(upload);
    if (pathOfUpload.size() > MAX_UPLOADS) {
      remove(pathOfUpload.keySet().iterator().next());
    }
  }

  private void remove(String upload) {
    String path = pathOfUpload.remove(upload);
    if (path != null) {
      uploadsAtPath.computeIfPresent(
          path, (unused, uploads) -> uploads.remove(upload) && uploads.isEmpty() ? null : uploads);
    }
  }

  private static String upload(Event event) {
    if (event.hasBytesFlipped()) {
      Matcher name = UPLOAD_IN_FILE_NAME.matcher(event.getBytesFlipped().getFile());
      return name.find() ? name.group(1) : "";
    }
    return ChunkEvents.id(event).map(ChunkId::getUpload).orElse("");
  }
}
