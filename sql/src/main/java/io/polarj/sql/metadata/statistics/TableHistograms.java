package io.polarj.sql.metadata.statistics;

import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.ObjectType;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The histograms of one table. They are stored inside its definition, so they reach replicas and
 * backups with it, and DDL renames and drops them atomically. Storing any needs format level 0.6.
 */
@NullMarked
public record TableHistograms(List<Histogram> all) {
  public static final TableHistograms NONE = new TableHistograms(List.of());

  private static final ObjectType<TableHistograms> TYPE =
      new ObjectType<>(ObjectKey.Kind.HISTOGRAM, TableHistograms.class);

  public TableHistograms {
    all = List.copyOf(all);
  }

  public static TableHistograms of(TableDef table) {
    return Objects.requireNonNullElse(TYPE.attachedTo(table), NONE);
  }

  /** Such a column gets no histogram, because its index tells more. */
  public static boolean isUnique(TableDef table, int column) {
    return table.indexes().stream()
        .anyMatch(index ->
            index.unique()
                && index.columns().size() == 1
                && index.columns().getFirst().column() == column);
  }

  public @Nullable Histogram find(String column) {
    return all.stream()
        .filter(each -> each.column().equalsIgnoreCase(column))
        .findAny()
        .orElse(null);
  }

  /** Adds a histogram, or replaces that of its column. */
  public TableHistograms with(Histogram histogram) {
    return new TableHistograms(
        Stream.concat(
                without(histogram.column()::equalsIgnoreCase).all.stream(), Stream.of(histogram))
            .toList());
  }

  public TableHistograms without(Predicate<String> columns) {
    return new TableHistograms(all.stream().filter(each -> !columns.test(each.column())).toList());
  }

  /** The table's definition with these histograms in place of its own. */
  public TableDef attachTo(TableDef table) {
    return TYPE.attach(table, all.isEmpty() ? null : this);
  }
}
