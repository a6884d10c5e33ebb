package io.polarj.sql.operator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows for aggregates that ignore duplicates: the first row of each scan that has one, which is
 * the end of an index range for MIN or MAX, and then the rows of the loose scans.
 */
public record FirstRowsNode(List<ScanNode> ends, List<LooseScanNode> looseScans)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    Deque<Object[]> rows = new ArrayDeque<>();
    for (ScanNode end : ends) {
      try (RowSource source = end.open(execution)) {
        Object[] row = source.next();
        if (row != null) {
          rows.add(row);
        }
      }
    }
    Iterator<LooseScanNode> remaining = looseScans.iterator();
    return new RowSource() {
      private RowSource current = RowSource.of(rows::poll);

      @Override
      public Object[] next() {
        Object[] row = current.next();
        while (row == null && remaining.hasNext()) {
          current.close();
          current = remaining.next().open(execution);
          row = current.next();
        }
        return row;
      }

      @Override
      public void close() {
        current.close();
      }
    };
  }

  @Override
  public List<PlanNode> inputs() {
    return Stream.<PlanNode>concat(ends.stream(), looseScans.stream()).toList();
  }

  @Override
  public String label() {
    return "First rows for MIN and MAX";
  }

  @Override
  public double estimatedRows() {
    return ends.size() + looseScans.stream().mapToDouble(PlanNode::estimatedRows).sum();
  }
}
