package io.polarj.binlog.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.binlog.codec.RowsEvent.Change;
import io.polarj.binlog.codec.RowsEvent.Layout;
import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.EventReader;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.StoredEvent;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import io.polarj.sql.session.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Reads generated events back, intact and damaged. A mistake that a writer shares with its reader
 * passes here; the tests against MySQL and other decoders find those.
 */
@NullMarked
class EventCodecTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 20_000 : 100;

  private static ServerFixture server;

  private final Random random = new Random(SEED);
  private final RandomRows rows = new RandomRows(random);
  private Session session;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory, new MysqlBinlogFormat());
    server.turnOnBinlog();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void logIn() {
    session = new Session(1, server.services, false);
    session.security().logInAsSystem();
    session.variables().set(Variables.SQL_MODE, SqlModes.of());
  }

  @AfterEach
  void logOut() {
    session.close();
  }

  @ParameterizedTest
  @EnumSource(TypeKind.class)
  void rowsAreReadAsWritten(TypeKind kind) {
    for (int round = 0; round < ROUNDS; round++) {
      TableDef table = table(kind, rows.between(1, 10));
      Layout layout = Layout.of(table);
      assertThat(new TableMap(received(layout.tableMap())).name()).isEqualTo(ObjectName.of(table));
      List<@Nullable Object[]> images = List.of(row(table), row(table));
      for (BinlogEvent header : List.of(layout.write(), layout.update(), layout.delete())) {
        List<Change> changes = read(layout.tableMap(), withImages(layout, header, images), table);
        assertThat(changes.getFirst().before() == null).isEqualTo(header == layout.write());
        assertThat(changes.getFirst().after() == null).isEqualTo(header == layout.delete());
        assertThat(imagesOf(changes))
            .as("seed %d, round %d", SEED, round)
            .isEqualTo(images.toArray());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(TypeKind.class)
  void damagedRowsAreReadOrRefused(TypeKind kind) {
    for (int round = 0; round < ROUNDS; round++) {
      TableDef table = table(kind, 2);
      Layout layout = Layout.of(table);
      BinlogEvent map = layout.tableMap();
      BinlogEvent event = withImages(layout, layout.update(), List.of(row(table), row(table)));
      assertReadOrRefused(() -> read(map, damaged(event), table));
      assertReadOrRefused(() -> read(damaged(map), event, table));
      byte[] truncated = Arrays.copyOf(event.body(), random.nextInt(event.body().length));
      assertCorrupt(() -> read(map, new BinlogEvent(event.type(), truncated), table));
    }
  }

  @Test
  void decimalGroupWithTooManyDigitsIsRefused() {
    assertCorrupt(
        () -> PackedDecimal.read(new FieldReader(new byte[] {(byte) (0x80 | 100)}), 2, 0));
  }

  @ParameterizedTest
  @EnumSource(names = {"CHAR", "VARCHAR", "VARBINARY", "ENUM", "SET"})
  void aLongerLocalColumnGetsTheSameValues(TypeKind kind) {
    for (int round = 0; round < ROUNDS; round++) {
      TableDef source = table(kind, 1);
      ColumnDef column = source.columns().getFirst();
      ColumnType other = rows.type(kind).withCollation(column.type().collation());
      if (other.length() > column.type().length()) {
        Layout layout = Layout.of(source);
        List<@Nullable Object[]> images = List.of(row(source), row(source));
        TableDef local = source.withColumns(List.of(column.withType(other)));
        assertThat(
                imagesOf(
                    read(layout.tableMap(), withImages(layout, layout.write(), images), local)))
            .as("seed %d, round %d", SEED, round)
            .isEqualTo(images.toArray());
      }
    }
  }

  @Test
  void statementsAreReadWithTheirSettings() {
    for (int round = 0; round < ROUNDS; round++) {
      int increment = rows.between(1, 65_535);
      session.variables().set(Variables.AUTO_INCREMENT_INCREMENT, (long) increment);
      QueryEvent.Ddl written =
          new QueryEvent.Ddl(
              rows.text(400),
              rows.text(64),
              false,
              random.nextBoolean() ? CharacterSet.LATIN1 : CharacterSet.UTF8MB4,
              new SqlModes(random.nextLong()).without(SqlMode.NO_AUTO_CREATE_USER),
              ZoneOffset.ofHours(rows.between(-13, 14)),
              random.nextBoolean());
      BinlogEvent event = written.write(session);
      QueryEvent read = new QueryEvent(received(event));
      assertThat(
              new QueryEvent.Ddl(
                  read.sql(),
                  read.schema(),
                  false,
                  read.characterSet(),
                  new SqlModes(read.sqlMode()),
                  ZoneOffset.of(read.timeZone()),
                  Objects.equals(read.variables().get("foreign_key_checks"), 1)))
          .as("seed %d", SEED)
          .isEqualTo(written);
      assertThat(read.variables()).containsEntry("auto_increment_increment", increment);
      assertThat(read.invoker()).isEqualTo(session.privileges().account());
      assertThat(read.utf8mb4CollationId()).isEqualTo(Collation.DEFAULT.id());
      assertReadOrRefused(() -> new QueryEvent(received(damaged(event))).sql());
    }
  }

  /** The engine writes the events that frame files and transactions. */
  @Test
  void everyEventOfAFileIsRead() throws SQLException {
    try (SqlClient sql = new SqlClient(server.port(), "root")) {
      sql.run("CREATE TABLE t (a INT)", "INSERT INTO t VALUES (1)", "FLUSH BINARY LOGS");
    }
    BinlogFile file = server.engine.binlog().files().getFirst();
    EventReader events =
        new EventReader(file, BinlogFile.FIRST_EVENT, server.engine.binlog()::read);
    List<String> read = new ArrayList<>();
    for (StoredEvent stored = events.next(); stored != null; stored = events.next()) {
      LogEvent event = new EventVerifier(true).verify(stored.bytes(), 0);
      assertThat(event.endOffset()).isEqualTo(stored.end());
      read.add(describe(event));
      BinlogEvent intact = stored.unpositioned();
      for (int round = 0; round < ROUNDS; round++) {
        assertReadOrRefused(() -> describe(received(damaged(intact))));
      }
    }
    assertThat(read)
        .containsExactly(
            "INFORMATION",
            "INFORMATION",
            file.source() + ":1",
            "use `test`; CREATE TABLE t (a INT)",
            file.source() + ":2",
            "BEGIN",
            "TABLE_MAP",
            "ROWS",
            "COMMIT",
            "binlog.000002:4");
  }

  @Test
  void everyFlippedBitIsDetected() {
    byte[] event = BinlogEvent.rotate("binlog.000002", 4, 0).encode(1, 0, 0);
    for (int bit = 0; bit < event.length * Byte.SIZE; bit++) {
      byte[] flipped = event.clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertCorrupt(() -> new EventVerifier(true).verify(flipped, 0));
    }
  }

  private static String describe(LogEvent event) {
    return switch (event.kind()) {
      case GTID -> GtidEvent.of(event).source() + ":" + GtidEvent.of(event).number();
      case QUERY -> new QueryEvent(event).summary();
      case ROTATE -> event.nextFile() + ":" + event.nextOffset();
      default -> event.kind().name();
    };
  }

  private TableDef table(TypeKind kind, int width) {
    List<ColumnDef> columns =
        IntStream.range(0, width)
            .mapToObj(i -> ColumnDef.of("c" + i, rows.type(kind), true))
            .toList();
    List<IndexDef> keys = List.of(new IndexDef(1, "PRIMARY", true, true, List.of()));
    return new TableDef(7, 1, rows.text(64), rows.text(64), columns, keys, Map.of());
  }

  private @Nullable Object[] row(TableDef table) {
    @Nullable Object[] row = new Object[table.columns().size()];
    for (int i = 0; i < row.length; i++) {
      row[i] = random.nextInt(5) == 0 ? null : rows.value(table.columns().get(i).type());
    }
    return row;
  }

  private static BinlogEvent withImages(
      Layout layout, BinlogEvent header, List<@Nullable Object[]> images) {
    FieldWriter out = new FieldWriter().bytes(header.body());
    images.forEach(row -> layout.writeImage(out, Arrays.asList(row)::get));
    return new BinlogEvent(header.type(), out.toBytes());
  }

  private static Object[] imagesOf(List<Change> changes) {
    return changes.stream()
        .flatMap(change -> Stream.of(change.before(), change.after()))
        .filter(Objects::nonNull)
        .toArray();
  }

  private static LogEvent received(BinlogEvent event) {
    return new EventVerifier(true).verify(event.encode(1, 0, 0), 0);
  }

  private List<Change> read(BinlogEvent map, BinlogEvent event, TableDef table) {
    Execution context = new Execution(null, session, null, null);
    return new RowsEvent(received(event)).changes(new TableMap(received(map)), table, context);
  }

  /** The event gets a valid checksum, so that the damage reaches the readers. */
  private BinlogEvent damaged(BinlogEvent event) {
    byte[] body = event.body().clone();
    for (int changes = rows.between(1, 3); changes > 0; changes--) {
      body[random.nextInt(body.length)] = (byte) rows.between(0, 255);
    }
    return new BinlogEvent(event.type(), body);
  }

  private static void assertReadOrRefused(ThrowingCallable read) {
    Throwable failure = catchThrowable(read);
    if (failure != null) {
      assertThat(failure).as("seed %d", SEED).isInstanceOf(SqlException.class);
    }
  }

  private static void assertCorrupt(ThrowingCallable read) {
    assertThatThrownBy(read, "seed %d", SEED)
        .isInstanceOfSatisfying(SqlException.class, e -> assertThat(e.code()).isEqualTo(1610));
  }
}
