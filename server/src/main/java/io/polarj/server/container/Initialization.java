package io.polarj.server.container;

import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_DATABASE;
import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_PASSWORD;
import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_ROOT_PASSWORD;
import static io.polarj.server.container.MysqlEnvironment.Variable.MYSQL_USER;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.sql.SqlTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Fills a new cluster with the database, the user and the scripts of its container.
 *
 * <p>The marker exists from before the cluster's creation until the last script has succeeded.
 * While it is empty, every step so far can be repeated. Scripts cannot, so once the marker names
 * one, further starts are refused.
 */
@NullMarked
record Initialization(
    Path marker, MysqlEnvironment environment, List<InitScript> scripts, Consumer<String> out) {
  static final String MARKER = "initializing";

  /** Empty if the directory, which the caller has locked, holds a complete or restored database. */
  static Optional<Initialization> begin(
      Path data, MysqlEnvironment environment, Path scripts, Consumer<String> out)
      throws IOException {
    Path marker = data.resolve(MARKER);
    if (new RestoredDatabase(data).pending()) {
      remove(marker);
      return Optional.empty();
    }
    if (ClusterIdentity.read(data) == null) {
      KnownDisks.requireNoCluster(data);
      PrivateFiles.write(marker, "");
    } else if (Files.notExists(marker)) {
      return Optional.empty();
    } else if (Files.size(marker) > 0) {
      throw incomplete(marker, "an earlier start ended during " + Files.readString(marker));
    }
    return Optional.of(new Initialization(marker, environment, InitScript.list(scripts, out), out));
  }

  private static StartException incomplete(Path marker, String cause) {
    return new StartException(
        "the database is incomplete, because %s; start with an empty volume, or delete %s to use it as it is"
            .formatted(cause, marker));
  }

  /** {@code port} is the loopback port to which {@code root} is connected. */
  void run(Connection root, int port, Settings settings)
      throws SQLException, IOException, InterruptedException {
    try (Statement statement = root.createStatement()) {
      statement.setEscapeProcessing(false);
      createDatabaseAndUser(statement, settings.users());
    }
    Map<String, String> variables = new HashMap<>();
    environment.exportTo(variables);
    variables.put(MYSQL_ROOT_PASSWORD.name(), ContainerSetup.rootPassword(settings));
    variables.put("MYSQL_HOST", "127.0.0.1");
    variables.put("MYSQL_TCP_PORT", String.valueOf(port));
    variables.put(SqlTarget.INIT_PORT_VARIABLE, String.valueOf(port));
    for (InitScript script : scripts) {
      PrivateFiles.write(marker, script.file().toString());
      out.accept("  running " + script.file());
      int code = script.run(variables);
      if (code != 0) {
        throw incomplete(marker, script.file() + " failed with exit code " + code);
      }
    }
    remove(marker);
  }

  private void createDatabaseAndUser(Statement root, Map<String, String> configuredUsers)
      throws SQLException {
    String database = environment.get(MYSQL_DATABASE);
    String user = environment.get(MYSQL_USER);
    String password = environment.get(MYSQL_PASSWORD);
    root.execute("SET sql_mode = 'NO_BACKSLASH_ESCAPES', collation_server = DEFAULT");
    if (!database.isEmpty()) {
      root.execute("CREATE DATABASE IF NOT EXISTS " + quote("`", database));
    }
    if (configuredUsers.containsKey(user)) {
      if (!password.equals(configuredUsers.get(user))) {
        throw new StartException(
            user + " exists with another password; change or unset MYSQL_USER");
      }
    } else if (user.isEmpty() != password.isEmpty()) {
      out.accept("warning: no user is created; that needs both MYSQL_USER and MYSQL_PASSWORD");
    } else if (!user.isEmpty()) {
      String account = quote("'", user) + "@'%'";
      root.execute("DROP USER IF EXISTS " + account);
      root.execute("CREATE USER " + account + " IDENTIFIED BY " + quote("'", password));
      if (!database.isEmpty()) {
        String pattern = database.replaceAll("[\\\\_%]", "\\\\$0");
        root.execute("GRANT ALL ON " + quote("`", pattern) + ".* TO " + account);
      }
    }
  }

  private static String quote(String mark, String text) {
    return mark + text.replace(mark, mark + mark) + mark;
  }

  private static void remove(Path marker) throws IOException {
    Files.deleteIfExists(marker);
    PrivateFiles.sync(marker.resolveSibling("."));
  }
}
