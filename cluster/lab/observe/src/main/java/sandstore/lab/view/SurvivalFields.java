package sandstore.lab.view;

import sandstore.wire.chunk.FaultTolerance;

/**
 * How many failures of nodes, or of zones, a file survives. -1 means that the condition is false
 * even now.
 *
 * @param available the file remains readable, which needs a majority of the voters
 * @param bytes no byte is lost
 */
public record SurvivalFields(FaultTolerance available, FaultTolerance bytes) {}
