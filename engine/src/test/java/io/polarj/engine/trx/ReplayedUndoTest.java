package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A replica must not miss a row change because the primary has logged it in an unknown way. */
@NullMarked
final class ReplayedUndoTest {
  private static final int SPACE = 2;
  private static final short START = 1000;

  @Test
  void anUndoPageThatGrowsByOtherOperationsEmptiesTheColumnCache() {
    assertThat(unknownChanges(moveEnd(write(operations())))).isZero();
    assertThat(unknownChanges(write(moveEnd(operations())))).isOne();
    assertThat(
            unknownChanges(
                moveEnd(
                    write(operations()).put((byte) PageOps.BYTE).putShort(START).put((byte) 0))))
        .isOne();
  }

  private static ByteBuffer operations() {
    return ByteBuffer.allocate(PageLayout.PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Writes one record without a body. */
  private static ByteBuffer write(ByteBuffer ops) {
    ops.put((byte) PageOps.BYTES).putShort(START).putShort((short) UndoLayout.FRAME);
    int record = ops.position();
    return ops.putShort(record, (short) UndoLayout.FRAME)
        .put(record + UndoLayout.RECORD_KIND, (byte) UndoLayout.KIND_EVENTS)
        .position(record + UndoLayout.FRAME);
  }

  private static ByteBuffer moveEnd(ByteBuffer ops) {
    return ops.put((byte) PageOps.SHORT)
        .putShort((short) UndoLayout.USED)
        .putShort((short) (START + UndoLayout.FRAME));
  }

  private static int unknownChanges(ByteBuffer ops) {
    FaultyFileSystem disks = new FaultyFileSystem();
    KernelFormat.format(disks, KernelSettings.small(), 1, 2);
    try (Kernel kernel =
        Kernel.open(disks, KernelSettings.small(), Kernel.Environment.STANDALONE)) {
      kernel.start();
      Listener listener = new Listener();
      Transactions transactions =
          new Transactions(
              new TransactionTable(1, List.of(), 0), new UndoLog(SPACE, kernel), () -> 0);
      new ReplayedUndo(transactions, listener)
          .applied(PageId.of(SPACE, 7), ops.array(), ops.arrayOffset(), ops.position());
      return listener.unknownChanges;
    }
  }

  private static final class Listener implements RowChangeListener {
    int unknownChanges;

    @Override
    public boolean isListening() {
      return true;
    }

    @Override
    public void changes(long tableId, byte[] key, long writer) {
      throw new AssertionError("the record changes no row");
    }

    @Override
    public void changesUnknownRows() {
      unknownChanges++;
    }
  }
}
