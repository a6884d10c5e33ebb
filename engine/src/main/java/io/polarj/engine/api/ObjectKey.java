package io.polarj.engine.api;

import java.util.Comparator;
import java.util.stream.Stream;

/** Identifies a catalog object that is not a table. One outside all schemas has an empty schema. */
public record ObjectKey(Kind kind, String schema, String name) implements Comparable<ObjectKey> {
  /** Stored by name. Views share their namespace with tables; every other kind has its own. */
  public enum Kind {
    VIEW,
    PROCEDURE,
    FUNCTION,
    TRIGGER,
    EVENT,
    ACCOUNT,
    VARIABLES,
    /** A dropped schema in the {@link RecycleBin}. */
    RECYCLED,
    /** Stored in the definition of its table, as a trigger is. */
    HISTOGRAM,
    /** A statement rule, from format level 0.7. It outlasts the schema that it names. */
    RULE;

    /** Whether an object of this kind belongs to a schema, and is dropped with it. */
    public boolean inSchema() {
      return this != ACCOUNT && this != VARIABLES && this != RECYCLED && this != RULE;
    }
  }

  private static final Comparator<ObjectKey> ORDER =
      Comparator.comparing(ObjectKey::kind)
          .thenComparing(ObjectKey::schema)
          .thenComparing(ObjectKey::name);

  /** The name of a view's or routine's metadata lock. Redo and suspended transactions store it. */
  @Internal
  public ObjectName lockName() {
    return new ObjectName(schema, lockPrefix(kind) + name);
  }

  /** The inverse of {@link #lockName}. The name of a table yields a view of that name. */
  @Internal
  public static ObjectKey ofLock(ObjectName lock) {
    Kind kind =
        Stream.of(Kind.FUNCTION, Kind.PROCEDURE)
            .filter(each -> lock.table().startsWith(lockPrefix(each)))
            .findFirst()
            .orElse(Kind.VIEW);
    return new ObjectKey(kind, lock.schema(), lock.table().substring(lockPrefix(kind).length()));
  }

  private static String lockPrefix(Kind kind) {
    return switch (kind) {
      case VIEW -> "";
      case PROCEDURE -> "#procedure ";
      case FUNCTION -> "#function ";
      default -> throw new IllegalArgumentException("transactions do not lock a " + kind);
    };
  }

  @Override
  public int compareTo(ObjectKey other) {
    return ORDER.compare(this, other);
  }
}
