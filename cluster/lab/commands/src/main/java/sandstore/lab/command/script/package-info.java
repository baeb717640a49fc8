/**
 * Commands for scripts: they wait, repeat, measure, and run in the background. They are the group
 * <i>Scripts</i> of {@code help}.
 */
@NullMarked
package sandstore.lab.command.script;

import org.jspecify.annotations.NullMarked;
