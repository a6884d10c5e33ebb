package io.polarj.server.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.binlog.follow.BinlogFollower;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.api.Engine;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.protocol.Listener;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A primary on local files that can follow a source, crash and restart on the same port. */
final class TestNode implements AutoCloseable {
  private static final EngineConfig CONFIG =
      new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Path directory;
  private PrimaryEngine engine;
  private SessionServices services;
  private MySqlServer server;
  private BinlogFollower follower;
  private int port;

  /** Runs in place of each DDL statement, which it gets as its argument. */
  private volatile Consumer<Runnable> aroundDdl = Runnable::run;

  TestNode(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    serve(
        StoredDatabase.create(new LocalFileSystem(directory, false), CONFIG, FormatLevel.NEWEST),
        "original");
  }

  /** Serves until its input ends. Prints its port first. */
  public static void main(String[] arguments) throws IOException {
    try (TestNode node = new TestNode(Path.of(arguments[0]))) {
      System.out.println("port " + node.port);
      System.in.readAllBytes();
    }
  }

  private void serve(PrimaryEngine opened, String identity) throws IOException {
    engine = opened;
    engine.binlog().turnOn(() -> new BinlogSettings(0, 1L << 30, 16 << 20));
    Engine observed = observe(opened);
    services =
        new SessionServices(
            observed,
            new GlobalVariables(),
            new SessionRegistry(),
            SystemClock.INSTANCE,
            0,
            Optional.of(new MysqlBinlogFormat()));
    services.globals().define("server_id", 100L + Math.floorMod(directory.hashCode(), 1_000_000));
    services.globals().define("server_uuid", new UUID(1, directory.hashCode()).toString());
    SqlEngine sql = new SqlEngine(observed, ServerInfo.NONE);
    server =
        new MySqlServer(
            new ServerContext(
                services, sql, Accounts.of(Map.of("root", "")), AuthPlugin.NATIVE, null, null));
    follower = BinlogFollower.open(services, sql, identity);
    port = server.listen(new Listener("127.0.0.1", port, false));
    follower.resume();
  }

  private Engine observe(Engine real) {
    return (Engine)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Engine.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("ddl")) {
                return proxy;
              }
              Object[] result = new Object[1];
              Runnable call =
                  () -> {
                    try {
                      result[0] = method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                      throw (RuntimeException) e.getCause();
                    } catch (IllegalAccessException e) {
                      throw new AssertionError(e);
                    }
                  };
              (method.getName().equals("runDdl") ? aroundDdl : (Consumer<Runnable>) Runnable::run)
                  .accept(call);
              return result[0];
            });
  }

  /** The next DDL statement finds its connection ended and the engine's memory freed. */
  void stopDuringDdl() {
    aroundDdl =
        _ -> {
          CompletableFuture.runAsync(server::disconnect).join();
          throw new IllegalStateException("Already closed");
        };
  }

  /** Crashes just before or just after the next DDL statement commits. */
  CompletableFuture<Void> crashAtDdl(boolean after) {
    CompletableFuture<Void> crashed = new CompletableFuture<>();
    aroundDdl =
        ddl -> {
          aroundDdl = Runnable::run;
          if (after) {
            ddl.run();
          }
          engine.abandon();
          crashed.complete(null);
          throw new EngineException.NotServing("crashed");
        };
    return crashed;
  }

  /** Crashes and recovers. Another identity makes it a copy of the database. */
  void restartAs(String identity) throws IOException {
    follower.close(Duration.ZERO);
    server.disconnect();
    engine.abandon();
    assertThat(follower.close(LIMIT)).isTrue();
    server.close();
    serve(StoredDatabase.open(new LocalFileSystem(directory, false), CONFIG), identity);
  }

  void restart() throws IOException {
    restartAs("original");
  }

  int port() {
    return port;
  }

  SessionServices services() {
    return services;
  }

  static Client connect(int port) {
    try {
      return new Client(connect(port, "root", ""), false);
    } catch (SQLException e) {
      throw new ServerError(false, e);
    }
  }

  static Connection connect(int port, String user, String password) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:" + port + "/?allowPublicKeyRetrieval=true&connectTimeout=0",
        user,
        password);
  }

  @Override
  public void close() {
    server.close();
    follower.close(LIMIT);
    engine.close();
  }
}
