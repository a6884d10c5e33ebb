package io.polarj.sql.exec;

import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the beginning of a result back, so that the query can still start over. The protocol
 * buffers about as much, so the client gets no row later than otherwise.
 */
@NullMarked
final class HeldResult implements ResultSink {
  private static final long MAX_BYTES = 128 << 10;

  private final ResultSink client;
  private final Runnable onRelease;
  private final List<Object[]> rows = new ArrayList<>();
  private @Nullable List<ResultColumn> columns;
  private long bytes;
  private boolean released;

  /** {@code onRelease} runs before the client gets anything. */
  HeldResult(ResultSink client, Runnable onRelease) {
    this.client = client;
    this.onRelease = onRelease;
  }

  @Override
  public void columns(List<ResultColumn> resultColumns) {
    columns = resultColumns;
  }

  @Override
  public void row(Object[] values) {
    if (!released) {
      bytes += HeapSize.of(values);
      if (bytes <= MAX_BYTES) {
        rows.add(values.clone());
        return;
      }
      release();
    }
    client.row(values);
  }

  /** Sends what has been held, and holds nothing from now on. */
  void release() {
    if (!released) {
      released = true;
      onRelease.run();
      if (columns != null) {
        client.columns(columns);
      }
      rows.forEach(client::row);
      rows.clear();
    }
  }

  @Override
  public void end() {
    release();
    client.end();
  }

  @Override
  public void ok(long affectedRows, long lastInsertId, String info) {
    release();
    client.ok(affectedRows, lastInsertId, info);
  }
}
