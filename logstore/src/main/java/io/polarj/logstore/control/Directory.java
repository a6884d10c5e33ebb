package io.polarj.logstore.control;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import java.util.Optional;

/** What the {@link LogSupervisor} needs from the control plane. Called on the supervisor's loop. */
public interface Directory {
  /** The newest grant that is durable. */
  Grant grant();

  /**
   * Stores {@code next} durably, unless {@code expected} is no longer the newest grant, and then
   * passes it to the writer, the page servers and their clients. This may complete later, or fail:
   * the supervisor repeats it. A log node's data may be erased once no grant names it, and a page
   * server's once its replacement is seeded.
   */
  void update(Grant expected, Grant next);

  /**
   * An empty, running replacement in the lost member's zone, or nothing if there is none yet. It
   * returns the same spare until that has become a member.
   */
  Optional<Member> spareFor(Member lost);
}
