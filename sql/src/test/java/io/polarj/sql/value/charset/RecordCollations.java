package io.polarj.sql.value.charset;

import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;

/**
 * Records the resources of {@link CollationTable} from a MySQL 8.4 server, by asking for
 * WEIGHT_STRING, UPPER and LOWER of every character. Existing files are never replaced, because
 * index keys depend on them. Arguments: a JDBC URL and the resource directory.
 */
public final class RecordCollations {
  private final Collation collation;
  private final boolean uca;

  /** For each level, the weights of each code point in hexadecimal. */
  private final List<String[]> levels = new ArrayList<>();

  private final Runs upper = new Runs();
  private final Runs lower = new Runs();

  private RecordCollations(Collation collation) {
    this.collation = collation;
    this.uca = collation.sqlName().matches(".*_(0900_a|unicode_).*");
  }

  public static void main(String[] args) throws IOException, SQLException {
    if (args.length != 2) {
      throw new IllegalArgumentException("usage: RecordCollations JDBC_URL DIRECTORY");
    }
    try (Connection mysql = DriverManager.getConnection(args[0])) {
      for (Collation collation : Collation.DECLARABLE) {
        Collation source = CollationTable.source(collation);
        Path file = Path.of(args[1], source.sqlName() + ".gz");
        if (source != Collation.BINARY && !Files.exists(file)) {
          String text =
              source.tailoringOf() == null
                  ? new RecordCollations(source).record(mysql)
                  : new RecordTailoring(mysql, source).record();
          try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
          }
          System.out.println(file);
        }
      }
    }
  }

  /**
   * A derived table of all characters {@code c} of a collation with their code points {@code n}.
   */
  static String characters(Collation collation) {
    return characters(collation, collation.characterSet().maxBytes() == 4 ? 17 : 1);
  }

  static String characters(Collation collation, int planes) {
    return """
    (WITH RECURSIVE b (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM b WHERE i < 255),
      points (n) AS (SELECT p.i * 65536 + h.i * 256 + l.i FROM b p, b h, b l WHERE p.i < %d)
     SELECT n, CONVERT(CHAR(n USING utf32) USING %s) COLLATE %s AS c FROM points
     WHERE n NOT BETWEEN 55296 AND 57343
       AND (n = 63 OR ORD(CONVERT(CHAR(n USING utf32) USING %2$s)) <> 63)) characters
    """
        .formatted(planes, collation.characterSet().sqlName(), collation.sqlName());
  }

  private String record(Connection mysql) throws SQLException {

    String query =
        """
        SELECT n, HEX(%s), ORD(CONVERT(c USING utf32)),
          ORD(CONVERT(UPPER(c) USING utf32)), ORD(CONVERT(LOWER(c) USING utf32))
        FROM %s ORDER BY n
        """
            .formatted(weightExpression(), characters(collation));
    try (Statement statement = mysql.createStatement()) {
      statement.setFetchSize(10_000);
      ResultSet rows = statement.executeQuery(query);
      while (rows.next()) {
        int codePoint = rows.getInt(1);
        addWeights(codePoint, rows.getString(2));
        upper.addCaseMapping(codePoint, rows.getInt(3), rows.getInt(4));
        lower.addCaseMapping(codePoint, rows.getInt(3), rows.getInt(5));
      }
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < levels.size(); i++) {
      text.append(level(i + 1, levels.get(i)));
    }
    return text + upper.section("upper") + lower.section("lower");
  }

  private String weightExpression() {
    if (collation == Collation.BIG5_CHINESE_CI) {
      // MySQL compares and indexes big5 by code; its WEIGHT_STRING only counts strokes.
      return "IF(n < 128, WEIGHT_STRING(c), CAST(c AS BINARY))";
    }
    if (collation.characterSet() == CharacterSet.SJIS) {
      // CONVERT turns a backslash into the full-width one, but clients send 0x5C.
      return "IF(n = 92, 0x5C, WEIGHT_STRING(c))";
    }
    // WEIGHT_STRING sizes its result by its argument. Weightless NULs make room for expansions.
    return uca ? "WEIGHT_STRING(CONCAT(c, '\\0\\0\\0\\0'))" : "WEIGHT_STRING(c)";
  }

  private void addWeights(int codePoint, String hex) {
    int level = 0;
    int start = 0;
    for (int at = 0; at <= hex.length(); at += 2) {
      if (at == hex.length() || (uca && at % 4 == 0 && hex.startsWith("0000", at))) {
        if (level == levels.size()) {
          levels.add(new String[Character.MAX_CODE_POINT + 1]);
        }
        levels.get(level++)[codePoint] = hex.substring(start, at);
        start = at + 4;
      }
    }
  }

  /** Splits a character's weights. The two halves of an implicit UCA weight count as one. */
  private List<String> split(String hex) {
    List<String> weights = new ArrayList<>();
    for (int at = 0; at < hex.length(); ) {
      int digits = collation.characterSet().maxBytes() == 1 ? 2 : hex.length();
      if (uca) {
        digits = hex.startsWith("FB", at) ? 8 : 4;
      }
      weights.add(hex.substring(at, at + digits));
      at += digits;
    }
    return weights;
  }

  private String level(int number, String[] characters) {
    String[] sorted =
        Arrays.stream(characters)
            .filter(Objects::nonNull)
            .flatMap(hex -> split(hex).stream())
            .sorted()
            .distinct()
            .toArray(String[]::new);
    Runs weights = new Runs();
    for (int rank = 0; rank < sorted.length; rank++) {
      if (rank > 0 && sorted[rank].startsWith(sorted[rank - 1])) {
        throw new IllegalStateException(collation + ": a weight is a prefix of " + sorted[rank]);
      }
      weights.add(rank, sorted[rank].length() / 2, HexFormat.fromHexDigits(sorted[rank]));
    }
    Runs ranks = new Runs();
    for (int codePoint = 0; codePoint < characters.length; codePoint++) {
      if (characters[codePoint] != null) {
        ranks.add(
            codePoint,
            split(characters[codePoint]).stream()
                .mapToInt(weight -> Arrays.binarySearch(sorted, weight))
                .toArray());
      }
    }
    return ranks.section("ranks " + number) + weights.section("weights " + number);
  }
}
