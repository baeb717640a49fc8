/**
 * Compares Sandstore with HDFS: both run the same tasks in turn, on the same machine.
 *
 * <p>Other load on a machine changes over time, so only passes that follow each other are
 * comparable. Both sides use Java's default compilers, and warm up for minutes until compilation is
 * done. Then the sides alternate. The first pair of each task is discarded. The report has the
 * median of each side, and the median ratio of the pairs. The lowest and highest pair show the
 * noise.
 *
 * <p>HDFS runs in a separate program ({@code lab-shell/benchmarks/hdfs}) with its own libraries.
 * The lab talks to it in lines of text, and needs no Hadoop class.
 */
@NullMarked
package sandstore.benchmarks.compare;

import org.jspecify.annotations.NullMarked;
