package io.polarj.platform.loop;

/** A {@link LoopPoller} that sleeps on file descriptors, and can also watch another poller's. */
public interface DescriptorPoller extends LoopPoller {
  /** Makes every write to the descriptor wake the loop. Call on the loop. */
  void watch(int descriptor);
}
