package io.polarj.sql.parse;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.Deprecation;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.value.type.DeprecatedCharsets;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.WrittenType;
import org.jspecify.annotations.NullMarked;

/** Reports the deprecated parts of a data type, in MySQL's order. Single-use. */
@NullMarked
final class DeprecatedTypes {
  private final TokenWindow tokens;
  private final Deprecation.Sink warn;

  /** The number of tokens that have been read. */
  private int length;

  private DeprecatedTypes(TokenWindow tokens, Deprecation.Sink warn) {
    this.tokens = tokens;
    this.warn = warn;
  }

  /** Returns the number of tokens of the type that begins at the position, or 0 if none does. */
  static int check(TokenWindow tokens, Deprecation.Sink warn) {
    boolean begins = WrittenType.exists(tokens.word(0)) || tokens.isAny(0, "NATIONAL");
    return begins && isPlaceOfType(tokens) ? new DeprecatedTypes(tokens, warn).read() : 0;
  }

  /** A type follows the name that it declares, or ends the arguments of a conversion. */
  private static boolean isPlaceOfType(TokenWindow tokens) {
    Token before = tokens.at(-1);
    if (before.is("AS") || before.isOperator(",")) {
      return tokens.enclosingCall().equals(before.is("AS") ? "CAST" : "CONVERT");
    }
    if (tokens.isAny(0, "SET", "CHARACTER") && !tokens.at(1).isOperator("(")) {
      return tokens.isAny(0, "CHARACTER") && before.isName() && !tokens.isAny(1, "SET");
    }
    return before.isName()
        && !tokens.isAny(-1, "DO", "CHARSET", "NAMES")
        && !tokens.isAny(1, "LOG", "LOGS")
        && !(tokens.isAny(0, "CHAR") && tokens.isAny(1, "SET"));
  }

  private int read() {
    String name = "";
    String words = tokens.word(0);
    for (int count = 1; count <= WrittenType.MAX_WORDS; count++) {
      if (WrittenType.exists(words)) {
        name = words;
        length = count;
      }
      words += " " + tokens.word(count);
    }
    if (name.isEmpty()) {
      return 0;
    }
    int sizesAt = length;
    if (tokens.at(length).isOperator("(")) {
      do {
        length += 2;
      } while (tokens.at(length).isOperator(","));
      if (!tokens.at(length++).isOperator(")") || tokens.at(sizesAt + 1).kind() == TokenKind.WORD) {
        return 0; // A call, such as DATE(a + 1).
      }
    }
    TypeKind kind = WrittenType.kind(name);
    if (MySqlTypes.isText(kind)) {
      readCharacterSet();
      if (WrittenType.isNational(name)) {
        warn.accept(Deprecation.NATIONAL);
      }
    } else {
      readNumber(kind, (length - sizesAt) / 2, tokens.at(sizesAt + 1).text());
    }
    return length;
  }

  private void readNumber(TypeKind kind, int sizes, String firstSize) {
    boolean unsigned = false;
    for (; tokens.isAny(length, "UNSIGNED", "SIGNED", "ZEROFILL"); length++) {
      unsigned |= tokens.isAny(length, "UNSIGNED");
      if (tokens.isAny(length, "ZEROFILL")) {
        warn.accept(Deprecation.ZEROFILL);
      }
    }
    switch (kind) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> {
        if (sizes > 0) {
          warn.accept(Deprecation.WITHOUT_REPLACEMENT, "Integer display width");
        }
      }
      case FLOAT, DOUBLE, DECIMAL -> {
        if (sizes == 2 && kind != TypeKind.DECIMAL) {
          warn.accept(
              Deprecation.WITHOUT_REPLACEMENT,
              "Specifying number of digits for floating point data types");
        }
        if (unsigned) {
          warn.accept(Deprecation.UNSIGNED, "decimal and floating point data types");
        }
      }
      case YEAR -> {
        if (sizes > 0 && firstSize.equals("4")) {
          warn.accept(Deprecation.REPLACED, "YEAR(4)", "YEAR");
        }
        if (unsigned) {
          warn.accept(Deprecation.UNSIGNED, "the YEAR data type");
        }
      }
      default -> {}
    }
  }

  private void readCharacterSet() {
    boolean binaryFirst = accept("BINARY");
    if (tokens.isAny(length, "ASCII", "UNICODE")) {
      if (binaryFirst) {
        binaryAttribute();
      }
      warn.accept(Deprecation.REPLACED, tokens.word(length++), "CHARACTER SET charset_name");
      binaryFirst = false;
    } else if (accept("CHARSET") || accept("CHARACTER", "SET") || accept("CHAR", "SET")) {
      DeprecatedCharsets.checkCharset(DeprecatedSyntax.name(tokens.at(length++)), warn);
    }
    if (binaryFirst || accept("BINARY")) {
      binaryAttribute();
    }
  }

  private void binaryAttribute() {
    warn.accept(
        Deprecation.REPLACED,
        "BINARY as attribute of a type",
        "a CHARACTER SET clause with _bin collation");
  }

  private boolean accept(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!tokens.isAny(length + i, words[i])) {
        return false;
      }
    }
    length += words.length;
    return true;
  }
}
