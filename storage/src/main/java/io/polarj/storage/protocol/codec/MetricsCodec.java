package io.polarj.storage.protocol.codec;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.NodeMetrics;
import java.util.HashMap;
import java.util.Map;

/** Encodes {@link NodeMetrics} in record order. Fields take 8 bytes, except ints and events. */
final class MetricsCodec {
  private static final int MIN_EVENT_BYTES = 4 + 8;

  private MetricsCodec() {}

  static void put(MessageWriter out, NodeMetrics m) {
    out.putLong(m.reads()).putLong(m.readBytes()).putLong(m.readErrors());
    out.putLong(m.writes()).putLong(m.writtenBytes()).putLong(m.writeErrors());
    out.putLong(m.flushes()).putLong(m.flushErrors()).putInt(m.inFlight());
    put(out, m.read());
    put(out, m.write());
    put(out, m.flush());
    out.putLong(m.walBytes()).putLong(m.walUsedBytes()).putLong(m.dirtyBytes());
    out.putLong(m.checkpoints()).putLong(m.scrubbedBlocks()).putLong(m.scrubPasses());
    out.putInt(m.scrubPermille()).putLong(m.damagedSectors()).putLong(m.repairedSectors());
    out.putLong(m.openDamage()).putLong(m.divergentBlocks());
    out.putInt(m.events().size());
    m.events().forEach((name, count) -> out.putString(name).putLong(count));
  }

  static NodeMetrics metrics(MessageReader in) {
    return new NodeMetrics(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getInt(),
        latency(in),
        latency(in),
        latency(in),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getInt(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        events(in));
  }

  private static Map<String, Long> events(MessageReader in) {
    Map<String, Long> events = new HashMap<>();
    for (int left = in.getCount(MIN_EVENT_BYTES); left > 0; left--) {
      events.put(in.getString(), in.getLong());
    }
    return events;
  }

  private static void put(MessageWriter out, NodeMetrics.Latency latency) {
    out.putLong(latency.p50Micros()).putLong(latency.p99Micros());
    out.putLong(latency.p999Micros()).putLong(latency.maxMicros());
  }

  private static NodeMetrics.Latency latency(MessageReader in) {
    return new NodeMetrics.Latency(in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }
}
