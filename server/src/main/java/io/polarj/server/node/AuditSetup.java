package io.polarj.server.node;

import io.polarj.platform.clock.SystemClock;
import io.polarj.server.config.LogKeys;
import io.polarj.server.config.Settings;
import io.polarj.sql.audit.AuditFiles;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.audit.AuditWriter;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A node's audit log as its settings describe it. The log continues across role changes. */
@NullMarked
final class AuditSetup {
  private final AuditLog log;
  private final AuditFiles files;
  private volatile @Nullable AuditWriter writer;

  AuditSetup(NodeEnvironment node) {
    Settings settings = node.settings();
    String name =
        (node.cluster().instance().isDefault() ? "" : node.cluster().volume() + ".")
            + node.spec().name();
    log =
        new AuditLog(
            name,
            settings.get(LogKeys.AUDIT_LOG),
            settings.get(LogKeys.AUDIT_FAILURE),
            SystemClock.INSTANCE);
    files = new AuditFiles(directory(node), name, settings.get(LogKeys.AUDIT_SIZE_MAX));
  }

  /** A standby or a restored copy may have the same settings and node names. */
  private static Path directory(NodeEnvironment node) {
    String shared = node.settings().get(LogKeys.AUDIT_DIRECTORY);
    return shared.isEmpty()
        ? node.dataDirectory().resolve("audit")
        : Path.of(shared, HexFormat.of().toHexDigits(node.cluster().instanceId()));
  }

  AuditLog log() {
    return log;
  }

  void start() {
    if (log.enabled()) {
      writer = AuditWriter.start(log, files);
    }
  }

  NodeReport addFailure(NodeReport report) {
    return log.failing() ? report.with(NodeReport.AUDIT_FAILING, 1) : report;
  }

  void stop() {
    AuditWriter started = writer;
    if (started != null) {
      started.close();
    }
  }
}
