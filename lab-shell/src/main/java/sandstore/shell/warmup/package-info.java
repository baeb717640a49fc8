/**
 * Makes later starts faster ({@code lab --train}).
 *
 * <p>A short start of a JVM mostly finds, parses and verifies classes. When a JVM ends, it can
 * write its loaded classes to an archive; the next JVM maps that into memory (class data sharing).
 * So the launcher runs this package once for each build: a small session on a real cluster. The lab
 * and one of its nodes each write an archive. {@code OneJar} joins the class path into one jar,
 * which is faster, too. After an edit, {@code IncrementalBuild} replaces a few classes in that jar.
 *
 * <p>{@code FirstWrite} runs later, at a prompt: it prepares the client after {@code up}.
 *
 * <p>If a part of the session fails, later starts are only slower. The launcher saves the error in
 * its build log.
 */
@NullMarked
package sandstore.shell.warmup;

import org.jspecify.annotations.NullMarked;
