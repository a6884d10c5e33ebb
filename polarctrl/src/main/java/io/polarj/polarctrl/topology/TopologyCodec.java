package io.polarj.polarctrl.topology;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageCodec;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.polarctrl.topology.TopologyMessage.CommandResult;
import io.polarj.polarctrl.topology.TopologyMessage.MemberHeartbeat;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyCommand;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.topology.TopologyMessage.WatchTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes topology messages with their fields in record order. Stateless. */
public final class TopologyCodec implements MessageCodec {
  public static final int TYPE_BASE = 0x0700;

  private static final int HEARTBEAT = TYPE_BASE + 1;
  private static final int WATCH = TYPE_BASE + 2;
  private static final int VIEW = TYPE_BASE + 3;
  private static final int COMMAND = TYPE_BASE + 4;
  private static final int RESULT = TYPE_BASE + 5;

  @Override
  public boolean handles(Class<? extends Message> type) {
    return TopologyMessage.class.isAssignableFrom(type);
  }

  @Override
  public int typeBase() {
    return TYPE_BASE;
  }

  @Override
  public int encode(Message message, MessageWriter out) {
    return switch ((TopologyMessage) message) {
      case MemberHeartbeat m -> {
        putMember(out.putString(m.volume()), m.member());
        out.putLong(m.sentNanos()).putString(m.state().name()).putLong(m.term());
        out.putLong(m.servedEpoch()).putLong(m.appliedLsn()).putBoolean(m.promotable());
        out.putInt(m.timeoutTicks()).putBoolean(m.heardPrimary()).putBoolean(m.stalled());
        yield HEARTBEAT;
      }
      case WatchTopology m -> {
        out.putString(m.volume()).putLong(m.clientId()).putLong(m.sentNanos());
        yield WATCH;
      }
      case TopologyView m -> {
        putTopology(out.putLong(m.echoNanos()).putLong(m.version()), m.topology());
        out.putLong(m.volumeEpoch()).putLong(m.stoppedEpoch()).putBoolean(m.handOver());
        out.putInt(m.states().size());
        m.states().forEach((name, state) -> out.putString(name).putString(state.name()));
        yield VIEW;
      }
      case TopologyCommand m -> {
        out.putString(m.volume()).putLong(m.requestId()).putString(m.action().name());
        out.putString(m.node()).putLong(m.guard());
        yield COMMAND;
      }
      case CommandResult m -> {
        out.putLong(m.requestId()).putString(m.refusal());
        yield RESULT;
      }
    };
  }

  @Override
  public Message decode(int typeId, MessageReader in) {
    return switch (typeId) {
      case HEARTBEAT ->
          new MemberHeartbeat(
              in.getString(),
              member(in),
              in.getLong(),
              constant(in, MemberState.values()),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              in.getBoolean(),
              in.getInt(),
              in.getBoolean(),
              in.getBoolean());
      case WATCH -> new WatchTopology(in.getString(), in.getLong(), in.getLong());
      case VIEW ->
          new TopologyView(
              in.getLong(),
              in.getLong(),
              topology(in),
              in.getLong(),
              in.getLong(),
              in.getBoolean(),
              states(in));
      case COMMAND ->
          new TopologyCommand(
              in.getString(),
              in.getLong(),
              constant(in, TopologyAction.values()),
              in.getString(),
              in.getLong());
      case RESULT -> new CommandResult(in.getLong(), in.getString());
      default -> throw new MalformedMessageException("unknown topology message type " + typeId);
    };
  }

  private static void putTopology(MessageWriter out, Topology topology) {
    Appointment appointment = topology.appointment();
    out.putString(topology.volume()).putLong(appointment.term()).putString(appointment.node());
    out.putLong(appointment.incarnation()).putLong(appointment.afterEpoch());
    out.putInt(topology.members().size());
    topology.members().forEach(member -> putMember(out, member));
  }

  private static Topology topology(MessageReader in) {
    String volume = in.getString();
    Appointment appointment =
        new Appointment(in.getLong(), in.getString(), in.getLong(), in.getLong());
    List<Member> members = new ArrayList<>();
    for (int left = in.getCount(1); left > 0; left--) {
      members.add(member(in));
    }
    return new Topology(volume, appointment, members);
  }

  private static void putMember(MessageWriter out, Member member) {
    out.putString(member.name()).putString(member.phase().name());
    out.putLong(member.incarnation()).putLong(member.pid());
    out.putString(member.sqlAddress().host()).putInt(member.sqlAddress().port());
    out.putString(member.replicationAddress().host()).putInt(member.replicationAddress().port());
  }

  private static Member member(MessageReader in) {
    return new Member(
        in.getString(),
        constant(in, Member.Phase.values()),
        in.getLong(),
        in.getLong(),
        new Address(in.getString(), in.getInt()),
        new Address(in.getString(), in.getInt()));
  }

  private static Map<String, MemberState> states(MessageReader in) {
    Map<String, MemberState> states = new TreeMap<>();
    for (int left = in.getCount(1); left > 0; left--) {
      states.put(in.getString(), constant(in, MemberState.values()));
    }
    return states;
  }

  private static <T extends Enum<T>> T constant(MessageReader in, T[] values) {
    String name = in.getString();
    for (T value : values) {
      if (value.name().equals(name)) {
        return value;
      }
    }
    throw new MalformedMessageException("unknown constant in a topology message");
  }
}
