package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.polarswitch.VirtualLoop;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;

/**
 * A simulated process that is killed after a given number of steps.
 *
 * <p>A step is a task, or the point before or after an externally visible action such as a send or
 * a write to shared memory. Messages already sent are still delivered. The process can also pause
 * between two tasks.
 */
final class SimProcess implements EventLoop, Network {
  static final int FOREVER = Integer.MAX_VALUE;

  /** Unwinds the stack of a killed process. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  private final VirtualLoop world;
  private final Network network;
  private final Runnable atDeath;
  private int stepsLeft;
  private boolean dead;
  private int tasksToSleep = FOREVER;
  private long awakeAgain;

  SimProcess(VirtualLoop world, Network network, int steps, Runnable atDeath) {
    this.world = world;
    this.network = network;
    this.stepsLeft = steps;
    this.atDeath = atDeath;
  }

  boolean dead() {
    return dead;
  }

  /** Pauses the process for {@code nanos} after the given number of tasks. */
  void sleepAfter(int tasks, long nanos) {
    tasksToSleep = tasks;
    awakeAgain = nanos;
  }

  boolean slept() {
    return tasksToSleep == 0;
  }

  void step() {
    if (!dead && stepsLeft > 0) {
      stepsLeft--;
      return;
    }
    if (!dead) {
      dead = true;
      atDeath.run();
    }
    throw new Killed();
  }

  void live(Runnable task) {
    if (tasksToSleep > 0 && tasksToSleep != FOREVER && --tasksToSleep == 0) {
      awakeAgain += world.nanoTime();
    }
    if (slept() && world.nanoTime() < awakeAgain) {
      world.schedule(awakeAgain - world.nanoTime(), () -> live(task));
    } else if (!dead) {
      try {
        step();
        task.run();
      } catch (Killed end) {
        assert dead;
      }
    }
  }

  @Override
  public Clock clock() {
    return world;
  }

  @Override
  public void execute(Runnable task) {
    world.execute(() -> live(task));
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    return world.schedule(delayNanos, () -> live(task));
  }

  @Override
  public boolean inLoop() {
    return world.inLoop();
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    network.listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    Link link =
        network.connect(peer, (from, answer) -> live(() -> answers.onMessage(from, answer)));
    return new Link() {
      @Override
      public Address remote() {
        return peer;
      }

      @Override
      public void send(Message message) {
        step();
        link.send(message);
        step();
      }
    };
  }

  @Override
  public void close() {
    dead = true;
  }
}
