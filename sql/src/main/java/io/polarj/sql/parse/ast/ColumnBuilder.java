package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.Generation;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.Statement.AlterAction.Place;
import io.polarj.sql.parse.ast.Statement.AlterAction.PutColumn;
import io.polarj.sql.parse.ast.Statement.IndexPart;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import io.polarj.sql.value.geometry.GeometryType;
import io.polarj.sql.value.type.Collations;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.WrittenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Collects a column's attributes during parsing. If an attribute is repeated, the last value wins.
 * Single-use.
 */
public final class ColumnBuilder {
  private static final Set<TypeKind> AUTO_INCREMENT_TYPES =
      Set.of(
          TypeKind.TINYINT,
          TypeKind.SMALLINT,
          TypeKind.MEDIUMINT,
          TypeKind.INT,
          TypeKind.BIGINT,
          TypeKind.FLOAT,
          TypeKind.DOUBLE);

  private final String name;
  private final List<IndexSpec> indexes = new ArrayList<>();
  private final boolean sized;
  private ColumnType type;
  private String charset;
  private String collation;
  private boolean binary;
  private boolean nullable = true;
  private boolean explicitNull;
  private String defaultSql;
  private Generation generation;
  private boolean autoIncrement;
  private boolean updatedNow;
  private boolean invisible;
  private String comment = "";

  public ColumnBuilder(String name, WrittenType written) {
    this.name = name;
    this.sized = written.size() > 0;
    this.type = written.column(name);
    this.charset = written.impliedCharset();
    if (written.name().equals("SERIAL")) {
      unsigned();
      autoIncrement();
      key(false);
    }
  }

  public boolean takesSign() {
    return MySqlTypes.isNumeric(type) && type.kind() != TypeKind.BIT;
  }

  public boolean takesCollation() {
    return MySqlTypes.isText(type.kind());
  }

  public int scale() {
    return type.scale();
  }

  public void unsigned() {
    if (takesSign() && type.kind() != TypeKind.YEAR && !type.zerofill()) {
      type = unsignedType(type.length());
    }
  }

  /** ZEROFILL implies UNSIGNED, so the default display width has no place for a sign. */
  public void zerofill() {
    if (takesSign() && type.kind() != TypeKind.YEAR) {
      type =
          unsignedType(
                  sized || !MySqlTypes.isInteger(type)
                      ? type.length()
                      : MySqlTypes.digits(unsignedType(0)))
              .withZerofill();
    }
  }

  private ColumnType unsignedType(int length) {
    return new ColumnType(
        type.kind(), true, length, type.scale(), type.collation(), type.members());
  }

  public void srid(int srid) {
    if (type.kind() != TypeKind.GEOMETRY) {
      throw SqlError.WRONG_USAGE.with("SRID", "non-geometry column");
    }
    if (srid == Integer.MAX_VALUE) {
      throw SqlError.DATA_OUT_OF_RANGE.with("SRID", name);
    }
    type = GeometryType.of(type).columnType(srid);
  }

  public void charset(String given) {
    charset = given;
  }

  /** The BINARY attribute, which selects the _bin collation of the character set. */
  public void binary() {
    binary = true;
  }

  public void collation(String given) {
    collation = given;
  }

  public void nullable(boolean given) {
    nullable = given;
    explicitNull = given;
  }

  public void defaultValue(String sql) {
    defaultSql = sql;
  }

  public void generated(String sql, boolean stored) {
    generation = new Generation(sql, stored ? Generation.Kind.STORED : Generation.Kind.VIRTUAL);
  }

  public void autoIncrement() {
    autoIncrement = true;
    nullable = false;
  }

  public void updatedNow() {
    if (type.kind() != TypeKind.TIMESTAMP && type.kind() != TypeKind.DATETIME) {
      throw SqlError.INVALID_ON_UPDATE.with(name);
    }
    updatedNow = true;
  }

  /** Records an inline PRIMARY KEY or UNIQUE attribute. */
  public void key(boolean primary) {
    nullable &= !primary;
    List<IndexPart> parts = List.of(new IndexPart(name, 0));
    IndexSpec index = new IndexSpec(primary ? "PRIMARY" : null, primary, true, parts);
    if (!indexes.contains(index)) {
      indexes.add(index);
    }
  }

  public void visible(boolean given) {
    invisible = !given;
  }

  public void comment(String text) {
    comment = text;
  }

  /** {@code replaced} and {@code place} as in {@link PutColumn}. */
  public PutColumn put(String replaced, Place place) {
    if (generation != null && (defaultSql != null || autoIncrement || updatedNow)) {
      throw SqlError.WRONG_USAGE.with(
          autoIncrement ? "AUTO_INCREMENT" : updatedNow ? "ON UPDATE" : "DEFAULT",
          "generated column");
    }
    boolean nothing = "NULL".equalsIgnoreCase(defaultSql);
    if (autoIncrement && !AUTO_INCREMENT_TYPES.contains(type.kind())) {
      throw SqlError.WRONG_FIELD_SPEC.with(name);
    }
    if (autoIncrement ? defaultSql != null && !nothing : nothing && !nullable) {
      throw SqlError.INVALID_DEFAULT.with(name);
    }
    boolean collated = charset != null || collation != null;
    Collation declared = Collations.of(charset, collation, Collation.DEFAULT);
    if (binary && collation == null) {
      declared = declared.characterSet().binaryCollation();
    }
    ColumnDef column =
        new ColumnDef(
            name,
            MySqlTypes.isText(type.kind()) ? type.withCollation(declared) : type,
            nullable,
            nothing ? null : defaultSql,
            autoIncrement,
            updatedNow,
            comment,
            collated || binary,
            generation,
            invisible);
    return new PutColumn(
        replaced,
        column,
        collated,
        (explicitNull || nothing) && !autoIncrement,
        explicitNull,
        indexes,
        place);
  }
}
