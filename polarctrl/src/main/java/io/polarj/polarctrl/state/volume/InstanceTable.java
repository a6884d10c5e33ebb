package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The stored records of the instances. */
@NullMarked
public final class InstanceTable {
  private final CtrlStore store;

  /** Null before the first use, and after a save whose outcome is unknown. */
  private @Nullable Map<String, InstanceRecord> known;

  public InstanceTable(CtrlStore store) {
    this.store = store;
  }

  private Map<String, InstanceRecord> byName() {
    if (known == null) {
      Map<String, InstanceRecord> loaded = new TreeMap<>();
      store.loadInstances().forEach(record -> loaded.put(record.name(), record));
      known = loaded;
    }
    return known;
  }

  public List<InstanceRecord> all() {
    return List.copyOf(byName().values());
  }

  public Optional<InstanceRecord> named(String name) {
    return Optional.ofNullable(byName().get(name));
  }

  /** Differs between two contents of the table, also across restarts. */
  public long digest() {
    long digest = 0;
    for (InstanceRecord record : byName().values()) {
      digest = (digest + record.id() + record.revision()) * 0x9e3779b97f4a7c15L;
    }
    return digest;
  }

  public Optional<InstanceRecord> ofScope(String scope) {
    return named(scope.substring(0, scope.indexOf('@'))).filter(it -> it.scope().equals(scope));
  }

  /** Refuses a storage command on an instance's volume, whether or not a node has mounted it. */
  public void requireUnclaimed(String volume, String remedy) {
    if (named(volume).isPresent()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "volume '%s' belongs to the instance of that name; %s".formatted(volume, remedy));
    }
  }

  /** Stores the record under its next revision. */
  public void save(InstanceRecord record) {
    InstanceRecord next = record.withRevision(record.revision() + 1);
    write(new StoreChange().instance(next)).put(next.name(), next);
  }

  public void remove(InstanceRecord record) {
    write(new StoreChange().purged(record)).remove(record.name());
  }

  private Map<String, InstanceRecord> write(StoreChange change) {
    Map<String, InstanceRecord> records = byName();
    known = null;
    store.save(change);
    known = records;
    return records;
  }
}
