package io.polarj.sql.parse;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.ast.AssignedColumn;
import io.polarj.sql.ast.LoadData;
import io.polarj.sql.ast.MySqlInsert;
import io.polarj.sql.ast.Statement.InsertMode;
import io.polarj.sql.ast.TableReference;
import io.polarj.sql.charset.TextCodec;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.type.Collations;
import io.polarj.sql.variable.SqlMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Parses LOAD DATA after its first word. Single use. */
final class LoadDataParser {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private final TokenCursor tokens;
  private String fieldEnd = "\t";
  private String quote = "";
  private String escape;
  private String lineStart = "";
  private String lineEnd = "\n";

  LoadDataParser(TokenCursor tokens) {
    this.tokens = tokens;
    escape = tokens.options().modes().has(SqlMode.NO_BACKSLASH_ESCAPES) ? "" : "\\";
  }

  LoadData parse() {
    if (tokens.peek().is("XML") || tokens.peek().is("INDEX")) {
      throw SqlError.NOT_SUPPORTED_YET.with("LOAD " + tokens.peek().upper());
    }
    tokens.expect("DATA");
    if (!tokens.accept("LOW_PRIORITY")) {
      tokens.accept("CONCURRENT"); // As in InnoDB, neither affects row locks.
    }
    boolean local = tokens.accept("LOCAL");
    tokens.expect("INFILE");
    String file = TokenCursor.string(literal());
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
    CharacterSet charset =
        tokens.acceptAll("CHARACTER", "SET") || tokens.accept("CHARSET")
            ? Collations.ofCharset(tokens.nameOrString()).characterSet()
            : null;
    LoadData.Format format = format();
    long ignoredLines = tokens.accept("IGNORE") ? lineCount() : 0;
    List<LoadData.Field> fields = List.of();
    if (tokens.acceptSymbol("(") && !tokens.acceptSymbol(")")) {
      fields = tokens.list(this::field);
      tokens.expectSymbol(")");
    }
    return new LoadData(
        file, local, charset, format, ignoredLines, fields, insert(table, mode, fields));
  }

  private LoadData.Format format() {
    if (tokens.accept("FIELDS") || tokens.accept("COLUMNS")) {
      oneOrMore(this::fieldOption);
    }
    if (tokens.accept("LINES")) {
      oneOrMore(this::lineOption);
    }
    if (quote.length() > 1 || escape.length() > 1) {
      throw SqlError.WRONG_FIELD_TERMINATORS.with();
    }
    if (fieldEnd.isEmpty() && quote.isEmpty()) {
      throw SqlError.NOT_SUPPORTED_YET.with("LOAD DATA with fixed-width fields");
    }
    return new LoadData.Format(fieldEnd, quote, escape, lineStart, lineEnd);
  }

  private void oneOrMore(BooleanSupplier option) {
    int count = 0;
    while (option.getAsBoolean()) {
      count++;
    }
    if (count == 0) {
      throw tokens.syntaxError();
    }
  }

  private boolean fieldOption() {
    if (tokens.accept("TERMINATED")) {
      fieldEnd = delimiter();
    } else if (tokens.accept("ENCLOSED") || tokens.acceptAll("OPTIONALLY", "ENCLOSED")) {
      quote = delimiter();
    } else if (tokens.accept("ESCAPED")) {
      escape = delimiter();
    } else {
      return false;
    }
    return true;
  }

  private boolean lineOption() {
    if (tokens.accept("TERMINATED")) {
      lineEnd = delimiter();
    } else if (tokens.accept("STARTING")) {
      lineStart = delimiter();
    } else {
      return false;
    }
    return true;
  }

  private String delimiter() {
    tokens.expect("BY");
    Object value = literal().value();
    return new String(
        value instanceof byte[] bytes
            ? bytes
            : TextCodec.of(tokens.options().charsets().client()).encode((String) value),
        StandardCharsets.ISO_8859_1);
  }

  private Token literal() {
    if (tokens.peek().kind() != TokenKind.STRING && tokens.peek().kind() != TokenKind.BYTES) {
      throw tokens.syntaxError();
    }
    return tokens.next();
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
      values.add(MySqlParser.parseExpression(tokens.expressionText(), tokens.options()));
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
