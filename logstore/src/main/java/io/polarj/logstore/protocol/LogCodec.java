package io.polarj.logstore.protocol;

import io.polarj.logstore.protocol.LogMessage.Adopt;
import io.polarj.logstore.protocol.LogMessage.Append;
import io.polarj.logstore.protocol.LogMessage.Commit;
import io.polarj.logstore.protocol.LogMessage.Fence;
import io.polarj.logstore.protocol.LogMessage.Fetch;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.protocol.LogMessage.Inquire;
import io.polarj.logstore.protocol.LogMessage.Promise;
import io.polarj.logstore.protocol.LogMessage.Read;
import io.polarj.logstore.protocol.LogMessage.ReadReply;
import io.polarj.logstore.protocol.LogMessage.Status;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;

/** Encodes {@link LogMessage}s, with the fields in record order. Stateless. */
public final class LogCodec implements MessageCodec {
  public static final int TYPE_BASE = 0x0d00;
  private static final int FENCE = TYPE_BASE + 1;
  private static final int PROMISE = TYPE_BASE + 2;
  private static final int ADOPT = TYPE_BASE + 3;
  private static final int APPEND = TYPE_BASE + 4;
  private static final int COMMIT = TYPE_BASE + 5;
  private static final int INQUIRE = TYPE_BASE + 6;
  private static final int STATUS = TYPE_BASE + 7;
  private static final int FETCH = TYPE_BASE + 8;
  private static final int FETCHED = TYPE_BASE + 9;
  private static final int READ = TYPE_BASE + 10;
  private static final int READ_REPLY = TYPE_BASE + 11;
  private static final int HOLD = TYPE_BASE + 12;

  @Override
  public boolean handles(Class<? extends Message> type) {
    return LogMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    if (message instanceof LogMessage.Request request) {
      out.putLong(request.nodeId());
    }
    return switch ((LogMessage) message) {
      case Fence m -> {
        out.putLong(m.epoch());
        yield FENCE;
      }
      case Promise m -> {
        m.status().writeTo(out);
        Wire.putView(out, m.view());
        yield PROMISE;
      }
      case Adopt m -> {
        m.view().writeTo(out);
        yield ADOPT;
      }
      case Append m -> {
        m.batch().writeTo(out.putLong(m.epoch()).putLong(m.durableLsn()));
        yield APPEND;
      }
      case Commit m -> {
        out.putLong(m.epoch()).putLong(m.durableLsn()).putBoolean(m.heartbeat());
        yield COMMIT;
      }
      case Inquire _ -> INQUIRE;
      case Status m -> {
        m.status().writeTo(out);
        yield STATUS;
      }
      case Fetch m -> {
        out.putLong(m.requestId()).putLong(m.viewEpoch());
        out.putLong(m.fromLsn()).putLong(m.batchEpoch());
        yield FETCH;
      }
      case Fetched m -> {
        m.status().writeTo(out.putLong(m.requestId()));
        Wire.putView(out, m.view());
        Wire.putList(out, m.batches(), Batch::writeTo);
        yield FETCHED;
      }
      case Read m -> {
        out.putLong(m.requestId()).putLong(m.fromLsn());
        yield READ;
      }
      case ReadReply m -> {
        out.putLong(m.requestId()).putLong(m.startLsn());
        Wire.putList(out, m.batches(), Batch::writeTo);
        yield READ_REPLY;
      }
      case Hold m -> {
        out.putLong(m.holderId()).putLong(m.epoch()).putLong(m.storedLsn()).putLong(m.appliedLsn());
        yield HOLD;
      }
    };
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    try {
      return switch (typeId) {
        case FENCE -> new Fence(in.getLong(), in.getLong());
        case PROMISE -> new Promise(NodeStatus.readFrom(in), Wire.getView(in));
        case ADOPT -> new Adopt(in.getLong(), View.readFrom(in));
        case APPEND -> new Append(in.getLong(), in.getLong(), in.getLong(), Batch.readFrom(in));
        case COMMIT -> new Commit(in.getLong(), in.getLong(), in.getLong(), in.getBoolean());
        case INQUIRE -> new Inquire(in.getLong());
        case STATUS -> new Status(NodeStatus.readFrom(in));
        case FETCH ->
            new Fetch(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        case FETCHED ->
            new Fetched(
                in.getLong(),
                NodeStatus.readFrom(in),
                Wire.getView(in),
                Wire.getList(in, Batch::readFrom));
        case READ -> new Read(in.getLong(), in.getLong(), in.getLong());
        case READ_REPLY ->
            new ReadReply(in.getLong(), in.getLong(), Wire.getList(in, Batch::readFrom));
        case HOLD -> new Hold(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        default -> throw new MalformedMessageException("unknown log message type " + typeId);
      };
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException(e.getMessage());
    }
  }
}
