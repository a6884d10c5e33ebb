package io.polarj.binlog.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.charset.TextCodec;
import io.polarj.sql.session.Session;
import io.polarj.sql.temporal.TimeNames;
import io.polarj.sql.variable.CharsetVariables;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import io.polarj.sql.variable.Variables;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Objects;

/**
 * A DDL statement for the binary log, with the session settings under which it must be repeated.
 *
 * @param schema the current database, or null
 * @param charset the character set in which the text is written
 * @param namesSchema whether the statement creates or drops {@code schema}, which cannot be used
 *     then
 */
public record QueryEvent(
    String text,
    String schema,
    boolean namesSchema,
    CharacterSet charset,
    SqlModes modes,
    ZoneId zone,
    boolean foreignKeyChecks) {
  private static final int SUPPRESS_USE = 8;
  private static final int NO_FOREIGN_KEY_CHECKS = 1 << 26;

  /** In place of a list of the changed databases: a replica must apply the statement alone. */
  private static final int ANY_DATABASE = 254;

  private static final int FLAGS = 0;
  private static final int SQL_MODE = 1;
  private static final int AUTO_INCREMENT = 3;
  private static final int CHARSETS = 4;
  private static final int TIME_ZONE = 5;
  private static final int CATALOG = 6;
  private static final int TIME_NAMES = 7;
  private static final int INVOKER = 11;
  private static final int UPDATED_DATABASES = 12;
  private static final int MICROSECONDS = 13;
  private static final int EXPLICIT_DEFAULTS_FOR_TIMESTAMP = 16;
  private static final int UTF8MB4_COLLATION = 18;

  public BinlogEvent encode(Session session) {
    byte[] status = status(session);
    byte[] database = Objects.requireNonNullElse(schema, "").getBytes(UTF_8);
    EventBody out = new EventBody().littleEndian(session.connectionId(), 4);
    out.littleEndian(0, 4).u8(database.length).littleEndian(0, 2).littleEndian(status.length, 2);
    out.bytes(status).bytes(database).u8(0).bytes(TextCodec.of(charset).encode(text));
    return new BinlogEvent(
        BinlogEvent.QUERY,
        namesSchema ? SUPPRESS_USE : 0,
        session.statementTime().getEpochSecond(),
        out.toBytes());
  }

  private byte[] status(Session session) {
    EventBody out = new EventBody();
    out.u8(FLAGS).littleEndian(foreignKeyChecks ? 0 : NO_FOREIGN_KEY_CHECKS, 4);
    // MySQL 8 has dropped this mode, which PolarJ accepts for old dumps.
    out.u8(SQL_MODE).littleEndian(modes.without(SqlMode.NO_AUTO_CREATE_USER).bits(), 8);
    out.u8(CATALOG).shortText("std");
    out.u8(AUTO_INCREMENT).littleEndian(session.variable(Variables.AUTO_INCREMENT_INCREMENT), 2);
    out.littleEndian(session.variable(Variables.AUTO_INCREMENT_OFFSET), 2);
    out.u8(CHARSETS).littleEndian(charset.defaultCollation().id(), 2);
    out.littleEndian(session.variable(CharsetVariables.COLLATION_CONNECTION).id(), 2);
    out.littleEndian(session.variable(CharsetVariables.COLLATION_SERVER).id(), 2);
    out.u8(TIME_ZONE).shortText(zone.equals(ZoneOffset.UTC) ? "+00:00" : zone.getId());
    out.u8(TIME_NAMES)
        .littleEndian(TimeNames.of(session.variable(Variables.LC_TIME_NAMES)).number(), 2);
    AccountName invoker = session.privileges().account();
    out.u8(INVOKER).shortText(invoker.user()).shortText(invoker.host());
    out.u8(UPDATED_DATABASES).u8(ANY_DATABASE);
    out.u8(MICROSECONDS).littleEndian(session.statementTime().get(ChronoField.MICRO_OF_SECOND), 3);
    out.u8(EXPLICIT_DEFAULTS_FOR_TIMESTAMP).u8(1);
    return out.u8(UTF8MB4_COLLATION).littleEndian(Collation.DEFAULT.id(), 2).toBytes();
  }
}
