package io.polarj.sql.context;

import io.polarj.sql.error.ConditionItem;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.metadata.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A session's diagnostics area: the conditions that SHOW WARNINGS lists, up to max_error_count. */
@NullMarked
public final class Warnings {
  /** One condition. The level is Note, Warning or Error. */
  public record Entry(
      String level, int code, String message, String sqlState, Map<ConditionItem, String> items) {
    public static Entry of(SqlException error) {
      return new Entry(
          "Error",
          error.code(),
          String.valueOf(error.getMessage()),
          error.sqlState(),
          error.items());
    }

    public static Entry warning(SqlException error) {
      return new Entry(
          "Warning", error.code(), String.valueOf(error.getMessage()), error.sqlState(), Map.of());
    }

    public long heapBytes() {
      return ENTRY_BYTES * (1 + 2L * items.size()) + HeapSize.of(message);
    }

    public boolean isError() {
      return level.equals("Error");
    }
  }

  private static final long ENTRY_BYTES = 128;

  private final EvalSettings settings;
  private final Allocation memory;
  private final LongUnaryOperator withCopies;
  private List<Entry> entries = new ArrayList<>();

  /** The part of {@link #memory} for the areas of the callers of a running function or trigger. */
  private long outerBytes;

  private int count;
  private int errors;
  private int previousCount;
  private int previousErrors;
  private boolean listed;
  private @Nullable Consumer<Entry> diverted;

  public Warnings(EvalSettings settings, Allocation memory, LongUnaryOperator withCopies) {
    this.memory = memory;
    this.withCopies = withCopies;
    this.settings = settings;
  }

  /** Saves the counts for {@code @@warning_count} and {@code @@error_count}. */
  public void beginStatement(boolean keepEntries) {
    previousCount = count;
    previousErrors = errors;
    listed = false;
    if (!keepEntries) {
      clear();
    }
  }

  public void clear() {
    dropEntries();
    count = 0;
    errors = 0;
  }

  private void dropEntries() {
    entries.clear();
    memory.resize(outerBytes);
  }

  /** A condition for which there is no memory is only counted, like those past max_error_count. */
  private void keep(Entry entry) {
    if (memory.tryResize(memory.bytes() + withCopies.applyAsLong(entry.heapBytes()))
        || entries.isEmpty()) {
      entries.add(entry);
    }
  }

  public void note(ErrorCode error, Object... arguments) {
    if (settings.variable(Variables.SQL_NOTES)) {
      add("Note", error, arguments);
    }
  }

  public void note(SqlException condition) {
    if (settings.variable(Variables.SQL_NOTES)) {
      add(
          new Entry(
              "Note",
              condition.code(),
              String.valueOf(condition.getMessage()),
              condition.sqlState(),
              Map.of()));
    }
  }

  public void warn(ErrorCode error, Object... arguments) {
    add("Warning", error, arguments);
  }

  public void add(Entry entry) {
    if (diverted != null) {
      diverted.accept(entry);
      return;
    }
    count++;
    errors += entry.isError() ? 1 : 0;
    if (entries.size() < settings.variable(Variables.MAX_ERROR_COUNT)) {
      keep(entry);
    }
  }

  /** Removes the conditions that activated a handler, unless its statements have replaced them. */
  public void removeHandled(List<Entry> handled) {
    if (entries.equals(handled)) {
      clear();
    }
  }

  /**
   * Runs a function or trigger with an empty area. Its last conditions are added to the caller's if
   * it fails or {@code keep} is set.
   */
  public void inOwnArea(boolean keep, Runnable body) {
    List<Entry> outer = entries;
    int outerCount = count;
    int outerErrors = errors;
    long enclosingBytes = outerBytes;
    outerBytes = memory.bytes();
    entries = new ArrayList<>();
    clear();
    try {
      body.run();
      if (!keep) {
        clear();
      }
    } finally {
      List<Entry> inner = entries;
      memory.resize(outerBytes);
      outerBytes = enclosingBytes;
      entries = outer;
      count = outerCount;
      errors = outerErrors;
      inner.forEach(this::add);
    }
  }

  /** Passes all further conditions to {@code target} instead of adding them. Null ends that. */
  public void divertTo(@Nullable Consumer<Entry> target) {
    diverted = target;
  }

  /** Repeats work whose conditions have already been raised. */
  public <T> T silently(Supplier<T> work) {
    Consumer<Entry> enclosing = diverted;
    diverted = _ -> {};
    try {
      return work.get();
    } finally {
      diverted = enclosing;
    }
  }

  private void add(String level, ErrorCode error, Object[] arguments) {
    if (diverted != null || entries.size() < settings.variable(Variables.MAX_ERROR_COUNT)) {
      add(new Entry(level, error.code(), error.message(arguments), error.sqlState(), Map.of()));
    } else {
      count++;
    }
  }

  public int count() {
    return count;
  }

  /** The entries for SHOW WARNINGS, which raises no condition of its own. */
  public List<Entry> list() {
    listed = true;
    return entries();
  }

  /**
   * The count in a statement's reply. Connector/J runs SHOW WARNINGS after a reply that has one, so
   * the reply to that statement must have none.
   */
  public int countInReply() {
    return listed ? 0 : count;
  }

  public long previousCount() {
    return previousCount;
  }

  public long previousErrors() {
    return previousErrors;
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }

  public int errors() {
    return errors;
  }

  /** Replaces the area with an earlier state, or with that of a session from another node. */
  public void restore(int newCount, int newErrors, List<Entry> newEntries) {
    dropEntries();
    count = newCount;
    errors = newErrors;
    newEntries.forEach(this::keep);
  }
}
