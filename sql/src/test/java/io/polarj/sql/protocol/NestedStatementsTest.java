package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.dispatch.StatementExecutor;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.RowCollector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The executor's contract with routines and triggers, whose statements run inside another one. */
class NestedStatementsTest {
  private ServerFixture server;
  private Session session;
  private StatementExecutor executor;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
    session = new Session(1, server.services, false);
    session.security().logInAsSystem();
    executor = new StatementExecutor(new SqlEngine(server.engine, ServerInfo.NONE), session);
    run("CREATE TABLE test.t (n INT)");
  }

  @AfterEach
  void stop() {
    session.close();
    server.close();
  }

  private List<Object> run(String sql) {
    RowCollector result = new RowCollector();
    executor.execute(sql, result);
    return result.rows().stream().map(row -> row[0]).toList();
  }

  @Test
  void onlySubstatementsRollBackWithTheEnclosingStatement() {
    session.beginStatement("outer", false);
    run("INSERT INTO test.t VALUES (1)");
    session
        .transactions()
        .asSubstatement(() -> {
          run("INSERT INTO test.t VALUES (2)");
          assertThatThrownBy(() -> run("COMMIT")).hasMessageContaining("commit is not allowed");
        });
    assertThat(session.process().statement()).isEqualTo("outer");
    session.endStatement(true);
    assertThat(run("SELECT n FROM test.t")).containsExactly(1L);
  }

  @Test
  void definerPrivilegesEndWithTheBody() {
    run("CREATE USER owner, caller");
    run("GRANT SELECT ON test.t TO owner");
    session.security().logIn(new AccountName("caller", "%"), Set.of());
    String read = "SELECT CURRENT_USER(), COUNT(*) FROM test.t";
    session
        .security()
        .runAs(
            new AccountName("owner", "%"), () -> assertThat(run(read)).containsExactly("owner@%"));
    assertThatThrownBy(() -> run(read)).hasMessageContaining("denied to user 'caller'");
  }
}
