package io.polarj.polarctrl.protocol;

import io.polarj.polarctrl.instance.InstanceRecord;
import org.jspecify.annotations.NullMarked;

/** A request about instances. It needs format level 0.6, since release 0.5 cannot decode it. */
@NullMarked
public sealed interface InstanceRequest extends CtrlRequest {
  /** Lists the records. */
  record Read(long requestId) implements InstanceRequest {}

  /**
   * Shows that a host's supervisor runs, and whether it can run nodes. The reply has no records.
   */
  record Heartbeat(long requestId, String host, boolean runsNodes) implements InstanceRequest {}

  /** Adds a record, for which PolarCtrl then allocates a volume. */
  record Create(long requestId, InstanceRecord record) implements InstanceRequest {}

  /** Replaces the record of the same revision, or fails with STALE_EPOCH. */
  record Change(long requestId, InstanceRecord record) implements InstanceRequest {}

  /** Offers a host's copy of a record. Only STALE_EPOCH proves that the instance was purged. */
  record Adopt(long requestId, InstanceRecord record) implements InstanceRequest {}
}
