package io.polarj.verify.sim;

import io.polarj.verify.sim.hooks.Hooks;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Fails a run whose real thread never returns to the scheduler: it waits in a system call or for a
 * real monitor, or loops without a preemption point. CPU time tells that from a busy machine.
 */
@NullMarked
final class Watchdog {
  private static final Duration MAX_BLOCKED = Duration.ofSeconds(30);
  private static final Duration IDLE_CPU = Duration.ofMillis(20);
  private static final Duration MAX_COMPUTING = Duration.ofSeconds(60);

  private final Thread simulation = Thread.currentThread();
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  /** Watches the calling thread, from a real one. */
  static void start() {
    Thread.ofPlatform().daemon().name("watchdog").start(new Watchdog()::watch);
  }

  private void watch() {
    long events = -1;
    long cpuAtEvent = 0;
    long previousCpu = -1;
    while (true) {
      long cpu = threads.getThreadCpuTime(simulation.threadId());
      if (Hooks.events() != events) {
        events = Hooks.events();
        cpuAtEvent = cpu;
      } else if (cpu - previousCpu < IDLE_CPU.toNanos()
          || cpu - cpuAtEvent > MAX_COMPUTING.toNanos()) {
        break;
      }
      previousCpu = cpu;
      LockSupport.parkNanos(MAX_BLOCKED.toNanos());
    }
    for (StackTraceElement frame : simulation.getStackTrace()) {
      System.out.println("\tat " + frame);
    }
    System.out.println("FAILED code has escaped from the simulation: an event does not end");
    Runtime.getRuntime().halt(0);
  }
}
