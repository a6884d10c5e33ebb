package io.polarj.sql.value.geometry;

import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.value.geometry.srs.ReferenceSystem;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Chooses the grids of SPATIAL indexes, and finds the indexes that were built without one. */
@NullMarked
public final class CellGrids {
  private CellGrids() {}

  /** As in MySQL, only a column with an SRID can be searched, because its values are comparable. */
  public static CellGrid of(ColumnType column) {
    Long srid = GeometryType.srid(column);
    return switch (srid == null ? null : ReferenceSystems.find(srid.intValue())) {
      case null -> CellGrid.NONE;
      case ReferenceSystem.Geographic system ->
          system.halfCircle() == 180 ? CellGrid.DEGREES : CellGrid.GRADS;
      case ReferenceSystem.Unitless _, ReferenceSystem.Projected _ -> CellGrid.PLANE;
    };
  }

  private static CellGrid wanted(TableDef table, IndexDef index) {
    return index.kind() == IndexKind.SPATIAL
        ? of(table.columns().get(index.columns().getFirst().column()).type())
        : CellGrid.NONE;
  }

  /** The definition of a table whose indexes are about to be built. */
  public static TableDef assigned(TableDef table) {
    return table.withIndexes(
        table.indexes().stream()
            .map(index -> index.withOptions(index.options().withGrid(wanted(table, index))))
            .toList());
  }

  /** Whether the index was created below format level 0.5, so that only a rebuild fills it. */
  public static boolean isEmpty(TableDef table, IndexDef index) {
    return index.options().grid() == CellGrid.NONE && wanted(table, index) != CellGrid.NONE;
  }

  public static List<IndexDef> emptyIndexes(TableDef table) {
    return table.indexes().stream().filter(index -> isEmpty(table, index)).toList();
  }
}
