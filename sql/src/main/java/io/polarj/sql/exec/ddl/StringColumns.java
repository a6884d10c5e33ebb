package io.polarj.sql.exec.ddl;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.error.SpatialError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.geometry.srs.ReferenceSystems;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Completes and checks the parts of a column's type that depend on its character set. */
final class StringColumns {
  private static final List<TypeKind> TEXTS =
      List.of(TypeKind.TINYTEXT, TypeKind.TEXT, TypeKind.MEDIUMTEXT, TypeKind.LONGTEXT);

  private StringColumns() {}

  /**
   * Resolves a column as it was parsed. Without {@code charsetGiven} it takes the table's character
   * set; a _bin collation in its type then stands for the BINARY attribute.
   */
  static ColumnDef resolve(
      ColumnDef column, boolean charsetGiven, Collation table, Session session) {
    ColumnType type = column.type();
    Collation collation = type.collation().current();
    if (!charsetGiven && MySqlTypes.isText(type.kind())) {
      collation = collation.isBin() ? table.characterSet().binaryCollation() : table;
    }
    boolean sized =
        (type.kind() == TypeKind.TEXT || type.kind() == TypeKind.BLOB) && type.length() > 0;
    type = sized ? smallestText(type.length(), collation) : MySqlTypes.collated(type, collation);
    type = textIfTooLong(column, type, session);
    checkMembers(column.name(), type, session);
    Long srid = GeometryType.srid(type);
    if (srid != null && !ReferenceSystems.isKnown(srid.intValue())) {
      // Not an error as in MySQL, so that tables with a custom system can still be loaded.
      session.warnings().warn(SpatialError.SRS_NOT_FOUND, srid);
    }
    return column.withType(type.withCoercibility(Coercibility.IMPLICIT));
  }

  /** Outside strict mode, a VARCHAR that no row can hold becomes TEXT. */
  private static ColumnType textIfTooLong(ColumnDef column, ColumnType type, Session session) {
    if (type.kind() != TypeKind.VARCHAR
        || session.strictMode()
        || column.defaultSql() != null
        || (long) type.length() * type.collation().characterSet().maxBytes()
            <= MySqlTypes.length(ColumnType.of(TypeKind.TEXT))) {
      return type;
    }
    session.warnings().note(SqlError.AUTO_CONVERT, column.name());
    return smallestText(type.length(), type.collation());
  }

  /**
   * CONVERT TO CHARACTER SET. A TEXT column grows so that it holds as many characters as before.
   */
  static ColumnDef convert(ColumnDef column, Collation collation) {
    ColumnType type = column.type();
    int width = type.collation().characterSet().maxBytes();
    return column.withType(
        TEXTS.contains(type.kind())
            ? smallestText(MySqlTypes.length(type) / width, collation)
            : MySqlTypes.collated(type, collation));
  }

  /** CONVERT TO CHARACTER SET for a column whose type the same statement declares. */
  static ColumnDef recollate(ColumnDef column, Collation collation) {
    return column.withType(MySqlTypes.collated(column.type(), collation));
  }

  private static ColumnType smallestText(long characters, Collation collation) {
    long bytes = characters * collation.characterSet().maxBytes();
    TypeKind kind =
        TEXTS.stream()
            .filter(text -> bytes <= MySqlTypes.length(ColumnType.of(text)))
            .findFirst()
            .orElse(TypeKind.LONGTEXT);
    return MySqlTypes.collated(ColumnType.of(kind), collation);
  }

  private static void checkMembers(String column, ColumnType type, Session session) {
    Map<String, String> seen =
        new TreeMap<>((a, b) -> CollationOrder.compare(type.collation(), a, b));
    for (String member : type.members()) {
      if (TextCodec.of(type.collation()).firstInvalid(member) >= 0
          || (type.kind() == TypeKind.SET && member.contains(","))) {
        throw SqlError.ILLEGAL_VALUE_FOR_TYPE.with(TypeText.name(type), member);
      }
      String earlier = seen.putIfAbsent(member, member);
      if (earlier != null) {
        if (session.strictMode()) {
          throw SqlError.DUPLICATED_VALUE_IN_TYPE.with(column, earlier, type.kind());
        }
        session.warnings().note(SqlError.DUPLICATED_VALUE_IN_TYPE, column, earlier, type.kind());
      }
    }
  }

  /** Whether MySQL gives a column another collation or character set without copying the table. */
  static boolean keepsBytes(ColumnType from, ColumnType to, boolean indexed) {
    CharacterSet before = from.collation().characterSet();
    CharacterSet after = to.collation().characterSet();
    if (!from.members().isEmpty()) {
      boolean ascii = String.join("", from.members()).chars().allMatch(c -> c < 0x80);
      return from.kind() == to.kind()
          && Collections.indexOfSubList(to.members(), from.members()) == 0
          && (before == after || (ascii && before.minBytes() == after.minBytes()));
    }
    boolean sameEncoding =
        before == after
            || after == CharacterSet.BINARY
            || (before == CharacterSet.UTF8MB3 && after == CharacterSet.UTF8MB4);
    return !indexed && sameEncoding && keepsLayout(from, to);
  }

  private static boolean keepsLayout(ColumnType from, ColumnType to) {
    TypeKind kind = to.kind();
    return switch (from.kind()) {
      case CHAR -> kind == TypeKind.CHAR && to.length() == from.length();
      case VARCHAR ->
          (kind == TypeKind.VARCHAR || kind == TypeKind.VARBINARY)
              && to.length() >= from.length()
              && StorageSizes.keyBytes(to, 0) >= StorageSizes.keyBytes(from, 0)
              && StorageSizes.lengthBytes(to) == StorageSizes.lengthBytes(from);
      case TINYTEXT -> kind == TypeKind.TINYTEXT || kind == TypeKind.TINYBLOB;
      case TEXT -> kind == TypeKind.TEXT || kind == TypeKind.BLOB;
      case MEDIUMTEXT -> kind == TypeKind.MEDIUMTEXT || kind == TypeKind.MEDIUMBLOB;
      case LONGTEXT -> kind == TypeKind.LONGTEXT || kind == TypeKind.LONGBLOB;
      default -> false;
    };
  }
}
