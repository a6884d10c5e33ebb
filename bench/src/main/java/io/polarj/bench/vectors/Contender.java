package io.polarj.bench.vectors;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.NullMarked;

/** A system with an index for approximate searches, which one client uses. */
@NullMarked
interface Contender {
  /** Higher efforts than the first with this recall are not measured. */
  double ENOUGH_RECALL = 0.99;

  record Point(int effort, double recall, double queriesPerSecond) {}

  record Result(double buildSeconds, long indexBytes, double insertsPerSecond, List<Point> points) {
    /** Interpolates the logarithm of the rate. Empty if no effort reaches the recall. */
    OptionalDouble rateAt(double recall) {
      Point below = points.getFirst();
      for (Point point : points) {
        if (point.recall() >= recall) {
          double share =
              point == below ? 0 : (recall - below.recall()) / (point.recall() - below.recall());
          return OptionalDouble.of(
              below.queriesPerSecond()
                  * Math.pow(point.queriesPerSecond() / below.queriesPerSecond(), share));
        }
        below = point;
      }
      return OptionalDouble.empty();
    }
  }

  String name();

  /** Searches for {@code time} at each effort, after a warm-up. */
  Result measure(VectorSet vectors, Duration warmUp, Duration time)
      throws SQLException, IOException, InterruptedException;
}
