package io.polarj.server.config;

import static io.polarj.server.config.ValueType.integer;
import static io.polarj.server.config.ValueType.oneOf;
import static io.polarj.server.config.ValueType.size;
import static io.polarj.server.config.ValueType.text;

import org.jspecify.annotations.NullMarked;

/** The settings of PolarSwitch. */
@NullMarked
public final class SwitchKeys {
  static final Subject SUBJECT = new Subject("PolarSwitch");

  public static final Setting<String> POLARSWITCH =
      SUBJECT.declare(
          "polarswitch",
          oneOf("embedded", "daemon"),
          "embedded",
          "Run PolarSwitch inside each process, or as one daemon per host.");
  public static final Setting<String> POLARSWITCH_SOCKET =
      SUBJECT.declare(
          "polarswitch.socket",
          text("a path"),
          "",
          "Socket of the daemon. If empty, it is polarswitch/socket in the data directory.");
  public static final Setting<Integer> POLARSWITCH_RINGS =
      SUBJECT.declare(
          "polarswitch.rings",
          integer(0, 16),
          "0",
          "Shared-memory rings per client of the daemon. 0 means one for every four processors.");
  public static final Setting<Long> POLARSWITCH_MEMORY =
      SUBJECT.declare(
          "polarswitch.memory",
          size("1M")
              .where(bytes -> bytes <= 1 << 30, "at most 1G")
              .where(bytes -> bytes % 4096 == 0, "a multiple of 4K"),
          "8M",
          "Shared memory for each ring.");
  public static final Setting<Integer> POLARSWITCH_CLIENTS =
      SUBJECT.declare(
          "polarswitch.clients",
          integer(1),
          "64",
          "Maximum number of clients of the daemon. Each mount is one client.");

  private SwitchKeys() {}
}
