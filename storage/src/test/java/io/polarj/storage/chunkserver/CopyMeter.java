package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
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
    return new Network() {
      @Override
      public void listen(Address address, MessageHandler handler) {
        network.listen(address, handler);
      }

      @Override
      public Link connect(Address peer, MessageHandler answers) {
        return counted(network.connect(peer, answers));
      }

      @Override
      public void close() {
        network.close();
      }
    };
  }

  private Link counted(Link link) {
    return new Link() {
      @Override
      public Address remote() {
        return link.remote();
      }

      @Override
      public void send(Message message) {
        if (message instanceof PeerBundle bundle) {
          bundle.messages().forEach(CopyMeter.this::count);
        }
        if (message instanceof RepairMessage.Compare compare) {
          comparedBlocks += compare.count();
        }
        link.send(message);
      }

      @Override
      public void close() {
        link.close();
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
