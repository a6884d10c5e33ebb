package io.polarj.sql.parse.ast;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;

/**
 * Collects the tables of one stored program while it is parsed, and marks each reference with the
 * strongest lock that the program asks for on its table.
 *
 * <p>MySQL opens the tables of a function or trigger before the calling statement runs, once for
 * each pair of table and alias, in the strongest mode that any statement of the body needs. A
 * program that reads a row and later updates it therefore locks it exclusively from the start, and
 * two calls cannot deadlock over the upgrade.
 */
public final class ProgramTables {
  private final List<LockClause.Item> references = new ArrayList<>();
  private final List<LockClause.Item> written = new ArrayList<>();

  /** Adds an item of FROM, with its alias if it has one. */
  public void addReference(SqlNode item) {
    storedTables(item).forEach(references::add);
  }

  /** Adds the tables that a statement changes. Every table of an UPDATE's join counts. */
  public void addTargets(Statement statement) {
    if (!(statement instanceof Statement.Dml dml)) {
      return;
    }
    Stream<LockClause.Item> targets =
        switch (dml.node()) {
          case MySqlInsert insert ->
              storedTables(new TableReference((SqlIdentifier) insert.getTargetTable()));
          case MySqlUpdate update -> storedTables(update.getTargetTable());
          case MySqlDelete delete ->
              storedTables(delete.getTargetTable()).filter(item -> deletesFrom(delete, item));
          default -> throw new IllegalArgumentException("not DML: " + dml.node().getKind());
        };
    targets.forEach(written::add);
  }

  /** Marks the references, after the whole body has been parsed. */
  public void assignLocks() {
    Map<List<String>, LockMode> strongest = new HashMap<>();
    for (LockClause.Item item : references) {
      ReadMode clause = item.table().modifiers().lock();
      if (clause != null && strongest.get(key(item)) != LockMode.EXCLUSIVE) {
        strongest.put(key(item), clause.lock());
      }
    }
    written.forEach(item -> strongest.put(key(item), LockMode.EXCLUSIVE));
    references.forEach(item -> mark(item, strongest.getOrDefault(key(item), LockMode.NONE)));
  }

  /** Passes the mark of a view's name on to the tables of its query. */
  public static void inherit(TableModifiers view, SqlNode query) {
    if (query instanceof SqlSelect select) {
      storedTables(select.getFrom()).forEach(item -> mark(item, view.programLock()));
    }
  }

  private static void mark(LockClause.Item item, LockMode mode) {
    item.table().modifiers(item.table().modifiers().withProgramLock(mode));
  }

  /** The database is left out, because a name may be qualified in one statement only. */
  private static List<String> key(LockClause.Item item) {
    return List.of(item.table().names.getLast(), item.alias());
  }

  private static boolean deletesFrom(MySqlDelete delete, LockClause.Item item) {
    return delete.targets() == null
        || delete.targets().stream().anyMatch(name -> item.isNamed((SqlIdentifier) name));
  }

  private static Stream<LockClause.Item> storedTables(SqlNode from) {
    return LockClause.items(from).filter(item -> item.table() != null);
  }
}
