package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.Show;
import io.polarj.sql.parse.ast.Statement;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the privilege rule of every kind of statement against {@code privilege-rules.txt}. */
class PrivilegeRulesTest {
  private static final Set<Integer> DENIED = Set.of(1044, 1095, 1142, 1143, 1227, 1370);

  private record Rule(List<String> grants, String sql) {
    static Rule parse(String line) {
      int bar = line.indexOf('|');
      return new Rule(
          bar == 0 ? List.of() : List.of(line.substring(0, bar).split(";")),
          line.substring(bar + 1).strip());
    }
  }

  private static List<Rule> rules() throws IOException {
    try (InputStream file = PrivilegeRulesTest.class.getResourceAsStream("/privilege-rules.txt")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(Rule::parse)
          .toList();
    }
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(PrivilegeRulesTest::kinds)
        : Stream.of(type);
  }

  @Test
  void everyStatementKindHasARule() throws IOException {
    Set<Object> missing = new HashSet<>(kinds(Statement.class).toList());
    missing.addAll(List.of(Show.Kind.values()));
    for (Rule rule : rules()) {
      Statement statement = MySqlParser.parse(rule.sql());
      missing.remove(statement.getClass());
      if (statement instanceof Show show) {
        missing.remove(show.kind());
      }
    }
    assertThat(missing).as("kinds without a line in privilege-rules.txt").isEmpty();
  }

  @Test
  void listedPrivilegesAreNecessaryAndSufficient(@TempDir Path directory) throws IOException {
    List<String> violations = new ArrayList<>();
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient root = RawClient.connect(server.port)) {
      root.run("CREATE DATABASE d");
      root.run("CREATE TABLE d.t (id INT PRIMARY KEY, n INT CHECK (n > 0))");
      root.run("CREATE TABLE d.u (id INT PRIMARY KEY, n INT)");
      root.run("CREATE USER tester");
      try (RawClient tester = RawClient.connect(server.port, "tester", "")) {
        for (Rule rule : rules()) {
          for (String withheld : rule.grants()) {
            grantOnly(
                root, rule.grants().stream().filter(grant -> !grant.equals(withheld)).toList());
            RawClient.Reply reply = tester.query(rule.sql());
            if (!DENIED.contains(reply.error())) {
              violations.add(rule.sql() + " without " + withheld + ": " + reply);
            }
          }
          grantOnly(root, rule.grants());
          RawClient.Reply reply = tester.query(rule.sql());
          if (DENIED.contains(reply.error()) || reply.error() == SqlError.INTERNAL.code()) {
            violations.add(rule.sql() + ": " + reply);
          }
        }
      }
    }
    assertThat(violations).isEmpty();
  }

  private static void grantOnly(RawClient root, List<String> grants) throws IOException {
    root.run("REVOKE ALL, GRANT OPTION FROM tester");
    for (String grant : grants) {
      root.run("GRANT " + grant + " TO tester");
    }
  }
}
