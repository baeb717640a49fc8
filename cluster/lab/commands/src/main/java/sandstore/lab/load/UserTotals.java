// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.load;

/**
 * What all users have done since they began.
 *
 * @param attempts writes that began, with the retries
 * @param ok writes that succeeded
 */
record UserTotals(int users, long attempts, long ok, double seconds) {}
