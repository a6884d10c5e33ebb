package io.polarj.sql.parse.ast;

import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * A window function call, or a definition of the WINDOW clause. In a tree it is an ordinary call,
 * so that all tree walks reach its expressions.
 *
 * @param function the upper-case name; null in a definition
 * @param name the name in {@code OVER name} or in a definition, or null
 * @param base the window that this one refines, or null
 * @param frame null without a frame clause
 * @param offsets one for each bound of the frame that has an offset
 */
public record WindowCall(
    String function,
    List<SqlNode> arguments,
    String name,
    String base,
    List<SqlNode> partition,
    List<SqlNode> order,
    WindowFrame frame,
    List<SqlNode> offsets) {

  /** Carries the parts that are not expressions through copies of the tree. */
  private static final class Over extends SqlSpecialOperator {
    private final WindowCall written;

    Over(WindowCall written) {
      super(written.function + " OVER " + written.frame, SqlKind.OTHER);
      this.written = written;
    }
  }

  public static boolean is(SqlNode node) {
    return node instanceof SqlCall call && call.getOperator() instanceof Over;
  }

  public static WindowCall of(SqlNode node) {
    SqlCall call = (SqlCall) node;
    WindowCall written = ((Over) call.getOperator()).written;
    return new WindowCall(
        written.function,
        call.<SqlNodeList>operand(0),
        written.name,
        written.base,
        call.<SqlNodeList>operand(1),
        call.<SqlNodeList>operand(2),
        written.frame,
        call.<SqlNodeList>operand(3));
  }

  /** {@code OVER name}. */
  public static WindowCall reference(String name) {
    return new WindowCall(null, List.of(), name, null, List.of(), List.of(), null, List.of());
  }

  /** A call of a function over this window. */
  public WindowCall calling(String calledFunction, List<SqlNode> calledArguments) {
    return new WindowCall(
        calledFunction, calledArguments, name, base, partition, order, frame, offsets);
  }

  /** The window's name in error messages. */
  public String label() {
    return name == null ? "<unnamed window>" : name;
  }

  public SqlCall toNode() {
    SqlParserPos pos = SqlParserPos.ZERO;
    return new Over(this)
        .createCall(
            pos,
            Stream.of(arguments, partition, order, offsets)
                .map(list -> new SqlNodeList(list, pos))
                .toArray(SqlNode[]::new));
  }
}
