package io.polarj.sql.bind;

import io.polarj.sql.bind.validate.ColumnName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.RelNode;

/** A bound FROM clause. Its row contains all columns of all sources. */
record FromResult(RelNode rel, List<Source> sources) {
  static FromResult of(RelNode rel, Source source) {
    return new FromResult(rel, List.of(source));
  }

  FromResult with(RelNode joined, FromResult right) {
    List<Source> all = new ArrayList<>(sources);
    int shift = rel.getRowType().getFieldCount();
    right.sources.forEach(source -> all.add(source.shifted(shift)));
    return new FromResult(joined, all);
  }

  /** Returns the field index of a fully qualified column, or -1. */
  int find(ColumnName column) {
    for (Source source : sources) {
      if (source.alias().equals(column.table())
          && source.schema().equals(Objects.requireNonNullElse(column.schema(), ""))) {
        for (int i : source.names().find(column.name())) {
          if (source.fields().get(i).name().equals(column.name())) {
            return source.offset() + i;
          }
        }
      }
    }
    return -1;
  }

  Field field(int index) {
    for (Source source : sources) {
      int local = index - source.offset();
      if (local >= 0 && local < source.fields().size()) {
        return source.fields().get(local);
      }
    }
    throw new IndexOutOfBoundsException(index);
  }
}
