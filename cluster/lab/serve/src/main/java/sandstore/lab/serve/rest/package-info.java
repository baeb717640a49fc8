/**
 * The REST API: lines, the view, events and files. A line runs with the limits of {@code
 * RemoteLimits}, and answers as {@code --json} does.
 */
@NullMarked
package sandstore.lab.serve.rest;

import org.jspecify.annotations.NullMarked;
