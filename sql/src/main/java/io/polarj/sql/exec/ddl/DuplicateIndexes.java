package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.Deprecation;
import io.polarj.sql.session.Session;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reports the indexes that repeat an earlier one. */
@NullMarked
final class DuplicateIndexes {
  private DuplicateIndexes() {}

  /** Warns about the new indexes of a definition that has just been stored. They have no id. */
  static void afterDefining(TableDef written, Session session) {
    List<IndexDef> indexes = written.indexes();
    for (int i = 0; i < indexes.size(); i++) {
      IndexDef index = indexes.get(i);
      if (index.id() == 0
          && index.columns().stream()
              .noneMatch(part -> written.columns().get(part.column()).hidden())
          && indexes.subList(0, i).stream().anyMatch(other -> same(index, other))) {
        session
            .warnings()
            .warn(Deprecation.DUPLICATE_INDEX, index.name(), written.schema(), written.name());
      }
    }
  }

  private static boolean same(IndexDef a, IndexDef b) {
    return a.primary() == b.primary()
        && a.unique() == b.unique()
        && a.kind() == b.kind()
        && a.columns().equals(b.columns())
        && (a.kind() != IndexKind.VECTOR
            || a.options().vector().metric() == b.options().vector().metric());
  }
}
