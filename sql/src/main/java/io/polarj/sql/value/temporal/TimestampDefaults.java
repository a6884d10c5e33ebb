package io.polarj.sql.value.temporal;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A constant default of a TIMESTAMP column is an instant. The dictionary stores it in UTC. */
public final class TimestampDefaults {
  /** Dictionary format 1 omits the offset. The zero date does not match. */
  private static final Pattern LITERAL =
      Pattern.compile("'([12][\\d-]{9}) ([\\d:]{8})(\\.\\d+|)(\\+00:00)?'");

  private TimestampDefaults() {}

  /** Gives a default in UTC its offset, so that it means the same in every session. */
  public static ColumnDef withOffset(ColumnDef column) {
    Matcher literal = match(column);
    return literal == null ? column : column.withDefault(literal.replaceFirst("'$1 $2$3+00:00'"));
  }

  /** The table as a session in the given zone sees it. */
  public static TableDef inZone(TableDef table, ZoneId zone) {
    return table.withColumns(table.columns().stream().map(column -> inZone(column, zone)).toList());
  }

  public static ColumnDef inZone(ColumnDef column, ZoneId zone) {
    Matcher literal = match(column);
    if (literal == null) {
      return column;
    }
    LocalDateTime local =
        LocalDateTime.ofInstant(
            Instant.parse(literal.group(1) + "T" + literal.group(2) + "Z"), zone);
    return column.withDefault(
        DateFormatter.format(DateFields.of(local), "'%Y-%m-%d %T", TimeNames.ENGLISH)
            + literal.group(3)
            + "'");
  }

  private static Matcher match(ColumnDef column) {
    if (column.type().kind() != TypeKind.TIMESTAMP || column.defaultSql() == null) {
      return null;
    }
    Matcher literal = LITERAL.matcher(column.defaultSql());
    return literal.matches() ? literal : null;
  }
}
