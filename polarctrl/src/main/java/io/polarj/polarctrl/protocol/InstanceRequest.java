package io.polarj.polarctrl.protocol;

import io.polarj.polarctrl.instance.InstanceRecord;
import org.jspecify.annotations.NullMarked;

/** A request about instances. It needs format level 0.6, since release 0.5 cannot decode it. */
@NullMarked
public sealed interface InstanceRequest extends CtrlRequest {
  /** Lists the records. A supervisor names its host to show that it runs; a tool names none. */
  record Read(long requestId, String host) implements InstanceRequest {}

  /** Adds a record, for which PolarCtrl then allocates a volume. */
  record Create(long requestId, InstanceRecord record) implements InstanceRequest {}

  /** Replaces the record of the same revision, or fails with STALE_EPOCH. */
  record Change(long requestId, InstanceRecord record) implements InstanceRequest {}

  /** Offers a host's copy of a record. Only STALE_EPOCH proves that the instance was purged. */
  record Adopt(long requestId, InstanceRecord record) implements InstanceRequest {}
}
