package io.polarj.polarctrl.admin;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.polarj.platform.net.ConnectionFailures;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;

/**
 * Creates the JDK's HTTP servers, and makes them pause after a failed accept. Their dispatcher
 * retries at once, and reports the failure only as a trace message on its own thread. A filter for
 * that message is therefore the only place for the pause. {@code DescriptorExhaustionTest} fails if
 * a JDK changes it.
 */
@NullMarked
final class HttpListeners {
  private static final int BACKLOG = 16;
  private static final String DISPATCHER_FAILED = "Dispatcher (4)";

  /** Held here, because the JDK forgets the configuration of an unreferenced logger. */
  private static final Logger JDK_LOG = Logger.getLogger("com.sun.net.httpserver");

  private static final ConnectionFailures FAILURES =
      new ConnectionFailures("accept a connection on the admin API's port");

  static {
    JDK_LOG.setLevel(Level.FINER);
    JDK_LOG.setFilter(HttpListeners::observe);
  }

  private HttpListeners() {}

  static HttpServer open(InetSocketAddress address, Optional<SSLContext> tls) throws IOException {
    if (tls.isEmpty()) {
      return HttpServer.create(address, BACKLOG);
    }
    HttpsServer https = HttpsServer.create(address, BACKLOG);
    https.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
    return https;
  }

  private static boolean observe(LogRecord record) {
    if (DISPATCHER_FAILED.equals(record.getMessage())
        && record.getThrown() instanceof IOException failure) {
      FAILURES.reportAndPause(failure);
    }
    return record.getLevel().intValue() >= Level.INFO.intValue();
  }
}
