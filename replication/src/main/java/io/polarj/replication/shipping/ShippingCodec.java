package io.polarj.replication.shipping;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.replication.shipping.ShippingMessage.BeginCopy;
import io.polarj.replication.shipping.ShippingMessage.Cause;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;
import io.polarj.replication.shipping.ShippingMessage.CopyPlan;
import io.polarj.replication.shipping.ShippingMessage.Fetch;
import io.polarj.replication.shipping.ShippingMessage.Inquire;
import io.polarj.replication.shipping.ShippingMessage.Pages;
import io.polarj.replication.shipping.ShippingMessage.ReadPages;
import io.polarj.replication.shipping.ShippingMessage.Redo;
import io.polarj.replication.shipping.ShippingMessage.Refused;
import io.polarj.replication.shipping.ShippingMessage.SourceInfo;
import io.polarj.replication.shipping.ShippingMessage.Standby;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Encodes shipping messages: the protocol version, the sender's redo format, then the fields in
 * record order. A standby may have a newer redo format than its source, but not an older one.
 */
public final class ShippingCodec implements MessageCodec {
  private static final int VERSION = 1;
  private static final int TYPE_BASE = 0x0900;
  private static final int INQUIRE = TYPE_BASE + 1;
  private static final int SOURCE_INFO = TYPE_BASE + 2;
  private static final int BEGIN_COPY = TYPE_BASE + 3;
  private static final int COPY_PLAN = TYPE_BASE + 4;
  private static final int READ_PAGES = TYPE_BASE + 5;
  private static final int PAGES = TYPE_BASE + 6;
  private static final int FETCH = TYPE_BASE + 7;
  private static final int REDO = TYPE_BASE + 8;
  private static final int REFUSED = TYPE_BASE + 9;

  public static byte[] toBytes(ShippingMessage message) {
    MessageWriter out = new MessageWriter().putInt(0);
    out.setInt(0, new ShippingCodec().encode(message, out));
    return out.toByteArray();
  }

  /** Throws {@link MalformedMessageException}. */
  public static ShippingMessage fromBytes(byte[] bytes) {
    MessageReader in = new MessageReader(bytes);
    return new ShippingCodec().decode(in.getInt(), in);
  }

  @Override
  public boolean handles(Class<? extends Message> type) {
    return ShippingMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    ShippingMessage shipping = (ShippingMessage) message;
    out.putByte(VERSION).putByte(RedoFormat.VERSION).putLong(shipping.requestId());
    return switch (shipping) {
      case Inquire m -> {
        put(out, m.position());
        yield INQUIRE;
      }
      case SourceInfo m -> {
        out.putLong(m.sourceId());
        out.putLong(m.commitLsn());
        out.putBoolean(m.writable());
        yield SOURCE_INFO;
      }
      case BeginCopy m -> {
        put(out, m.standby());
        yield BEGIN_COPY;
      }
      case CopyPlan m -> {
        put(out, m.checkpoint());
        out.putInt(m.files().size());
        m.files().forEach(file -> out.putInt(file.spaceId()).putLong(file.pages()));
        yield COPY_PLAN;
      }
      case ReadPages m -> {
        put(out, m.newest());
        out.putLong(m.firstPageId());
        out.putInt(m.count());
        yield READ_PAGES;
      }
      case Pages m -> {
        put(out, m.newest());
        out.putBytes(m.bytes());
        yield PAGES;
      }
      case Fetch m -> {
        put(out, m.standby());
        put(out, m.position());
        out.putBoolean(m.consistent());
        out.putLong(m.purgeLsn());
        out.putLong(m.lagMillis());
        yield FETCH;
      }
      case Redo m -> {
        out.putBytes(m.groups());
        out.putBoolean(m.complete());
        out.putLong(m.sourceId());
        out.putBoolean(m.writable());
        out.putLong(m.sourceLsn());
        out.putLong(m.sourceMillis());
        out.putString(m.mode().name());
        yield REDO;
      }
      case Refused m -> {
        out.putString(m.cause().name());
        out.putString(m.reason());
        yield REFUSED;
      }
    };
  }

  @Override
  public ShippingMessage decode(int typeId, MessageReader in) {
    int version = in.getByte();
    if (version != VERSION) {
      throw new MalformedMessageException(
          "shipping protocol version %d is not supported; this node uses version %d"
              .formatted(version, VERSION));
    }
    int redoFormat = in.getByte();
    if (redoFormat > RedoFormat.VERSION
        && (typeId == SOURCE_INFO || typeId == COPY_PLAN || typeId == REDO)) {
      throw new MalformedMessageException(
          "the source writes redo format %d, but this standby reads formats 1 to %d; upgrade the standby"
              .formatted(redoFormat, RedoFormat.VERSION));
    }
    long id = in.getLong();
    return switch (typeId) {
      case INQUIRE -> new Inquire(id, position(in));
      case SOURCE_INFO -> new SourceInfo(id, in.getLong(), in.getLong(), in.getBoolean());
      case BEGIN_COPY -> new BeginCopy(id, standby(in));
      case COPY_PLAN ->
          new CopyPlan(
              id,
              checkpoint(in),
              list(in, 12, () -> new BaseCopy.DataFile(in.getInt(), in.getLong())));
      case READ_PAGES -> new ReadPages(id, position(in), in.getLong(), in.getInt());
      case PAGES -> new Pages(id, position(in), in.getBytes());
      case FETCH ->
          new Fetch(id, standby(in), position(in), in.getBoolean(), in.getLong(), in.getLong());
      case REDO ->
          new Redo(
              id,
              in.getBytes(),
              in.getBoolean(),
              in.getLong(),
              in.getBoolean(),
              in.getLong(),
              in.getLong(),
              constant(in, CommitMode.values()));
      case REFUSED -> new Refused(id, constant(in, Cause.values()), in.getString());
      default -> throw new MalformedMessageException("shipping message type " + typeId);
    };
  }

  private static void put(MessageWriter out, DatabasePosition position) {
    out.putLong(position.databaseId()).putLong(position.log().timeline()).putLong(position.lsn());
  }

  private static void put(MessageWriter out, Standby standby) {
    out.putLong(standby.id()).putLong(standby.epoch());
    out.putString(standby.address().host())
        .putInt(standby.address().port())
        .putBoolean(standby.synchronous());
  }

  /** Omits the sequence and the epochs, which belong to the source's volume. */
  private static void put(MessageWriter out, Checkpoint checkpoint) {
    out.putLong(checkpoint.lsn());
    out.putLong(checkpoint.clusterIdHigh()).putLong(checkpoint.clusterIdLow());
    out.putLong(checkpoint.redoFileBytes()).putBytes(checkpoint.payload());
    List<Timelines.Timeline> timelines = checkpoint.timelines().entries();
    out.putInt(timelines.size());
    timelines.forEach(timeline -> out.putLong(timeline.id()).putLong(timeline.forkLsn()));
  }

  private static DatabasePosition position(MessageReader in) {
    long databaseId = in.getLong();
    long timeline = in.getLong();
    return new DatabasePosition(databaseId, new LogPosition(in.getLong(), timeline));
  }

  private static Standby standby(MessageReader in) {
    return new Standby(
        in.getLong(), in.getLong(), new Address(in.getString(), in.getInt()), in.getBoolean());
  }

  private static Checkpoint checkpoint(MessageReader in) {
    return new Checkpoint(
        0,
        in.getLong(),
        0,
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getBytes(),
        new Timelines(list(in, 16, () -> new Timelines.Timeline(in.getLong(), in.getLong()))),
        0);
  }

  private static <T> List<T> list(MessageReader in, int elementBytes, Supplier<T> element) {
    return IntStream.range(0, in.getCount(elementBytes)).mapToObj(_ -> element.get()).toList();
  }

  private static <E extends Enum<E>> E constant(MessageReader in, E[] constants) {
    String name = in.getString();
    return Arrays.stream(constants)
        .filter(constant -> constant.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new MalformedMessageException("unknown constant " + name));
  }
}
