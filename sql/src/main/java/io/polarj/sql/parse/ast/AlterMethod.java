package io.polarj.sql.parse.ast;

import io.polarj.sql.error.SqlError;
import java.util.Arrays;

/** The ALGORITHM and LOCK clauses of ALTER TABLE, CREATE INDEX and DROP INDEX. */
public record AlterMethod(Algorithm algorithm, Lock lock) {
  public static final AlterMethod DEFAULT = new AlterMethod(Algorithm.DEFAULT, Lock.DEFAULT);

  public enum Algorithm {
    DEFAULT,
    INSTANT,
    INPLACE,
    COPY
  }

  public enum Lock {
    DEFAULT,
    NONE,
    SHARED,
    EXCLUSIVE
  }

  public AlterMethod withAlgorithm(String name) {
    return new AlterMethod(find(Algorithm.values(), name, SqlError.UNKNOWN_ALTER_ALGORITHM), lock);
  }

  public AlterMethod withLock(String name) {
    return new AlterMethod(algorithm, find(Lock.values(), name, SqlError.UNKNOWN_ALTER_LOCK));
  }

  private static <T extends Enum<T>> T find(T[] values, String name, SqlError unknown) {
    return Arrays.stream(values)
        .filter(value -> value.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() -> unknown.with(name));
  }
}
