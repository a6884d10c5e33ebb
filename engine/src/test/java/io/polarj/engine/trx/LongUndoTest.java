package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Undo records whose bodies need their own pages. */
final class LongUndoTest {
  private static final int SPACE = 2;

  /** Allows a few more page changes and then simulates a power failure. */
  private static final class Dying implements MtrSource {
    private final Kernel kernel;
    private int left;

    Dying(Kernel kernel, int left) {
      this.kernel = kernel;
      this.left = left;
    }

    @Override
    public Mtr begin() {
      if (left-- == 0) {
        throw new IllegalStateException("the power has failed");
      }
      return kernel.begin();
    }

    @Override
    public void awaitSpaceToContinue() {
      kernel.awaitSpaceToContinue();
    }

    @Override
    public Mtr read() {
      return kernel.read();
    }
  }

  @Test
  void purgeResumesAPartlyFreedBodyAfterACrash() {
    FaultyFileSystem disks = new FaultyFileSystem();
    KernelFormat.format(disks, KernelSettings.small(), 1, 2);
    try (Kernel kernel =
        Kernel.open(disks, KernelSettings.small(), Kernel.Environment.STANDALONE)) {
      kernel.start();
      kernel.spaces().create(SPACE);
      UndoLog log = new UndoLog(SPACE, kernel);
      UndoSegment segment =
          UndoSegments.open(log, UndoSegments.create(log), new ArrayList<>()).lease();
      byte[] columns = new byte[60_000];
      long at =
          log.append(
              segment,
              new UndoRecord(
                  UndoRecord.Kind.UPDATE,
                  1,
                  1,
                  new byte[8],
                  0,
                  0,
                  0,
                  false,
                  List.of(),
                  List.of(),
                  columns));
      UndoLog dying = new UndoLog(SPACE, new Dying(kernel, 2));
      assertThatThrownBy(() -> dying.purged(dying.forward(at, true)))
          .isInstanceOf(IllegalStateException.class);

      UndoLog.Entry left = log.forward(at, true);
      assertThat(left.record()).isNull();
      log.purged(left);
      PageSet pages = new PageSet();
      log.addPages(segment, pages);
      assertThat(pages.stream().mapToInt(PageId::pageNo)).containsExactly(segment.lastPage);
    }
  }

  /** Counts the mini-transactions that have not ended. No page can be allocated. */
  private static final class Failing implements MtrSource {
    private final Set<Mtr> open = Collections.newSetFromMap(new IdentityHashMap<>());

    @Override
    public Mtr begin() {
      InvocationHandler handler =
          (self, method, _) -> {
            if (!Set.of("commit", "close").contains(method.getName())) {
              throw new IllegalStateException("the page cannot be read");
            }
            open.remove((Mtr) self);
            return null;
          };
      Mtr mtr =
          (Mtr)
              Proxy.newProxyInstance(
                  Mtr.class.getClassLoader(), new Class<?>[] {Mtr.class}, handler);
      open.add(mtr);
      return mtr;
    }

    @Override
    public void awaitSpaceToContinue() {}

    @Override
    public Mtr read() {
      return begin();
    }
  }

  @Test
  void aBodyThatCannotBeWrittenLeavesNoPageLatched() {
    Failing mtrs = new Failing();
    LongUndoBodies bodies = new LongUndoBodies(new UndoLog(SPACE, mtrs));
    assertThatThrownBy(() -> bodies.write(new byte[60_000])).hasMessage("the page cannot be read");
    assertThat(mtrs.open.size()).isZero();
  }
}
