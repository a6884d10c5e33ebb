package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.parse.ast.MySqlOperators;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.WindowCall;
import io.polarj.sql.value.type.Collations;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.util.SqlBasicVisitor;

/**
 * The part of validation that needs no tables. MySQL does it while parsing, so it refuses a stored
 * program with such a mistake, which PolarJ reports when the statement runs.
 */
public final class SyntaxCheck extends SqlBasicVisitor<Void> {
  private SyntaxCheck() {}

  /** Throws the error for the statement's first mistake. */
  public static void run(Statement statement) {
    switch (statement) {
      case Statement.Query query -> checkQuery(query.node());
      case Statement.Dml dml -> dml.node().accept(new SyntaxCheck());
      case Statement.Explain explain -> {
        explain.requireAssignableFormat();
        run(explain.statement());
      }
      case Statement.CreateTable create -> checkTable(create);
      case Statement.AlterTable alter -> checkConversions(alter);
      default -> {}
    }
  }

  private static void checkTable(Statement.CreateTable create) {
    Collations.of(create.options(), Collation.DEFAULT);
    if (create.indexes().stream()
        .anyMatch(index -> index.primary() && !index.options().visible())) {
      throw SqlError.PK_INDEX_CANT_BE_INVISIBLE.with();
    }
    if (create.rows() != null) {
      checkQuery(create.rows().query());
    }
  }

  private static void checkConversions(Statement.AlterTable alter) {
    if (alter.actions().stream()
            .filter(Statement.AlterAction.Convert.class::isInstance)
            .distinct()
            .count()
        > 1) {
      throw SqlError.PARSE.with("conflicting CONVERT TO clauses");
    }
  }

  private static void checkQuery(SqlNode query) {
    Rewriter.requireQuery(query.accept(new Rewriter((table, _) -> table, () -> {})))
        .accept(new SyntaxCheck());
  }

  @Override
  public Void visit(SqlCall call) {
    String function = Expressions.function(call);
    if (WindowCall.is(call)) {
      WindowCall window = WindowCall.of(call);
      if (window.function() != null) {
        WindowValidation.checkArguments(window.function(), window.arguments());
      }
    } else if (function != null
        && !isQualified(call)
        && !VectorFunctions.NAMES.contains(function)
        && (FunctionTable.INSTANCE.has(function)
            || Expressions.WINDOW_FUNCTIONS.contains(function))) {
      FunctionTable.INSTANCE.resolved(call);
    } else if (call.getOperator().equals(MySqlOperators.COLLATE)) {
      Collations.byName(Expressions.text(call.operand(1)));
    } else if (call instanceof OrderedRows rows) {
      rows.getOrderList().forEach(SyntaxCheck::requireUnqualified);
    } else if (call instanceof SqlJoin) {
      requireDistinctNames(call, new HashSet<>());
    }
    for (SqlNode operand : call.getOperandList()) {
      if (operand != null) {
        operand.accept(this);
      }
    }
    return null;
  }

  @Override
  public Void visit(SqlNodeList list) {
    list.stream().filter(Objects::nonNull).forEach(item -> item.accept(this));
    return null;
  }

  private static void requireUnqualified(SqlNode key) {
    if (key instanceof SqlIdentifier name && !name.isSimple()) {
      throw SqlError.TABLENAME_NOT_ALLOWED_HERE.with(name.names.getFirst());
    }
    Expressions.children(key).forEach(SyntaxCheck::requireUnqualified);
  }

  private static boolean isQualified(SqlCall call) {
    return !call.getOperator().getNameAsId().isSimple();
  }

  private static void requireDistinctNames(SqlNode from, Set<List<String>> seen) {
    if (from instanceof SqlJoin join) {
      requireDistinctNames(join.getLeft(), seen);
      requireDistinctNames(join.getRight(), seen);
    } else if (from.getKind() == SqlKind.AS) {
      requireDistinctNames(((SqlCall) from).operand(1), seen);
    } else if (from instanceof SqlIdentifier name && !seen.add(name.names)) {
      throw SqlError.NONUNIQ_TABLE.with(name.names.getLast());
    }
  }
}
