/**
 * Generates messages, files, names and command lines, at random or by damaging valid ones. A
 * failure prints its seed. The tested code may reject an input with its own error. It must not
 * crash, hang, run out of memory, or touch anything outside its folder.
 */
@NullMarked
package sandstore.fuzz;

import org.jspecify.annotations.NullMarked;
