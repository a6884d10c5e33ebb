package io.polarj.sql.parse.ast;

import io.polarj.sql.metadata.program.ProgramVariable;
import java.util.List;

/**
 * A parsed stored program. Immutable and shared by all sessions.
 *
 * @param result the variable that RETURN assigns; null unless the program is a function
 * @param slots the number of variables
 */
public record Program(
    List<Parameter> parameters,
    ProgramVariable result,
    List<RowField> rowFields,
    int slots,
    Instruction body) {
  public enum Mode {
    IN,
    OUT,
    INOUT
  }

  public record Parameter(Mode mode, ProgramVariable variable) {}

  /** A column of NEW or OLD that a trigger uses. */
  public record RowField(boolean ofNewRow, int column, ProgramVariable variable, boolean read) {}
}
