package io.polarj.sql.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the corpus on PolarJ and on MySQL 8.4 under other values of sql_mode, and compares their
 * answers and warnings. There is a variation for each flag of {@link SqlMode}, which inverts that
 * flag in the default mode, and the variation NONE without any flag. {@code -Dpolarj.modes=A,B+C}
 * selects variations, and combines flags.
 */
@NullMarked
@Tag("system")
final class ModesOnMysqlTest {
  private static final Path SLICE = Path.of("../sql/src/test/resources/statements/sql-modes.sql");
  private static final String NONE = "NONE";

  /** PolarJ refuses the first flag, and MySQL 8.4 the second. */
  private static final Set<SqlMode> REFUSED =
      EnumSet.of(SqlMode.PAD_CHAR_TO_FULL_LENGTH, SqlMode.NO_AUTO_CREATE_USER);

  /** These change no answer of the slice, for the reasons that its first comment gives. */
  private static final Set<String> WITHOUT_EFFECT = Set.of("IGNORE_SPACE", "NO_DIR_IN_CREATE");

  @AutoClose private static PrivateMysql mysql;
  @AutoClose private static ServerFixture polarj;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    mysql = Corpus.startMysql();
    polarj = ServerFixture.start(directory);
  }

  @Test
  void oneServerRefusesEachFlagThatIsLeftOut() {
    for (SqlMode flag : REFUSED) {
      assertThatThrownBy(
              () -> {
                setDefault(mysql.port(), SqlModes.of(flag));
                setDefault(polarj.port(), SqlModes.of(flag));
              })
          .hasMessageContaining(flag.name());
    }
  }

  /** A new flag fails this test until the slice has a statement that depends on it. */
  @TestFactory
  Stream<DynamicTest> eachFlagChangesTheSameAnswers() {
    return variations()
        .map(variation ->
            DynamicTest.dynamicTest(
                variation,
                () ->
                    assertThat(replay(SLICE, variation))
                        .as("The flag changes one of MySQL's answers")
                        .isEqualTo(!WITHOUT_EFFECT.contains(variation))));
  }

  @Tag("nightly")
  @TestFactory
  Stream<DynamicTest> everyFileAgreesUnderEachFlag() throws IOException {
    List<Path> files = Corpus.files();
    return variations()
        .flatMap(variation ->
            files.stream()
                .map(file ->
                    DynamicTest.dynamicTest(
                        variation + " " + file.getFileName(), () -> replay(file, variation))));
  }

  private static Stream<String> variations() {
    String selected = System.getProperty("polarj.modes");
    return selected != null
        ? Stream.of(selected.split(","))
        : Stream.concat(
            Stream.of(SqlMode.values()).filter(flag -> !REFUSED.contains(flag)).map(SqlMode::name),
            Stream.of(NONE));
  }

  private static SqlModes modes(String variation) {
    SqlModes modes = SqlModes.DEFAULT;
    for (String name : variation.split("\\+", -1)) {
      modes =
          name.equals(NONE)
              ? SqlModes.of()
              : modes.with(SqlMode.valueOf(name), !modes.has(SqlMode.valueOf(name)));
    }
    return modes;
  }

  /** Returns whether MySQL departs from an answer that the file has recorded. */
  private static boolean replay(Path file, String variation) throws IOException, SQLException {
    List<String> listed = ModeDifferences.of(file, variation);
    Set<String> unused = new HashSet<>(listed);
    List<String> wrong = new ArrayList<>();
    boolean changed = false;
    try (Answers reference = connect(mysql.port(), file, modes(variation));
        Answers tested = connect(polarj.port(), file, modes(variation))) {
      for (Example example : Example.read(Files.readAllLines(file))) {
        List<String> entries = listed.stream().filter(example.sql()::startsWith).toList();
        List<String> expected = reference.to(example);
        if (!entries.isEmpty() && expected.getFirst().startsWith("error ")) {
          entries.forEach(unused::remove);
          continue; // If only PolarJ ran it, the later statements would differ too.
        }
        List<String> answer = tested.to(example);
        if (example.difference() != null) {
          continue;
        }
        changed |= !ReferenceRules.agree(example.expected(), expected);
        if (!ReferenceRules.agree(answer, expected)) {
          entries.forEach(unused::remove);
          if (entries.isEmpty()) {
            wrong.add(example.mismatch(file, expected, answer));
          }
        }
      }
    }
    unused.forEach(entry -> wrong.add("listed as a difference, but MySQL agrees: " + entry));
    assertThat(wrong.isEmpty()).as("%s", String.join("\n", wrong)).isTrue();
    return changed;
  }

  /** The mode is global, so that a file returns to it with DEFAULT. The driver adds a flag. */
  private static Answers connect(int port, Path file, SqlModes modes) throws SQLException {
    setDefault(port, modes);
    return Corpus.connect(port, file, false).beginningWith("SET sql_mode = DEFAULT");
  }

  private static void setDefault(int port, SqlModes modes) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/?user=root");
        Statement statement = connection.createStatement()) {
      statement.execute("SET GLOBAL sql_mode = '" + modes + "'");
    }
  }
}
