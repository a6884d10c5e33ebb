package io.polarj.sql.operator;

import java.util.List;

/** Widens the rows of a join input by copying them to their offset in the joined row. */
public record PlaceNode(PlanNode input, int width, int offset) implements RowWiseNode {
  @Override
  public RowSource over(RowSource rows, Execution execution) {
    return new RowSource() {
      @Override
      public Object[] next() {
        Object[] row = rows.next();
        if (row == null) {
          return null;
        }
        Object[] placed = new Object[width];
        System.arraycopy(row, 0, placed, offset, row.length);
        return placed;
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  @Override
  public String label() {
    return "Derived";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }
}
