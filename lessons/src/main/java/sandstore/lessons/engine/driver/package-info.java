// SPDX-License-Identifier: Apache-2.0
/**
 * Connects the machine to the lab. {@link sandstore.lessons.engine.driver.LessonSession} turns the
 * learner's commands into inputs. {@code LessonDriver} performs the outputs, and {@code
 * ClusterRestore} those among them that bring a cluster back to a place.
 */
@NullMarked
package sandstore.lessons.engine.driver;

import org.jspecify.annotations.NullMarked;
