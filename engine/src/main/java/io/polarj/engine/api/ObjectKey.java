package io.polarj.engine.api;

import java.util.Comparator;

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
    HISTOGRAM;

    /** Whether an object of this kind belongs to a schema, and is dropped with it. */
    public boolean inSchema() {
      return this != ACCOUNT && this != VARIABLES && this != RECYCLED;
    }
  }

  private static final Comparator<ObjectKey> ORDER =
      Comparator.comparing(ObjectKey::kind)
          .thenComparing(ObjectKey::schema)
          .thenComparing(ObjectKey::name);

  @Override
  public int compareTo(ObjectKey other) {
    return ORDER.compare(this, other);
  }
}
