package io.polarj.polarctrl.protocol;

import java.util.Objects;

/**
 * Requests to become a volume's only writer. Answered by {@link WriterReply} once the new epoch is
 * durable and every chunk of the volume rejects older ones (S6).
 *
 * @param owner the requester's name; requesters with the same name share a lease
 * @param force takes the volume even while another writer holds the lease
 * @param onlyAfter the request is refused unless the volume has this epoch; {@link #ANY_EPOCH}
 *     disables the check
 */
public record AcquireWriter(
    long requestId, long volume, String owner, boolean force, long onlyAfter)
    implements CtrlRequest {
  public static final long ANY_EPOCH = -1;

  public AcquireWriter {
    Objects.requireNonNull(owner, "owner");
  }

  public AcquireWriter(long requestId, long volume, String owner, boolean force) {
    this(requestId, volume, owner, force, ANY_EPOCH);
  }
}
