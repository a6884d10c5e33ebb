package io.polarj.bench.vectors;

import static io.polarj.bench.vectors.SqlDialect.TABLE;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Measures a server on a table that it creates and drops. */
@NullMarked
record SqlContender(SqlDialect dialect, Connection connection) implements Contender {
  private static final int ROWS_PER_INSERT = 100;

  @Override
  public String name() {
    return dialect.name();
  }

  /** Prepares the session, and fails now if a later run could not create its table. */
  SqlContender prepared() throws SQLException {
    for (String sql : dialect.session()) {
      run(sql);
    }
    createTable(1).close();
    return this;
  }

  private Cleanup createTable(int dimensions) throws SQLException {
    run("CREATE TABLE %s (id INT PRIMARY KEY, v VECTOR(%d) NOT NULL)".formatted(TABLE, dimensions));
    return () -> run("DROP TABLE " + TABLE);
  }

  @Override
  public Result measure(VectorSet vectors, Duration warmUp, Duration time) throws SQLException {
    try (Cleanup _ = createTable(vectors.dimensions())) {
      insert(0, vectors.rows());
      long begin = System.nanoTime();
      run(dialect.createIndex());
      double buildSeconds = secondsSince(begin);
      run(dialect.analyze());
      long indexBytes = indexBytes();
      List<Point> points = sweep(vectors, warmUp, time);
      begin = System.nanoTime();
      insert(vectors.rows().size(), vectors.inserted());
      return new Result(
          buildSeconds, indexBytes, vectors.inserted().size() / secondsSince(begin), points);
    }
  }

  private interface Cleanup extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }

  private static double secondsSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e9;
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long indexBytes() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(dialect.indexBytes())) {
      row.next();
      return row.getLong(1);
    }
  }

  private void insert(int firstId, List<byte[]> rows) throws SQLException {
    for (int from = 0; from < rows.size(); from += ROWS_PER_INSERT) {
      int count = Math.min(ROWS_PER_INSERT, rows.size() - from);
      String values =
          String.join(", ", Collections.nCopies(count, "(?, " + dialect.vector() + ")"));
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO " + TABLE + " VALUES " + values)) {
        for (int i = 0; i < count; i++) {
          insert.setInt(2 * i + 1, firstId + from + i);
          insert.setObject(2 * i + 2, dialect.parameter().apply(rows.get(from + i)));
        }
        insert.executeUpdate();
      }
    }
  }

  private List<Point> sweep(VectorSet vectors, Duration warmUp, Duration time) throws SQLException {
    List<Object> queries = vectors.queries().stream().map(dialect.parameter()).toList();
    String sql =
        "SELECT id FROM %s ORDER BY %s LIMIT %d"
            .formatted(TABLE, dialect.distance().formatted(dialect.vector()), VectorSet.TOP);
    List<Point> points = new ArrayList<>();
    try (PreparedStatement search = connection.prepareStatement(sql)) {
      run(dialect.setEffort().formatted(dialect.efforts().get(dialect.efforts().size() / 2)));
      var _ = rate(search, queries, warmUp);
      for (int effort : dialect.efforts()) {
        run(dialect.setEffort().formatted(effort));
        double recall = vectors.recall(answers(search, queries));
        points.add(new Point(effort, recall, rate(search, queries, time)));
        if (recall >= ENOUGH_RECALL) {
          break;
        }
      }
    }
    return points;
  }

  private static double rate(PreparedStatement search, List<Object> queries, Duration time)
      throws SQLException {
    long begin = System.nanoTime();
    long count = 0;
    do {
      count += answers(search, queries).size();
    } while (System.nanoTime() - begin < time.toNanos());
    return count / secondsSince(begin);
  }

  private static List<List<Integer>> answers(PreparedStatement search, List<Object> queries)
      throws SQLException {
    List<List<Integer>> answers = new ArrayList<>();
    for (Object query : queries) {
      search.setObject(1, query);
      List<Integer> ids = new ArrayList<>();
      try (ResultSet rows = search.executeQuery()) {
        while (rows.next()) {
          ids.add(rows.getInt(1));
        }
      }
      answers.add(ids);
    }
    return answers;
  }
}
