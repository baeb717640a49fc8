// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

/**
 * The decision that stopped the clock.
 *
 * @param node the name of the deciding node
 * @param detail completes a sentence that begins with the node, such as "committed entry 7"
 */
public record BreakpointHit(Breakpoint breakpoint, String node, String detail) {}
