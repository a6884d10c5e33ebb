package io.polarj.binlog;

import io.polarj.binlog.capture.SessionCapture;
import io.polarj.binlog.codec.RowChecksum;
import io.polarj.binlog.dump.DumpStream;
import io.polarj.binlog.dump.EventSummary;
import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.StoredEvent;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.session.BinlogFormat;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.session.binlog.DumpRequest;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects a node's sessions to this module. The server passes it to {@code SessionServices}. */
@NullMarked
public final class MysqlBinlogFormat implements BinlogFormat {
  @Override
  public ChangeCapture capture(Session session) {
    return new SessionCapture(session);
  }

  @Override
  public EventStream dump(
      Binlog log, List<BinlogFile> files, DumpRequest request, boolean expectsChecksum) {
    return new DumpStream(log, files, request, expectsChecksum);
  }

  @Override
  public Summary summarize(BinlogFile file, StoredEvent event) {
    return EventSummary.of(file, event);
  }

  @Override
  public ToLongFunction<Object[]> rowChecksum(
      TableDef table, Function<ColumnDef, @Nullable Object> defaults) {
    return new RowChecksum(table, defaults)::of;
  }
}
