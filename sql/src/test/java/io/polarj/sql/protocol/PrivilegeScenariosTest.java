package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code privilege-scenarios.txt}: rules that involve several accounts or objects. */
class PrivilegeScenariosTest {
  private static final Pattern STEP = Pattern.compile("(\\w+): (.*?)(?:\\$(\\w+))?(?: => (\\d+))?");
  private static final List<String> SETUP =
      List.of(
          "root: DROP DATABASE IF EXISTS d",
          "root: DROP USER IF EXISTS u, o, n, adm, plain_role, system_role",
          "root: CREATE DATABASE d",
          "root: CREATE TABLE d.t (a INT PRIMARY KEY, b INT)",
          "root: CREATE TABLE d.h (a INT PRIMARY KEY, b INT)",
          "root: CREATE USER u, o, adm",
          "root: CREATE ROLE plain_role, system_role",
          "root: GRANT ALL ON *.* TO adm",
          "root: GRANT SYSTEM_USER ON *.* TO system_role");

  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
  }

  @TestFactory
  Stream<DynamicTest> scenariosFailWithTheErrorsOfMySql() throws IOException {
    try (InputStream file = getClass().getResourceAsStream("/privilege-scenarios.txt")) {
      return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n## "))
          .skip(1)
          .map(scenario -> scenario.lines().toList())
          .map(lines -> dynamicTest(lines.getFirst(), () -> run(lines.subList(1, lines.size()))));
    }
  }

  private static void run(List<String> lines) throws IOException {
    Map<String, RawClient> clients = new HashMap<>();
    try {
      for (String line : Stream.concat(SETUP.stream(), lines.stream()).toList()) {
        Matcher step = STEP.matcher(line);
        assertThat(step.matches()).as(line).isTrue();
        if (!clients.containsKey(step.group(1))) {
          clients.put(step.group(1), RawClient.connect(server.port, step.group(1), ""));
        }
        String id =
            step.group(3) == null
                ? ""
                : clients.get(step.group(3)).run("SELECT CONNECTION_ID()").values().getFirst();
        RawClient.Reply reply = clients.get(step.group(1)).query(step.group(2) + id);
        assertThat(reply.error())
            .as("%s: %s", line, reply.message())
            .isEqualTo(step.group(4) == null ? 0 : Integer.parseInt(step.group(4)));
      }
    } finally {
      for (RawClient client : clients.values()) {
        client.close();
      }
    }
  }
}
