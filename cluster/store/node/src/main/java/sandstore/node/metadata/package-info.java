/**
 * The namespace: folders, files, versions, chunk lists, client sessions, garbage marks and the
 * member table. It is one immutable value with one function, {@link
 * sandstore.node.metadata.Namespace#apply}.
 *
 * <p>Every node applies the same operations in the same order and must reach the same value. So
 * this package uses no clock, random number or disk, and no result depends on the order of a hash
 * map. The time is the largest timestamp of any operation so far. Sessions store failure messages,
 * so these texts are part of the state hash and must not change.
 *
 * <p>The value is a tree of sorted, path-copying maps. An operation copies only the path to what it
 * changes. A snapshot is therefore just a reference, and another thread can write it while
 * operations continue. Neighbouring entries share a page ({@code FolderEntries}, {@code ChunkSet}),
 * and AVL trees from PCollections index the pages. A page stores a file in its snapshot encoding. A
 * file with one chunk takes about 150 bytes instead of 450, and at most one object instead of ten.
 * That keeps garbage collection pauses short.
 *
 * <p>Read {@link sandstore.node.metadata.Namespace} first, then an operation such as {@code
 * ApplyCommitFile}. {@code SessionTable} shows how a retry finds its answer (RIFL, Lee et al., SOSP
 * 2015). {@code StateHash} shows how diverged nodes are detected.
 *
 * <p>A chunk can have several owners: copies of a file share it, and so do its versions ({@code
 * OwnerCounts}). {@code FileReplacement} decides whether a replaced version is kept ({@code
 * VersionTable}) or releases its chunks. New fields enter the state hash only when they are set, so
 * a log of an older format gives the hash that it always gave.
 *
 * <p>Left out: permissions, links, and all times except the modification time. Small pages are not
 * merged. Names are normalised to NFC and are case-sensitive.
 */
@NullMarked
package sandstore.node.metadata;

import org.jspecify.annotations.NullMarked;
