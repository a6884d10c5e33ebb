package io.polarj.binlog.capture;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * Divides one statement's updates of a table without a primary key into events.
 *
 * <p>A MySQL replica applies such an event in the order of its own scan, and changes a row again if
 * the new image equals another old image. That can violate a unique key, leave images unmatched, or
 * stop with error 1863 if the row has left its partition. The rows of one event are therefore
 * independent of each other. Not thread-safe.
 */
final class KeylessUpdates {
  private static final int MAX_EVENT_ROWS = 1024;

  private final BinlogEvent header;
  private final int maxRows;

  /** Hashes of the event's images. A collision only ends the event early. */
  private final Set<Integer> oldImages = new HashSet<>();

  private final Set<Integer> newImages = new HashSet<>();
  private BinlogEvent event;
  private int rows;

  KeylessUpdates(TableDef table, BinlogEvent header) {
    this.header = header;
    boolean ordered =
        table.indexes().stream().filter(IndexDef::unique).anyMatch(key -> !key.columns().isEmpty());
    maxRows = ordered ? 1 : MAX_EVENT_ROWS;
  }

  /** The event for a row's two images. Another instance makes the transaction begin a new event. */
  BinlogEvent eventFor(ByteBuffer images, int oldBytes) {
    int oldImage = images.slice(0, oldBytes).hashCode();
    int newImage = images.slice(oldBytes, images.limit() - oldBytes).hashCode();
    if (event == null
        || rows == maxRows
        || newImages.contains(oldImage)
        || oldImages.contains(newImage)) {
      event = new BinlogEvent(header.type(), header.body());
      rows = 0;
      oldImages.clear();
      newImages.clear();
    }
    rows++;
    oldImages.add(oldImage);
    newImages.add(newImage);
    return event;
  }
}
