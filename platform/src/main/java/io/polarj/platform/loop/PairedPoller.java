package io.polarj.platform.loop;

/** Combines two pollers of one loop, which sleeps in the first and is also woken by the second. */
record PairedPoller(DescriptorPoller place, GuestPoller guest) implements LoopPoller {
  /** Returns null if neither can watch the other. */
  static PairedPoller of(LoopPoller one, LoopPoller other) {
    if (one instanceof DescriptorPoller place && other instanceof GuestPoller guest) {
      return of(place, guest);
    }
    if (other instanceof DescriptorPoller place && one instanceof GuestPoller guest) {
      return of(place, guest);
    }
    return null;
  }

  private static PairedPoller of(DescriptorPoller place, GuestPoller guest) {
    int descriptor = guest.descriptor();
    if (descriptor < 0) {
      return null;
    }
    place.watch(descriptor);
    return new PairedPoller(place, guest);
  }

  @Override
  public int poll() {
    return place.poll() + guest.poll();
  }

  @Override
  public void await(long timeoutNanos) {
    if (guest.fallAsleep()) {
      place.await(timeoutNanos);
    }
    guest.wakeUp();
  }

  @Override
  public boolean hasRequestsInFlight() {
    return place.hasRequestsInFlight() || guest.hasRequestsInFlight();
  }

  @Override
  public void wakeup() {
    place.wakeup();
  }

  /** The guest's descriptor must stay open while it is watched. */
  @Override
  public void close() {
    place.close();
    guest.close();
  }

  @Override
  public String toString() {
    return place + " and " + guest;
  }
}
