package io.polarj.verify.storage.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.random.RandomStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the checker with a brute-force search, and checks that it scales to long histories. */
class RegisterCheckerTest {
  private static final int HISTORIES = 100_000;

  @Test
  void verdictMatchesBruteForce() {
    RandomStream random = new RandomStream(1);
    int accepted = 0;
    for (int i = 0; i < HISTORIES; i++) {
      long fence = random.chance(0.6) ? random.nextInt(14) : Operation.NEVER;
      List<Operation> history = draw(random);
      boolean linearizable = new EveryOrder(history, fence).find(0, 0, 0);
      String verdict = new RegisterChecker(history, fence, 2).verdict();
      assertThat(verdict == null)
          .as("%s fenced at %d: %s", history, fence, verdict)
          .isEqualTo(linearizable);
      accepted += linearizable ? 1 : 0;
    }
    assertThat(accepted).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  private static List<Operation> draw(RandomStream random) {
    List<Operation> history = new ArrayList<>();
    int count = 2 + random.nextInt(7);
    int values = 1 + random.nextInt(4);
    Set<Long> written = new HashSet<>();
    for (int i = 0; i < count; i++) {
      long value = random.nextInt(values);
      boolean write = random.chance(0.5) && (value == 0 || written.add(value));
      int called = random.nextInt(14);
      Operation operation = new Operation(write, 1 + random.nextInt(2), 0, value, called);
      if (random.chance(0.7)) {
        operation.returnedNanos = (long) called + random.nextInt(8);
      }
      history.add(operation);
    }
    return history;
  }

  /** Checks linearizability by trying every order. */
  private record EveryOrder(List<Operation> history, long fence) {
    boolean find(int done, long value, long newestCalled) {
      boolean complete = true;
      for (int i = 0; i < history.size(); i++) {
        complete &= !history.get(i).known() || (done >> i & 1) != 0;
      }
      if (complete) {
        return true;
      }
      for (int i = 0; i < history.size(); i++) {
        Operation next = history.get(i);
        if ((done >> i & 1) == 0 && mayCome(next, done, value, newestCalled)) {
          long then = next.write ? next.value : value;
          if (find(done | 1 << i, then, Math.max(newestCalled, next.invokedNanos))) {
            return true;
          }
        }
      }
      return false;
    }

    private boolean mayCome(Operation next, int done, long value, long newestCalled) {
      for (int i = 0; i < history.size(); i++) {
        if ((done >> i & 1) == 0 && history.get(i).returnedNanos < next.invokedNanos) {
          return false;
        }
      }
      boolean lapsed =
          !next.known() && next.epoch < 2 && Math.max(newestCalled, next.invokedNanos) > fence;
      return next.write ? !lapsed : next.known() && next.value == value;
    }
  }

  /** Histories with many unknown outcomes must be decided quickly. */
  @Test
  void longHistoriesWithUnknownOutcomesAreDecided() {
    List<Operation> history = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      long value = i % 3 == 0 ? 0 : i;
      history.add(new Operation(true, i > 1_000 ? 2 : 1, 0, value, i));
      boolean ofFenced = i > 1_000 && i <= 1_040;
      if (i > 40 && i % 2 == 0 && !ofFenced) {
        Operation read = new Operation(false, 1, 0, (i - 40) % 3 == 0 ? 0 : i - 40, i);
        read.returnedNanos = i + 30L;
        history.add(read);
      }
    }
    assertThat(decided(history)).isNull();
    Operation late = new Operation(false, 1, 0, 50, 3_000);
    late.returnedNanos = 3_001;
    Operation other = new Operation(false, 1, 0, 52, 2_990);
    other.returnedNanos = 2_991;
    Operation again = new Operation(false, 1, 0, 50, 2_980);
    again.returnedNanos = 2_981;
    history.addAll(List.of(late, other, again));
    assertThat(decided(history)).startsWith("not linearizable");
  }

  private static String decided(List<Operation> history) {
    return new RegisterChecker(history, 1_000, 2).verdict();
  }
}
