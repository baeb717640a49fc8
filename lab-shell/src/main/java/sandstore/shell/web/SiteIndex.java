// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.lessons.catalog.CoursePath;
import sandstore.lessons.script.Lesson;

/**
 * The data of the site's first page: the {@code paths} with the lessons that are written, and the
 * {@code film} of the first lesson in which a leader is replaced. Not thread-safe.
 */
final class SiteIndex {
  private final List<Lesson> all;
  private final Set<String> written = new HashSet<>();
  private final Map<String, List<?>> films = new HashMap<>();

  SiteIndex(List<Lesson> all) {
    this.all = all;
  }

  static String fileOf(Lesson lesson) {
    return "lesson-" + lesson.id() + ".html";
  }

  /** Lists a lesson whose page is written. */
  void add(Lesson lesson, Optional<List<?>> failover) {
    written.add(lesson.id());
    failover.ifPresent(scenes -> films.put(lesson.id(), scenes));
  }

  Map<String, Object> data() {
    List<Object> paths = new ArrayList<>();
    for (CoursePath path : CoursePath.of(all)) {
      var items =
          path.lessons().stream()
              .filter(lesson -> written.contains(lesson.id()))
              .map(SiteIndex::item)
              .toList();
      if (!items.isEmpty()) {
        paths.add(
            Map.of("title", path.title().isEmpty() ? "Lessons" : path.title(), "items", items));
      }
    }
    List<?> film =
        all.stream()
            .filter(lesson -> films.containsKey(lesson.id()))
            .findFirst()
            .<List<?>>map(lesson -> films.get(lesson.id()))
            .orElse(List.of());
    return Map.of("paths", paths, "film", film);
  }

  private static Map<String, Object> item(Lesson lesson) {
    return Map.of(
        "id", lesson.id(),
        "title", lesson.title(),
        "file", fileOf(lesson),
        "minutes", lesson.minutes(),
        "prerequisites", lesson.prerequisites(),
        "concepts", lesson.concepts());
  }
}
