package io.polarj.server.migrate;

import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Collations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Takes apart the SQL that a server prints, in any of the three dialects. */
final class SqlText {
  static final String STRING = "'(?:[^'\\\\]++|\\\\.|'')*+'";
  static final String NAME = "`(?:[^`]++|``)*+`";

  private static final Pattern TOKEN =
      Pattern.compile(STRING + "|" + NAME + "|\\w++|.", Pattern.DOTALL);
  private static final Pattern INTRODUCED =
      Pattern.compile(
          "\\b_(\\w+)\\s*("
              + STRING
              + ")|"
              + STRING
              + "|"
              + NAME
              + "|\"[^\"]*\"|(?s:/\\*.*?\\*/)|(?:#|-- ).*");
  private static final Pattern ESCAPE = Pattern.compile("\\\\[^%_]|''");

  private SqlText() {}

  /** Strings, quoted names, words and single characters, which together are the text. */
  static List<String> tokens(String sql) {
    return TOKEN.matcher(sql).results().map(MatchResult::group).toList();
  }

  /** Splits at a character wherever it is outside of quotes and parentheses. */
  static List<String> split(String sql, String separator) {
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    int depth = 0;
    for (String token : tokens(sql)) {
      depth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
      if (depth == 0 && token.equals(separator)) {
        parts.add(part.toString());
        part.setLength(0);
      } else {
        part.append(token);
      }
    }
    parts.add(part.toString());
    return parts;
  }

  /** The text between the first opening parenthesis and the last closing one. */
  static String inside(String sql) {
    return sql.substring(sql.indexOf('(') + 1, sql.lastIndexOf(')'));
  }

  /** The value of a string or of a quoted name. */
  static String unquote(String token) {
    String body = token.substring(1, token.length() - 1);
    return token.startsWith("`")
        ? body.replace("``", "`")
        : ESCAPE
            .matcher(body)
            .replaceAll(escape ->
                switch (escape.group().charAt(1)) {
                  case '0' -> "\0";
                  case 'b' -> "\b";
                  case 'n' -> "\n";
                  case 'r' -> "\r";
                  case 't' -> "\t";
                  case 'Z' -> "\032";
                  default -> Matcher.quoteReplacement(escape.group().substring(1));
                });
  }

  /** Decodes UTF-8. A string with other bytes becomes a hexadecimal literal. */
  static String decode(byte[] sql) {
    String bytes =
        tokens(new String(sql, StandardCharsets.ISO_8859_1)).stream()
            .map(token ->
                token.startsWith("'") && !Utf8.isWellFormed(bytes(token))
                    ? " 0x" + HexFormat.of().formatHex(bytes(unquote(token)))
                    : token)
            .collect(Collectors.joining());
    return new String(bytes(bytes), StandardCharsets.UTF_8);
  }

  /**
   * A string after an introducer denotes the bytes that its client sent, so it cannot be recoded.
   */
  static String withIntroducedBytes(String sql, CharacterSet client) {
    return INTRODUCED
        .matcher(sql)
        .replaceAll(literal ->
            Matcher.quoteReplacement(
                literal.group(1) == null
                        || Collations.findCharacterSet(literal.group(1)) == null
                        || CharMatcher.ascii().matchesAllOf(literal.group(2))
                    ? literal.group()
                    : "_"
                        + literal.group(1)
                        + " x'"
                        + HexFormat.of()
                            .formatHex(TextCodec.of(client).encode(unquote(literal.group(2))))
                        + "'"));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
