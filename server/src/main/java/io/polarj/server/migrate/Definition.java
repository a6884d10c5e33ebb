package io.polarj.server.migrate;

import io.polarj.sql.lex.EncryptionOption;
import io.polarj.sql.lex.LexerOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A database or an object in it, as the source defines it.
 *
 * @param name empty for a database
 * @param sql null if the source hides it
 * @param settings the assignments of the session in which the statement has its meaning
 */
record Definition(Kind kind, String database, String name, String sql, List<String> settings) {
  /** In the order of creation. Each query lists the names in one database. */
  enum Kind {
    DATABASE(
        "SELECT '' FROM information_schema.schemata WHERE schema_name = %s", "Create Database"),
    TABLE(
        "SELECT table_name FROM information_schema.tables WHERE table_schema = %s AND table_type = 'BASE TABLE' ORDER BY 1",
        "Create Table"),
    FUNCTION(
        "SELECT routine_name FROM information_schema.routines WHERE routine_schema = %s AND routine_type = 'FUNCTION' ORDER BY 1",
        "Create Function"),
    PROCEDURE(
        "SELECT routine_name FROM information_schema.routines WHERE routine_schema = %s AND routine_type = 'PROCEDURE' ORDER BY 1",
        "Create Procedure"),
    VIEW(
        "SELECT table_name FROM information_schema.tables WHERE table_schema = %s AND table_type = 'VIEW' ORDER BY 1",
        "Create View"),
    TRIGGER(
        "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = %s ORDER BY action_order, 1",
        "SQL Original Statement"),
    EVENT(
        "SELECT event_name FROM information_schema.events WHERE event_schema = %s ORDER BY 1",
        "Create Event");

    private final String listing;
    private final String column;

    Kind(String listing, String column) {
      this.listing = listing;
      this.column = column;
    }

    List<String> names(Client server, String database) {
      return server.column(listing.formatted(Client.quote(database)));
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Pattern COUNTER = Pattern.compile("(?m)^(\\).*?) AUTO_INCREMENT=\\d+");

  /** The stored text of a trigger can name its predecessor, which may be gone. */
  private static final Pattern TRIGGER_ORDER =
      Pattern.compile(
          "(?is)^(.*?\\bFOR\\s+EACH\\s+ROW\\s+)(?:FOLLOWS|PRECEDES)\\s+(?:`(?:[^`]|``)+`|\\S+)");

  private static final Pattern EVENT_ENABLED =
      Pattern.compile("(ON COMPLETION (?:NOT )?PRESERVE) ENABLE");

  /** Everything in the databases, in an order in which it can be created except among views. */
  static List<Definition> readAll(Client source, List<String> databases) {
    List<Definition> all = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (String database : databases) {
        kind.names(source, database).forEach(name -> all.add(read(source, kind, database, name)));
      }
    }
    return all;
  }

  private static Definition read(Client source, Kind kind, String database, String name) {
    Map<String, String> row =
        source
            .query(
                "SHOW CREATE "
                    + kind
                    + " "
                    + Client.name(database)
                    + (name.isEmpty() ? "" : "." + Client.name(name)))
            .getFirst();
    List<String> settings = new ArrayList<>();
    for (String variable : List.of("sql_mode", "time_zone", "collation_connection")) {
      if (row.containsKey(variable)) {
        settings.add(variable + " = " + Client.quote(row.get(variable)));
      }
    }
    return new Definition(kind, database, name, row.get(kind.column), settings);
  }

  /** The statement for PolarJ. An event stays disabled there until the migration is finished. */
  String localSql() {
    return switch (kind) {
      case DATABASE, TABLE -> EncryptionOption.turnOff(sql, LexerOptions.DEFAULT);
      case TRIGGER -> TRIGGER_ORDER.matcher(sql).replaceFirst("$1");
      case EVENT -> EVENT_ENABLED.matcher(sql).replaceFirst("$1 DISABLE ON SLAVE");
      default -> sql;
    };
  }

  boolean losesEncryption() {
    return (kind == Kind.DATABASE || kind == Kind.TABLE) && !localSql().equals(sql);
  }

  /** This definition without what DML changes. */
  Definition withoutCounter() {
    return kind == Kind.TABLE
        ? new Definition(kind, database, name, COUNTER.matcher(sql).replaceFirst("$1"), settings)
        : this;
  }

  String qualifiedName() {
    return Client.name(database) + "." + Client.name(name);
  }

  @Override
  public String toString() {
    return kind + " " + database + (name.isEmpty() ? "" : "." + name);
  }
}
