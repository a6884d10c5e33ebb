/**
 * The messages that PolarSwitch and PolarCtrl exchange with a ChunkServer, and their codec. Every
 * request carries an ID that its reply repeats. The sender retries after a lost message, so all
 * requests are idempotent.
 *
 * <p>A write goes from PolarSwitch to the leader as a {@link
 * io.polarj.storage.protocol.WriteRequest}, and is answered by a {@link
 * io.polarj.storage.protocol.WriteReply}. Consensus messages between ChunkServers are in {@code
 * io.polarj.storage.raft.message}.
 */
package io.polarj.storage.protocol;
