package io.polarj.verify.sim;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.os.SimProcess;
import io.polarj.verify.sim.os.SimSocket;
import io.polarj.verify.sim.os.Tcp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Simulated programs that each print what they observe, and how their run has ended. */
@NullMarked
final class SmallPrograms {
  private final SimOs os = new SimOs(1);
  private final String name;

  private SmallPrograms(String name) {
    this.name = name;
  }

  static String run(String encodedPlan, boolean debug) {
    run("kill", SmallPrograms::kill);
    run("freeze", SmallPrograms::freeze);
    run("partition", SmallPrograms::partition);
    run("deadlock", _ -> LockSupport.park());
    run("socket", SmallPrograms::openRealSocket);
    run("initializer", _ -> new BlocksInInitializer());
    return "ok ";
  }

  private static void run(String name, Consumer<SmallPrograms> body) {
    SmallPrograms program = new SmallPrograms(name);
    program
        .os
        .run(program.process("main"), () -> body.accept(program))
        .ifPresent(failure -> program.print(failure.toString()));
  }

  private SimProcess process(String host) {
    return new Machine(os, host, host).start("process");
  }

  private void print(String observation) {
    System.out.printf("%s at %d s: %s%n", name, System.nanoTime() / 1_000_000_000, observation);
  }

  private void kill() {
    Object monitor = new Object();
    SimProcess victim = process("victim");
    victim.spawn(
        "holder",
        () -> {
          synchronized (monitor) {
            try {
              Waits.pause(Duration.ofSeconds(5));
            } finally {
              print("the finally block has run");
            }
          }
        });
    Waits.pause(Duration.ofSeconds(1));
    process("killer").loop().schedule(Duration.ofSeconds(2).toNanos(), victim::kill);
    synchronized (monitor) {
      print("the monitor is free");
    }
    Waits.pause(Duration.ofSeconds(5));
  }

  private void freeze() {
    SimProcess victim = process("victim");
    victim.freeze(Duration.ofSeconds(7));
    victim.spawn("late", () -> print("the thread runs"));
    Waits.pause(Duration.ofSeconds(8));
  }

  /** The resends follow after 1, 3 and 7 s. The partition drops only acknowledgements. */
  private void partition() {
    Tcp tcp = new Tcp(os.scheduler(), new RandomStream(1));
    Machine client = tcp.attach(os.process().machine());
    SimProcess server = process("server");
    tcp.attach(server.machine());
    tcp.listen(server, 1, _ -> new Printer("server"));
    Duration limit = Duration.ofSeconds(10);
    Tcp.Options options = new Tcp.Options(limit, Duration.ofSeconds(1), limit, false);
    SimSocket socket =
        tcp.connect(os.process(), new Address("server", 1), options, new Printer("client"));
    Waits.pause(Duration.ofMillis(100));
    for (int seconds : new int[] {4, 11}) {
      tcp.lose(server.machine(), client, _ -> true, 1);
      socket.send(new byte[1]);
      Waits.pause(Duration.ofMillis(100));
      socket.send(new byte[2]);
      Waits.pause(Duration.ofSeconds(seconds));
      tcp.heal();
      Waits.pause(Duration.ofSeconds(4));
    }
  }

  private final class Printer implements Tcp.Receiver {
    private final String end;

    Printer(String end) {
      this.end = end;
    }

    @Override
    public void received(byte[] bytes) {
      print("the " + end + " has received " + bytes.length);
    }

    @Override
    public void closed() {
      print("the " + end + " is closed");
    }
  }

  private void openRealSocket() {
    try (SocketChannel _ = SocketChannel.open()) {
      print("the socket is open");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class BlocksInInitializer {
    static {
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Waits for the real world. */
  static final class ReadsStandardInput {
    static String run(String encodedPlan, boolean debug) throws IOException {
      return "ok " + System.in.read();
    }
  }
}
