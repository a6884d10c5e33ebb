package io.polarj.sql.operator.window;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.operator.order.RowOrder;

/**
 * Tracks the start or the exclusive end of a frame within a partition. Each search resumes at the
 * previous result, so a pass over the partition takes linear time.
 */
final class FrameEdge {
  private final WindowNode.Frame frame;
  private final boolean end;
  private final RowOrder order;
  private final WindowPartition rows;
  private int position;

  FrameEdge(WindowNode.Frame frame, boolean end, RowOrder order, WindowPartition rows) {
    this.frame = frame;
    this.end = end;
    this.order = order;
    this.rows = rows;
  }

  int ofFrame(int current) {
    return switch (end ? frame.bounds().end() : frame.bounds().start()) {
      case UNBOUNDED_PRECEDING -> 0;
      case UNBOUNDED_FOLLOWING -> rows.size();
      case CURRENT_ROW -> frame.bounds().rows() ? atRow(current) : ofPeers(current);
      case PRECEDING -> atOffset(current, -1);
      case FOLLOWING -> atOffset(current, 1);
    };
  }

  /** The edge of the rows that sort equal to the current one. */
  int ofPeers(int current) {
    return seek(rows.get(current), order);
  }

  private int atRow(long row) {
    return rows.clamp(end ? row + 1 : row);
  }

  private int atOffset(int current, int direction) {
    Object[] row = rows.get(current);
    Object bound = row[end ? frame.end() : frame.start()];
    if (frame.bounds().rows()) {
      if (!(bound instanceof Long offset) || offset < 0) {
        throw SqlError.WINDOW_FRAME_ILLEGAL.with(frame.window());
      }
      return atRow(current + direction * Math.min(offset, Integer.MAX_VALUE));
    }
    int key = frame.rangeKey().fields()[0];
    if (bound == null && row[key] != null) { // beyond the range of dates
      return direction < 0 ? 0 : rows.size();
    }
    Object[] probe = new Object[key + 1];
    probe[key] = bound;
    if (Integer.signum(frame.rangeKey().compare(row, probe)) == direction) {
      throw SqlError.WINDOW_FRAME_ILLEGAL.with(frame.window());
    }
    return seek(probe, frame.rangeKey());
  }

  private int seek(Object[] probe, RowOrder by) {
    int threshold = end ? 1 : 0;
    // Adding months is not monotonic at the end of a month, so an edge can also move back.
    while (position > 0 && by.compare(rows.get(position - 1), probe) >= threshold) {
      position--;
    }
    while (rows.has(position) && by.compare(rows.get(position), probe) < threshold) {
      position++;
    }
    return position;
  }
}
