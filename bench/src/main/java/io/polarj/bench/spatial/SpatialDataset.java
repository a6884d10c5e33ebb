package io.polarj.bench.spatial;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.MultiRowInsert;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** One table of shops for each {@link Region}. Their ids are unrelated to their locations. */
@NullMarked
record SpatialDataset(int points) implements Dataset {
  @Override
  public List<String> tables() {
    return Stream.of(Region.values()).map(region -> region.table).toList();
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out) throws SQLException {
    endpoint.createDatabase();
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      for (Region region : Region.values()) {
        out.println("Loading " + points + " points into '" + region.table + "'...");
        statement.execute(
            "CREATE TABLE %s (id INT PRIMARY KEY, name VARCHAR(20) NOT NULL, location POINT NOT NULL SRID %d)"
                .formatted(region.table, region.srid));
        Random random = new Random(seed);
        MultiRowInsert insert = new MultiRowInsert(statement, region.table);
        for (int id = 1; id <= points; id++) {
          String wkt = "'" + region.randomPoint(random).wkt() + "'";
          insert.add(id + ",'shop " + id + "'," + region.geometry(wkt));
        }
        insert.flush();
        statement.execute("CREATE SPATIAL INDEX location ON " + region.table + " (location)");
        statement.execute("ANALYZE TABLE " + region.table);
      }
    }
  }
}
