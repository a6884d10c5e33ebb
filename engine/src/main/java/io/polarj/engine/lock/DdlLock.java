package io.polarj.engine.lock;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.error.EngineException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * An exclusive metadata lock of the primary as it travels in redo.
 *
 * @param id unique in the log
 * @param names tables, or schemas with all their tables
 * @param preempt whether replicas must abort the transactions that still use these names
 * @param statement the kind of statement, such as DROP TABLE; empty if it is not recorded
 */
public record DdlLock(long id, Set<ObjectName> names, boolean preempt, String statement) {
  public DdlLock {
    names = Set.copyOf(names);
  }

  public DdlLock(long id, Set<ObjectName> names, boolean preempt) {
    this(id, names, preempt, "");
  }

  boolean covers(ObjectName table) {
    return names.contains(table) || names.contains(ObjectName.ofSchema(table.schema()));
  }

  /** Encodes the payload of a DDL_LOCKS record. */
  public static byte[] encode(Collection<DdlLock> locks) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(locks.size());
      for (DdlLock lock : locks) {
        out.writeLong(lock.id);
        out.writeBoolean(lock.preempt);
        out.writeInt(lock.names.size());
        for (ObjectName name : new TreeSet<>(lock.names)) {
          out.writeUTF(name.schema());
          out.writeUTF(name.table());
        }
      }
      if (locks.stream().anyMatch(lock -> !lock.statement.isEmpty())) {
        for (DdlLock lock : locks) {
          out.writeUTF(lock.statement);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static List<DdlLock> decode(byte[] payload) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload))) {
      List<DdlLock> locks = new ArrayList<>();
      for (int count = in.readInt(); count > 0; count--) {
        long id = in.readLong();
        boolean preempt = in.readBoolean();
        Set<ObjectName> names = new HashSet<>();
        for (int left = in.readInt(); left > 0; left--) {
          names.add(new ObjectName(in.readUTF(), in.readUTF()));
        }
        locks.add(new DdlLock(id, names, preempt));
      }
      for (int i = 0; i < locks.size() && in.available() > 0; i++) {
        DdlLock lock = locks.get(i);
        locks.set(i, new DdlLock(lock.id, lock.names, lock.preempt, in.readUTF()));
      }
      return locks;
    } catch (IOException e) {
      throw new EngineException.Corruption("malformed DDL_LOCKS redo record: " + e);
    }
  }
}
