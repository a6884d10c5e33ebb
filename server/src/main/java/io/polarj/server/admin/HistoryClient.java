package io.polarj.server.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.config.ClusterIdentity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** The console's history on the active PolarCtrl instance, through the admin API. */
public final class HistoryClient implements AutoCloseable {
  private final CtlClient ctrl;
  private final String instance;

  /** {@code data} is the directory of the pool, or of a further instance. */
  public HistoryClient(Path data) {
    instance = ClusterIdentity.require(data).instance().election();
    ctrl = CtlClient.local(data);
  }

  public JsonNode after(String cursor) {
    return after(instance, cursor);
  }

  public JsonNode after(String name, String cursor) {
    return ctrl.get("/v1/history?instance=" + encode(name) + "&after=" + encode(cursor));
  }

  /** The history of {@code db}, with the records and cursors of the further instances. */
  public JsonNode withInstances(String cursor) {
    return ctrl.get("/v1/history?cursors=true&after=" + encode(cursor));
  }

  private static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  public void reportBackup(String target, boolean succeeded, String detail) {
    ctrl.post(
        "/v1/history/backups",
        Map.of("instance", instance, "target", target, "succeeded", succeeded, "detail", detail));
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
