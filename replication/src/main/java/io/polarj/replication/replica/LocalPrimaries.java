package io.polarj.replication.replica;

import io.polarj.engine.api.LogPosition;
import io.polarj.platform.net.Address;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The primaries in this process, whose commit position a strict read gets without a message. As
 * over the network, a primary reports it only while it holds its lease (R8). Thread-safe.
 */
public final class LocalPrimaries {
  private record Primary(BooleanSupplier leaseHeld, Supplier<LogPosition> commitPosition) {}

  private final Map<Address, Primary> byAddress = new ConcurrentHashMap<>();

  /** Returns the action that removes the primary. */
  public Runnable add(
      Address replicationAddress, BooleanSupplier leaseHeld, Supplier<LogPosition> commitPosition) {
    Primary primary = new Primary(leaseHeld, commitPosition);
    byAddress.put(replicationAddress, primary);
    return () -> byAddress.remove(replicationAddress, primary);
  }

  /** A position that covers every commit acknowledged before this call. The address may be null. */
  public Optional<LogPosition> commitPosition(Address replicationAddress) {
    Primary primary = replicationAddress == null ? null : byAddress.get(replicationAddress);
    return primary != null && primary.leaseHeld.getAsBoolean()
        ? Optional.of(primary.commitPosition.get())
        : Optional.empty();
  }
}
