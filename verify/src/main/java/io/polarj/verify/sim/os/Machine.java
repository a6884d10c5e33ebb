package io.polarj.verify.sim.os;

import io.polarj.platform.sim.SimLoop;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A simulated host, with its clocks and processes. */
@NullMarked
public final class Machine {
  private final SimOs os;
  private final String name;
  private final String address;
  private final List<SimProcess> processes = new ArrayList<>();
  private int driftPermille;
  private long wallStepMillis;
  private SimLoop kernel;

  public Machine(SimOs os, String name, String address) {
    this.os = os;
    this.name = name;
    this.address = address;
    kernel = os.scheduler().newLoop(name, 0);
  }

  public String name() {
    return name;
  }

  public String address() {
    return address;
  }

  /** Runs the events that outlive a process but not a power failure. */
  public SimLoop kernel() {
    return kernel;
  }

  public boolean hasPower() {
    return !kernel.dead();
  }

  /** Creates a process without threads. */
  public SimProcess start(String role) {
    SimLoop loop = os.scheduler().newLoop(name + "/" + role, driftPermille);
    loop.stepWall(wallStepMillis);
    SimProcess process = new SimProcess(os, this, loop);
    processes.add(process);
    return process;
  }

  public List<SimProcess> processes() {
    processes.removeIf(process -> !process.alive());
    return List.copyOf(processes);
  }

  /** Kills all processes. Their peers notice nothing. */
  public void cutPower() {
    kernel.kill();
    processes().forEach(SimProcess::kill);
  }

  public void restorePower() {
    kernel = os.scheduler().newLoop(name, 0);
  }

  /** Makes the clocks run fast, or slow if the rate is negative. */
  public void drift(int permille) {
    driftPermille = permille;
    processes().forEach(process -> process.loop().drift(permille));
  }

  public void stepWallClock(long millis) {
    wallStepMillis += millis;
    processes().forEach(process -> process.loop().stepWall(millis));
  }

  @Override
  public String toString() {
    return name;
  }
}
