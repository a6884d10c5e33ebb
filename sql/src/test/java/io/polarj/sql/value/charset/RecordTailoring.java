package io.polarj.sql.value.charset;

import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.schema.Collation;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records how a language's collation differs from its base, for {@link RecordCollations}. It finds
 * contractions by asking for the weights of letter pairs and of longer sequences around them, and
 * keeps each sequence whose weights the shorter ones do not explain. Single-use.
 */
final class RecordTailoring {
  private static final String LATIN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final int BATCH = 20_000;

  /** A collation that changes more characters than this has moved whole scripts. */
  private static final int MAX_TAILORED_LETTERS = 400;

  private final Connection mysql;
  private final Collation collation;

  /** The weights, by level, of the characters that were asked for and of all contractions. */
  private final Map<String, int[][]> weights = new HashMap<>();

  private final Map<Integer, int[][]> tailored = new TreeMap<>();
  private final Map<String, int[][]> contractions = new TreeMap<>();
  private final Runs upper = new Runs();
  private final Runs lower = new Runs();

  RecordTailoring(Connection mysql, Collation collation) {
    this.mysql = mysql;
    this.collation = collation;
  }

  String record() throws SQLException {
    findTailoredCharacters();
    findContractions();
    StringBuilder text = new StringBuilder();
    for (int level = 0; level < levelCount(); level++) {
      Runs characters = new Runs();
      for (Map.Entry<Integer, int[][]> entry : tailored.entrySet()) {
        int[][] base =
            levels(
                CollationTable.of(collation.tailoringOf())
                    .weightString(Character.toString(entry.getKey())));
        if (!Arrays.equals(level(base, level), level(entry.getValue(), level))) {
          characters.add(entry.getKey(), level(entry.getValue(), level));
        }
      }
      List<int[]> lines = new ArrayList<>();
      for (Map.Entry<String, int[][]> entry : contractions.entrySet()) {
        lines.add(
            Stream.of(
                    IntStream.of(entry.getKey().length()),
                    entry.getKey().chars(),
                    IntStream.of(level(entry.getValue(), level)))
                .flatMapToInt(part -> part)
                .toArray());
      }
      text.append(characters.section("tailored " + (level + 1)))
          .append(Runs.section("contractions " + (level + 1), lines));
    }
    return text + upper.section("upper") + lower.section("lower");
  }

  /** Only Chinese and Japanese change characters beyond the first two planes. */
  private int planes() {
    return isLanguage("zh") || isLanguage("ja") ? 17 : collation.padSpace() ? 1 : 2;
  }

  private int levelCount() {
    return collation.sqlName().endsWith("_ks") ? 4 : collation.sqlName().endsWith("_as_cs") ? 3 : 1;
  }

  private boolean isLanguage(String code) {
    return collation.sqlName().contains("_" + code + "_");
  }

  private void findTailoredCharacters() throws SQLException {
    // Weightless NULs make room for expansions. An empty last level is no difference.
    String query =
        """
        SELECT n, WEIGHT_STRING(CONCAT(c, '\\0\\0\\0\\0')),
          ORD(CONVERT(UPPER(c) USING utf32)), ORD(CONVERT(LOWER(c) USING utf32))
        FROM %s
        WHERE TRIM(TRAILING 0x0000 FROM WEIGHT_STRING(CONCAT(c, '\\0\\0\\0\\0')))
            <> TRIM(TRAILING 0x0000 FROM WEIGHT_STRING(CONCAT(c COLLATE %2$s, '\\0\\0\\0\\0')))
          OR n < 512
        ORDER BY n
        """
            .formatted(
                RecordCollations.characters(collation, planes()),
                collation.tailoringOf().sqlName());
    CollationTable base = CollationTable.of(collation.tailoringOf());
    try (Statement statement = mysql.createStatement()) {
      statement.setFetchSize(BATCH);
      ResultSet rows = statement.executeQuery(query);
      while (rows.next()) {
        int codePoint = rows.getInt(1);
        if (!Arrays.equals(rows.getBytes(2), base.weightString(Character.toString(codePoint)))) {
          tailored.put(codePoint, levels(rows.getBytes(2)));
        }
        if (rows.getInt(3) != base.toUpperCase(codePoint)) {
          upper.add(codePoint, rows.getInt(3));
        }
        if (rows.getInt(4) != base.toLowerCase(codePoint)) {
          lower.add(codePoint, rows.getInt(4));
        }
      }
    }
  }

  /** Latin letters, combining accents, and the characters that the language changes. */
  private List<String> candidates() {
    IntStream own =
        tailored.size() <= MAX_TAILORED_LETTERS
            ? tailored.keySet().stream().mapToInt(c -> c)
            : isLanguage("ja")
                ? IntStream.concat(
                    IntStream.rangeClosed(0x3041, 0x30ff), IntStream.rangeClosed(0xff66, 0xff9f))
                : isLanguage("zh") ? "重庆沈阳藏文".chars() : IntStream.empty();
    return Stream.of(
            LATIN.chars(),
            "žŽ\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u0309\u030a\u030b\u030c\u031b\u0323\u0326\u0327\u0328"
                .chars(),
            own)
        .flatMapToInt(part -> part)
        .filter(Character::isBmpCodePoint)
        .distinct()
        .mapToObj(Character::toString)
        .toList();
  }

  private void findContractions() throws SQLException {
    List<String> letters = candidates();
    weights.putAll(ask(letters));
    List<String> found =
        keepUnexplained(letters.stream().flatMap(a -> letters.stream().map(b -> a + b)).toList());
    // Only Latin letters form longer contractions, such as Hungarian ddzs.
    while (!found.isEmpty()) {
      found =
          keepUnexplained(
              found.stream()
                  .filter(text -> text.charAt(0) < 0x2000)
                  .flatMap(text ->
                      letters.stream().flatMap(letter -> Stream.of(letter + text, text + letter)))
                  .distinct()
                  .toList());
    }
  }

  private List<String> keepUnexplained(List<String> texts) throws SQLException {
    Map<String, int[][]> unexplained = ask(texts);
    // MySQL gives a zero weight to Lithuanian accents after a dot above. That is not reproduced.
    int levels = levelCount();
    unexplained.values().removeIf(answer -> answer.length > levels);
    unexplained
        .entrySet()
        .removeIf(entry -> Arrays.deepEquals(entry.getValue(), predicted(entry.getKey())));
    contractions.putAll(unexplained);
    weights.putAll(unexplained);
    return List.copyOf(unexplained.keySet());
  }

  /** The weights that follow from the known sequences, taking the longest one at each position. */
  private int[][] predicted(String text) {
    int end = text.length();
    while (!weights.containsKey(text.substring(0, end))) {
      end--;
    }
    int[][] head = weights.get(text.substring(0, end));
    if (end == text.length()) {
      return head;
    }
    int[][] rest = predicted(text.substring(end));
    return IntStream.range(0, Math.max(head.length, rest.length))
        .mapToObj(i ->
            IntStream.concat(IntStream.of(level(head, i)), IntStream.of(level(rest, i))).toArray())
        .toArray(int[][]::new);
  }

  private Map<String, int[][]> ask(List<String> texts) throws SQLException {
    String query =
        """
        SELECT i, WEIGHT_STRING(CONCAT(s, '\\0\\0\\0\\0') COLLATE %s) FROM JSON_TABLE(?, '$[*]'
          COLUMNS (i FOR ORDINALITY, s VARCHAR(8) CHARACTER SET utf8mb4 PATH '$')) texts
        """
            .formatted(collation.sqlName());
    Map<String, int[][]> answers = new HashMap<>();
    try (PreparedStatement statement = mysql.prepareStatement(query)) {
      for (int from = 0; from < texts.size(); from += BATCH) {
        List<String> batch = texts.subList(from, Math.min(texts.size(), from + BATCH));
        statement.setString(1, batch.stream().collect(Collectors.joining("\",\"", "[\"", "\"]")));
        ResultSet rows = statement.executeQuery();
        while (rows.next()) {
          answers.put(batch.get(rows.getInt(1) - 1), levels(rows.getBytes(2)));
        }
      }
    }
    return answers;
  }

  /** Splits a weight string at the zero weights that separate its levels. */
  private static int[][] levels(byte[] weightString) {
    return Arrays.stream(ByteBuffer.wrap(weightString).asCharBuffer().toString().split("\0", -1))
        .map(level -> level.chars().toArray())
        .toArray(int[][]::new);
  }

  private static int[] level(int[][] levels, int level) {
    return level < levels.length ? levels[level] : new int[0];
  }
}
