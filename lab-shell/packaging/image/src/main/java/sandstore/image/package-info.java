/**
 * Writes the container image. The script {@code make-root} gathers its files in a folder, and
 * {@link sandstore.image.ImageWriter} packs them with Jib. There is no base image, so the build
 * needs neither a Docker engine nor a registry.
 *
 * <p>Left out: the Java compiler, which exercises need, and the module that draws PNG pictures.
 */
@NullMarked
package sandstore.image;

import org.jspecify.annotations.NullMarked;
