package io.polarj.server.migrate;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides whether two servers' spellings denote the same expression or query. Where the tokens
 * differ, the source parses both texts and prints them in its own way.
 */
record Expressions(Client source) {
  private static final Pattern ALIAS = Pattern.compile(" AS " + SqlText.NAME);
  private static final Pattern INTRODUCER = Pattern.compile("_(utf8(mb[34])?|latin1|ascii)");

  /** The tokens, without differences of case, quoting, spacing and enclosing parentheses. */
  static String normalized(String sql) {
    return SqlText.tokens(unwrapped(sql)).stream()
        .filter(token -> !token.isBlank() && !INTRODUCER.matcher(token).matches())
        .map(token ->
            token.length() > 1 && token.startsWith("'")
                ? Client.quote(SqlText.unquote(token))
                : token.replace("`", "").toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(" "));
  }

  static String unwrapped(String sql) {
    return sql.startsWith("(") && sql.endsWith(")") && SqlText.split(sql, ")").size() == 2
        ? unwrapped(SqlText.inside(sql))
        : sql;
  }

  /** The expressions may read the columns of the table. */
  boolean same(String first, String second, String table) {
    return normalized(first).equals(normalized(second))
        || sameQuery(
            "SELECT " + first + " AS e FROM " + table, "SELECT " + second + " AS e FROM " + table);
  }

  boolean sameQuery(String first, String second) {
    if (normalized(first).equals(normalized(second))) {
      return true;
    }
    Optional<String> printed = reprinted(first);
    return printed.isPresent()
        && printed.equals(reprinted(second))
        && supplementary(first).equals(supplementary(second));
  }

  /** The characters that the source's notes cannot show. */
  private static List<Integer> supplementary(String sql) {
    return sql.codePoints().filter(Character::isSupplementaryCodePoint).boxed().toList();
  }

  /** EXPLAIN can call stored functions, which must not change the source. */
  private Optional<String> reprinted(String query) {
    source.execute("SET sql_notes = 1");
    source.refusal("SET max_error_count = 1024"); // the default; MySQL needs a privilege for it
    source.execute("START TRANSACTION READ ONLY");
    try {
      if (source
          .refusal(
              (source.isMariadb() ? "EXPLAIN EXTENDED " : "EXPLAIN FORMAT=TRADITIONAL ") + query)
          .isPresent()) {
        return Optional.empty();
      }
      return source.query("SHOW WARNINGS").stream()
          .filter(row -> row.get("Code").equals("1003"))
          .map(row -> normalized(ALIAS.matcher(row.get("Message")).replaceAll("")))
          .findFirst();
    } finally {
      source.execute("ROLLBACK");
    }
  }
}
