package io.polarj.verify.loss;

import io.polarj.platform.net.Address;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.verify.storage.fault.Completions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** One run of a role: its loop, its network and its client of PolarCtrl. */
@NullMarked
final class SimProcess {
  private static final long RETRY_NANOS = 250 * SimSite.MILLIS;

  final SimLoop loop;
  final SimNetwork network;
  final PolarCtrlClient polarCtrl;

  SimProcess(SimSite site, Address address) {
    loop = site.scheduler.newLoop(address.toString(), 0);
    network = site.fabric.network(loop, address);
    polarCtrl = new PolarCtrlClient(loop, network, SimSite.POLARCTRL, site.random.nextLong() >>> 1);
  }

  void kill() {
    if (!loop.dead()) {
      loop.kill();
      network.close();
    }
  }

  void later(Runnable task) {
    loop.schedule(RETRY_NANOS, task);
  }

  /** Repeats the request until it succeeds. */
  <T> void retry(Supplier<CompletableFuture<T>> request, Consumer<T> next) {
    Completions.whenDone(
        loop,
        request.get(),
        (reply, error) -> {
          if (error == null) {
            next.accept(reply);
          } else {
            later(() -> retry(request, next));
          }
        });
  }

  /** Repeats the request while the process runs. */
  <T> void poll(Supplier<CompletableFuture<T>> request, Consumer<T> receiver) {
    retry(
        request,
        reply -> {
          receiver.accept(reply);
          loop.schedule(2 * RETRY_NANOS, () -> poll(request, receiver));
        });
  }
}
