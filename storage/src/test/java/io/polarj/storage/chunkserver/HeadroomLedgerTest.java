package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.polarj.platform.random.RandomStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Generated histories of a disk, checked against what each volume was promised. */
@NullMarked
final class HeadroomLedgerTest {
  private static final class History {
    final RandomStream random;
    final Map<Long, Integer> used = new TreeMap<>(Map.of(0L, 0, 1L, 0));
    HeadroomLedger ledger = new HeadroomLedger();
    int total;

    History(long seed) {
      random = new RandomStream(seed);
      total = 100 + random.nextInt(10_000);
    }

    int free() {
      return total - used.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The blocks that only that volume can allocate. */
    Map<Long, Long> promises() {
      ledger.volumes(used.keySet());
      ledger.balance(total, free());
      Map<Long, Long> promises = new TreeMap<>();
      used.keySet()
          .forEach(volume -> promises.put(volume, ledger.allowance(volume) - ledger.common()));
      long all = ledger.common() + promises.values().stream().mapToLong(Long::longValue).sum();
      assertThat(free() - all).as("blocks that no volume may use").isBetween(0L, used.size() - 1L);
      if (free() >= total / 4) {
        assertThat(Set.copyOf(promises.values())).containsExactly((long) total / 4 / used.size());
      }
      return promises;
    }

    void step() {
      Map<Long, Long> before = promises();
      long volume = List.copyOf(used.keySet()).get(random.nextInt(used.size()));
      int allowance = (int) ledger.allowance(volume);
      switch (random.nextInt(16)) {
        case 0 -> used.putIfAbsent(random.nextLong(8), 0);
        case 1 -> used.remove(1 + random.nextLong(7));
        case 2 -> ledger = new HeadroomLedger();
        case 3 -> total += random.nextInt(2 * free() + 1) - free();
        case 4 -> use(volume, random.nextInt(free() + 1)); // a repair, which no share limits
        case 5 -> {
          int taken = random.nextInt(free() + 1);
          ledger.balance(total - taken, free() - taken);
          assertThat(promises()).as("after a temporary file on the host").isEqualTo(before);
        }
        case 6, 7 -> act(before, volume, -random.nextInt(used.getOrDefault(volume, 0) / 4 + 1));
        case 8, 9 -> act(before, volume, allowance);
        default -> act(before, volume, random.nextInt(allowance + 1));
      }
    }

    void use(long volume, int blocks) {
      used.merge(volume, blocks, Integer::sum);
      ledger.record(volume, blocks);
    }

    void act(Map<Long, Long> before, long volume, int blocks) {
      long allowance = ledger.allowance(volume);
      use(volume, blocks);
      Map<Long, Long> after = promises();
      before.forEach((other, promised) -> {
        if (other != volume) {
          assertThat(after.get(other))
              .as("the headroom of a neighbour")
              .isGreaterThanOrEqualTo(promised);
        }
      });
      if (blocks > 0) {
        assertThat(ledger.allowance(volume)).isEqualTo(allowance - blocks);
      }
    }
  }

  @Test
  void noVolumeTakesWhatAnotherWasPromised() {
    long first = Long.getLong("polarj.seed", 0);
    for (long seed = first; seed < first + 300; seed++) {
      History history = new History(seed);
      assertThatCode(() -> IntStream.range(0, 150).forEach(_ -> history.step()))
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
  }

  @Test
  void largeDiskHoldsBack32GibibytesForEachVolume() {
    HeadroomLedger ledger = new HeadroomLedger();
    ledger.volumes(Set.of(1L, 2L));
    ledger.balance(1 << 28, 1 << 28);

    assertThat(ledger.allowance(1)).isEqualTo((1 << 28) - (1 << 19));
  }
}
