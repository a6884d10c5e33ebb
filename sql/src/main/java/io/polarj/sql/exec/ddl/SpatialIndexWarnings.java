package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.geometry.CellGrids;
import io.polarj.sql.value.geometry.GeometryType;
import org.jspecify.annotations.NullMarked;

/** Reports the SPATIAL indexes that no query will use. */
@NullMarked
public final class SpatialIndexWarnings {
  private SpatialIndexWarnings() {}

  /** The text for an index that {@link CellGrids#isEmpty}. */
  public static String empty(IndexDef index) {
    return "SPATIAL index '"
        + index.name()
        + "' is empty, and no query uses it. At format level 0.5, rebuild it with ALTER TABLE ... FORCE.";
  }

  /** Warns about the new indexes of a definition that has just been stored. They have no id. */
  static void afterDefining(TableDef written, Session session) {
    for (IndexDef index : written.indexes()) {
      if (index.kind() != IndexKind.SPATIAL || index.id() != 0) {
        continue;
      }
      ColumnDef column = written.columns().get(index.columns().getFirst().column());
      IndexDef created =
          KeyVersions.created(written, index, session.services().engine().formatLevel());
      if (GeometryType.srid(column.type()) == null) {
        session.warnings().warn(SqlError.USELESS_SPATIAL_INDEX, column.name());
      } else if (CellGrids.isEmpty(written, created)) {
        session.warnings().warn(SqlError.UNKNOWN, empty(index));
      }
    }
  }
}
