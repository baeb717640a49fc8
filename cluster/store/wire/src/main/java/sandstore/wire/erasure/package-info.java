// SPDX-License-Identifier: Apache-2.0
/**
 * Erasure coding: a chunk is cut into k data fragments, m parity fragments are computed from them,
 * and any k of the k+m give the chunk back. 3+2 survives two losses, as three copies do, and takes
 * 1.67 times the bytes instead of 3 times.
 *
 * <p>Data fragment i is the i-th part of the chunk, so a healthy read computes nothing. Parity j is
 * the sum of 2<sup>ij</sup> times data fragment i, in the field of 256 elements. The first parity,
 * P, is the XOR of the data; with the second, Q, this is RAID-6. For larger codes not every loss of
 * such a matrix can be solved, but up to 10+4 each can, and a test tries them all.
 *
 * <p>A code repairs known losses. To find a fragment that has wrong bytes, the reader compares the
 * result with the chunk's checksum, and tries other fragments ({@link
 * sandstore.wire.erasure.FragmentChecksums}).
 */
@NullMarked
package sandstore.wire.erasure;

import org.jspecify.annotations.NullMarked;
