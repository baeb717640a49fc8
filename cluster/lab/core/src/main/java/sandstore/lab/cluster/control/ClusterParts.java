// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.control;

import java.util.concurrent.ScheduledExecutorService;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.wire.Channels;
import sandstore.wire.program.Watchdog;

/** The parts of the lab that each {@code ClusterMode} uses. The cluster closes them. */
public record ClusterParts(
    ClusterStateFile stateFile,
    Channels channels,
    EventFeed feed,
    LocalEvents labEvents,
    ScheduledExecutorService timer,
    FaultPublisher faults,
    Watchdog watchdog) {}
