/** The settings of a node. The lab writes {@code node.properties}; the node reads it at start. */
@NullMarked
package sandstore.wire.settings;

import org.jspecify.annotations.NullMarked;
