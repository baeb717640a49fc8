// SPDX-License-Identifier: Apache-2.0
/**
 * Records which local files the lab has written.
 *
 * <p>The lab replaces or deletes a file only if it wrote exactly these bytes, for the same purpose.
 * The name and the form of a file prove nothing: a user's file can resemble one of the lab's, and a
 * report with one corrected grade still looks like a report. {@link
 * sandstore.lab.written.WrittenFiles} is the one record for outputs, homes and deployments.
 */
@NullMarked
package sandstore.lab.written;

import org.jspecify.annotations.NullMarked;
