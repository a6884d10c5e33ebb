package io.polarj.logstore.sim;

import io.polarj.logstore.protocol.Member;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;

/** A simulated process, which gets a new loop and network whenever it starts. */
abstract class SimProcess {
  final World world;
  final Member member;
  final RandomStream random;
  SimLoop loop;
  SimNetwork network;
  private boolean running;
  private boolean lost;

  SimProcess(World world, Member member) {
    this.world = world;
    this.member = member;
    this.random = world.random.split("process " + member.id());
  }

  abstract void run();

  /** Discards what the process had not made durable, or leaves it to the operating system. */
  void crashStorage(boolean powerLoss) {}

  void slowStorage(long latencyNanos) {}

  final boolean isRunning() {
    return running;
  }

  final boolean isLost() {
    return lost;
  }

  final void start() {
    if (!running && !lost) {
      running = true;
      loop = world.scheduler.newLoop(member.address().host(), random.nextInt(101) - 50);
      network = world.fabric.network(loop, member.address());
      run();
    }
  }

  final void crash(boolean powerLoss) {
    if (running) {
      running = false;
      loop.kill();
      network.close();
    }
    if (loop != null) {
      crashStorage(powerLoss);
    }
  }

  /** Ends the process permanently, with its data. */
  final void lose() {
    crash(false);
    lost = true;
  }

  /** Repeats the task at random intervals while this incarnation runs. */
  final void every(long meanNanos, Runnable task) {
    loop.schedule(
        1 + random.nextLong(2 * meanNanos),
        () -> {
          every(meanNanos, task);
          task.run();
        });
  }
}
