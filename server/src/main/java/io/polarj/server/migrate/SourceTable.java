package io.polarj.server.migrate;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A table's columns and key ranges, and the query that reads its values without loss.
 *
 * @param key the first column of the primary key if that is an integer, or null
 */
record SourceTable(
    String database, String name, List<Column> columns, String key, long estimatedRows) {
  /** {@code type} is the DATA_TYPE of information_schema, and {@code extra} its EXTRA. */
  record Column(String name, String type, String extra) {
    boolean isGenerated() {
      return isVirtual() || extra.contains("STORED GENERATED");
    }

    boolean isVirtual() {
      return extra.contains("VIRTUAL GENERATED");
    }

    boolean isInteger() {
      return type.matches("(tiny|small|medium|big)?int");
    }

    boolean isFloating() {
      return type.equals("float") || type.equals("double");
    }

    boolean isDate() {
      return type.equals("date") || type.equals("datetime");
    }

    boolean isJson() {
      return type.equals("json");
    }

    /**
     * Numbers and times are read as text. A FLOAT would lose digits unless it is a DOUBLE. The
     * driver does not know the type code of VECTOR.
     */
    String expression() {
      String quoted = Client.name(name);
      if (isFloating()) {
        return "CAST(" + quoted + " * 1e0 AS BINARY)";
      }
      boolean cast =
          isInteger()
              || isDate()
              || Set.of("decimal", "time", "timestamp", "year", "vector").contains(type);
      return cast ? "CAST(" + quoted + " AS BINARY)" : quoted;
    }

    /** Reads the value of {@link #expression}. Text is in the column's character set. */
    byte[] read(ResultSet row, int index) throws SQLException {
      if (!isJson()) {
        return row.getBytes(index);
      }
      String document = row.getString(index);
      return document == null ? null : document.getBytes(StandardCharsets.UTF_8);
    }
  }

  /** The rows with these keys. A table without a {@link #key} has only the chunk of all keys. */
  record Chunk(SourceTable table, RangeSet<BigInteger> keys) {
    boolean isWholeTable() {
      return keys.encloses(ALL_KEYS);
    }

    String from() {
      return " FROM "
          + table.qualifiedName()
          + (isWholeTable() ? "" : " WHERE " + condition(MAX_CHUNK_RANGES));
    }

    private String condition(int maxRanges) {
      return keys.asRanges().stream()
          .limit(maxRanges)
          .map(this::condition)
          .collect(Collectors.joining(" OR "));
    }

    private String condition(Range<BigInteger> range) {
      String column = Client.name(table.key());
      BigInteger first = range.lowerEndpoint();
      BigInteger last = range.upperEndpoint().subtract(BigInteger.ONE);
      if (first.equals(ALL_KEYS.lowerEndpoint())) {
        return column + " <= " + last;
      }
      return range.upperEndpoint().equals(ALL_KEYS.upperEndpoint())
          ? column + " >= " + first
          : column + " BETWEEN " + first + " AND " + last;
    }

    @Override
    public String toString() {
      return table
          + (isWholeTable() ? "" : " where " + condition(1))
          + (keys.asRanges().size() > 1 ? " OR ..." : "");
    }
  }

  /** Covers signed and unsigned keys. Every range of keys excludes its upper end. */
  static final Range<BigInteger> ALL_KEYS =
      Range.closedOpen(BigInteger.valueOf(Long.MIN_VALUE), BigInteger.ONE.shiftLeft(Long.SIZE));

  private static final long CHUNK_ROWS = 50_000;
  private static final int MAX_CHUNK_RANGES = 200;

  /** The largest tables come first, so that none is left to one thread at the end. */
  static List<SourceTable> readAll(Client server, List<String> databases) {
    List<SourceTable> tables = new ArrayList<>();
    for (String database : databases) {
      String inSchema = " WHERE table_schema = " + Client.quote(database);
      Map<String, List<Column>> columns = new HashMap<>();
      server
          .query(
              "SELECT table_name t, column_name c, data_type d, extra e FROM information_schema.columns"
                  + inSchema
                  + " ORDER BY ordinal_position")
          .forEach(row ->
              columns
                  .computeIfAbsent(row.get("t"), _ -> new ArrayList<>())
                  .add(new Column(row.get("c"), row.get("d"), row.get("e"))));
      Map<String, String> keys = new HashMap<>();
      server
          .query(
              "SELECT table_name t, column_name c FROM information_schema.statistics"
                  + inSchema
                  + " AND index_name = 'PRIMARY' AND seq_in_index = 1")
          .forEach(row -> keys.put(row.get("t"), row.get("c")));
      for (Map<String, String> row :
          server.query(
              "SELECT table_name t, COALESCE(table_rows, 0) n FROM information_schema.tables"
                  + inSchema
                  + " AND table_type = 'BASE TABLE'")) {
        List<Column> own = columns.getOrDefault(row.get("t"), List.of());
        String key = keys.get(row.get("t"));
        boolean divisible =
            own.stream().anyMatch(column -> column.name().equals(key) && column.isInteger());
        tables.add(
            new SourceTable(
                database, row.get("t"), own, divisible ? key : null, Long.parseLong(row.get("n"))));
      }
    }
    tables.sort(Comparator.comparingLong(SourceTable::estimatedRows).reversed());
    return tables;
  }

  /** Chunks that together cover every possible key. */
  List<Chunk> chunks(Client source) {
    return chunks(source, ImmutableRangeSet.of(ALL_KEYS));
  }

  /** Chunks that together cover the given keys. */
  List<Chunk> chunks(Client source, RangeSet<BigInteger> keys) {
    List<Chunk> chunks = new ArrayList<>();
    BigInteger first = ALL_KEYS.lowerEndpoint();
    for (BigInteger end : Iterables.concat(bounds(source), List.of(ALL_KEYS.upperEndpoint()))) {
      Iterables.partition(
              keys.subRangeSet(Range.closedOpen(first, end)).asRanges(), MAX_CHUNK_RANGES)
          .forEach(ranges -> chunks.add(new Chunk(this, ImmutableRangeSet.copyOf(ranges))));
      first = end;
    }
    return chunks;
  }

  /** The keys that divide the table into parts of about equal width. */
  private List<BigInteger> bounds(Client source) {
    long count = estimatedRows / CHUNK_ROWS;
    if (key == null || count < 2) {
      return List.of();
    }
    String column = Client.name(key);
    Map<String, String> ends =
        source
            .query(
                "SELECT COALESCE(MIN(%1$s), 0) low, COALESCE(MAX(%1$s), 0) high FROM %2$s"
                    .formatted(column, qualifiedName()))
            .getFirst();
    BigInteger low = new BigInteger(ends.get("low"));
    BigInteger span = new BigInteger(ends.get("high")).subtract(low);
    return LongStream.range(1, count)
        .mapToObj(
            i -> low.add(span.multiply(BigInteger.valueOf(i)).divide(BigInteger.valueOf(count))))
        .distinct()
        .toList();
  }

  String qualifiedName() {
    return Client.name(database) + "." + Client.name(name);
  }

  @Override
  public String toString() {
    return database + "." + name;
  }
}
