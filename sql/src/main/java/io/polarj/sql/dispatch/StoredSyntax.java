package io.polarj.sql.dispatch;

import io.polarj.engine.api.Engine;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.lex.Token;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The syntax that earlier releases cannot parse. See {@link StoredDefinitions}. */
@NullMarked
final class StoredSyntax {
  /** The patterns match tokens in upper case, with a space before and after each. */
  private static final Map<String, Pattern> SINCE_0_5 =
      Map.of(
          "an XML function",
          Pattern.compile("(?<! \\.) (EXTRACTVALUE|UPDATEXML) \\("),
          "an ODBC escape of an expression",
          Pattern.compile(" \\{ (D|T|TS) [^']"),
          "the character set dec8",
          Pattern.compile(" (_DEC8|(SET|CHARSET|COLLATE|USING|NAMES)( =)? DEC8\\w*) "),
          "query expansion",
          Pattern.compile(" WITH QUERY EXPANSION "),
          "an account's comment or attribute",
          Pattern.compile(" (CREATE|ALTER) USER [^;]{0,1000} (COMMENT|ATTRIBUTE) '"),
          "the table option PASSWORD or SECONDARY_ENGINE",
          Pattern.compile(
              " TABLE [^;]{0,10000}(?<! CHANGE| COLUMN) (PASSWORD|SECONDARY_ENGINE\\w*)( =)? "
                  + "('|NULL|RAPID) [^();]{0,1000}(;|$)"),
          "this spelling of a type",
          Pattern.compile(
              """
              \\ ( (\\w*TEXT|LONG|\\w*CHARACTER|VARCHAR|VARYING|\\))\\ BYTE
                | (?<!\\(\\ )SQL_TSI_YEAR | FLOAT8\\ PRECISION
                | NCHAR\\ VARCHAR | (NCHAR|NATIONAL|LONG)\\ VARCHARACTER | LONG\\ CHAR\\w*\\ VARYING
                | (AS|,)\\ CHAR\\w*(\\ \\(\\ \\d+\\ \\))?\\ (ASCII|UNICODE|BINARY\\ (ASCII|UNICODE|CHAR\\w*))
              )\\x20
              """,
              Pattern.COMMENTS));

  private static final Map<String, Pattern> SINCE_0_6 =
      Map.of(
          "a statement on histograms",
          Pattern.compile(" (UPDATE|DROP) HISTOGRAM ON "),
          "query attributes",
          Pattern.compile("(?<! \\.) MYSQL_QUERY_ATTRIBUTE_STRING \\(|INSTALL COMPONENT '"),
          "a certificate requirement or password expiry",
          Pattern.compile(
              " REQUIRE (X509|SUBJECT|ISSUER|CIPHER) | PASSWORD EXPIRE (?!DEFAULT|NEVER|ACCOUNT LOCK)"),
          "an ODBC escape such as {fn ...}",
          Pattern.compile(" \\{ (?!(D|T|TS) |OJ [^{}]*(JOIN|\\{) )"),
          "COUNT(ALL *), or an expression after ESCAPE",
          Pattern.compile(" COUNT \\( ALL \\* | LIKE [^;]{1,200} ESCAPE [A-Z_]"));

  private static final Map<String, Pattern> SINCE_0_7 =
      Map.of(
          "STATEMENT_DIGEST", Pattern.compile("(?<! \\.) STATEMENT_DIGEST \\("),
          "vectors",
              Pattern.compile(
                  """
                  (?<!\\ \\.|\\ KEY|\\ INDEX|\\ FUNCTION)\\ (
                      ((STRING_TO|TO|FROM)_VECTOR|VECTOR_(DIM|TO_STRING|DISTANCE)|VEC_(FROMTEXT|TOTEXT|DISTANCE\\w*))\\ \\(
                    | VECTOR\\ (\\(\\ \\d+\\ \\)|INDEX|KEY) | (RETURNS|DECLARE\\ \\S+)\\ VECTOR
                  )\\x20
                  """,
                  Pattern.COMMENTS),
          "GROUP BY ROLLUP (...)", Pattern.compile(" GROUP BY ROLLUP \\("),
          "EXPLAIN with INTO or FOR SCHEMA",
              Pattern.compile(
                  " (EXPLAIN|DESCRIBE|DESC) (FORMAT = \\S+ INTO|(\\S+ ){0,4}FOR (SCHEMA|DATABASE)) "));

  private StoredSyntax() {}

  static void requireFormat(List<Token> tokens, Engine engine) {
    String text =
        tokens.stream().map(StoredSyntax::spelling).collect(Collectors.joining(" ", " ", " "));
    require(FormatLevel.V0_5, SINCE_0_5, text, engine);
    require(FormatLevel.V0_6, SINCE_0_6, text, engine);
    require(FormatLevel.V0_7, SINCE_0_7, text, engine);
  }

  private static void require(
      FormatLevel level, Map<String, Pattern> features, String text, Engine engine) {
    features.forEach((feature, pattern) -> {
      if (pattern.matcher(text).find()) {
        engine.requireFormat(level, "A definition with " + feature);
      }
    });
  }

  private static String spelling(Token token) {
    if (token.introducer() == CharacterSet.DEC8) {
      return "_DEC8";
    }
    return switch (token.kind()) {
      case WORD -> token.upper();
      case OPERATOR, INTEGER -> token.text();
      case STRING -> quoted(String.valueOf(token.value()));
      default -> quoted(token.text());
    };
  }

  /** The name of a character set or collation may be quoted. */
  private static String quoted(String text) {
    return text.matches("(?i)dec8(_bin|_swedish_ci)?") ? "DEC8" : "'";
  }
}
