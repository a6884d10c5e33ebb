package io.polarj.bench;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.binlog.MysqlBinlogFormat;
import io.polarj.binlog.follow.BinlogFollower;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.schema.IndexStructure;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A server on local files, with a read-write and a read-only port on loopback. */
public final class TestServer implements AutoCloseable {
  private final PrimaryEngine engine;
  private final MySqlServer server;
  private final GlobalVariables globals = new GlobalVariables();
  private final int port;
  private final int readOnlyPort;
  private Optional<BinlogFollower> follower = Optional.empty();
  private BackgroundThread flusher;

  public TestServer(Path directory) throws IOException {
    engine =
        StoredDatabase.create(
            new LocalFileSystem(directory, false),
            new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5));
    SessionServices services =
        new SessionServices(
            engine,
            globals,
            new SessionRegistry(),
            SystemClock.INSTANCE,
            0,
            Optional.of(new MysqlBinlogFormat()));
    server =
        new MySqlServer(
            new ServerContext(
                services,
                new SqlEngine(engine, ServerInfo.NONE),
                Accounts.of(Map.of("root", "")),
                AuthPlugin.NATIVE,
                null,
                null));
    port = server.listen(new Listener("127.0.0.1", 0, false));
    readOnlyPort = server.listen(new Listener("127.0.0.1", 0, true));
  }

  /** Lets the server write a binary log, and follow that of another. */
  public TestServer withBinlog() {
    engine.raiseFormatLevel(FormatLevel.NEWEST);
    engine.binlog().turnOn(() -> new BinlogSettings(0, 1L << 30, 1 << 20));
    follower =
        Optional.of(
            BinlogFollower.open(server.context().services(), server.context().engine(), "test"));
    return this;
  }

  /** Makes that the default engine. The records of LSM tables then keep moving into extents. */
  public TestServer using(IndexStructure structure) {
    globals.define("default_storage_engine", structure.engineName());
    if (structure == IndexStructure.LSM) {
      flusher =
          engine
              .kernel()
              .threads()
              .essential(
                  "test-flusher",
                  () -> {
                    engine.diagnostics().flushMemtables();
                    return TimeUnit.MILLISECONDS.toNanos(20);
                  });
      flusher.start();
    }
    return this;
  }

  public int port() {
    return port;
  }

  public Endpoint endpoint(String database) {
    return new Endpoint("jdbc:mariadb://127.0.0.1:" + port + "/" + database, "root", "", true);
  }

  public Endpoint readOnlyEndpoint(String database) {
    return new Endpoint(
        "jdbc:mysql://127.0.0.1:" + readOnlyPort + "/" + database, "root", "", false);
  }

  @Override
  public void close() {
    server.close();
    follower.ifPresent(running -> running.close(Duration.ofMinutes(1)));
    if (flusher != null) {
      flusher.close();
    }
    engine.close();
  }
}
