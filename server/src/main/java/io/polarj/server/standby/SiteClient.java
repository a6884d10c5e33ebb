package io.polarj.server.standby;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.standby.SourceConnection;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.SqlTls;
import io.polarj.sql.protocol.StandbyChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends {@link StandbyVerb}s to a cluster's SQL port. That port provides authentication and TLS,
 * and it leads to the new primary after a failover. Not thread-safe.
 */
public final class SiteClient implements SourceConnection {
  private static final Logger LOG = LoggerFactory.getLogger(SiteClient.class);
  private static final int ACCESS_DENIED = 1045;
  private static final int UNKNOWN_DATABASE = 1049;
  private static final int WRONG_DATABASE_NAME = 1102;
  private static final int UNKNOWN_ERROR = 1105;
  private static final int PRIVILEGE_MISSING = 1227;
  private static final long POLL_MILLIS = 100;

  private final Address address;
  private final String user;
  private final String password;
  private final SiteTls tls;
  private final Duration timeout;
  private final StandbyChannel channel;
  private Connection connection;

  /** The name of the standby whose redo connection this is, or null. */
  private String standbyName;

  private Supplier<FormatLevel> readableLevel;

  /** What the source has been told on this connection, or null. */
  private FormatLevel announcedLevel;

  private SiteClient(
      Address address,
      String user,
      String password,
      SiteTls tls,
      Duration timeout,
      StandbyChannel channel) {
    this.channel = channel;
    this.address = address;
    this.user = user;
    this.password = password;
    this.tls = tls;
    this.timeout = timeout;
  }

  /** A client of another cluster, with the credentials in this cluster's settings. */
  public static SiteClient remote(Address address, Settings settings) {
    return remote(address, settings, StandbyChannel.CONTROL);
  }

  private static SiteClient remote(Address address, Settings settings, StandbyChannel channel) {
    String user = settings.get(FailoverKeys.STANDBY_USER);
    String password = settings.get(FailoverKeys.STANDBY_PASSWORD);
    return new SiteClient(
        address,
        user,
        password.isEmpty() ? settings.users().getOrDefault(user, "") : password,
        new SiteTls(
            settings.get(FailoverKeys.STANDBY_TLS_CA),
            settings.get(ProcessKeys.SECURITY_DIRECTORY)),
        settings.get(FailoverKeys.STANDBY_TIMEOUT),
        channel);
  }

  /** The connection of a standby's receiver. */
  public static SourceConnection forRedo(Address address, Settings settings) {
    return remote(address, settings, StandbyChannel.REDO);
  }

  /** The same for a running standby, which also tells its source the format level that it reads. */
  public static SourceConnection forRedo(
      Address address, Settings settings, long clusterId, Supplier<FormatLevel> readableLevel) {
    SiteClient client = remote(address, settings, StandbyChannel.REDO);
    client.standbyName = RedoHold.name(clusterId);
    client.readableLevel = readableLevel;
    return client;
  }

  /** A client of the cluster that runs in a data directory. */
  public static SiteClient local(Path data) {
    Settings settings = Settings.read(data);
    return new SiteClient(
        DataDirectory.readSqlAddress(data),
        "root",
        settings.users().get("root"),
        new SiteTls("", settings.get(ProcessKeys.SECURITY_DIRECTORY)),
        Duration.ofMinutes(5),
        StandbyChannel.CONTROL);
  }

  /** Parses {@code HOST:PORT}. Throws {@code StartException}. */
  public static Address parseAddress(String text) {
    if (text.matches("[\\w.:%\\[\\]-]{1,253}:[1-9]\\d{0,4}")
        && Address.parse(text).port() <= 65535) {
      return Address.parse(text);
    }
    throw new StartException(
        "'" + text + "' is not a valid address; use HOST:PORT, for example 127.0.0.1:3406");
  }

  public Address address() {
    return address;
  }

  @Override
  public byte[] exchange(byte[] request) throws IOException {
    return send(StandbyVerb.SHIP, Base64.getEncoder().encodeToString(request));
  }

  public SiteState state() throws IOException {
    return SiteState.fromBytes(send(StandbyVerb.STATE));
  }

  /**
   * Polls, through lost connections, until the state meets the condition. Throws after the limit.
   */
  public SiteState await(Predicate<SiteState> condition, Duration limit)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    String last;
    do {
      try {
        SiteState state = state();
        if (condition.test(state)) {
          return state;
        }
        last = state.primary() ? "primary" : state.describe();
      } catch (Rejected e) {
        throw e;
      } catch (IOException e) {
        last = e.getMessage();
      }
      Thread.sleep(POLL_MILLIS);
    } while (System.nanoTime() - deadline < 0);
    throw new IOException(
        "timed out after %d s waiting for %s; its last state: %s"
            .formatted(limit.toSeconds(), address, last));
  }

  public byte[] send(StandbyVerb verb, String... arguments) throws IOException {
    try {
      return execute(connection(), verb, arguments);
    } catch (SQLException e) {
      close();
      throw translate(e);
    }
  }

  private static byte[] execute(Connection connection, StandbyVerb verb, String... arguments)
      throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "STANDBY "
                + verb
                + " "
                + String.join(", ", Collections.nCopies(arguments.length, "?")))) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setString(i + 1, arguments[i]);
      }
      try (ResultSet result = statement.executeQuery()) {
        result.next();
        return result.getBytes(1);
      }
    }
  }

  private IOException translate(SQLException e) {
    String message = String.valueOf(e.getMessage()).replaceFirst("^\\(conn=-?\\d+\\) ", "");
    if (e.getErrorCode() == ACCESS_DENIED) {
      return new Rejected(
          message + "; set standby.user and standby.password to an account of " + address, e);
    }
    if (e.getErrorCode() == PRIVILEGE_MISSING) {
      return new Rejected(message, e);
    }
    if (e.getCause() instanceof SSLException || message.contains("ssl not enabled")) {
      return new IOException(
          "no TLS connection to %s (%s); a standby and its source need certificates of the same authority"
              .formatted(address, message),
          e);
    }
    if (e.getErrorCode() == UNKNOWN_DATABASE || e.getErrorCode() == WRONG_DATABASE_NAME) {
      return new Rejected(address + " is not a PolarJ server that supports standbys", e);
    }
    return new IOException(
        e.getErrorCode() > 0 ? message : "no connection to " + address + " (" + message + ")", e);
  }

  private Connection connection() throws SQLException {
    if (connection == null) {
      int millis = Math.toIntExact(timeout.toMillis());
      connection =
          SqlTls.connect(
              tls.options(address)
                  .database(channel.database())
                  .user(user)
                  .password(password)
                  .allowLocalInfile(false)
                  .connectTimeout(millis)
                  .socketTimeout(millis)
                  .build());
      announcedLevel = null;
    }
    if (standbyName != null) {
      announce(readableLevel.get());
    }
    return connection;
  }

  private void announce(FormatLevel level) throws SQLException {
    if (level == announcedLevel) {
      return;
    }
    announcedLevel = level;
    try {
      execute(connection, StandbyVerb.SUPPORTS, standbyName, String.valueOf(level.code()));
    } catch (SQLException e) {
      if (e.getErrorCode() != UNKNOWN_ERROR) {
        throw e;
      }
      LOG.debug("{} runs a release without format levels", address, e);
    }
  }

  @Override
  public void close() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      LOG.debug("closing the connection to {} failed", address, e);
    }
    connection = null;
  }
}
