package io.polarj.sql.parse;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.parse.ast.Instruction;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.parse.ast.ProgramTables;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.VariableResolver;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlNode;

/** The names that are visible at the parser's position in a stored program. Used for one parse. */
final class ProgramScope implements VariableResolver {
  private static final AtomicLong PLAN_KEYS = new AtomicLong();

  /** The declarations of one block. */
  private record Level(
      Map<String, ProgramVariable> variables,
      Map<String, Instruction.Condition> conditions,
      Map<String, Instruction.Open> cursors) {}

  private final Deque<Level> levels = new ArrayDeque<>();
  private final Map<String, Program.RowField> rowFields = byName();
  private final ProgramTables tables = new ProgramTables();
  private final List<Statement> parsed = new ArrayList<>();
  private final Trigger.Point point;
  private final List<ColumnDef> columns;
  private int slots;

  /**
   * {@code point} is null outside triggers. {@code columns} is null while a trigger's table is not
   * known.
   */
  ProgramScope(Trigger.Point point, List<ColumnDef> columns) {
    this.point = point;
    this.columns = columns;
    enter();
  }

  private static <T> Map<String, T> byName() {
    return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  }

  /**
   * The same text can refer to different variables, so each statement gets a key that no client
   * statement has.
   */
  static String uniquePlanKey() {
    return "stored statement " + PLAN_KEYS.incrementAndGet();
  }

  void enter() {
    levels.push(new Level(byName(), byName(), byName()));
  }

  void leave() {
    levels.pop();
  }

  ProgramTables tables() {
    return tables;
  }

  @Override
  public void tableParsed(SqlNode item) {
    tables.addReference(item);
  }

  @Override
  public void statementParsed(Statement statement) {
    parsed.add(statement);
  }

  List<Statement> parsed() {
    return parsed;
  }

  int slots() {
    return slots;
  }

  List<Program.RowField> rowFields() {
    return List.copyOf(rowFields.values());
  }

  ProgramVariable allocate(String name, ColumnType type) {
    return new ProgramVariable(slots++, ColumnDef.of(name, type, true));
  }

  ProgramVariable declareVariable(String name, ColumnType type) {
    return declare(
        Level::variables,
        name,
        allocate(name, type),
        levels.size() == 1 ? SqlError.SP_DUP_PARAM : SqlError.SP_DUP_VAR);
  }

  void declareCondition(String name, Instruction.Condition condition) {
    declare(Level::conditions, name, condition, SqlError.SP_DUP_COND);
  }

  void declareCursor(String name, Instruction.Open cursor) {
    declare(Level::cursors, name, cursor, SqlError.SP_DUP_CURS);
  }

  private <T> T declare(
      Function<Level, Map<String, T>> namespace, String name, T value, SqlError duplicate) {
    if (namespace.apply(levels.element()).putIfAbsent(name, value) != null) {
      throw duplicate.with(name);
    }
    return value;
  }

  private <T> Optional<T> find(Function<Level, Map<String, T>> namespace, String name) {
    return levels.stream()
        .map(level -> namespace.apply(level).get(name))
        .filter(Objects::nonNull)
        .findFirst();
  }

  Instruction.Condition condition(String name) {
    return find(Level::conditions, name).orElseThrow(() -> SqlError.SP_COND_MISMATCH.with(name));
  }

  Instruction.Open cursor(String name) {
    return find(Level::cursors, name).orElseThrow(() -> SqlError.SP_CURSOR_MISMATCH.with(name));
  }

  @Override
  public ProgramVariable variable(List<String> name) {
    if (name.size() == 1) {
      return find(Level::variables, name.getFirst()).orElse(null);
    }
    return isField(name, "NEW") || isField(name, "OLD") ? rowField(name, true) : null;
  }

  boolean isReadOnly(List<String> name) {
    return isField(name, "OLD") || (isField(name, "NEW") && !point.canChangeRow());
  }

  /** The variable on the left of an assignment, or null. */
  ProgramVariable assigned(List<String> name) {
    if (isField(name, "OLD")) {
      throw SqlError.TRG_CANT_CHANGE_ROW.with("OLD", "");
    }
    ProgramVariable variable = isField(name, "NEW") ? rowField(name, false) : variable(name);
    if (isReadOnly(name)) {
      throw SqlError.TRG_CANT_CHANGE_ROW.with("NEW", "after ");
    }
    return variable;
  }

  private boolean isField(List<String> name, String row) {
    return point != null
        && name.size() == 2
        && !name.getLast().isEmpty()
        && name.getFirst().equalsIgnoreCase(row);
  }

  private ProgramVariable rowField(List<String> name, boolean read) {
    boolean ofNewRow = isField(name, "NEW");
    String row = ofNewRow ? "NEW" : "OLD";
    if (!(ofNewRow ? point.hasNewRow() : point.hasOldRow())) {
      throw SqlError.TRG_NO_SUCH_ROW.with(row, "on " + point.event());
    }
    if (columns == null) {
      return allocate(name.getLast(), MySqlTypes.BIGINT);
    }
    int index =
        IntStream.range(0, columns.size())
            .filter(i -> columns.get(i).name().equalsIgnoreCase(name.getLast()))
            .findFirst()
            .orElseThrow(() -> SqlError.BAD_FIELD.with(name.getLast(), row));
    Program.RowField known = rowFields.get(row + index);
    ProgramVariable variable =
        known != null
            ? known.variable()
            : allocate(columns.get(index).name(), columns.get(index).type());
    rowFields.put(
        row + index,
        new Program.RowField(ofNewRow, index, variable, read || (known != null && known.read())));
    return variable;
  }
}
