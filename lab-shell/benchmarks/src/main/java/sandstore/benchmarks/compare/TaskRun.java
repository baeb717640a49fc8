package sandstore.benchmarks.compare;

/** The number of operations in one pass, and its duration. */
record TaskRun(long operations, double seconds) {}
