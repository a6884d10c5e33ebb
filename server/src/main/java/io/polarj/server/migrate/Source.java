package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.HostAddress;

/**
 * Where the source is, and how to log in. Stored with the migration, without the password.
 *
 * @param authority the PEM certificates that verify the source, or empty
 */
record Source(String host, int port, String user, Tls tls, String authority) {
  static final String PASSWORD_VARIABLE = "POLARJ_SOURCE_PASSWORD";

  private static final int DEFAULT_PORT = 3306;
  private static final int CONNECT_TIMEOUT_MILLIS = 15_000;
  private static final Pattern URL =
      Pattern.compile("(?:mysql|mariadb)://(.+)@(\\[[\\p{XDigit}:.]+]|[^:/@]+)(?::(\\d{1,5}))?/?");

  /** The modes of MySQL's {@code --ssl-mode}. */
  enum Tls {
    PREFERRED("trust"),
    REQUIRED("trust"),
    VERIFY_CA("verify-ca"),
    VERIFY_IDENTITY("verify-full");

    private final String driverMode;

    Tls(String driverMode) {
      this.driverMode = driverMode;
    }
  }

  /** A message never repeats the URL, which may hold a password. */
  static Source parse(String url, Tls tls, String authority) {
    Matcher parts = URL.matcher(url);
    int port =
        !parts.matches()
            ? 0
            : parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
    if (port < 1 || port > 65_535) {
      throw new StartException("--from must have the form mysql://USER@HOST:PORT");
    }
    if (parts.group(1).contains(":")) {
      throw new StartException(
          "--from must not hold a password, which the process list would show; set "
              + PASSWORD_VARIABLE
              + " or use --source-password-file");
    }
    return new Source(
        parts.group(2).replaceAll("[\\[\\]]", ""), port, parts.group(1), tls, authority);
  }

  Client connect(String password) {
    try {
      try {
        return connect(password, tls.driverMode);
      } catch (SQLException e) {
        if (tls != Tls.PREFERRED || !String.valueOf(e.getMessage()).contains("ssl not enabled")) {
          throw e;
        }
        return connect(password, "disable");
      }
    } catch (SQLException e) {
      if (e.getErrorCode() == SqlError.ACCESS_DENIED.code()) {
        throw new StartException(
            new ServerError(true, e).describe()
                + "; the password comes from "
                + PASSWORD_VARIABLE
                + " or --source-password-file",
            e);
      }
      throw new ServerError(true, e);
    }
  }

  private Client connect(String password, String mode) throws SQLException {
    return new Client(
        Driver.connect(
            Configuration.parse("jdbc:mariadb://").toBuilder()
                .addresses(HostAddress.from(host, port))
                .user(user)
                .password(password)
                .sslMode(mode)
                .serverSslCert(authority.isEmpty() ? null : authority)
                .allowPublicKeyRetrieval(true)
                .allowLocalInfile(false)
                .connectTimeout(CONNECT_TIMEOUT_MILLIS)
                .build()),
        true);
  }

  /** The statement that makes the primary connect in the same way. */
  String changeStatement(String password) {
    return ("CHANGE REPLICATION SOURCE TO SOURCE_HOST = %s, SOURCE_PORT = %s, SOURCE_USER = %s, SOURCE_PASSWORD = %s,"
            + " SOURCE_SSL = %s, SOURCE_SSL_CA = %s, SOURCE_SSL_VERIFY_SERVER_CERT = %s")
        .formatted(
            Client.quote(host),
            port,
            Client.quote(user),
            Client.quote(password),
            tls == Tls.PREFERRED ? 0 : 1,
            Client.quote(authority),
            tls == Tls.VERIFY_IDENTITY ? 1 : 0);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
