package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The ways in which a client can ask for ever more memory. Each ends with an error. */
@NullMarked
public enum Greed {
  USER_VARIABLES((c, n, size) -> c.query("SET @v%d = REPEAT('x', %d)".formatted(n, size)).error()),
  VARIABLES_SET_BY_QUERIES(
      (c, n, size) -> c.query("SELECT REPEAT('€', %d) INTO @v%d".formatted(size, n)).error()),
  ONE_SET((c, n, size) -> c.query("SET " + list(doubling(n), "@v# = SPACE(" + size + ")")).error()),
  NAMED_STATEMENTS(
      (c, n, size) -> c.query("PREPARE s%d FROM \"%s\"".formatted(n, wideQuery(size))).error()),
  PREPARED_STATEMENTS((c, _, size) -> Math.max(0, -prepare(c, wideQuery(size)))),
  LONG_DATA(Greed::sendLongData),
  CURSORS(Greed::openCursor),
  SAVEPOINTS((c, n, size) ->
      firstError(c, n == 0 ? "BEGIN" : "DO 0", "SAVEPOINT s" + n + "x".repeat(size))),
  NAMED_LOCKS((c, n, _) ->
      c.query(
              "SELECT SUM(GET_LOCK(CONCAT(CONNECTION_ID(), '/%d/', a.id, '/', b.id), 0)) FROM numbers a, numbers b"
                  .formatted(n))
          .error()),
  TEMPORARY_TABLES((c, n, size) ->
      c.query(
              "CREATE TEMPORARY TABLE t%d SELECT id, SPACE(%d) s FROM numbers"
                  .formatted(n, size / 16))
          .error()),
  ROUTINE_VARIABLES((c, n, size) ->
      firstError(
          c,
          "SET max_sp_recursion_depth = 255",
          "CALL descend(%d, %d)".formatted(Math.min(doubling(n), 200), 4 * size + n * 100_000))),
  LONG_PACKET((c, n, size) -> c.query("DO '" + "x".repeat(grown(size, n)) + "'").error()),
  LONG_STATEMENT((c, n, _) ->
      c.query("SELECT 1 FROM numbers WHERE id IN (" + "1,".repeat(grown(1000, n)) + "1)").error()),
  COMMON_TABLES(Greed::doubleCommonTables),
  REGULAR_EXPRESSION(
      (c, n, _) -> c.query("SELECT 'a' REGEXP REPEAT('.', %d)".formatted(grown(1000, n))).error()),
  COMPUTED_VALUES((c, n, size) ->
      c.query(
              "SELECT 1 FROM numbers WHERE id = 1 AND GREATEST(%s, '') = ''"
                  .formatted(list(doubling(n), "REPEAT(id + #, " + size + ")")))
          .error()),
  WIDE_ROW((c, n, size) ->
      firstError(c, "SET @v = SPACE(" + size + ")", "SELECT " + list(doubling(n), "@v"))),
  JSON_TREE((c, n, _) ->
      c.query("SELECT JSON_LENGTH(CONCAT('[', REPEAT('{},', %d), '1]'))".formatted(grown(1000, n)))
          .error()),
  XPATH_STRINGS((c, n, size) ->
      c.query(
              "SELECT LENGTH(ExtractValue(CONCAT('<a>€', SPACE(%d), '</a>'), 'string-length(concat(%s))'))"
                  .formatted(grown(size / 4, n), list(4, "/a")))
          .error()),
  LOADED_FIELDS((c, n, size) ->
      c.load(
              "LOAD DATA LOCAL INFILE 'f' IGNORE INTO TABLE numbers (%s) SET id = 0"
                  .formatted(list(doubling(n), "@f#")),
              "x".repeat(size) + "\t",
              doubling(n))
          .error()),
  STORED_ROWS((c, n, _) -> c.query(joinDocuments("documents", n)).error()),
  STORED_LSM_ROWS((c, n, _) -> c.query(joinDocuments("archive", n)).error());

  private static final int DOCUMENTS = 4;
  private static final String DOCUMENT_ROWS =
      "SELECT id, SPACE(80000 * POW(3, id)) FROM numbers WHERE id < " + DOCUMENTS;

  /** What the clients use. */
  public static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE numbers (id INT PRIMARY KEY)",
          "INSERT INTO numbers VALUES " + list(32, "(#)"),
          "CREATE TABLE documents (id INT PRIMARY KEY, body LONGBLOB)",
          "INSERT INTO documents " + DOCUMENT_ROWS,
          "CREATE TABLE archive (id INT PRIMARY KEY, body LONGBLOB) ENGINE = XENGINE",
          "INSERT INTO archive " + DOCUMENT_ROWS,
          """
          CREATE PROCEDURE descend(depth INT, size INT) BEGIN
            DECLARE v LONGTEXT DEFAULT SPACE(size);
            IF depth > 0 THEN CALL descend(depth - 1, size); END IF;
          END\
          """);

  private interface Step {
    /** Asks for more, in units of about {@code size} bytes. Returns the error code or 0. */
    int take(RawClient client, int number, int size) throws IOException;
  }

  @SuppressWarnings("ImmutableEnumChecker") // The steps have no state.
  private final Step step;

  Greed(Step step) {
    this.step = step;
  }

  /** Returns the code of the first error. The client keeps what it has got. */
  public int untilRefused(RawClient client, int size) throws IOException {
    return client.errorOf(() -> takeSteps(client, size));
  }

  private int takeSteps(RawClient client, int size) throws IOException {
    for (int number = 0; number < 20_000; number++) {
      int error = step.take(client, number, size);
      if (error != 0) {
        return error;
      }
    }
    throw new AssertionError(this + " has no limit");
  }

  private static int doubling(int step) {
    return grown(1, step);
  }

  private static int grown(int start, int step) {
    return Math.toIntExact((long) start << step);
  }

  private static String list(int count, String item) {
    return IntStream.range(0, count)
        .mapToObj(i -> item.replace("#", Integer.toString(i)))
        .collect(Collectors.joining(", "));
  }

  private static String wideQuery(int size) {
    return "SELECT id FROM numbers WHERE id IN (%s) OR id = LENGTH('%s')"
        .formatted(list(size / 1000, "#"), "x".repeat(size));
  }

  private static int firstError(RawClient client, String first, String second) throws IOException {
    int error = client.query(first).error();
    return error != 0 ? error : client.query(second).error();
  }

  private static int errorOf(ByteBuf packet) {
    return packet.getUnsignedByte(0) == 0xff ? packet.getUnsignedShortLE(1) : 0;
  }

  /** Returns the statement's ID, or the negated error code. */
  private static int prepare(RawClient client, String sql) throws IOException {
    client.send(
        0, RawClient.command(RawClient.PREPARE).writeBytes(sql.getBytes(StandardCharsets.UTF_8)));
    ByteBuf reply = client.read();
    if (errorOf(reply) != 0) {
      return -errorOf(reply);
    }
    client.skipDefinitions(reply.getUnsignedShortLE(7));
    client.skipDefinitions(reply.getUnsignedShortLE(5));
    return reply.getIntLE(1);
  }

  /** Long data has no reply, so a second statement gets as much and is executed. */
  private static int sendLongData(RawClient client, int number, int size) throws IOException {
    int id = 0;
    for (int i = 0; i < 2; i++) {
      id = prepare(client, "SELECT LENGTH(?) INTO @length");
      if (id < 0) {
        return -id;
      }
      client.send(
          0, RawClient.command(RawClient.LONG_DATA).writeIntLE(id).writeShortLE(0).writeZero(size));
    }
    ByteBuf execute =
        RawClient.command(RawClient.EXECUTE).writeIntLE(id).writeByte(0).writeIntLE(1);
    return client.call(execute.writeByte(0).writeByte(1).writeShortLE(0xfc)).error();
  }

  private static int openCursor(RawClient client, int number, int size) throws IOException {
    int id =
        prepare(client, "SELECT SPACE(id + %d) FROM numbers".formatted(Math.min(size / 8, 20_000)));
    if (id < 0) {
      return -id;
    }
    client.send(0, RawClient.command(RawClient.EXECUTE).writeIntLE(id).writeByte(1).writeIntLE(1));
    int error = errorOf(client.read());
    if (error == 0) {
      client.skipDefinitions(1);
    }
    return error;
  }

  /** The comparisons compute no value, so only the stored rows need memory. */
  private static String joinDocuments(String table, int number) {
    int document = Math.min(number, DOCUMENTS - 1);
    int tables = 40 * (1 + number - document);
    assertThat(tables).as("the largest join was not refused").isLessThan(256);
    return "SELECT STRAIGHT_JOIN 1 FROM %s WHERE %s"
        .formatted(
            list(tables, table + " d#"),
            list(tables, "d#.id = " + document + " AND d#.body <> ''").replace(",", " AND"));
  }

  /** Each common table uses the previous one twice. */
  private static int doubleCommonTables(RawClient client, int number, int size) throws IOException {
    StringBuilder sql =
        new StringBuilder(
            "WITH t0 AS (SELECT id FROM numbers WHERE id IN (%s))"
                .formatted(list(size / 5000, "id + #")));
    for (int i = 0; i < number; i++) {
      sql.append(", t%d AS (SELECT * FROM t%d UNION ALL SELECT * FROM t%d)".formatted(i + 1, i, i));
    }
    return Math.max(0, -prepare(client, sql + " SELECT * FROM t" + number));
  }
}
