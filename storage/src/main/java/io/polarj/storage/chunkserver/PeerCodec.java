package io.polarj.storage.chunkserver;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.message.RaftCodec;
import io.polarj.storage.raft.message.RaftMessage;
import io.polarj.storage.repair.RepairCodec;
import io.polarj.storage.repair.RepairMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes {@link PeerBundle} with type ID 0x0301: the node (int), free blocks (long), free log
 * space (long) and count (int), then each message's type (int), length (int) and {@link RaftCodec}
 * body. A {@link PeerPing} has type ID 0x0302 and its fields in record order. Delegates {@link
 * RepairMessage}s to {@link RepairCodec}. Stateless.
 */
public final class PeerCodec implements MessageCodec {
  public static final int TYPE_BASE = 0x0300;
  private static final int BUNDLE = TYPE_BASE + 1;
  private static final int PING = TYPE_BASE + 2;
  private static final int MESSAGE_HEADER_BYTES = 8;
  private final RaftCodec raft = new RaftCodec();

  @Override
  public boolean handles(Class<? extends Message> type) {
    return type == PeerBundle.class
        || type == PeerPing.class
        || RepairMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    if (message instanceof RepairMessage repair) {
      return RepairCodec.encode(repair, out);
    }
    if (message instanceof PeerPing ping) {
      putPing(out, ping);
      return PING;
    }
    PeerBundle bundle = (PeerBundle) message;
    out.putInt(bundle.node()).putLong(bundle.freeBlocks()).putLong(bundle.logSpace());
    out.putInt(bundle.messages().size());
    for (RaftMessage one : bundle.messages()) {
      int typeAt = out.length();
      out.putInt(0).putInt(0);
      int bodyAt = out.length();
      out.setInt(typeAt, raft.encode(one, out));
      out.setInt(typeAt + Integer.BYTES, out.length() - bodyAt);
    }
    return BUNDLE;
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    if (typeId == PING) {
      return ping(in);
    }
    if (typeId != BUNDLE) {
      return RepairCodec.decode(typeId, in);
    }
    int node = in.getInt();
    long freeBlocks = in.getLong();
    long logSpace = in.getLong();
    int count = in.getCount(MESSAGE_HEADER_BYTES);
    List<RaftMessage> messages = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int type = in.getInt();
      byte[] body = in.getRaw(in.getInt());
      messages.add((RaftMessage) raft.decode(type, new MessageReader(body)));
    }
    if (in.remaining() != 0) {
      throw new MalformedMessageException("bundle: " + in.remaining() + " trailing bytes");
    }
    return new PeerBundle(node, freeBlocks, logSpace, messages);
  }

  private static void putPing(MessageWriter out, PeerPing ping) {
    out.putInt(ping.node()).putLong(ping.session()).putLong(ping.dropped()).putLong(ping.newest());
    out.putInt(ping.notices().size());
    for (PeerPing.Notice notice : ping.notices()) {
      out.putLong(notice.chunk().volume()).putInt(notice.chunk().index());
      out.putBoolean(notice.quiescent()).putLong(notice.term()).putLong(notice.lastIndex());
    }
    out.putLong(ping.receivedSession()).putLong(ping.received());
  }

  private static PeerPing ping(MessageReader in) {
    PeerPing ping =
        new PeerPing(
            in.getInt(),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            notices(in),
            in.getLong(),
            in.getLong());
    if (in.remaining() != 0) {
      throw new MalformedMessageException("ping: " + in.remaining() + " trailing bytes");
    }
    return ping;
  }

  private static List<PeerPing.Notice> notices(MessageReader in) {
    List<PeerPing.Notice> notices = new ArrayList<>();
    try {
      for (int left = in.getCount(ChunkId.ENCODED_BYTES); left > 0; left--) {
        ChunkId chunk = new ChunkId(in.getLong(), in.getInt());
        notices.add(new PeerPing.Notice(chunk, in.getBoolean(), in.getLong(), in.getLong()));
      }
    } catch (IllegalArgumentException bad) {
      throw new MalformedMessageException(bad.getMessage());
    }
    return notices;
  }
}
