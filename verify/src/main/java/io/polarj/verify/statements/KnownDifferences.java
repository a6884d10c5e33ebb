package io.polarj.verify.statements;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The deliberate differences from MySQL that a history cannot avoid. See COMPATIBILITY.md. */
final class KnownDifferences {
  /** A duplicate key, a referenced row, a missing parent, and a duplicate key in a cascade. */
  private static final Set<Integer> KEY_ERRORS = Set.of(1062, 1451, 1452, 1761);

  private static final Set<Integer> DENIALS = Set.of(1142, 1143, 1227, 1356);
  private static final Set<Integer> EXISTENCE_ERRORS = Set.of(1050, 1146, 1359);

  /** Wrong column names, and the rules of generated columns and foreign keys. */
  private static final Set<Integer> DEFINITION_ERRORS =
      Set.of(
          1054, 1060, 1072, 1075, 1215, 1221, 1830, 3104, 3106, 3107, 3108, 3109, 3733, 3780, 3837,
          3959);

  private static final Set<Integer> CONVERSION_ERRORS = Set.of(1264, 1265, 1292, 1366);
  private static final int DUPLICATE_KEY = 1062;
  private static final int BAD_NULL = 1048;
  private static final int DATA_TRUNCATED = 1265;
  private static final Pattern HEXADECIMAL_DEFAULT =
      Pattern.compile("DEFAULT 0x((?:\\p{XDigit}{2})+)");

  private KnownDifferences() {}

  /** Whether both servers refuse a step with several faults, and report different ones. */
  static boolean explain(Step step, Outcome expected, Outcome actual) {
    if (step.client() == Step.Client.U) {
      return DENIALS.contains(actual.error())
          && (DENIALS.contains(expected.error()) || EXISTENCE_ERRORS.contains(expected.error()));
    }
    if (step.sql().matches("(ALTER|CREATE( TEMPORARY)?) TABLE .*")) {
      return (DEFINITION_ERRORS.contains(expected.error())
              && DEFINITION_ERRORS.contains(actual.error()))
          || (expected.error() == DUPLICATE_KEY && CONVERSION_ERRORS.contains(actual.error()));
    }
    if (!step.sql().contains("UPDATE ")) {
      return false;
    }
    boolean severalKeys =
        KEY_ERRORS.contains(expected.error()) && KEY_ERRORS.contains(actual.error());
    boolean nullInJoin =
        step.sql().contains(" JOIN ")
            && expected.error() == DATA_TRUNCATED
            && actual.error() == BAD_NULL;
    return severalKeys || nullInJoin;
  }

  /**
   * The lines of SHOW CREATE TABLE, without what only MySQL prints: tablespaces, introducers of
   * literals, and the quotes and parentheses that it adds to a CHECK condition. Both of PolarJ's
   * engines count as InnoDB.
   */
  static List<String> comparableDefinition(String definition) {
    return definition
        .replace("ENGINE=XENGINE", "ENGINE=InnoDB")
        .replaceAll("_(utf8mb4|latin1)'", "'")
        .replaceAll(" /\\*!50100 TABLESPACE .*? \\*/", "")
        .lines()
        .map(line -> line.strip().replaceFirst(",$", ""))
        .map(KnownDifferences::comparableCheck)
        .map(KnownDifferences::withTextDefault)
        .toList();
  }

  /** PolarJ prints the default of a binary column in hexadecimal. */
  private static String withTextDefault(String line) {
    return HEXADECIMAL_DEFAULT
        .matcher(line)
        .replaceFirst(match ->
            Matcher.quoteReplacement(
                "DEFAULT '" + new String(HexFormat.of().parseHex(match.group(1)), UTF_8) + "'"));
  }

  private static String comparableCheck(String line) {
    int condition = line.indexOf(" CHECK (");
    return condition < 0
        ? line
        : line.substring(0, condition) + line.substring(condition).replaceAll("[`()]", "");
  }
}
