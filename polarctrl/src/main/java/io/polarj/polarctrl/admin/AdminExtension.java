package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.server.PolarCtrlServer;
import java.io.IOException;
import java.util.Map;

/**
 * Routes and metrics that a higher layer adds to the admin server. Any method may throw {@code
 * RefusedException}. Thread-safe.
 */
public interface AdminExtension {
  AdminExtension NONE = new AdminExtension() {};

  /** A GET or POST handler. The body of a GET is an object of its query parameters. */
  interface Route {
    Answer answer(JsonNode body) throws IOException;
  }

  /** The handlers by method and path, such as {@code GET /v1/database}. */
  default Map<String, Route> routes() {
    return Map.of();
  }

  /** Prometheus text to append to {@code /metrics}. */
  default String metrics() throws IOException {
    return "";
  }

  /** Called before the first request, also on an instance that stands by. */
  default void start(PolarCtrlServer ctrl) {}

  /** Called when the server stops. */
  default void close() {}
}
