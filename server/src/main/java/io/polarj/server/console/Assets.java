package io.polarj.server.console;

import io.polarj.polarctrl.admin.AdminExtension;
import io.polarj.polarctrl.admin.Answer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The console's static files. Each has a route of its own, so a request never names a resource. */
final class Assets {
  private static final String SCRIPT = "text/javascript";

  private Assets() {}

  static Map<String, AdminExtension.Route> routes() {
    Map<String, AdminExtension.Route> routes = new HashMap<>();
    routes.put("GET /", _ -> file("index.html", "text/html"));
    routes.put("GET /console/style.css", _ -> file("style.css", "text/css"));
    routes.put("GET /console/icon.svg", _ -> file("icon.svg", "image/svg+xml"));
    routes.put("GET /console/chart.umd.js", _ -> file(chartLibrary(), SCRIPT));
    for (String module :
        List.of(
            "main.js",
            "panels.js",
            "charts.js",
            "history.js",
            "activity.js",
            "rules.js",
            "view.js",
            "instance.js")) {
      routes.put("GET /console/" + module, _ -> file(module, SCRIPT));
    }
    return routes;
  }

  private static String chartLibrary() throws IOException {
    Properties webJar = new Properties();
    webJar.load(
        new ByteArrayInputStream(read("/META-INF/maven/org.webjars.npm/chart.js/pom.properties")));
    return "/META-INF/resources/webjars/chart.js/"
        + webJar.getProperty("version")
        + "/dist/chart.umd.js";
  }

  private static Answer file(String resource, String type) throws IOException {
    return new Answer(200, type + "; charset=utf-8", read(resource));
  }

  private static byte[] read(String resource) throws IOException {
    try (InputStream in = Assets.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IOException(resource + " is missing from the class path; reinstall PolarJ");
      }
      return in.readAllBytes();
    }
  }
}
