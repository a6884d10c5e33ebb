package io.polarj.pfs.volume.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.file.Errno;
import io.polarj.platform.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Steps hosts manually through interleavings that are rare with real timing. */
final class LockMachineTest {
  private static final LockSettings SETTINGS = new LockSettings(1_000, 200, 20_000);
  private final List<LockBlock> volume = new ArrayList<>();
  private long now = 1;

  /** A lock machine whose requests the test executes one at a time. */
  private final class Player implements LockMachine.Host {
    final LockMachine machine;
    Runnable next;
    boolean owns;
    String refusal;

    Player(int id, String name, long seed) {
      machine =
          new LockMachine(
              this,
              LockRequest.nonPreemptive(new HostIdentity(id, name), SETTINGS),
              true,
              0,
              false,
              new RandomStream(seed));
      machine.start(now);
    }

    /** Executes the machine's latest request. */
    void step() {
      Runnable step = next;
      next = null;
      step.run();
    }

    @Override
    public void readAll() {
      next = () -> machine.blocksRead(List.copyOf(volume), now);
    }

    @Override
    public void write(LockBlock block) {
      next =
          () -> {
            volume.set(block.slot() - 1, block);
            machine.written(now);
          };
    }

    @Override
    public void raiseEpoch(long from) {
      next = () -> machine.epochRaised(from + 1, now);
    }

    @Override
    public void wakeAt(long nanos) {
      next =
          () -> {
            now = Math.max(now, nanos);
            machine.woken(now);
          };
    }

    @Override
    public void acquired(long term, long epoch) {
      owns = true;
    }

    @Override
    public void refused(Errno errno, String why) {
      refusal = errno + ": " + why;
    }

    @Override
    public void lost(String why) {
      owns = false;
    }

    @Override
    public void released() {
      owns = false;
    }
  }

  private void unusedVolume() {
    for (int slot = 1; slot <= LockArea.SLOTS; slot++) {
      volume.add(LockBlock.unused(slot));
    }
  }

  @Test
  void hostGivesUpWhenADuplicateIdOverwritesItsVote() {
    unusedVolume();
    Player one = new Player(3, "one", 1);
    Player twin = new Player(3, "twin", 2);
    twin.step(); // finds the slot free and stalls before claiming it
    one.step();
    one.step(); // claims the slot
    one.step(); // waits
    one.step(); // finds its claim intact
    one.step(); // its vote is durable
    assertThat(volume.get(2).name()).isEqualTo("one");
    assertThat(volume.get(2).vote().ballot()).isPositive();
    twin.step(); // resumes and overwrites the vote with its claim
    assertThat(volume.get(2).name()).isEqualTo("twin");
    one.step(); // counts the votes and finds its own missing
    assertThat(one.refusal).contains("EBUSY").contains("in use by another host, 'twin'");
    assertThat(volume.get(2).name()).as("the loser writes nothing").isEqualTo("twin");
    for (int i = 0; i < 20 && !twin.owns; i++) {
      twin.step();
    }
    assertThat(twin.owns).isTrue();
    assertThat(one.owns).isFalse();
  }
}
