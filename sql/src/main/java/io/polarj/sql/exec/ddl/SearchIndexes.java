package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.schema.WordRules;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.VectorError;
import io.polarj.sql.metadata.variable.TableVariables;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Locale;

/** Validates the definitions of FULLTEXT, SPATIAL and VECTOR indexes. */
final class SearchIndexes {
  private SearchIndexes() {}

  /** A newly written index, with the stopword setting of the session. */
  static Statement.IndexSpec inSession(Statement.IndexSpec spec, Session session) {
    IndexOptions options = spec.options();
    if (options.kind() != IndexKind.FULLTEXT) {
      return spec;
    }
    WordRules words =
        new WordRules(options.words().ngram(), session.variable(TableVariables.FT_ENABLE_STOPWORD));
    return new Statement.IndexSpec(
        spec.name(), spec.primary(), spec.unique(), spec.parts(), options.withWords(words));
  }

  /** As in MySQL, a plain index on a geometry column is a SPATIAL index. */
  static IndexKind kind(Statement.IndexSpec spec, List<ColumnDef> columns) {
    IndexKind kind = spec.options().kind();
    if (kind == IndexKind.MULTI_VALUED) {
      return kind;
    }
    if (kind == IndexKind.BTREE
        && columns.stream().anyMatch(column -> column.type().kind() == TypeKind.GEOMETRY)) {
      kind = IndexKind.SPATIAL;
    }
    if (kind != IndexKind.BTREE
        && spec.parts().stream().anyMatch(Statement.IndexPart::descending)) {
      throw SqlError.WRONG_USAGE.with("spatial/fulltext/hash index", "explicit index order");
    }
    if (kind != IndexKind.BTREE && columns.stream().anyMatch(ColumnDef::virtual)) {
      throw SqlError.UNSUPPORTED_FOR_GENERATED_COLUMN.with(
          kind.name().charAt(0)
              + kind.name().substring(1).toLowerCase(Locale.ROOT)
              + " index on virtual generated column");
    }
    if (kind == IndexKind.FULLTEXT) {
      checkFullText(columns);
    } else if (kind == IndexKind.SPATIAL) {
      checkSpatial(spec, columns.getFirst());
    } else if (kind == IndexKind.VECTOR) {
      checkVector(spec, columns.getFirst());
    }
    return kind;
  }

  private static void checkFullText(List<ColumnDef> columns) {
    Collation collation = columns.getFirst().type().collation().current();
    for (ColumnDef column : columns) {
      ColumnType type = column.type();
      if (!MySqlTypes.isText(type.kind())
          || !type.members().isEmpty()
          || type.collation().current() != collation
          || collation.characterSet().minBytes() > 1) {
        throw SqlError.BAD_FT_COLUMN.with(column.name());
      }
    }
  }

  private static void checkVector(Statement.IndexSpec spec, ColumnDef column) {
    if (spec.parts().size() > 1) {
      throw SqlError.TOO_MANY_KEY_PARTS.with(1);
    }
    if (column.type().kind() != TypeKind.VECTOR) {
      throw VectorError.INDEX_ARGUMENTS.with("column '" + column.name() + "' is not a VECTOR");
    }
    if (spec.parts().getFirst().length() > 0) {
      throw SqlError.WRONG_SUB_KEY.with();
    }
    if (column.nullable()) {
      throw VectorError.INDEX_WITH_NULL.with();
    }
  }

  private static void checkSpatial(Statement.IndexSpec spec, ColumnDef column) {
    if (spec.unique()) {
      throw SqlError.SPATIAL_UNIQUE_INDEX.with();
    }
    if (spec.parts().size() > 1) {
      throw SqlError.TOO_MANY_KEY_PARTS.with(1);
    }
    if (column.type().kind() != TypeKind.GEOMETRY) {
      throw SqlError.SPATIAL_MUST_HAVE_GEOM_COL.with();
    }
    if (spec.parts().getFirst().length() > 0) {
      throw SqlError.WRONG_SUB_KEY.with();
    }
    if (column.nullable()) {
      throw SqlError.SPATIAL_CANT_HAVE_NULL.with();
    }
  }
}
