package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A session on PolarJ's primary that outlives crashes and failovers. It may write to the databases
 * of the migration, and fires no triggers. Not thread-safe.
 */
final class Target implements AutoCloseable {
  private final Supplier<Connection> connections;
  private final Consumer<Client> setup;
  private final Retries retries;
  private Client client;

  Target(Supplier<Connection> connections, Retries retries) {
    this(connections, retries, _ -> {});
  }

  private Target(Supplier<Connection> connections, Retries retries, Consumer<Client> setup) {
    this.connections = connections;
    this.retries = retries;
    this.setup = setup;
  }

  /** Another session. */
  Target another() {
    return new Target(connections, retries);
  }

  /** Another session, which keeps other runs of the command from changing the migration. */
  Target exclusive() {
    return new Target(
        connections,
        retries,
        session -> {
          if (!"1".equals(session.value("SELECT GET_LOCK('polarj migrate', 5)"))) {
            throw new StartException("another `polarj migrate` is running for this cluster");
          }
        });
  }

  Retries retries() {
    return retries;
  }

  /** The present connection, for work that cannot be repeated in parts. */
  Client client() {
    if (client == null) {
      client = new Client(connect(), false);
      client.execute("MIGRATION ATTACH");
      // A virtual column that rounds its value gives a note for every row.
      client.execute("SET foreign_key_checks = 0, max_error_count = 64, sql_notes = 0");
      client.execute("SET restrict_fk_on_non_standard_key = 0");
      setup.accept(client);
    }
    return client;
  }

  private Connection connect() {
    try {
      return connections.get();
    } catch (StartException e) {
      // Until it has been reached once, a cluster that is down is a mistake and not an outage.
      if (!retries.started()) {
        throw e;
      }
      throw new ServerError(false, new SQLException(e.getMessage(), "08001", e));
    }
  }

  /** Runs work that may be repeated, until it gets through. */
  <T> T call(Function<Client, T> work) {
    return retries.call(
        error -> !error.ofSource() && error.temporary(), () -> work.apply(client()), this::close);
  }

  /** Like {@link #call}, for work without a result. */
  void run(Consumer<Client> work) {
    call(session -> {
      work.accept(session);
      return null;
    });
  }

  void execute(String... statements) {
    run(session -> Arrays.stream(statements).forEach(session::execute));
  }

  @Override
  public void close() {
    Client old = client;
    client = null;
    if (old != null) {
      old.close();
    }
  }
}
