package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.Receipts.Lookup;
import io.polarj.engine.api.Receipts.Missing;
import io.polarj.engine.api.Receipts.Receipt;
import io.polarj.engine.mtr.LogicalType;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@NullMarked
final class ReceiptTableTest {
  private record Command(long number, long afterLsn, byte @Nullable [] committed) {}

  private long nanos;
  private final ReceiptTable table = new ReceiptTable(() -> nanos);

  /** Only the runs with long pauses may lose any. */
  @Test
  void aPrimaryAndItsSuccessorNeverGiveAWrongOutcome() {
    for (int seed = 0; seed < 20; seed++) {
      assertThat(unknownOutcomes(seed, 50, 1)).as("seed %d", seed).isZero();
      assertThat(unknownOutcomes(seed, Receipts.MAX_CONTENT_BYTES, 1)).as("seed %d", seed).isZero();
      assertThat(unknownOutcomes(seed, 50, ReceiptTable.RETENTION.toNanos() / 50))
          .as("seed %d", seed)
          .isPositive();
    }
  }

  private int unknownOutcomes(int seed, int maxContentBytes, long stepNanos) {
    Random random = new Random(seed);
    ReceiptTable primary = new ReceiptTable(() -> nanos);
    ReceiptTable successor = new ReceiptTable(() -> nanos);
    Map<Long, Command> latest = new HashMap<>();
    for (long lsn = 1; lsn < 500; lsn++, nanos += stepNanos) {
      long session = random.nextInt(200);
      primary.release(session);
      byte[] content = random.nextBoolean() ? new byte[random.nextInt(1, maxContentBytes)] : null;
      latest.put(session, new Command(lsn, lsn - 1, content));
      if (content != null) {
        random.nextBytes(content);
        Receipt receipt = new Receipt(session, lsn, content);
        primary.add(receipt, lsn);
        successor.recover(lsn, LogicalType.RECEIPT.code(), ReceiptTable.encode(receipt));
      }
      if (lsn % 90 == 0) {
        byte[] state = primary.checkpoint();
        assertThat(state.length).isLessThanOrEqualTo(Long.BYTES + ReceiptTable.MAX_BYTES);
        successor = new ReceiptTable(() -> nanos);
        successor.recover(lsn, LogicalType.RECEIPT_STATE.code(), state);
      }
    }
    successor.recoveredFrom(450);
    return check(seed, primary, latest) + check(seed, successor, latest);
  }

  private static int check(int seed, ReceiptTable checked, Map<Long, Command> latest) {
    int unknown = 0;
    for (Map.Entry<Long, Command> entry : latest.entrySet()) {
      Command command = entry.getValue();
      Lookup found = checked.find(entry.getKey(), command.number(), command.afterLsn());
      if (found == Missing.UNKNOWN) {
        unknown++;
      } else if (found instanceof Receipt bare && bare.content().length == 0) {
        assertThat(command.committed())
            .as("seed %d", seed)
            .hasSizeGreaterThan(Receipts.SMALL_CONTENT_BYTES);
      } else {
        assertThat(found instanceof Receipt receipt ? receipt.content() : null)
            .as("seed %d", seed)
            .isEqualTo(command.committed());
      }
    }
    return unknown;
  }

  /** Other sessions commit once each, so that both size and age keep raising the horizon. */
  @Test
  void aRunningCommandKeepsItsOutcomeBeyondTheHorizon() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      ReceiptTable node = new ReceiptTable(() -> nanos);
      long lsn = 1;
      if (random.nextBoolean()) {
        node.add(new Receipt(1, 6, new byte[1]), lsn);
      }
      node.commandBegins(1, 7);
      for (int checkpoint = 0; checkpoint < 30; checkpoint++) {
        for (int others = random.nextInt(1, 300); others > 0; others--) {
          lsn++;
          node.add(new Receipt(lsn, 1, new byte[Receipts.SMALL_CONTENT_BYTES]), lsn);
        }
        nanos += random.nextLong(2 * ReceiptTable.RETENTION.toNanos());
        ReceiptTable successor = new ReceiptTable(() -> nanos);
        successor.recover(++lsn, LogicalType.RECEIPT_STATE.code(), node.checkpoint());
        assertThat(successor.find(1, 7, 1)).as("seed %d", seed).isEqualTo(Missing.NOT_COMMITTED);
        if (random.nextInt(5) == 0) {
          node = successor;
          node.commandBegins(1, 7);
        }
      }
      assertThat(node.find(0, 7, 1)).as("seed %d", seed).isEqualTo(Missing.UNKNOWN);
    }
  }

  @Test
  void aPlaceholderHidesNoDiscardedCommit() {
    table.commandBegins(1, 7);
    table.add(new Receipt(1, 7, new byte[1]), 10);
    nanos += ReceiptTable.RETENTION.toNanos() + 1;
    table.checkpoint();
    table.checkpoint();
    assertThat(table.find(1, 7, 0)).isEqualTo(Missing.UNKNOWN);

    table.commandBegins(1, 8);
    table.checkpoint();
    assertThat(table.find(1, 7, 0)).isEqualTo(Missing.UNKNOWN);
    assertThat(table.find(1, 8, 0)).isEqualTo(Missing.NOT_COMMITTED);
  }

  @Test
  void thePlaceholderOfAnEndedCommandExpires() {
    table.commandBegins(1, 7);
    assertThat(table.checkpoint()).hasSizeGreaterThan(Long.BYTES);
    table.commandEnded(1);
    nanos += ReceiptTable.RETENTION.toNanos() + 1;
    assertThat(table.checkpoint()).hasSize(Long.BYTES);
  }

  @Test
  void tooManyReceiptsHideTheOldestOutcomes() {
    for (int i = 1; i <= 1000; i++) {
      table.add(new Receipt(i, 1, new byte[Receipts.SMALL_CONTENT_BYTES]), i);
    }
    Receipt latest = new Receipt(1001, 1, new byte[Receipts.MAX_CONTENT_BYTES]);
    table.add(latest, 1001);
    assertThat(table.find(1, 1, 0)).isEqualTo(Missing.UNKNOWN);
    assertThat(table.find(1001, 1, 1000)).isEqualTo(latest);
    assertThat(table.checkpoint()).hasSizeLessThanOrEqualTo(Long.BYTES + ReceiptTable.MAX_BYTES);
  }

  @Test
  void aCheckpointWithoutReceiptsHidesEarlierOutcomes() {
    table.recoveredFrom(100);
    assertThat(table.find(1, 1, 99)).isEqualTo(Missing.UNKNOWN);
    assertThat(table.find(1, 1, 100)).isEqualTo(Missing.NOT_COMMITTED);
  }

  @Test
  void releasedReceiptsDisplaceNoLargeContent() {
    Receipt kept = new Receipt(1, 1, new byte[Receipts.MAX_CONTENT_BYTES]);
    table.add(kept, 1);
    for (long command = 2; command < 100; command++) {
      table.add(new Receipt(2, command, new byte[Receipts.MAX_CONTENT_BYTES]), command);
    }
    assertThat(table.find(1, 1, 0)).isSameAs(kept);
  }
}
