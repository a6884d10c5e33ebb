package io.polarj.sql.session;

import io.polarj.engine.api.XaBranches;
import io.polarj.engine.api.Xid;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.MemoryPool;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the memory of prepared XA branches, which outlive their connections. The branches of one
 * user count as one connection. Thread-safe.
 */
@NullMarked
public final class DetachedBranches {
  /** A transaction without locks, its undo segment, and its id in several maps. */
  private static final long BRANCH_BYTES = 8 << 10;

  private final MemoryPool pool;
  private final Map<String, ConnectionMemory> byUser = new HashMap<>();
  private final Map<Xid, Allocation> byXid = new HashMap<>();

  DetachedBranches(MemoryPool pool) {
    this.pool = pool;
  }

  /** Throws error 4081 if there is no memory for the branch. */
  synchronized void add(Xid xid, String user, long lockBytes) {
    ConnectionMemory memory = byUser.computeIfAbsent(user, _ -> new ConnectionMemory(pool));
    memory.user(user + "@");
    Allocation completed = byXid.put(xid, memory.allocate(BRANCH_BYTES + lockBytes));
    if (completed != null) {
      completed.close();
    }
  }

  /** Counts the branches that a new primary has recovered. Their users are unknown. */
  public synchronized void adopt(XaBranches branches) {
    ConnectionMemory memory = byUser.computeIfAbsent("", _ -> new ConnectionMemory(pool));
    for (Xid xid : branches.prepared()) {
      byXid.computeIfAbsent(xid, _ -> memory.adopt(BRANCH_BYTES + branches.lockBytes(xid)));
    }
  }

  synchronized void remove(Xid xid) {
    Allocation branch = byXid.remove(xid);
    if (branch != null) {
      branch.close();
    }
  }

  /** Called when this node's term as the primary has ended. */
  public synchronized void clear() {
    byUser.values().forEach(ConnectionMemory::close);
    byUser.clear();
    byXid.clear();
  }
}
