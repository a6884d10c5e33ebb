package io.polarj.sql.catalog;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import org.jspecify.annotations.NullMarked;

/** A generated invisible primary key. As in MySQL, only its definition marks it as one. */
@NullMarked
public final class GeneratedKey {
  public static final String COLUMN = "my_row_id";

  private GeneratedKey() {}

  public static boolean existsIn(TableDef table) {
    ColumnDef first = table.columns().getFirst();
    return first.name().equalsIgnoreCase(COLUMN)
        && first.type().kind() == TypeKind.BIGINT
        && first.autoIncrement()
        && first.invisible()
        && table.primary().columns().size() == 1
        && table.primary().columns().getFirst().column() == 0;
  }
}
