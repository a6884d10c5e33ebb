package io.polarj.server.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** The console's history on the active PolarCtrl instance, through the admin API. */
public final class HistoryClient implements AutoCloseable {
  private final CtlClient ctrl;

  public HistoryClient(Path data) {
    ctrl = CtlClient.local(data);
  }

  public JsonNode after(String cursor) {
    return ctrl.get("/v1/history?after=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8));
  }

  public void reportBackup(String target, boolean succeeded, String detail) {
    ctrl.post(
        "/v1/history/backups", Map.of("target", target, "succeeded", succeeded, "detail", detail));
  }

  @Override
  public void close() {
    ctrl.close();
  }
}
