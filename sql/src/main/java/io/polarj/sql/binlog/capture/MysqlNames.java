package io.polarj.sql.binlog.capture;

import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import java.util.Set;
import java.util.regex.Pattern;

/** The identifiers that MySQL 8.4 restricts and PolarJ does not. */
public final class MysqlNames {
  private static final Pattern VALID = Pattern.compile("[\\x{1}-\\x{ffff}]{1,64}(?<! )");
  private static final Set<String> NEWLY_RESERVED =
      Set.of("MANUAL", "PARALLEL", "QUALIFY", "TABLESAMPLE");

  private MysqlNames() {}

  public static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }

  static boolean needsQuotes(Token token) {
    return token.kind() == TokenKind.WORD && NEWLY_RESERVED.contains(token.upper());
  }
}
