/**
 * The client library. It finds the leader, streams chunks with bounded memory, and retries so that
 * an operation takes effect once. Each failure says whether the operation did not happen or may
 * have happened. It depends on neither the lab nor Raft, so other programs can embed it.
 *
 * <p>A program starts with {@link sandstore.client.Sandstore}.
 *
 * <p><b>Finding the leader.</b> A request goes to the node that replied last, or else to the nodes
 * in turn. The client learns the leader from the replies ({@link LeaderFinder}, {@link RetryLoop}).
 * The retry decisions are pure, and tested with traces ({@link AttemptHistory}).
 *
 * <p><b>Exactly once.</b> An operation gets a session and a sequence number before its first
 * attempt, and keeps them in all attempts ({@link ClientSessions}, {@link MetadataUpdates}). A
 * request that never had a connection did not happen ({@link Attempt}). Any other request without a
 * reply has an unknown outcome.
 *
 * <p><b>Load on a failing cluster.</b> Retries use exponential backoff with jitter. All operations
 * of a client share one {@link RetryBudget}.
 *
 * <p><b>Blocking or asynchronous.</b> {@link StoreClient} blocks. {@link AsyncStore} returns
 * futures that can be cancelled. A test runs the examples in {@code ClientExamples} against real
 * nodes.
 *
 * <p><b>Transfers.</b> An upload splits a file into chunks, sends each along a chain of nodes, and
 * commits the metadata last: {@link FileUpload}, {@link ChunkedUpload}, {@link ChunkUpload}. A
 * download uses {@link FileDownload}, {@link ReplicaReader} and {@link ChunkDownload}. Both run in
 * a {@link TransferWindow}, which owns the buffers and so bounds the memory.
 *
 * <p><b>Left out.</b> There is no cache, because it could be stale. Closing a client does not close
 * its session; the session expires.
 */
@NullMarked
package sandstore.client;

import org.jspecify.annotations.NullMarked;
