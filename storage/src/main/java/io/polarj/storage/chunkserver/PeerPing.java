package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Message;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;

/**
 * The heartbeat between two ChunkServers that replaces those of their quiescent groups. It repeats
 * the sender's notices until they are acknowledged. Notices are numbered from 1 in each session.
 *
 * @param session identifies the sender's run
 * @param dropped the number up to which the sender no longer repeats notices
 * @param newest the number of the sender's newest notice
 * @param notices the newest notice of each chunk that has one above {@code dropped}
 * @param receivedSession the receiver's session to which {@code received} refers
 * @param received the number up to which the sender has processed the receiver's notices
 */
record PeerPing(
    int node,
    long session,
    long dropped,
    long newest,
    List<Notice> notices,
    long receivedSession,
    long received)
    implements Message {
  /** Tells a follower that its leader has quiesced at this term and index, or has woken. */
  record Notice(ChunkId chunk, boolean quiescent, long term, long lastIndex) {
    static Notice wake(ChunkId chunk) {
      return new Notice(chunk, false, 0, 0);
    }
  }
}
