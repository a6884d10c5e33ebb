package io.polarj.binlog.follow.event;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.charset.TextCodec;
import io.polarj.sql.type.Collations;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** A statement in the binlog, with the settings of the session that ran it. Immutable. */
public final class QueryEvent {
  private static final int LOAD_DATA = 18;
  private static final int LOAD_DATA_HEADER_BYTES = 13;
  private static final long MARIADB_EXPLICIT_TIMESTAMPS = 1 << 24;
  private static final int MARIADB_COMPRESSED = 165;
  private static final long NO_FOREIGN_KEY_CHECKS = 1 << 26;
  private static final int TOO_MANY_DATABASES = 254;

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

  public QueryEvent(Event event) {
    EventReader in = event.body();
    in.skip(8); // thread and duration
    int schemaLength = in.u8();
    errorCode = in.u16();
    int statusLength = in.u16();
    in.skip(event.type() == LOAD_DATA ? LOAD_DATA_HEADER_BYTES : 0);
    EventReader status = in.slice(statusLength);
    schema = in.text(schemaLength);
    in.skip(1);
    EventReader rest = event.type() == MARIADB_COMPRESSED ? in.inflated() : in;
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
  private void readStatus(EventReader in) {
    switch (in.u8()) {
      case 0 -> {
        options = in.unsigned(4);
        variables.put("foreign_key_checks", (options & NO_FOREIGN_KEY_CHECKS) == 0 ? 1 : 0);
      }
      case 1 -> sqlMode = in.unsigned(8);
      case 3 -> {
        variables.put("auto_increment_increment", in.u16());
        variables.put("auto_increment_offset", in.u16());
      }
      case 4 -> {
        clientCollationId = in.u16();
        variables.put("collation_connection", in.u16());
        variables.put("collation_server", in.u16());
      }
      case 5 -> timeZone = in.text(in.u8());
      case 6 -> in.skip(in.u8()); // catalog
      case 7 -> variables.put("lc_time_names", in.u16());
      case 8 -> in.skip(2); // collation of the database
      case 17 -> {
        in.skip(8);
        atomic = true;
      }
      case 9, 129 -> in.skip(8); // tables of an UPDATE, transaction ids
      case 11 -> invoker = new AccountName(in.text(in.u8()), in.text(in.u8()));
      case 12 -> skipDatabases(in);
      case 13, 128 -> micros = in.unsigned(3);
      case 16 -> explicitTimestamps = in.u8() != 0;
      case 18 -> utf8mb4CollationId = in.u16();
      case 19, 20 -> in.skip(1); // requirements that the source has enforced
      default -> in.skip(in.remaining());
    }
  }

  private static void skipDatabases(EventReader in) {
    int count = in.u8();
    for (int left = count == TOO_MANY_DATABASES ? 0 : count; left > 0; ) {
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
