package io.polarj.pfs.mount;

import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.loop.EventLoop;
import io.polarj.polarctrl.client.PolarCtrlClient;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Notifies a volume's readers, through PolarCtrl, that the writer has changed files: at once, and
 * then every 20 ms while changes continue. The writer's cost is independent of the number of
 * readers.
 */
public final class FileNews {
  static final long PAUSE_NANOS = 20_000_000L;

  private enum State {
    QUIET,
    PUBLISHED,
    CHANGED_SINCE
  }

  private final EventLoop loop;
  private final Runnable publish;
  private final AtomicReference<State> state = new AtomicReference<>(State.QUIET);

  FileNews(EventLoop loop, Runnable publish) {
    this.loop = loop;
    this.publish = publish;
  }

  /** Publishes the changes of a read-write mount. */
  public static void publishChanges(
      PfsVolume mount, EventLoop loop, PolarCtrlClient client, long volumeId) {
    mount.whenChanged(new FileNews(loop, () -> client.tellFilesChanged(volumeId))::changed);
  }

  /** The earlier name of {@link #publishChanges}. */
  public static void tellOf(
      PfsVolume mount, EventLoop loop, PolarCtrlClient client, long volumeId) {
    publishChanges(mount, loop, client, volumeId);
  }

  /** Thread-safe. */
  void changed() {
    if (state.get() != State.CHANGED_SINCE
        && state.getAndUpdate(now -> now == State.QUIET ? State.PUBLISHED : State.CHANGED_SINCE)
            == State.QUIET) {
      loop.execute(this::publish);
    }
  }

  private void publish() {
    publish.run();
    loop.schedule(PAUSE_NANOS, this::paused);
  }

  private void paused() {
    if (!state.compareAndSet(State.PUBLISHED, State.QUIET)) {
      state.set(State.PUBLISHED);
      publish();
    }
  }
}
