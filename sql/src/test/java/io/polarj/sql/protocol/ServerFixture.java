package io.polarj.sql.protocol;

import io.netty.handler.ssl.SslContext;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.metadata.variable.BinlogVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.protocol.auth.Accounts;
import io.polarj.sql.protocol.auth.AuthPlugin;
import io.polarj.sql.session.BinlogFormat;
import io.polarj.sql.session.ProcessInfo;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A whole server on loopback over a real engine on local files: a read-write port and a read-only
 * one. Users: root without a password, ann with the password "secret of ann".
 */
public final class ServerFixture implements AutoCloseable {
  static final String PASSWORD = "secret of ann";

  public final PrimaryEngine engine;
  public final SessionServices services;
  public final MySqlServer server;
  final int port;
  final int readOnlyPort;
  private Reshaper reshaper;

  private ServerFixture(Path directory, AuthPlugin plugin, SslContext tls, int port)
      throws IOException {
    this(
        directory,
        plugin,
        tls,
        port,
        MemoryPool.HEAP,
        SpillSpace.inSystemDirectory(),
        FormatLevel.NEWEST,
        Optional.empty());
  }

  private ServerFixture(
      Path directory,
      AuthPlugin plugin,
      SslContext tls,
      int port,
      MemoryPool pool,
      SpillSpace space,
      FormatLevel level,
      Optional<BinlogFormat> binlog)
      throws IOException {
    engine =
        StoredDatabase.create(
            new LocalFileSystem(directory, false),
            new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5),
            level);
    SessionRegistry sessions = new SessionRegistry(AuditLog.off(), pool);
    services =
        new SessionServices(
            engine,
            new GlobalVariables(),
            sessions,
            SystemClock.INSTANCE,
            SystemClock.INSTANCE.wallMillis(),
            binlog);
    server =
        new MySqlServer(
            new ServerContext(
                services,
                new SqlEngine(engine, new Info(sessions), space),
                Accounts.of(Map.of("root", "", "ann", PASSWORD)),
                plugin,
                tls,
                null));
    this.port = server.listen(new Listener("127.0.0.1", port, false));
    this.readOnlyPort = server.listen(new Listener("127.0.0.1", 0, true));
    engine.createSchema("test");
  }

  public static ServerFixture start(Path directory) throws IOException {
    return new ServerFixture(directory, AuthPlugin.NATIVE, null, 0);
  }

  public static ServerFixture start(Path directory, MemoryPool pool, SpillSpace space)
      throws IOException {
    return new ServerFixture(
        directory, AuthPlugin.NATIVE, null, 0, pool, space, FormatLevel.NEWEST, Optional.empty());
  }

  public static ServerFixture start(Path directory, BinlogFormat binlog) throws IOException {
    return new ServerFixture(
        directory,
        AuthPlugin.NATIVE,
        null,
        0,
        MemoryPool.HEAP,
        SpillSpace.inSystemDirectory(),
        FormatLevel.NEWEST,
        Optional.of(binlog));
  }

  static ServerFixture start(Path directory, FormatLevel level) throws IOException {
    return new ServerFixture(
        directory,
        AuthPlugin.NATIVE,
        null,
        0,
        MemoryPool.HEAP,
        SpillSpace.inSystemDirectory(),
        level,
        Optional.empty());
  }

  static ServerFixture start(Path directory, AuthPlugin plugin, SslContext tls) throws IOException {
    return new ServerFixture(directory, plugin, tls, 0);
  }

  /** Serves external clients until standard input ends. Arguments: a directory and a port. */
  public static void main(String[] arguments) throws IOException {
    try (ServerFixture server =
        new ServerFixture(
            Path.of(arguments[0]), AuthPlugin.NATIVE, null, Integer.parseInt(arguments[1]))) {
      System.out.println("port " + server.port + ", read-only " + server.readOnlyPort);
      while (System.in.read() >= 0) {
        // Only the end of input matters.
      }
    }
  }

  /** Sets a global variable as the server's settings do, without the range check of SET. */
  public void define(String variable, Object value) {
    services.globals().define(variable, value);
  }

  /** Makes that the default engine. LSM tables are then flushed and compacted all the time. */
  public ServerFixture using(IndexStructure structure) {
    define("default_storage_engine", structure.engineName());
    if (structure == IndexStructure.LSM) {
      reshaper = new Reshaper(engine);
    }
    return this;
  }

  /** The structure of the tables that name no engine. */
  public IndexStructure structure() {
    return reshaper == null ? IndexStructure.BTREE : IndexStructure.LSM;
  }

  /** Call it before the first statement. The database "test" is not in the log. */
  public void turnOnBinlog() {
    engine.binlog().turnOn(() -> BinlogVariables.limits(services.globals().values()));
  }

  public int port() {
    return port;
  }

  String mariadbUrl(String options) {
    return "jdbc:mariadb://127.0.0.1:" + port + "/test?user=root&sslMode=disable&" + options;
  }

  String mysqlUrl(String options) {
    return "jdbc:mysql://127.0.0.1:" + port + "/test?user=root&" + options;
  }

  private record Info(SessionRegistry sessions) implements ServerInfo {
    @Override
    public List<ProcessInfo> processes() {
      return sessions.processes();
    }

    @Override
    public void requireCurrent() {} // No other node can replace this one.

    @Override
    public boolean standbysNeedCertificate() {
      return false;
    }

    @Override
    public String primaryAddress() {
      return "127.0.0.1:3306";
    }
  }

  @Override
  public void close() {
    server.close();
    if (reshaper != null) {
      reshaper.close();
    }
    engine.close();
  }
}
