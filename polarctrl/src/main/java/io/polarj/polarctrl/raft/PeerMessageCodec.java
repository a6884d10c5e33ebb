package io.polarj.polarctrl.raft;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.polarctrl.raft.PeerMessage.Call;
import io.polarj.polarctrl.raft.PeerMessage.CallReply;
import io.polarj.polarctrl.raft.PeerMessage.Probe;
import io.polarj.polarctrl.raft.PeerMessage.ProbeReply;
import io.polarj.polarctrl.raft.PeerMessage.Release;
import java.util.Optional;

/** Encodes the messages of the built-in store, with type IDs from 0x0c00. */
public final class PeerMessageCodec implements MessageCodec {
  private static final int TYPE_BASE = 0x0c00;
  private static final int PROBE = TYPE_BASE;
  private static final int PROBE_REPLY = TYPE_BASE + 1;
  private static final int RELEASE = TYPE_BASE + 2;
  private static final int CALL = TYPE_BASE + 3;
  private static final int CALL_REPLY = TYPE_BASE + 4;

  @Override
  public boolean handles(Class<? extends Message> type) {
    return PeerMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    return switch ((PeerMessage) message) {
      case Probe probe -> {
        putProbe(out, probe);
        yield PROBE;
      }
      case ProbeReply reply -> {
        putProbe(out, reply.probe());
        putStatus(out.putBoolean(reply.granted()), reply.status());
        yield PROBE_REPLY;
      }
      case Release release -> {
        out.putLong(release.group()).putLong(release.term());
        yield RELEASE;
      }
      case Call call -> {
        out.putLong(call.id()).putString(call.member()).putString(call.method().name());
        out.putBytes(call.request());
        yield CALL;
      }
      case CallReply reply -> {
        out.putLong(reply.id()).putString(reply.error()).putBytes(reply.reply());
        yield CALL_REPLY;
      }
    };
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    return switch (typeId) {
      case PROBE -> probe(in);
      case PROBE_REPLY -> new ProbeReply(probe(in), in.getBoolean(), status(in));
      case RELEASE -> new Release(in.getLong(), in.getLong());
      case CALL ->
          new Call(
              in.getLong(), in.getString(), constant(RatisRpc.Method.class, in), in.getBytes());
      case CALL_REPLY -> new CallReply(in.getLong(), in.getString(), in.getBytes());
      default -> throw new MalformedMessageException("unknown store message type " + typeId);
    };
  }

  private static void putProbe(MessageWriter out, Probe probe) {
    out.putLong(probe.group()).putLong(probe.term()).putLong(probe.sentNanos());
  }

  private static Probe probe(MessageReader in) {
    return new Probe(in.getLong(), in.getLong(), in.getLong());
  }

  private static void putStatus(MessageWriter out, PeerStatus status) {
    out.putString(status.member()).putBoolean(status.group().isPresent());
    status
        .group()
        .ifPresent(group -> {
          StoreFormat.putAll(out.putLong(group.id()), group.founders(), MessageWriter::putString);
          out.putBoolean(group.awaitsImport());
        });
    out.putString(status.role().name()).putBoolean(status.externalDatabase());
    out.putBoolean(status.eligible()).putLong(status.appliedIndex()).putString(status.failure());
  }

  private static PeerStatus status(MessageReader in) {
    return new PeerStatus(
        in.getString(),
        in.getBoolean() ? Optional.of(group(in)) : Optional.empty(),
        constant(PeerStatus.Role.class, in),
        in.getBoolean(),
        in.getBoolean(),
        in.getLong(),
        in.getString());
  }

  private static StoreGroup group(MessageReader in) {
    return new StoreGroup(
        in.getLong(), StoreFormat.all(in, MessageReader::getString), in.getBoolean());
  }

  private static <E extends Enum<E>> E constant(Class<E> type, MessageReader in) {
    String name = in.getString();
    for (E constant : type.getEnumConstants()) {
      if (constant.name().equals(name)) {
        return constant;
      }
    }
    throw new MalformedMessageException("unknown " + type.getSimpleName() + " in a store message");
  }
}
