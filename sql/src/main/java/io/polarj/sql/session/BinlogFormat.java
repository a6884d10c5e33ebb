package io.polarj.sql.session;

import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.StoredEvent;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.session.binlog.DumpRequest;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The operations that need MySQL's binary formats, which the binlog module has. Thread-safe. */
@NullMarked
public interface BinlogFormat {
  /** The events for one consumer. Not thread-safe. */
  interface EventStream {
    /** The next event, or null if the consumer has all that are durable. */
    byte @Nullable [] next();

    /** The event that shows an idle consumer that the connection is alive, and its position. */
    byte[] heartbeat();
  }

  /** The columns Event_type and Info of SHOW BINLOG EVENTS. */
  record Summary(String type, String info) {}

  ChangeCapture capture(Session session);

  /**
   * {@code expectsChecksum}: whether the consumer expects one even on the first event, which
   * precedes the format description.
   */
  EventStream dump(
      Binlog log, List<BinlogFile> files, DumpRequest request, boolean expectsChecksum);

  Summary summarize(BinlogFile file, StoredEvent event);

  /** A row's term of CHECKSUM TABLE. {@code defaults} gives a column's literal default. */
  ToLongFunction<Object[]> rowChecksum(
      TableDef table, Function<ColumnDef, @Nullable Object> defaults);
}
