/**
 * The checks of {@code doctor}: can this machine run a cluster?
 *
 * <p>A check performs the real operation where that is cheap: it binds a socket, forces a file to
 * disk, or sends SIGSTOP. Otherwise it reads a number from the system. It returns a {@link
 * sandstore.lab.doctor.CheckFinding}: fine, a warning, or a problem with its remedy. Each check
 * removes what it created.
 */
@NullMarked
package sandstore.lab.doctor;

import org.jspecify.annotations.NullMarked;
