package io.polarj.sql.parse;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.AssignedColumn;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.SqlOption;
import io.polarj.sql.parse.ast.Statement.InsertMode;
import io.polarj.sql.parse.ast.TableReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Parses LOAD DATA after its first word. Single use. */
final class LoadDataParser {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private final TokenCursor tokens;

  LoadDataParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  LoadData parse() {
    if (tokens.peek().is("XML") || tokens.peek().is("INDEX")) {
      throw SqlError.NOT_SUPPORTED_YET.with("LOAD " + tokens.peek().upper());
    }
    tokens.expect("DATA");
    tokens.acceptOption(SqlOption.PRIORITY, "LOW_PRIORITY", "CONCURRENT");
    boolean local = tokens.accept("LOCAL");
    tokens.expect("INFILE");
    FileClauses clauses = new FileClauses(tokens);
    String file = clauses.fileName();
    InsertMode mode =
        tokens.accept("REPLACE")
            ? InsertMode.REPLACE
            : tokens.accept("IGNORE") || local ? InsertMode.IGNORE : InsertMode.INSERT;
    tokens.expect("INTO");
    tokens.expect("TABLE");
    TableReference table = new TableReference(new SqlIdentifier(tokens.nameParts(), POS));
    if (tokens.accept("PARTITION")) {
      tokens.expectSymbol("(");
      table.partitions().addAll(tokens.list(tokens::name));
      tokens.expectSymbol(")");
    }
    CharacterSet charset = clauses.charset();
    LoadData.Format format = clauses.format();
    if (format.fieldEnd().isEmpty() && format.quote().isEmpty()) {
      throw SqlError.NOT_SUPPORTED_YET.with("LOAD DATA with fixed-width fields");
    }
    long ignoredLines = tokens.accept("IGNORE") ? lineCount() : 0;
    List<LoadData.Field> fields = List.of();
    if (tokens.acceptSymbol("(") && !tokens.acceptSymbol(")")) {
      fields = tokens.list(this::field);
      tokens.expectSymbol(")");
    }
    return new LoadData(
        file, local, charset, format, ignoredLines, fields, insert(table, mode, fields));
  }

  private long lineCount() {
    long count = tokens.number();
    if (!tokens.accept("ROWS")) {
      tokens.expect("LINES");
    }
    return count;
  }

  private LoadData.Field field() {
    boolean variable = tokens.peek().kind() == TokenKind.USER_VARIABLE;
    return new LoadData.Field(variable ? tokens.next().text() : tokens.name(), variable);
  }

  private SqlNode assignedValue() {
    String text = tokens.expressionText();
    return text.strip().equalsIgnoreCase("DEFAULT")
        ? SqlStdOperatorTable.DEFAULT.createCall(POS)
        : MySqlParser.parseExpression(text, tokens.options());
  }

  private MySqlInsert insert(TableReference table, InsertMode mode, List<LoadData.Field> fields) {
    List<String> names =
        new ArrayList<>(
            fields.stream().filter(field -> !field.variable()).map(LoadData.Field::name).toList());
    SqlNodeList assigned = new SqlNodeList(POS);
    SqlNodeList values = new SqlNodeList(POS);
    for (boolean more = tokens.accept("SET"); more; more = tokens.acceptSymbol(",")) {
      String name = tokens.name();
      if (!tokens.acceptSymbol(":=")) {
        tokens.expectSymbol("=");
      }
      if (!fields.isEmpty() && names.stream().noneMatch(name::equalsIgnoreCase)) {
        names.add(name);
      }
      assigned.add(new AssignedColumn(new SqlIdentifier(name, POS)));
      values.add(assignedValue());
    }
    SqlNode row =
        SqlStdOperatorTable.ROW.createCall(
            POS, Collections.nCopies(names.size(), SqlStdOperatorTable.DEFAULT.createCall(POS)));
    return new MySqlInsert(
        POS,
        mode,
        table,
        SqlStdOperatorTable.VALUES.createCall(POS, row),
        names.isEmpty()
            ? null
            : new SqlNodeList(
                names.stream().map(name -> new SqlIdentifier(name, POS)).toList(), POS),
        null,
        null,
        assigned,
        values);
  }
}
