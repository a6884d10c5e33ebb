package io.polarj.server.sql;

import io.polarj.platform.net.Address;
import io.polarj.server.command.DatabaseOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.SqlTls;
import java.sql.SQLException;
import java.util.Objects;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.HostAddress;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose the server and the account. */
public final class SqlTarget {
  /** Holds the primary's private port in the environment of a container's init script. */
  public static final String INIT_PORT_VARIABLE = "POLARJ_INIT_TCP_PORT";

  private static final int DEFAULT_PORT = 3406;
  private static final int ACCESS_DENIED = 1045;

  @Mixin private DatabaseOption data;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description = "Connect to this host instead of the cluster in --data.")
  private String host;

  @Option(
      names = {"-P", "--port"},
      defaultValue = "${env:" + INIT_PORT_VARIABLE + "}",
      paramLabel = "PORT",
      description = "Connect to this port, for example a replica's (default: the primary's).")
  private Integer port;

  @Option(
      names = {"-u", "--user"},
      defaultValue = "root",
      paramLabel = "USER",
      description = "User name (default: root).")
  private String user;

  @Option(
      names = {"-p", "--password"},
      arity = "0..1",
      interactive = true,
      defaultValue = "${env:MYSQL_PWD}",
      paramLabel = "PASSWORD",
      description =
          "Password; prompts if no value follows (default: MYSQL_PWD, or the cluster's settings).")
  private String password;

  @Option(
      names = {"-D", "--database"},
      paramLabel = "DATABASE",
      description = "Default database.")
  private String database;

  @Option(
      names = "--ssl-ca",
      paramLabel = "FILE",
      description = "Use TLS, and verify the server against this PEM certificate.")
  private String certificate;

  public Connection connect() {
    if (data.namesInstance() && (host != null || port != null)) {
      throw new StartException(
          "a port selects its instance; give either --instance, or --host and --port");
    }
    boolean local = host == null && (port == null || DataDirectory.inUse(data.path()));
    Address server =
        local
            ? localAddress()
            : new Address(Objects.requireNonNullElse(host, "127.0.0.1"), DEFAULT_PORT);
    int serverPort = Objects.requireNonNullElse(port, server.port());
    try {
      return SqlTls.connect(
          Configuration.parse("jdbc:mariadb://").toBuilder()
              .addresses(HostAddress.from(server.host(), serverPort))
              .user(user)
              .password(
                  password == null && local
                      ? Settings.read(data.path()).users().get(user)
                      : password)
              .database(database)
              .sslMode(certificate == null ? "disable" : "verify-full")
              .serverSslCert(certificate)
              .allowMultiQueries(true)
              .useAffectedRows(true)
              .tinyInt1isBit(false)
              .yearIsDateType(false)
              .build());
    } catch (SQLException e) {
      boolean lacksPassword = e.getErrorCode() == ACCESS_DENIED && password == null && !local;
      throw new StartException(
          "cannot connect to %s:%d: %s%s"
              .formatted(
                  server.host(),
                  serverPort,
                  SqlClient.serverMessage(e),
                  lacksPassword ? "; give the password with -p" : ""),
          e);
    }
  }

  private Address localAddress() {
    RemoteCtrl.running(data.path());
    return DataDirectory.readSqlAddress(data.path());
  }
}
