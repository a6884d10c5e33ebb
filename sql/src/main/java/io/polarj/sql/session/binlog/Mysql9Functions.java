package io.polarj.sql.session.binlog;

import com.google.common.collect.Sets;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.parse.ColumnLists;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The functions in which MySQL 9 differs from MySQL 8.4, and so from PolarJ. */
@NullMarked
public final class Mysql9Functions {
  private static final Pattern ADDED = Pattern.compile("ETAG");

  /** DISTANCE is omitted, because it is more likely a stored function. */
  private static final Pattern OF_VECTORS =
      Pattern.compile(
          String.join(
              "|", Sets.difference(VectorFunctions.NAMES, Set.of(VectorFunctions.BY_NAME))));

  private static final Pattern REMOVED = Pattern.compile("MD5|SHA1?");
  private static final Pattern CHANGED =
      Pattern.compile(
          "ADDTIME|SUBTIME|TIMEDIFF|TIMESTAMP|TIME_FORMAT|EXTRACT|LOCATE|INSTR|POSITION|[LR]PAD|ST_ASGEOJSON");
  private static final Pattern CHANGED_FOR_TIME_OR_GEOMETRY =
      Pattern.compile("CAST|CONVERT|JSON_\\w+|IN|WEIGHT_STRING");

  /** After these words, a name with a parenthesis is no call of a function. */
  private static final Set<String> BEFORE_OBJECT_NAME =
      Set.of(".", "CALL", "EXISTS", "FUNCTION", "PROCEDURE", "VIEW", "KEY", "INDEX", "UNIQUE");

  private Mysql9Functions() {}

  /** The reason why PolarJ would create a stored program of MySQL 9, but not run it alike. */
  public static Optional<String> obstacleInProgram(List<Token> tokens) {
    return firstCall(tokens, ADDED).map(call -> "PolarJ lacks MySQL 9's function " + call);
  }

  /** The reason why calls would not reach a stored function of MySQL 9 with this name. */
  public static Optional<String> obstacleInName(String function) {
    return Optional.of(function.toUpperCase(Locale.ROOT))
        .filter(REMOVED.asMatchPredicate())
        .map(name -> "PolarJ's built-in " + name + "() would hide the stored function");
  }

  /** A call that MySQL 9.6 refuses in a table, and elsewhere without component_classic_hashing. */
  public static Optional<String> removed(List<Token> tokens) {
    return firstCall(tokens, REMOVED);
  }

  /** A call of a vector function, which MySQL 8.4 lacks. */
  public static Optional<String> ofVectors(List<Token> tokens) {
    return firstCall(tokens, OF_VECTORS);
  }

  /** A part of an expression over these columns that has other results for some arguments. */
  public static Optional<String> changed(List<Token> tokens, List<ColumnDef> columns) {
    if (tokens.stream().anyMatch(token -> token.isOperator("/"))) {
      return Optional.of("a division");
    }
    boolean readsTimeOrGeometry =
        columns.stream()
            .filter(
                column -> Set.of(TypeKind.TIME, TypeKind.GEOMETRY).contains(column.type().kind()))
            .anyMatch(column ->
                tokens.stream().map(Token::text).anyMatch(column.name()::equalsIgnoreCase));
    return firstCall(tokens, CHANGED)
        .or(() -> firstCall(tokens, CHANGED_FOR_TIME_OR_GEOMETRY).filter(_ -> readsTimeOrGeometry));
  }

  private static Optional<String> firstCall(List<Token> tokens, Pattern names) {
    return IntStream.range(0, tokens.size() - 1)
        .filter(i -> tokens.get(i + 1).isOperator("(") && !namesObject(tokens, i))
        .mapToObj(i -> tokens.get(i).text().toUpperCase(Locale.ROOT))
        .filter(names.asMatchPredicate())
        .map(name -> name + "()")
        .findFirst();
  }

  private static boolean namesObject(List<Token> tokens, int at) {
    return at > 0
        && (BEFORE_OBJECT_NAME.contains(tokens.get(at - 1).text().toUpperCase(Locale.ROOT))
            || ColumnLists.followsTable(
                i -> tokens.get(Math.clamp((long) at + i, 0, tokens.size() - 1))));
  }
}
