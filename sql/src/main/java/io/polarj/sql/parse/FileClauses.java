package io.polarj.sql.parse;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.program.OutputFile;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Collations;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** Parses the clauses that LOAD DATA and SELECT ... INTO OUTFILE share. Single-use. */
final class FileClauses {
  private final TokenCursor tokens;
  private String fieldEnd = "\t";
  private String quote = "";
  private String escape;
  private String lineStart = "";
  private String lineEnd = "\n";
  private boolean quotesOnlyStrings;

  FileClauses(TokenCursor tokens) {
    this.tokens = tokens;
    escape = tokens.options().modes().has(SqlMode.NO_BACKSLASH_ESCAPES) ? "" : "\\";
  }

  /** Reads OUTFILE or DUMPFILE with all that belongs to it. */
  OutputFile outputFile() {
    if (tokens.accept("DUMPFILE")) {
      return new OutputFile.Dump(fileName());
    }
    tokens.expect("OUTFILE");
    String name = fileName();
    CharacterSet charset = charset();
    LoadData.Format format = format();
    return new OutputFile.Text(
        name,
        charset,
        format.fieldEnd(),
        format.quote(),
        quotesOnlyStrings,
        format.escape(),
        format.lineStart(),
        format.lineEnd());
  }

  String fileName() {
    return TokenCursor.string(literal());
  }

  /** Null if there is no CHARACTER SET clause. */
  CharacterSet charset() {
    return tokens.acceptAll("CHARACTER", "SET") || tokens.accept("CHARSET")
        ? Collations.ofCharset(tokens.nameOrString()).characterSet()
        : null;
  }

  LoadData.Format format() {
    if (tokens.accept("FIELDS") || tokens.accept("COLUMNS")) {
      oneOrMore(this::fieldOption);
    }
    if (tokens.accept("LINES")) {
      oneOrMore(this::lineOption);
    }
    if (quote.length() > 1 || escape.length() > 1) {
      throw SqlError.WRONG_FIELD_TERMINATORS.with();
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
    } else if (tokens.acceptAll("OPTIONALLY", "ENCLOSED")) {
      quotesOnlyStrings = true;
      quote = delimiter();
    } else if (tokens.accept("ENCLOSED")) {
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
}
