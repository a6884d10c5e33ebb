package io.polarj.bench.storage;

import io.polarj.storage.raft.RaftSettings;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * {@link OrderBench} in virtual time ({@link VirtualStack}): what parallel order saves where the
 * processors are not what everybody waits for. {@code VirtualOrderBench MILLIS [ONLY]}: virtual
 * time of each cell, and an expression for the rows wanted. The same figures on every machine.
 */
public final class VirtualOrderBench {
  private static final long WARM_UP_NANOS = 20_000_000L;

  private VirtualOrderBench() {}

  /** See the class. */
  public static void main(String[] arguments) {
    long nanos = Long.parseLong(arguments[0]) * 1_000_000L;
    Predicate<String> wanted =
        Pattern.compile(arguments.length > 1 ? arguments[1] : "").asPredicate();
    OrderBench.printHead();
    for (OrderBench.Way way : OrderBench.WAYS) {
      RaftSettings parallel = RaftSettings.DEFAULT;
      RaftSettings strict = parallel.with(builder -> builder.inOrder = true);
      for (int depth : OrderBench.DEPTHS) {
        if (!wanted.test(way.name() + " | " + depth)) {
          continue;
        }
        OrderBench.print(
            way.name(),
            depth,
            measure(way, parallel, depth, nanos),
            measure(way, strict, depth, nanos));
      }
    }
  }

  private static long[] measure(OrderBench.Way way, RaftSettings raft, int depth, long nanos) {
    VirtualStack stack = new VirtualStack(way.disturbance(), raft);
    return OrderBench.figures(stack.write(depth, WARM_UP_NANOS, nanos), nanos);
  }
}
