package io.polarj.bench.spatial;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedWorkload;
import io.polarj.bench.spatial.Region.Point;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * Box and radius queries at random places. MySQL uses no index for a distance, so a radius is
 * measured both alone and inside the box that MySQL's users add.
 */
@NullMarked
public record SpatialWorkload(int points) implements TimedWorkload {
  /** The queries of a step return about this many rows together. */
  private static final int ROWS_PER_STEP = 20_000;

  private static final List<Integer> ROWS_PER_QUERY = List.of(10, 1000);

  private enum Search {
    BOX,
    RADIUS_IN_BOX,
    RADIUS
  }

  @Override
  public String name() {
    return "spatial";
  }

  @Override
  public String description() {
    return "Box and radius queries over " + points + " points";
  }

  @Override
  public List<Dataset> datasets() {
    return List.of(new SpatialDataset(points));
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    Random random = new Random(seed);
    try (Connection connection = endpoint.connect()) {
      for (Region region : Region.values()) {
        for (Search search : Search.values()) {
          for (int rows : ROWS_PER_QUERY) {
            // A server without an index for the condition scans the table for each query.
            int queries = search == Search.RADIUS ? 1 : Math.min(points, ROWS_PER_STEP) / rows;
            List<List<Object>> values = new ArrayList<>();
            for (int i = 0; i < queries; i++) {
              values.add(parameters(region, search, rows, region.randomPoint(random)));
            }
            String step = "%s, %d x %s of %d rows".formatted(region, queries, search, rows);
            try (PreparedStatement query = connection.prepareStatement(sql(region, search))) {
              stopwatch.time(
                  step.toLowerCase(Locale.ROOT).replace('_', ' '), () -> execute(query, values));
            }
          }
        }
      }
    }
  }

  private static String sql(Region region, Search search) {
    String box = "MBRContains(" + region.geometry("?") + ", location)";
    String radius = region.distanceFunction + "(location, " + region.geometry("?") + ") <= ?";
    String condition =
        switch (search) {
          case BOX -> box;
          case RADIUS_IN_BOX -> box + " AND " + radius;
          case RADIUS -> radius;
        };
    return "SELECT id, name FROM " + region.table + " WHERE " + condition;
  }

  private List<Object> parameters(Region region, Search search, int rows, Point centre) {
    double stretch = region.stretch(centre.y());
    double area = region.side * region.side * rows / points / stretch;
    double reach = Math.sqrt(area / (search == Search.BOX ? 4 : Math.PI));
    String box = centre.box(reach * stretch, reach);
    double metres = reach * region.metresPerUnit;
    return switch (search) {
      case BOX -> List.of(box);
      case RADIUS_IN_BOX -> List.of(box, centre.wkt(), metres);
      case RADIUS -> List.of(centre.wkt(), metres);
    };
  }

  private static String execute(PreparedStatement query, List<List<Object>> values)
      throws SQLException {
    long rows = 0;
    long sum = 0;
    for (List<Object> parameters : values) {
      for (int i = 0; i < parameters.size(); i++) {
        query.setObject(i + 1, parameters.get(i));
      }
      try (ResultSet result = query.executeQuery()) {
        while (result.next()) {
          rows++;
          sum += result.getInt(1);
        }
      }
    }
    return rows + " rows, sum of ids " + sum;
  }
}
