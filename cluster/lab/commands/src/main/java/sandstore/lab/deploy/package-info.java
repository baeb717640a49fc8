/**
 * Writes what a platform needs to run nodes without a lab. {@link sandstore.lab.deploy.Deployment}
 * makes the keys and the cluster file, and each {@link sandstore.lab.deploy.Platform} adds its own
 * files.
 */
@NullMarked
package sandstore.lab.deploy;

import org.jspecify.annotations.NullMarked;
