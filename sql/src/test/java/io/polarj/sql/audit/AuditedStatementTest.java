package io.polarj.sql.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.polarj.sql.bind.validate.BuiltInFunctions;
import io.polarj.sql.corpus.Corpus;
import io.polarj.sql.corpus.Example;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.vector.VectorFunctions;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Syntax trees have null wherever a clause is absent, and a record must cope with each. */
@NullMarked
final class AuditedStatementTest {
  private static final String RARE =
      """
      FLUSH TABLES; FLUSH PRIVILEGES; FLUSH TABLES WITH READ LOCK; RESET PERSIST; RESET REPLICA;
      SET ROLE DEFAULT; SET ROLE ALL; SET ROLE NONE; SET DEFAULT ROLE ALL TO a; SHOW GRANTS;
      SET DEFAULT ROLE NONE TO a; SHOW CREATE USER CURRENT_USER; CREATE ROLE r; SET PASSWORD = 'x';
      GRANT ALL ON * TO a; GRANT USAGE ON *.* TO a; GRANT EXECUTE ON FUNCTION f TO a; GRANT r TO a;
      REVOKE ALL, GRANT OPTION FROM a; ALTER DATABASE CHARSET latin1; ALTER EVENT e DISABLE;
      ALTER TABLE t TRUNCATE PARTITION ALL; ALTER TABLE t ADD INDEX (a), DROP PRIMARY KEY;
      LOAD DATA INFILE 'f' INTO TABLE t; SET PERSIST a = 1; SET TRANSACTION READ ONLY; SHOW TABLES\
      """;

  @Test
  void everyValidStatementCanBeRecorded() throws IOException {
    for (String sql : RARE.split(";", -1)) {
      requireRecord(MySqlParser.parse(sql, ParserOptions.DEFAULT));
    }
    int valid = 0;
    for (Path file : Corpus.files()) {
      for (Example example : Example.read(Files.readAllLines(file))) {
        for (MySqlParser.Parsed parsed : parse(example.sql())) {
          requireRecord(parsed);
          valid++;
        }
      }
    }
    assertThat(valid).isPositive();
  }

  @Test
  void theBuiltInNamesAreThoseOfTheFunctionLibrary() {
    Set<String> names = new HashSet<>(BuiltInFunctions.scalar());
    names.addAll(BuiltInFunctions.aggregate());
    names.addAll(BuiltInFunctions.window());
    names.removeAll(VectorFunctions.NAMES); // Stored functions can have these names.
    assertThat(BuiltInNames.FUNCTIONS).containsExactlyInAnyOrderElementsOf(names);
  }

  private static List<MySqlParser.Parsed> parse(String sql) {
    try {
      return List.of(MySqlParser.parse(sql, ParserOptions.DEFAULT));
    } catch (SqlException _) {
      return List.of(); // The corpus also has statements that must be refused.
    }
  }

  private static void requireRecord(MySqlParser.Parsed parsed) {
    assertThatCode(() ->
            AuditedStatement.parsed(parsed.statement(), parsed.outline(), new Object[0], null)
                .describe(new JsonLine(), new AccountName("u", "%"), null, true))
        .as(parsed.outline().text())
        .doesNotThrowAnyException();
  }
}
