package io.polarj.pfs.fuse;

import io.polarj.pfs.file.PfsException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Virtual extended attributes of the mount's root directory. They are not stored on the volume.
 * {@link MountControl}, getfattr and setfattr use them.
 */
final class RootAttributes {
  static final String ACCESS = "polarfs.access";
  static final String REFUSAL = "polarfs.refusal";
  static final String STATS = "polarfs.stats";
  static final String TAKE_OVER = Promotion.READ_WRITE + ",take-over";

  static final int SET = 21;
  static final int GET = 22;

  private static final String NAMESPACE = "user.";

  private final Promotion promotion;
  private final Map<String, Supplier<String>> values;

  RootAttributes(Promotion promotion, CallStats stats) {
    this.promotion = promotion;
    this.values =
        Map.of(ACCESS, promotion::access, REFUSAL, promotion::refusal, STATS, stats::table);
  }

  static boolean concerns(Request request) {
    return (request.opcode() == GET || request.opcode() == SET)
        && request.node() == Operations.ROOT_NODE;
  }

  /** Executes a request. Returns an errno, or 0 with the value in {@code out}. */
  int run(Request in, Reply out) throws PfsException {
    return in.opcode() == GET ? get(in, out) : set(in);
  }

  private static String name(Request in) throws PfsException {
    String name = in.nextName();
    return name.startsWith(NAMESPACE) ? name.substring(NAMESPACE.length()) : "";
  }

  /** A buffer size of 0 asks for the length of the value. */
  private int get(Request in, Reply out) throws PfsException {
    int capacity = in.nextInt();
    in.skip(4);
    Supplier<String> value = values.get(name(in));
    if (value == null) {
      return ErrorNumbers.EOPNOTSUPP;
    }
    byte[] bytes = value.get().getBytes(StandardCharsets.UTF_8);
    if (capacity == 0) {
      out.putInt(bytes.length).putInt(0);
      return 0;
    }
    if (bytes.length > capacity) {
      return ErrorNumbers.ERANGE;
    }
    MemorySegment.copy(bytes, 0, out.buffer(bytes.length), ValueLayout.JAVA_BYTE, 0, bytes.length);
    out.filled(bytes.length);
    return 0;
  }

  private int set(Request in) throws PfsException {
    int length = in.nextInt();
    in.skip(4);
    if (!name(in).equals(ACCESS)) {
      return ErrorNumbers.EOPNOTSUPP;
    }
    byte[] value = in.nextBytes(length).toArray(ValueLayout.JAVA_BYTE);
    switch (new String(value, StandardCharsets.UTF_8)) {
      case Promotion.READ_WRITE -> promotion.start(false);
      case TAKE_OVER -> promotion.start(true);
      default -> {
        return ErrorNumbers.EINVAL;
      }
    }
    return 0;
  }
}
