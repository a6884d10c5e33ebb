package io.polarj.sql.value.charset;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Checks collations and character sets against a MySQL server without using WEIGHT_STRING. It sorts
 * all characters and some random strings by their sort keys, then asks MySQL's STRCMP about every
 * adjacent pair. It also compares the bytes of each character. Arguments: a JDBC URL and optionally
 * a regular expression for the names of the collations.
 */
public final class CompareCollations {
  private static final int RANDOM_STRINGS = 10_000;
  private static final int BATCH = 20_000;

  /** Padding, and the parts of expansions and contractions. */
  private static final String COMMON = " \taAscChHdzlLnjy";

  private final Connection mysql;
  private final Collation collation;
  private final TextCodec codec;
  private final List<String> differences = new ArrayList<>();

  private CompareCollations(Connection mysql, Collation collation) {
    this.mysql = mysql;
    this.collation = collation;
    this.codec = TextCodec.of(collation);
  }

  public static void main(String[] args) throws SQLException {
    boolean same = true;
    try (Connection mysql = DriverManager.getConnection(args[0])) {
      for (Collation collation : Collation.DECLARABLE) {
        if (collation != Collation.BINARY
            && (args.length < 2 || collation.sqlName().matches(args[1]))) {
          same &= new CompareCollations(mysql, collation).run();
        }
      }
    }
    System.exit(same ? 0 : 1);
  }

  private boolean run() throws SQLException {
    if (collation == collation.characterSet().binaryCollation()) {
      compareEncoding();
    }
    List<String> sorted =
        samples().stream()
            .map(text -> Map.entry(CollationOrder.sortKey(collation, text), text))
            .sorted(Map.Entry.comparingByKey(Arrays::compareUnsigned))
            .map(Map.Entry::getValue)
            .toList();
    for (int from = 0; from + 1 < sorted.size(); from += BATCH) {
      compareNeighbors(sorted.subList(from, Math.min(sorted.size(), from + BATCH + 1)));
    }
    System.out.printf(
        "%s: %d strings, %d differences %s%n",
        collation.sqlName(),
        sorted.size(),
        differences.size(),
        differences.stream().limit(5).toList());
    return differences.isEmpty();
  }

  private List<String> samples() {
    int[] characters =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .filter(codec::contains)
            // The base collation covers the characters that a language is unlikely to change.
            .filter(c -> collation.tailoringOf() == null || c < 0x3100 || c % 61 == 0)
            .toArray();
    List<String> samples =
        new ArrayList<>(IntStream.of(characters).mapToObj(Character::toString).toList());
    Random random = new Random(1);
    for (int i = 0; i < RANDOM_STRINGS; i++) {
      StringBuilder text = new StringBuilder();
      for (int length = random.nextInt(5); length > 0; length--) {
        int bound = Math.min(characters.length, 128 << random.nextInt(10));
        text.appendCodePoint(
            random.nextBoolean()
                ? COMMON.charAt(random.nextInt(COMMON.length()))
                : characters[random.nextInt(bound)]);
      }
      samples.add(text.toString());
    }
    return samples;
  }

  private void compareEncoding() throws SQLException {
    try (Statement statement = mysql.createStatement()) {
      statement.setFetchSize(BATCH);
      ResultSet rows =
          statement.executeQuery(
              "SELECT n, HEX(c), ORD(CONVERT(c USING utf32)) FROM "
                  + RecordCollations.characters(collation));
      while (rows.next()) {
        byte[] bytes = HexFormat.of().parseHex(rows.getString(2));
        if (!Arrays.equals(codec.encode(Character.toString(rows.getInt(1))), bytes)
            || !codec.decode(bytes).equals(Character.toString(rows.getInt(3)))) {
          differences.add("U+%04X is %s".formatted(rows.getInt(1), rows.getString(2)));
        }
      }
    }
  }

  private void compareNeighbors(List<String> sorted) throws SQLException {
    StringJoiner pairs = new StringJoiner(",", "[", "]");
    for (int i = 1; i < sorted.size(); i++) {
      String a = sorted.get(i - 1);
      String b = sorted.get(i);
      pairs.add(
          "[\""
              + hex(a)
              + "\",\""
              + hex(b)
              + "\","
              + Integer.signum(CollationOrder.compare(collation, a, b))
              + "]");
    }
    String query =
        """
        SELECT CONCAT(a, IF(expected = 0, ' = ', ' < '), b) FROM JSON_TABLE(?, '$[*]' COLUMNS (
          a VARCHAR(32) PATH '$[0]', b VARCHAR(32) PATH '$[1]', expected INT PATH '$[2]')) pairs
        WHERE expected > 0 OR expected <>
          STRCMP(CONVERT(UNHEX(a) USING %s), CONVERT(UNHEX(b) USING %1$s) COLLATE %2$s)
        """
            .formatted(collation.characterSet().sqlName(), collation.sqlName());
    try (PreparedStatement statement = mysql.prepareStatement(query)) {
      statement.setString(1, pairs.toString());
      ResultSet rows = statement.executeQuery();
      while (rows.next()) {
        differences.add(rows.getString(1));
      }
    }
  }

  private String hex(String text) {
    return HexFormat.of().formatHex(codec.encode(text));
  }
}
