package io.polarj.verify.statements;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shorter variants of a generated statement. A variant need not be valid. */
final class Simplifications {
  /** Matches a statement in three groups, of which the second is a list. */
  private static final List<Pattern> LISTS =
      List.of(
          Pattern.compile("(ALTER TABLE \\w+ )(.*)()"),
          Pattern.compile("(CREATE (?:TEMPORARY )?TABLE \\w+ \\()(.*)(\\)[^)]*)"),
          Pattern.compile("((?:INSERT|REPLACE) .*? VALUES )(.*?)((?: AS new)? ON DUPLICATE .*|)"),
          Pattern.compile("(INSERT .* KEY UPDATE )(.*)()"),
          Pattern.compile("(UPDATE .*? SET )(.*?)( WHERE .*| ORDER BY .*|)"),
          Pattern.compile("((?:GRANT|REVOKE) )(.*?)( ON .*)"));

  private static final Pattern INSERT =
      Pattern.compile("((?:INSERT|REPLACE) [\\w ]+ )(\\([\\w, ]+\\)) VALUES (\\(.*?\\))( [AO].*|)");
  private static final Pattern OPTIONAL =
      Pattern.compile(
          " (IGNORE|NOT NULL|UNIQUE(?! KEY)|AUTO_INCREMENT|FIRST|AFTER \\w+|LIMIT \\d+"
              + "|DEFAULT ('[^']*'|[\\w.-]+)|ON (DELETE|UPDATE) (CASCADE|SET NULL|RESTRICT)"
              + "|ON DUPLICATE .*|WITH GRANT OPTION)");

  private Simplifications() {}

  static List<String> of(String sql) {
    List<String> variants = new ArrayList<>();
    for (Pattern list : LISTS) {
      Matcher match = list.matcher(sql);
      List<String> items = match.matches() ? split(match.group(2)) : List.of();
      for (int i = items.size() - 1; i >= 0 && items.size() > 1; i--) {
        variants.add(match.group(1) + without(items, i) + match.group(3));
      }
    }
    Matcher insert = INSERT.matcher(sql);
    if (insert.matches()) {
      addWithoutColumns(insert, variants);
    }
    for (MatchResult option : OPTIONAL.matcher(sql).results().toList()) {
      variants.add(sql.substring(0, option.start()) + sql.substring(option.end()));
    }
    return variants;
  }

  private static void addWithoutColumns(MatchResult insert, List<String> variants) {
    List<String> columns = tuple(insert.group(2));
    List<List<String>> rows = split(insert.group(3)).stream().map(Simplifications::tuple).toList();
    if (columns.size() == 1 || rows.stream().anyMatch(row -> row.size() != columns.size())) {
      return;
    }
    for (int i = columns.size() - 1; i >= 0; i--) {
      List<String> shorter = new ArrayList<>();
      for (List<String> row : rows) {
        shorter.add("(" + without(row, i) + ")");
      }
      variants.add(
          "%s(%s) VALUES %s%s"
              .formatted(
                  insert.group(1),
                  without(columns, i),
                  String.join(", ", shorter),
                  insert.group(4)));
    }
  }

  private static List<String> tuple(String parenthesized) {
    return split(parenthesized.substring(1, parenthesized.length() - 1));
  }

  private static String without(List<String> items, int index) {
    List<String> rest = new ArrayList<>(items);
    rest.remove(index);
    return String.join(", ", rest);
  }

  /** Splits at the commas outside of parentheses and strings. */
  private static List<String> split(String list) {
    List<String> items = new ArrayList<>();
    int start = 0;
    int depth = 0;
    boolean quoted = false;
    for (int i = 0; i < list.length(); i++) {
      char c = list.charAt(i);
      if (c == '\'') {
        quoted = !quoted;
      } else if (!quoted && (c == '(' || c == ')')) {
        depth += c == '(' ? 1 : -1;
      } else if (!quoted && depth == 0 && c == ',') {
        items.add(list.substring(start, i).strip());
        start = i + 1;
      }
    }
    items.add(list.substring(start).strip());
    return items;
  }
}
