package io.polarj.sql.exec.ddl;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.parse.ast.AlterMethod;
import io.polarj.sql.parse.ast.AlterMethod.Algorithm;
import io.polarj.sql.parse.ast.AlterMethod.Lock;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses how an ALTER TABLE runs from the work that it needs, and refuses ALGORITHM and LOCK
 * clauses that this work cannot satisfy. The refusals have MySQL's texts. Immutable.
 */
final class AlterPlan {
  private static final String COPY_NEEDS_LOCK = "COPY algorithm requires a lock";

  /** A kind of work that is not instant. The first one that conflicts explains a refusal. */
  enum Work {
    /** The table is copied in any case, and no other session uses it. */
    TEMPORARY_TABLE(Algorithm.COPY, Lock.NONE, null),
    CHANGE_TYPE(Algorithm.COPY, Lock.NONE, "Cannot change column type INPLACE"),
    REPARTITION(Algorithm.COPY, Lock.SHARED, null),
    DROP_PRIMARY_KEY(
        Algorithm.COPY,
        Lock.SHARED,
        "Dropping a primary key is not allowed without also adding a new primary key"),
    ADD_AUTO_INCREMENT(
        Algorithm.INPLACE, Lock.SHARED, "Adding an auto-increment column requires a lock"),
    EVALUATE_DEFAULT(Algorithm.COPY, Lock.SHARED, null),
    VERIFY_FOREIGN_KEY(
        Algorithm.COPY, Lock.SHARED, "Adding foreign keys needs foreign_key_checks=OFF"),
    VERIFY_CHECK(Algorithm.COPY, Lock.SHARED, null),
    /** Stored generated values, replacements of NULL, and some ids. MySQL copies the table. */
    COMPUTE_VALUES(Algorithm.INPLACE, Lock.NONE, null),
    REBUILD(Algorithm.INPLACE, Lock.NONE, null),
    CHANGE_INDEXES(Algorithm.INPLACE, Lock.NONE, null),
    RESET_ROW_VERSIONS(Algorithm.INPLACE, Lock.NONE, null);

    private final Algorithm algorithm;
    private final Lock lock;
    private final String reason;

    Work(Algorithm algorithm, Lock lock, String reason) {
      this.algorithm = algorithm;
      this.lock = lock;
      this.reason = reason;
    }

    private String reasonAgainstInstant() {
      return switch (this) {
        case CHANGE_TYPE -> "Need to rebuild the table to change column type";
        case ADD_AUTO_INCREMENT -> null;
        default -> reason;
      };
    }
  }

  private final Set<Work> work;
  private final AlterMethod method;

  /** Throws if the work cannot be done with the requested method. */
  AlterPlan(EnumSet<Work> work, AlterMethod method, String tableName) {
    this.work = work.clone();
    this.method = method;
    if (method.algorithm() == Algorithm.INSTANT) {
      requireInstant(tableName);
    }
    Work copy = first(kind -> kind.algorithm == Algorithm.COPY);
    if (method.algorithm() == Algorithm.INPLACE && copy != null) {
      throw refusal("ALGORITHM=INPLACE", copy.reason, "ALGORITHM=COPY");
    }
    if (method.lock() == Lock.NONE) {
      requireOnline();
    }
  }

  private void requireInstant(String tableName) {
    if (method.lock() != Lock.DEFAULT) {
      throw SqlError.WRONG_USAGE.with("ALGORITHM=INSTANT", "LOCK=NONE/SHARED/EXCLUSIVE");
    }
    Work slow = first(_ -> true);
    if (slow == Work.RESET_ROW_VERSIONS) {
      throw SqlError.MAX_ROW_VERSION.with(tableName);
    }
    if (slow != null) {
      boolean onlyCopy = slow == Work.TEMPORARY_TABLE || slow == Work.VERIFY_CHECK;
      throw refusal(
          "ALGORITHM=INSTANT",
          slow.reasonAgainstInstant(),
          onlyCopy ? "ALGORITHM=COPY" : "ALGORITHM=COPY/INPLACE");
    }
  }

  private void requireOnline() {
    Work locking = first(kind -> kind.lock != Lock.NONE);
    if (method.algorithm() == Algorithm.COPY
        || locking == Work.VERIFY_CHECK
        || locking == Work.REPARTITION) {
      throw refusal("LOCK=NONE", COPY_NEEDS_LOCK, "LOCK=SHARED");
    }
    if (locking != null) {
      throw refusal("LOCK=NONE", locking.reason, "LOCK=SHARED");
    }
  }

  private Work first(Predicate<Work> matches) {
    return work.stream().filter(matches).findFirst().orElse(null);
  }

  private static SqlException refusal(String clause, String reason, String alternative) {
    return reason == null
        ? SqlError.ALTER_NOT_SUPPORTED.with(clause, alternative)
        : SqlError.ALTER_NOT_SUPPORTED_REASON.with(clause, reason, alternative);
  }

  boolean rebuilds() {
    return method.algorithm() == Algorithm.COPY
        || work.contains(Work.REBUILD)
        || work.contains(Work.REPARTITION)
        || work.contains(Work.RESET_ROW_VERSIONS);
  }

  /** Whether writers wait from the start. */
  boolean blocksWriters() {
    return method.algorithm() == Algorithm.COPY
        || method.lock() == Lock.SHARED
        || first(kind -> kind.lock != Lock.NONE) != null;
  }

  /** Whether the work needs ALGORITHM=COPY in MySQL. */
  boolean needsCopy() {
    return work.contains(Work.COMPUTE_VALUES)
        || first(kind -> kind.algorithm == Algorithm.COPY) != null;
  }

  /** Whether the statement reports the rebuilt rows as affected, as ALGORITHM=COPY does. */
  boolean reportsRows() {
    return rebuilds() && (method.algorithm() == Algorithm.COPY || needsCopy());
  }
}
