package io.polarj.binlog.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.temporal.TimeNames;
import io.polarj.sql.value.type.Collations;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** A statement in the binlog, with the settings of the session that ran it. Immutable. */
public final class QueryEvent {
  private static final int LOAD_DATA = 18;
  private static final int LOAD_DATA_HEADER_BYTES = 13;
  private static final long MARIADB_EXPLICIT_TIMESTAMPS = 1 << 24;
  private static final int MARIADB_COMPRESSED = 165;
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

  /**
   * A DDL statement for the binary log, with the session settings under which it must be repeated.
   *
   * @param schema the current database, or null
   * @param charset the character set in which the text is written
   * @param namesSchema whether the statement creates or drops {@code schema}, which cannot be used
   *     then
   */
  public record Ddl(
      String text,
      String schema,
      boolean namesSchema,
      CharacterSet charset,
      SqlModes modes,
      ZoneId zone,
      boolean foreignKeyChecks) {
    public BinlogEvent write(Session session) {
      byte[] status = status(session);
      byte[] database = Objects.requireNonNullElse(schema, "").getBytes(UTF_8);
      FieldWriter out = new FieldWriter().littleEndian(session.connectionId(), 4);
      out.littleEndian(0, 4).u8(database.length).littleEndian(0, 2).littleEndian(status.length, 2);
      out.bytes(status).bytes(database).u8(0).bytes(TextCodec.of(charset).encode(text));
      return new BinlogEvent(
          BinlogEvent.QUERY,
          namesSchema ? SUPPRESS_USE : 0,
          session.statementTime().getEpochSecond(),
          out.toBytes());
    }

    private byte[] status(Session session) {
      FieldWriter out = new FieldWriter();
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
      out.u8(MICROSECONDS)
          .littleEndian(session.statementTime().get(ChronoField.MICRO_OF_SECOND), 3);
      out.u8(EXPLICIT_DEFAULTS_FOR_TIMESTAMP).u8(1);
      return out.u8(UTF8MB4_COLLATION).littleEndian(Collation.DEFAULT.id(), 2).toBytes();
    }
  }

  private final boolean usesSchema;
  private final String schema;
  private final byte[] text;
  private final int errorCode;
  private final Map<String, Object> variables = new LinkedHashMap<>();
  private long sqlMode;
  private long options;
  private boolean explicitTimestamps = true;
  private boolean atomic;
  private String timeZone;
  private int clientCollationId = Collation.DEFAULT.id();
  private int utf8mb4CollationId;
  private long micros;
  private AccountName invoker;

  public QueryEvent(LogEvent event) {
    FieldReader in = event.body();
    in.skip(8); // thread and duration
    int schemaLength = in.u8();
    errorCode = in.u16();
    int statusLength = in.u16();
    in.skip(event.type() == LOAD_DATA ? LOAD_DATA_HEADER_BYTES : 0);
    FieldReader status = in.slice(statusLength);
    schema = in.text(schemaLength);
    usesSchema = schemaLength > 0 && (event.flags() & SUPPRESS_USE) == 0;
    in.skip(1);
    FieldReader rest = event.type() == MARIADB_COMPRESSED ? in.inflated() : in;
    text = rest.bytes(rest.remaining());
    // A source omits these values, which need not be this server's global ones.
    variables.putAll(
        Map.of("auto_increment_increment", 1, "auto_increment_offset", 1, "lc_time_names", 0));
    while (status.remaining() > 0) {
      readStatus(status);
    }
    variables.put(
        "timestamp", BigDecimal.valueOf(event.timestampSeconds() * 1_000_000 + micros, 6));
  }

  /** A field has no length, so an unknown one hides the rest. Servers write the newest last. */
  private void readStatus(FieldReader in) {
    switch (in.u8()) {
      case FLAGS -> {
        options = in.unsigned(4);
        variables.put("foreign_key_checks", (options & NO_FOREIGN_KEY_CHECKS) == 0 ? 1 : 0);
      }
      case SQL_MODE -> sqlMode = in.unsigned(8);
      case AUTO_INCREMENT -> {
        variables.put("auto_increment_increment", in.u16());
        variables.put("auto_increment_offset", in.u16());
      }
      case CHARSETS -> {
        clientCollationId = in.u16();
        variables.put("collation_connection", in.u16());
        variables.put("collation_server", in.u16());
      }
      case TIME_ZONE -> timeZone = in.text(in.u8());
      case CATALOG -> in.skip(in.u8());
      case TIME_NAMES -> variables.put("lc_time_names", in.u16());
      case 8 -> in.skip(2); // collation of the database
      case 17 -> {
        in.skip(8);
        atomic = true;
      }
      case 9, 129 -> in.skip(8); // tables of an UPDATE, transaction ids
      case INVOKER -> invoker = new AccountName(in.text(in.u8()), in.text(in.u8()));
      case UPDATED_DATABASES -> skipDatabases(in);
      case MICROSECONDS, 128 -> micros = in.unsigned(3);
      case EXPLICIT_DEFAULTS_FOR_TIMESTAMP -> explicitTimestamps = in.u8() != 0;
      case UTF8MB4_COLLATION -> utf8mb4CollationId = in.u16();
      case 19, 20 -> in.skip(1); // requirements that the source has enforced
      default -> in.skip(in.remaining());
    }
  }

  private static void skipDatabases(FieldReader in) {
    int count = in.u8();
    for (int left = count == ANY_DATABASE ? 0 : count; left > 0; ) {
      left -= in.u8() == 0 ? 1 : 0;
    }
  }

  /** The current database, or empty. */
  public String schema() {
    return schema;
  }

  /** The character set of the text. Names and keywords stay readable if it is unknown. */
  public CharacterSet characterSet() {
    Collation collation = Collations.byId(clientCollationId);
    return collation == null ? CharacterSet.UTF8MB4 : collation.characterSet();
  }

  public String sql() {
    return TextCodec.of(characterSet())
        .decodeStatement(text, (sqlMode & SqlModes.of(SqlMode.NO_BACKSLASH_ESCAPES).bits()) == 0);
  }

  /** The statement as SHOW BINLOG EVENTS prints it, without a conversion of its character set. */
  public String summary() {
    return (usesSchema ? "use " + Identifiers.quote(schema) + "; " : "") + new String(text, UTF_8);
  }

  /** The error with which the statement ended on the source, or 0. */
  public int errorCode() {
    return errorCode;
  }

  public long sqlMode() {
    return sqlMode;
  }

  public int clientCollationId() {
    return clientCollationId;
  }

  /** Null if the statement has not used its time zone. */
  public String timeZone() {
    return timeZone;
  }

  /** The value of explicit_defaults_for_timestamp, which each product logs in its own way. */
  public boolean explicitTimestamps(boolean mariadb) {
    return mariadb ? (options & MARIADB_EXPLICIT_TIMESTAMPS) != 0 : explicitTimestamps;
  }

  /** The other session variables that the event records, by name. Collations are numbers. */
  public Map<String, Object> variables() {
    return Collections.unmodifiableMap(variables);
  }

  /** The id of default_collation_for_utf8mb4, or 0 if the event lacks it. */
  public int utf8mb4CollationId() {
    return utf8mb4CollationId;
  }

  /** Whether MySQL has committed the DDL as a transaction, which only InnoDB's tables allow. */
  public boolean atomic() {
    return atomic;
  }

  /** The meaning of CURRENT_USER, or null. */
  public AccountName invoker() {
    return invoker;
  }
}
