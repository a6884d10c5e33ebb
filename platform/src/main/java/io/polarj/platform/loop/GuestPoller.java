package io.polarj.platform.loop;

/** A {@link LoopPoller} whose loop may sleep in a {@link DescriptorPoller} instead. */
public interface GuestPoller extends LoopPoller {
  /** A descriptor that is signalled for new work while the loop sleeps, or -1 if unsupported. */
  int descriptor();

  /** Enables the descriptor before the loop sleeps. Returns false if there is already work. */
  boolean fallAsleep();

  /** Disables the descriptor once the loop polls again. */
  void wakeUp();
}
