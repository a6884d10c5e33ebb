package io.polarj.sql.batch.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.session.TestSessions;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Kernels check for KILL at every long value, and rarely among short ones. */
@NullMarked
final class KernelInterruptionTest {
  private static final int ROWS = 600;
  private static final String LONG = "a".repeat(2000);

  private int checks;

  /** A worker asks whether it has been cancelled at each check for KILL. */
  @AutoClose
  private final Worker worker =
      new Worker(
          new Execution(Execution.NO_ROW, TestSessions.open(), null, null)
              .fork(() -> {
                checks++;
                return false;
              }));

  @Test
  void aCheckPrecedesEachComparisonWithALongOperand() {
    Vector bytes = column(row -> (LONG + row).getBytes(StandardCharsets.UTF_8));
    assertThat(runsBetweenChecks(texts(LONG), texts(""))).isEqualTo(ROWS);
    assertThat(runsBetweenChecks(texts(""), texts(LONG))).isEqualTo(ROWS);
    assertThat(runsBetweenChecks(bytes, bytes)).isEqualTo(ROWS);
  }

  @Test
  void comparisonsOfShortStringsShareTheirChecks() {
    assertThat(runsBetweenChecks(texts(""), texts("b"))).isBetween(2, ROWS / 100);
  }

  @Test
  void likeChecksAtEachLongString() {
    Kernel like = new Like(0, (_, _) -> Vectors.repeated("b%", 1), Collation.DEFAULT);
    assertThat(like.matches(new Batch(ROWS, 1, _ -> texts(LONG)), worker)).isEmpty();
    assertThat(checks).isGreaterThanOrEqualTo(ROWS);
  }

  /** The number of runs into which the checks divide the comparisons of two columns. */
  private int runsBetweenChecks(Vector left, Vector right) {
    Set<Integer> runs = new HashSet<>();
    Kernel comparison =
        new RowKernel(
            (row, _) -> {
              runs.add(checks);
              return Objects.deepEquals(row[0], row[1]) ? 1L : 0L;
            },
            new int[] {0, 1},
            List.of(FieldKernels.stored(0), FieldKernels.stored(1)));
    comparison.eval(new Batch(ROWS, 2, List.of(left, right)::get), worker);
    return runs.size();
  }

  private static Vector texts(String prefix) {
    return column(row -> prefix + row);
  }

  private static Vector column(IntFunction<Object> values) {
    return Vectors.of(IntStream.range(0, ROWS).mapToObj(values).toArray());
  }
}
