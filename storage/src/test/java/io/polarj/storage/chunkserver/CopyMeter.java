package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.platform.sim.InterceptedNetwork;
import io.polarj.storage.raft.message.RaftMessage;
import io.polarj.storage.repair.RepairMessage;

/** Counts the bytes that full copies transfer between all nodes. */
final class CopyMeter {
  /** Payload bytes sent. */
  long sentBytes;

  /** Bytes that were either sent or compared by digest. */
  long readBytes;

  /** The blocks whose digests leaders have requested. */
  long comparedBlocks;

  Network over(Network network) {
    return new InterceptedNetwork(network) {
      @Override
      protected boolean onSend(Address peer, Message message) {
        if (message instanceof PeerBundle bundle) {
          bundle.messages().forEach(CopyMeter.this::count);
        }
        if (message instanceof RepairMessage.Compare compare) {
          comparedBlocks += compare.count();
        }
        return true;
      }
    };
  }

  private void count(RaftMessage message) {
    if (message instanceof RaftMessage.CopyPiece piece) {
      sentBytes += piece.bytes().length;
      readBytes += piece.length();
    }
  }

  void reset() {
    sentBytes = 0;
    readBytes = 0;
  }
}
