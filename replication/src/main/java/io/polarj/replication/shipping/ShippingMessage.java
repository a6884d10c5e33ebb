package io.polarj.replication.shipping;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Message;
import java.util.List;

/**
 * Requests of a standby and the replies of its source. Every request is idempotent, and a reply
 * repeats its request's id. Messages may be lost, duplicated and reordered.
 */
public sealed interface ShippingMessage extends Message {
  /** The largest page count of a {@link ReadPages}. */
  int MAX_PAGES = 128;

  long requestId();

  /**
   * The sender of a request.
   *
   * @param id of the standby cluster
   * @param epoch increases with each start of its receiver
   * @param address of its SQL listener, for display
   * @param synchronous whether it asks for synchronous commits
   */
  record Standby(long id, long epoch, Address address, boolean synchronous) {}

  /** Asks whether a volume at this position could follow the source. Registers nothing. */
  record Inquire(long requestId, DatabasePosition position) implements ShippingMessage {}

  /** Answers {@link Inquire}. A source is writable unless it is a standby itself. */
  record SourceInfo(long requestId, long sourceId, long commitLsn, boolean writable)
      implements ShippingMessage {}

  /** Begins a base copy. The source holds the redo for it before it replies. */
  record BeginCopy(long requestId, Standby standby) implements ShippingMessage {}

  /** Answers {@link BeginCopy}. */
  record CopyPlan(long requestId, Checkpoint checkpoint, List<BaseCopy.DataFile> files)
      implements ShippingMessage {}

  /** Asks for pages. {@code newest} is the position of the newest page copied so far. */
  record ReadPages(long requestId, DatabasePosition newest, long firstPageId, int count)
      implements ShippingMessage {}

  /** Answers {@link ReadPages}; without bytes if the file has been dropped. */
  record Pages(long requestId, DatabasePosition newest, byte[] bytes) implements ShippingMessage {}

  /**
   * Confirms that the redo up to a position is durable on the standby and asks for more. If there
   * is none, the source delays its reply for up to one heartbeat.
   *
   * @param consistent whether the standby could be promoted
   * @param purgeLsn the oldest snapshot of the standby's readers
   */
  record Fetch(
      long requestId,
      Standby standby,
      DatabasePosition position,
      boolean consistent,
      long purgeLsn,
      long lagMillis)
      implements ShippingMessage {}

  /** How commits on the source depend on a standby. */
  enum CommitMode {
    ASYNCHRONOUS,
    /** Commits wait for the standby, but it may still lack earlier ones. */
    SYNCHRONIZING,
    /** The standby has every acknowledged commit. */
    SYNCHRONOUS
  }

  /**
   * Answers {@link Fetch} with whole groups from the requested position.
   *
   * @param complete whether they include the last durable group
   * @param sourceLsn the source's durable LSN, which may lie inside a group
   * @param sourceMillis the source's wall clock, to compare with commit times
   */
  record Redo(
      long requestId,
      byte[] groups,
      boolean complete,
      long sourceId,
      boolean writable,
      long sourceLsn,
      long sourceMillis,
      CommitMode mode)
      implements ShippingMessage {}

  /** Why a request failed. */
  enum Cause {
    /** A retry may succeed. */
    UNAVAILABLE,
    /** Credentials, versions or limits must be corrected. */
    REJECTED,
    /** The standby cannot continue from its position. */
    NEEDS_RESEED
  }

  /** Answers any request. */
  record Refused(long requestId, Cause cause, String reason) implements ShippingMessage {}
}
