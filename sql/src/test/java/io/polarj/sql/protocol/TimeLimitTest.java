package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** max_execution_time while a query waits for a lock. */
@NullMarked
class TimeLimitTest {
  @ParameterizedTest
  @ValueSource(strings = {"SELECT id FROM seat FOR UPDATE", "LOCK TABLES seat WRITE"})
  void limitEndsTheWaitAndKeepsTheTransaction(String locking, @TempDir Path directory)
      throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient holder = RawClient.connect(server.port);
        RawClient waiter = RawClient.connect(server.port)) {
      holder.run("CREATE TABLE seat (id INT PRIMARY KEY) SELECT 1 AS id");
      holder.run("CREATE TABLE note (id INT)");
      waiter.run("SELECT id FROM seat FOR UPDATE"); // The limit must not end the first planning.
      holder.run("BEGIN");
      holder.run(locking);
      waiter.run("SET innodb_lock_wait_timeout = 100, lock_wait_timeout = 100");
      waiter.run("BEGIN");
      waiter.run("INSERT INTO note VALUES (1)");
      waiter.run("SET max_execution_time = 200");

      assertThat(waiter.query("SELECT id FROM seat FOR UPDATE").error()).isEqualTo(3024);

      waiter.run("SET max_execution_time = 0");
      holder.run("COMMIT");
      holder.run("UNLOCK TABLES");
      assertThat(waiter.run("SELECT id FROM seat JOIN note USING (id) FOR UPDATE").values())
          .containsExactly("1");
    }
  }
}
