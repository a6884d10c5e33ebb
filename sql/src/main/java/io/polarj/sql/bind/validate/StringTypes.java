package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.value.type.Collations;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Set;

/** Assigns collation and coercibility to the strings that do not derive them from operands. */
final class StringTypes {
  private static final Set<String> SYSTEM_CONSTANTS =
      Set.of(
          "CHARSET",
          "COLLATION",
          "CURRENT_ROLE",
          "CURRENT_USER",
          "DATABASE",
          "SCHEMA",
          "SESSION_USER",
          "SYSTEM_USER",
          "USER",
          "VERSION");

  private final Collation connection;

  StringTypes(BindInputs session) {
    Collation given = session.variable(CharsetVariables.COLLATION_CONNECTION);
    // On a binary connection, literals and parameters arrive as bytes already.
    connection = given == Collation.BINARY ? Collation.DEFAULT : given;
  }

  /** A literal, a parameter, or text that the server formats. Other types are left alone. */
  ColumnType constant(ColumnType type) {
    return labeled(type, connection, Coercibility.COERCIBLE);
  }

  ColumnType systemConstant(ColumnType type) {
    return labeled(type, Collations.SYSTEM, Coercibility.SYSCONST);
  }

  /** {@code collation} is null if the variable holds no text. */
  ColumnType userVariable(ColumnType type, Collation collation) {
    return collation == null && MySqlTypes.isText(type.kind())
        ? constant(type)
        : labeled(type, collation, Coercibility.IMPLICIT);
  }

  /** Completes a type that was derived from operands, all of which may have been numbers. */
  ColumnType derived(ColumnType type) {
    return type.coercibility() == Coercibility.NUMERIC ? constant(type) : type;
  }

  ColumnType result(FunctionDef function, ColumnType type) {
    if (function.derivesCollation()) {
      return derived(type);
    }
    if (function.name().startsWith("JSON_")) {
      return labeled(type, Collation.UTF8MB4_BIN, Coercibility.COERCIBLE);
    }
    return SYSTEM_CONSTANTS.contains(function.name()) ? systemConstant(type) : constant(type);
  }

  /** CAST and CONVERT to a string type, whose length is -1 if none was written. */
  ColumnType cast(ColumnType operand, ColumnType written) {
    Derivation target =
        written.coercibility() == Coercibility.NUMERIC
            ? new Derivation(connection, Coercibility.IMPLICIT)
            : Derivation.of(written);
    return target.string(written.length() < 0 ? target.lengthOf(operand) : written.length());
  }

  /** The COLLATE clause. */
  ColumnType collate(ColumnType operand, Collation collation) {
    if (Derivation.of(operand).coercibility().compareTo(Coercibility.NUMERIC) < 0) {
      Collations.requireOf(operand.collation().characterSet(), collation);
    }
    return new Derivation(collation, Coercibility.EXPLICIT).string(MySqlTypes.length(operand));
  }

  private static ColumnType labeled(
      ColumnType type, Collation collation, Coercibility coercibility) {
    if (MySqlTypes.isText(type.kind())) {
      return type.withCollation(collation).withCoercibility(coercibility);
    }
    return MySqlTypes.isBinary(type) && type.coercibility() != Coercibility.IGNORABLE
        ? type.withCoercibility(coercibility)
        : type;
  }
}
