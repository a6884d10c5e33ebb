package io.polarj.proxy.routing;

import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateKey.Kind;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.transfer.StateChange;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The proxy's copy of a session's state, and the part of it that each node has yet to receive. */
final class SessionStore {
  /** Reads must see the primary's locks and its copy of bulky state. */
  private static final Set<Kind> PINNING =
      EnumSet.of(Kind.USER_LOCKS, Kind.TEMPORARY_TABLES, Kind.STATEMENT_DATA);

  /** A session with more state reads from the primary, so that no replica needs a copy. */
  private static final long MAX_OFFLOADED_BYTES = 4 << 20;

  /** An entry in the maps of this object and its copies. */
  private static final long ENTRY_BYTES = 256;

  /** One node's view of the state. */
  final class Copy {
    /** The outdated keys, and for each whether the node has an entry. */
    private final Map<StateKey, Boolean> stale = new HashMap<>();

    /** Returns the changes that bring the node up to date. */
    List<StateChange> catchUp() {
      if (stale.isEmpty()) {
        return List.of();
      }
      List<StateChange> changes =
          stale.keySet().stream().map(key -> new StateChange(key, entries.get(key))).toList();
      stale.clear();
      return changes;
    }

    /** Records changes that this node has made. */
    void report(List<StateChange> changes) {
      for (StateChange change : changes) {
        boolean existed = put(change.key(), change.value());
        for (Copy other : copies) {
          if (other != this) {
            other.outdate(change, existed);
          }
        }
      }
    }

    private void outdate(StateChange change, boolean existed) {
      stale.putIfAbsent(change.key(), existed);
      if (change.value() == null) {
        stale.remove(change.key(), false);
      }
    }

    void close() {
      copies.remove(this);
    }
  }

  private final Map<StateKey, byte[]> entries = new HashMap<>();
  private final Map<StateKey, Intent> intents = new HashMap<>();
  private final List<Copy> copies = new ArrayList<>();
  private final ConnectionMemory memory;
  private final Allocation counted;
  private long bytes;
  private int pinningEntries;
  private boolean queryAttributes;

  SessionStore(ConnectionMemory memory) {
    this.memory = memory;
    this.counted = memory.allocate();
  }

  /** Counts the entries. Returns false if the proxy has no memory for them. */
  boolean withinLimit() {
    return counted.tryResize(bytes);
  }

  private static long sizeOf(StateKey key, byte[] value) {
    return value == null ? 0 : ENTRY_BYTES + key.name().length() + value.length;
  }

  /** The view of a node that knows nothing yet. */
  Copy newCopy() {
    Copy copy = new Copy();
    entries.keySet().forEach(key -> copy.stale.put(key, false));
    copies.add(copy);
    return copy;
  }

  private boolean put(StateKey key, byte[] value) {
    byte[] old = value == null ? entries.remove(key) : entries.put(key, value);
    boolean existed = old != null;
    bytes += sizeOf(key, value) - sizeOf(key, old);
    if (key.kind() == Kind.CONTEXT && value != null) {
      memory.user(new StateReader(value).text());
    }
    if (key.kind() == Kind.PROTOCOL && value != null) {
      queryAttributes = (new StateReader(value).integer() & Capabilities.QUERY_ATTRIBUTES) != 0;
    }
    if (PINNING.contains(key.kind())) {
      pinningEntries += (value == null ? 0 : 1) - (existed ? 1 : 0);
    }
    if (value == null) {
      intents.remove(key);
    }
    return existed;
  }

  /** Whether each COM_QUERY of the client begins with query attributes. */
  boolean hasQueryAttributes() {
    return queryAttributes;
  }

  /** Whether a prepared statement has long data or a cursor. */
  boolean hasStatementData() {
    return hasPinning(Kind.STATEMENT_DATA);
  }

  boolean hasUserLocks() {
    return hasPinning(Kind.USER_LOCKS);
  }

  private boolean hasPinning(Kind kind) {
    return pinningEntries > 0 && entries.keySet().stream().anyMatch(key -> key.kind() == kind);
  }

  boolean pinnedToPrimary() {
    return pinningEntries > 0 || bulky();
  }

  /** Whether sending the state to a node takes long enough to delay other sessions. */
  boolean bulky() {
    return bytes > MAX_OFFLOADED_BYTES;
  }

  long bytes() {
    return bytes;
  }

  /** The text of a prepared statement; empty if there is no such statement. */
  String text(StateKey statement) {
    byte[] value = entries.get(statement);
    return value == null ? "" : new StateReader(value).text();
  }

  Intent intent(StateKey statement) {
    return entries.containsKey(statement)
        ? intents.computeIfAbsent(statement, key -> Intent.of(text(key)))
        : Intent.OTHER;
  }

  /** Saves later executions of the statement the detour over a replica. */
  void needsPrimary(StateKey statement) {
    intents.replace(statement, Intent.OTHER);
  }
}
