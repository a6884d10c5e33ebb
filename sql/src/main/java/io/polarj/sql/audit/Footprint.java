package io.polarj.sql.audit;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a statement does, and to which objects. A cached plan keeps it, because the plan's later
 * executions have no syntax tree.
 *
 * @param objects each with its kind, as {@code table shop.orders}
 * @param formatted the action and the objects, as a record shows them
 */
@NullMarked
public record Footprint(
    String action, List<String> objects, SecretColumns secretColumns, JsonLine.Members formatted) {
  /** How a statement can reach columns with a secret name, in ascending order of risk. */
  public enum SecretColumns {
    NONE,
    /** By their names, or with {@code *}. */
    NAMED,
    /** By their position, or by other names. */
    UNNAMED
  }

  /** Longer than the name of any object that can exist. */
  private static final int MAX_NAME_LENGTH = 320;

  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w$]+");

  private Footprint(String action, List<String> objects, SecretColumns secretColumns) {
    this(
        action,
        objects,
        secretColumns,
        new JsonLine.Members(line -> describe(line, action, objects)));
  }

  static JsonLine describe(JsonLine line, String action, Collection<String> objects) {
    line.put("action", action);
    if (!objects.isEmpty()) {
      line.put("objects", new ArrayList<@Nullable String>(objects));
    }
    return line;
  }

  public static Footprint of(String action, String... objects) {
    return new Footprint(action, List.of(objects), SecretColumns.NONE);
  }

  /**
   * The footprint of a query or DML statement that has been bound.
   *
   * @param tables those that the binder has resolved, also within views
   * @param target the table of an INSERT or REPLACE
   */
  public static Footprint ofPlan(
      Statement statement,
      List<TableName> views,
      List<TableDef> tables,
      @Nullable TableDef target) {
    List<TableDef> all = Stream.concat(Stream.ofNullable(target), tables.stream()).toList();
    Stream<TableName> names =
        all.stream().map(table -> new TableName(table.schema(), table.name()));
    SecretColumns secrets =
        all.stream().anyMatch(Footprint::hasSecretColumn)
            ? SecretColumns.NAMED
            : SecretColumns.NONE;
    if ((secrets == SecretColumns.NAMED && !views.isEmpty())
        || (target != null && fillsSecrets(statement, target))) {
      secrets = SecretColumns.UNNAMED;
    }
    return new Footprint(
        Actions.of(statement),
        Stream.concat(names, views.stream())
            .map(name -> object("table", name.schema(), name.name()))
            .distinct()
            .toList(),
        secrets);
  }

  private static boolean fillsSecrets(Statement statement, TableDef target) {
    if (statement instanceof Statement.Explain explain) {
      return fillsSecrets(explain.statement(), target);
    }
    return statement instanceof Statement.Dml dml
        && dml.node() instanceof MySqlInsert insert
        && (Secrets.mentionedIn(target.name())
            || (insert.getTargetColumnList() == null && hasSecretColumn(target)));
  }

  private static boolean hasSecretColumn(TableDef table) {
    return table.columns().stream().anyMatch(column -> Secrets.mentionedIn(column.name()));
  }

  /** An object with a qualified name. Null parts are left out. */
  public static String object(String kind, @Nullable String... parts) {
    StringBuilder text = new StringBuilder(kind);
    char separator = ' ';
    for (String part : parts) {
      if (part != null) {
        String name = AuditedStatement.shortened(part, MAX_NAME_LENGTH);
        text.append(separator);
        text.append(PLAIN_NAME.matcher(name).matches() ? name : Identifiers.quote(name));
        separator = '.';
      }
    }
    return text.toString();
  }
}
