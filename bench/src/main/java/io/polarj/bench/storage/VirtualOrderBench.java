package io.polarj.bench.storage;

import io.polarj.storage.raft.RaftSettings;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * {@link OrderBench} in virtual time ({@link VirtualStack}): the gain from parallel ordering when
 * the CPU is not the bottleneck. The results are the same on every machine.
 *
 * <p>Usage: {@code VirtualOrderBench MILLIS [ONLY]}, with the virtual time per cell and a regular
 * expression that selects rows.
 */
public final class VirtualOrderBench {
  private static final long WARM_UP_NANOS = 20_000_000L;

  private VirtualOrderBench() {}

  /** See the class comment for the arguments. */
  public static void main(String[] arguments) {
    long nanos = Long.parseLong(arguments[0]) * 1_000_000L;
    Predicate<String> wanted =
        Pattern.compile(arguments.length > 1 ? arguments[1] : "").asPredicate();
    OrderBench.printHead();
    for (OrderBench.Scenario scenario : OrderBench.SCENARIOS) {
      RaftSettings parallel = RaftSettings.DEFAULT;
      RaftSettings strict = parallel.with(builder -> builder.inOrder = true);
      for (int depth : OrderBench.DEPTHS) {
        if (!wanted.test(scenario.name() + " | " + depth)) {
          continue;
        }
        OrderBench.print(
            scenario.name(),
            depth,
            measure(scenario, parallel, depth, nanos),
            measure(scenario, strict, depth, nanos));
      }
    }
  }

  private static long[] measure(
      OrderBench.Scenario scenario, RaftSettings raft, int depth, long nanos) {
    VirtualStack stack = new VirtualStack(scenario.disturbance(), raft);
    return OrderBench.figures(stack.write(depth, WARM_UP_NANOS, nanos), nanos);
  }
}
