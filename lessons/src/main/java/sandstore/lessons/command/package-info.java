/**
 * The commands for lessons: {@code lesson}, and in a lesson {@code next}, {@code back}, {@code
 * hint}, {@code task}, {@code skip}, {@code answer} and {@code show}. Each is one class, and calls
 * {@link sandstore.lessons.engine.driver.LessonSession}.
 */
@NullMarked
package sandstore.lessons.command;

import org.jspecify.annotations.NullMarked;
