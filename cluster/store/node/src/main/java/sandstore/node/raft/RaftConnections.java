package sandstore.node.raft;

import java.util.concurrent.Executor;
import sandstore.wire.Channels;

/**
 * What a node needs to call its peers.
 *
 * @param channels to each peer by name, with token, link rules and tap
 * @param executor runs work that must not run on a network thread; grows as needed
 * @param timeoutMillis limits every call except transfers of snapshots and of large entries, even
 *     if JRaft asks for more
 */
record RaftConnections(
    Channels channels,
    Executor executor,
    RaftMessageListener listener,
    ReplyExplainer replies,
    int timeoutMillis) {}
