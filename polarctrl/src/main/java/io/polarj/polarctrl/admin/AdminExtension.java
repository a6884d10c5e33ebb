package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;

/**
 * Routes and metrics that a higher layer adds to the admin server. Any method may throw {@code
 * RefusedException}. Thread-safe.
 */
public interface AdminExtension {
  AdminExtension NONE = new AdminExtension() {};

  /** A GET or POST handler. The body of a GET is an empty object. */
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

  /** Called when the server stops. */
  default void close() {}
}
