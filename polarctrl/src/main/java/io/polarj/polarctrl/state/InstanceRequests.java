package io.polarj.polarctrl.state;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.polarctrl.protocol.InstancesReply;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.state.volume.InstanceTable;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeTable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Checks and stores the changes that clients make to the records of instances. */
@NullMarked
final class InstanceRequests {

  /** Leaves room for the hosts' outcomes in the smallest TEXT column of the supported stores. */
  private static final int MAX_SETTINGS_CHARS = 8_000;

  private final InstanceTable table;
  private final VolumeTable volumes;
  private final InstanceVolumes storage;
  private final HostPresence hosts;
  private final InstanceSleep sleep;

  InstanceRequests(
      InstanceTable table,
      VolumeTable volumes,
      InstanceVolumes storage,
      HostPresence hosts,
      InstanceSleep sleep) {
    this.hosts = hosts;
    this.sleep = sleep;
    this.table = table;
    this.volumes = volumes;
    this.storage = storage;
  }

  /** Throws {@link RefusedException}. */
  InstancesReply answer(InstanceRequest request, long nowNanos) {
    switch (request) {
      case InstanceRequest.Read _ -> {}
      case InstanceRequest.Heartbeat beat -> hosts.heard(beat, nowNanos);
      case InstanceRequest.Create create -> create(create.record());
      case InstanceRequest.Change change -> change(change.record(), nowNanos);
      case InstanceRequest.Adopt adopt -> adopt(adopt.record());
    }
    return new InstancesReply(
        request.requestId(),
        request instanceof InstanceRequest.Heartbeat ? List.of() : table.all(),
        hosts.live(nowNanos),
        table.digest());
  }

  private Optional<InstanceRecord> stored(InstanceRecord record) {
    return table.named(record.name()).filter(known -> known.id() == record.id());
  }

  private void create(InstanceRecord record) {
    if (stored(record).isPresent()) {
      return;
    }
    if (table.named(record.name()).isPresent() || volumes.find(record.name()) != null) {
      throw invalid(
          "an instance or a volume named "
              + record.name()
              + " already exists; choose another name");
    }
    if (!volumes.unknownChunks().isEmpty()) {
      throw new RefusedException(
          CtrlStatus.NEEDS_RECOVERY,
          "ChunkServers hold volumes that PolarCtrl does not know; run `polarj ctl recover`");
    }
    InstanceOrigin origin = record.origin();
    if (origin.isClone()
        && (volumes.find(origin.parentVolume()) == null
            || table
                .named(origin.parent())
                .map(InstanceRecord::state)
                .filter(state -> !state.isStarted() && state != InstanceState.STOPPED)
                .isPresent())) {
      throw invalid(
          "instance " + origin.parent() + " is incomplete or deleted; see `polarj instance list`");
    }
    save(InstanceRecord.of(record.name(), record.id(), origin, record.spec()));
  }

  private void change(InstanceRecord next, long nowNanos) {
    String name = next.name();
    InstanceRecord old =
        stored(next)
            .orElseThrow(() ->
                new RefusedException(
                    CtrlStatus.NOT_FOUND, "instance " + name + " no longer exists"));
    if (old.revision() != next.revision()) {
      throw new RefusedException(
          CtrlStatus.STALE_EPOCH, "instance " + name + " has changed; retry");
    }
    if (!old.state().mayBecome(next.state())) {
      throw invalid(
          "instance %s is %s, and cannot become %s; see `polarj instance list`"
              .formatted(name, old.state(), next.state()));
    }
    if (next.state() == InstanceState.DELETED
        && (old.spec().deletionProtected() || next.spec().deletionProtected())) {
      throw invalid(
          old.state() == InstanceState.DELETED
              ? "instance " + name + " is deleted; start it before you protect it"
              : "instance %1$s is protected; run `polarj instance set %1$s --no-protect` first"
                  .formatted(name));
    }
    if (next.state() != old.state()
        && (next.state() == InstanceState.DELETED || next.state() == InstanceState.PURGING)) {
      storage.requireNoChildren(old);
    }
    save(sleep.permitted(old, next, nowNanos).withStorage(old.origin(), old.volume()));
  }

  /**
   * The newest copy wins. A copy may predate the revocation of a deletion, so it deletes nothing.
   * It may also predate work that forbids sleep.
   */
  private void adopt(InstanceRecord copy) {
    if (volumes.deleted(copy.volume())) {
      throw new RefusedException(CtrlStatus.STALE_EPOCH, "instance " + copy.name() + " was purged");
    }
    Volume volume = volumes.find(copy.name());
    Optional<InstanceRecord> known = table.named(copy.name());
    if (volume == null || volume.info().id() != copy.volume() || !known.equals(stored(copy))) {
      throw new RefusedException(
          CtrlStatus.NOT_FOUND,
          "PolarCtrl does not know the volume of " + copy.name() + "; see `polarj ctl recover`");
    }
    if (known.isEmpty() || known.get().generation() < copy.generation()) {
      InstanceState state =
          switch (copy.state()) {
            case DELETED, PURGING -> InstanceState.STOPPED;
            case QUIESCING, SLEEPING -> InstanceState.RUNNING;
            case ALLOCATING, CREATING, RUNNING, STOPPED -> copy.state();
          };
      save(
          copy.amended(state, copy.spec())
              .withRevision(
                  Math.max(copy.revision(), known.map(InstanceRecord::revision).orElse(0L))));
    }
  }

  private void save(InstanceRecord record) {
    InstanceSpec spec = record.spec();
    if (spec.settings().toString().length() > MAX_SETTINGS_CHARS) {
      throw invalid(
          "the settings of an instance have at most " + MAX_SETTINGS_CHARS + " characters");
    }
    if (spec.inBlock(spec.ownPort()) && spec.ownPort() != spec.firstPort()) {
      throw invalid("port " + spec.ownPort() + " has another use in this instance; choose another");
    }
    for (InstanceRecord other : table.all()) {
      if (other.id() != record.id() && other.spec().sharesPortWith(spec)) {
        throw new RefusedException(
            CtrlStatus.ALREADY_EXISTS,
            "a port of %s is taken by instance %s; choose another"
                .formatted(record.name(), other.name()));
      }
    }
    table.save(record);
  }

  private static RefusedException invalid(String message) {
    return new RefusedException(CtrlStatus.INVALID, message);
  }
}
