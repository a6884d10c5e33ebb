package io.polarj.sql.lex;

import java.util.List;

/** Lets migration and replication take the definitions of a source that encrypts its tables. */
public final class EncryptionOption {
  private EncryptionOption() {}

  /** Turns ENCRYPTION='Y' into 'N' in the DDL of a table or database. */
  public static String turnOff(String sql, LexerOptions options) {
    List<Token> tokens = Lexer.tokens(sql, options);
    StringBuilder text = new StringBuilder(sql);
    for (int i = tokens.size() - 1, depth = 0; i > 1; i--) {
      Token token = tokens.get(i);
      depth += token.isOperator(")") ? 1 : token.isOperator("(") ? -1 : 0;
      if (depth == 0
          && token.value() instanceof String value
          && value.equalsIgnoreCase("Y")
          && tokens.get(tokens.get(i - 1).isOperator("=") ? i - 2 : i - 1).is("ENCRYPTION")) {
        text.replace(token.start(), token.end(), "'N'");
      }
    }
    return text.toString();
  }
}
