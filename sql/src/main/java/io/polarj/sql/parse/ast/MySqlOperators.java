package io.polarj.sql.parse.ast;

import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlHint;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlPrefixOperator;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Parse-tree operators that Calcite lacks. The binder identifies them by name. */
public final class MySqlOperators {
  /** An arbitrary value: the grammar determines precedence. */
  private static final int PRECEDENCE = 40;

  public static final SqlBinaryOperator XOR = binary("XOR");
  public static final SqlBinaryOperator REGEXP = binary("REGEXP");
  public static final SqlBinaryOperator NOT_REGEXP = binary("NOT REGEXP");
  public static final SqlBinaryOperator BIT_OR = binary("|");
  public static final SqlBinaryOperator BIT_AND = binary("&");
  public static final SqlBinaryOperator LEFT_SHIFT = binary("<<");
  public static final SqlBinaryOperator RIGHT_SHIFT = binary(">>");
  public static final SqlBinaryOperator DIV = binary("DIV");
  public static final SqlBinaryOperator BIT_XOR = binary("^");
  public static final SqlPrefixOperator BIT_NOT = prefix("~");
  public static final SqlPrefixOperator BINARY = prefix("BINARY");
  public static final SqlBinaryOperator COLLATE = binary("COLLATE");

  /** {@code ||} when sql_mode makes it a concatenation. */
  public static final SqlBinaryOperator PIPES_CONCAT = binary("||");

  public static final SqlBinaryOperator JSON_ARROW = binary("->");
  public static final SqlBinaryOperator JSON_UNQUOTE_ARROW = binary("->>");

  /** The operand of a simple CASE and the value of one WHEN. Unlike {@code =}, it knows no JSON. */
  public static final SqlBinaryOperator CASE_MATCH = binary("WHEN");

  /** Operands: the value and the unit. */
  public static final SqlOperator INTERVAL = special("INTERVAL");

  /** VALUES(column) in ON DUPLICATE KEY UPDATE. */
  public static final SqlOperator INSERTED_VALUE = special("VALUES");

  /** DEFAULT(column). */
  public static final SqlOperator DEFAULT_OF = special("DEFAULT");

  /** Operand: the variable name. */
  public static final SqlOperator USER_VARIABLE = special("@");

  /** Operands: the variable name and the assigned value. */
  public static final SqlOperator ASSIGN_VARIABLE = special("@:=");

  /** Operand: the variable name, optionally prefixed with its scope and a dot. */
  public static final SqlOperator SYSTEM_VARIABLE = special("@@");

  public static final String BUFFER_RESULT = "SQL_BUFFER_RESULT";

  private static final String CALC_FOUND_ROWS = "SQL_CALC_FOUND_ROWS";

  private MySqlOperators() {}

  private static SqlBinaryOperator binary(String name) {
    return new SqlBinaryOperator(name, SqlKind.OTHER, PRECEDENCE, true, null, null, null);
  }

  private static SqlPrefixOperator prefix(String name) {
    return new SqlPrefixOperator(name, SqlKind.OTHER, PRECEDENCE, null, null, null);
  }

  private static SqlOperator special(String name) {
    return new SqlSpecialOperator(name, SqlKind.OTHER);
  }

  /** The SQL_CALC_FOUND_ROWS hint, which makes FOUND_ROWS() ignore the LIMIT. */
  public static SqlHint calcFoundRows(SqlParserPos pos) {
    return hint(CALC_FOUND_ROWS, pos);
  }

  /** The hint of a SELECT whose rows are all computed before the first is used. */
  public static SqlHint bufferResult(SqlParserPos pos) {
    return hint(BUFFER_RESULT, pos);
  }

  private static SqlHint hint(String name, SqlParserPos pos) {
    return new SqlHint(
        pos, new SqlIdentifier(name, pos), SqlNodeList.EMPTY, SqlHint.HintOptionFormat.EMPTY);
  }

  public static boolean isBufferResult(SqlNode hint) {
    return hint instanceof SqlHint h && h.getName().equals(BUFFER_RESULT);
  }

  public static boolean isCalcFoundRows(SqlNode hint) {
    return hint instanceof SqlHint h && h.getName().equals(CALC_FOUND_ROWS);
  }
}
