package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.server.CtrlInstance;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.view.StoreView;
import java.io.IOException;
import java.util.List;

/**
 * The routes under {@code /v1/store}. They wait on the caller's thread, not on PolarCtrl's loop.
 */
record StoreRoutes(PolarCtrlServer ctrl) {
  static final String PATH = "/v1/store";

  interface Change {
    void apply(StoreRoutes store, JsonNode body) throws IOException;
  }

  StoreView view() {
    return ctrl.instance()
        .map(CtrlInstance::store)
        .orElseGet(() -> new StoreView(StoreView.Kind.DATABASE, ctrl.active(), List.of()));
  }

  void add(JsonNode body) throws IOException {
    instance().addMember(host(body));
  }

  void remove(JsonNode body) throws IOException {
    instance().removeMember(host(body));
  }

  void migrate() throws IOException {
    try {
      instance().migrate();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("PolarCtrl is being stopped", e);
    }
  }

  private CtrlInstance instance() {
    return ctrl.instance()
        .orElseThrow(() ->
            new RefusedException(
                CtrlStatus.INVALID,
                "the built-in store needs several hosts with the role polarctrl; see docs/operators/HOSTS.md"));
  }

  private static String host(JsonNode body) {
    String host = body.path("host").asText("");
    if (host.isEmpty()) {
      throw new RefusedException(CtrlStatus.INVALID, "the body must name a \"host\"");
    }
    return host;
  }
}
