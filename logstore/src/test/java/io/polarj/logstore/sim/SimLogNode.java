package io.polarj.logstore.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.node.LogNode;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimScheduler;
import java.util.Optional;

/** A log node on a disk that tears unflushed writes. */
final class SimLogNode extends SimProcess {
  private final SimDiskImage image;
  private SimDisk disk;
  private LogNode node;
  private boolean diskFails;

  SimLogNode(World world, Member member) {
    super(world, member);
    long spareBytes = (long) BlockDevice.ALIGNMENT * random.nextInt(24);
    image =
        new SimDiskImage(
            LogNode.minDeviceBytes(world.settings) + spareBytes, random.split("image"));
    SimScheduler installation = new SimScheduler(0);
    SimDisk blank = new SimDisk(image, installation.newLoop("format", 0), random);
    LogNode.format(blank, world.settings, member.id(), error -> assertThat(error).isNull());
    installation.runUntil(Long.MAX_VALUE);
  }

  @Override
  void run() {
    disk = new SimDisk(image, loop, random);
    disk.latency(world.latencyNanos);
    disk.failing(diskFails);
    node =
        LogNode.open(
            loop,
            network,
            disk,
            world.settings,
            member.id(),
            error -> {
              if (!diskFails) {
                throw new Violation("L4", "%s", error.getMessage());
              }
            });
    network.listen(member.address(), node);
  }

  @Override
  void crashStorage(boolean powerLoss) {
    if (powerLoss) {
      image.crash();
    } else {
      image.kill();
    }
  }

  @Override
  void slowStorage(long latencyNanos) {
    disk.latency(latencyNanos);
  }

  /** Makes all further I/O fail. */
  void breakDisk() {
    diskFails = true;
    disk.failing(true);
  }

  boolean isBroken() {
    return diskFails || isLost();
  }

  Optional<NodeStatus> status() {
    return isRunning() ? node.status() : Optional.empty();
  }
}
