package io.polarj.tools.campaign;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A cluster that a {@link Campaign} injects faults into. Only the campaign's thread calls it. */
@NullMarked
public interface Testbed {
  /** A round's faults, once their victims are chosen. Its {@code toString} names the victims. */
  interface Injector {
    ActiveFault inject(Fault fault) throws IOException;

    /** Waits until the cluster is healthy again, without helping it. */
    void awaitRecovery();
  }

  /** Returns when the cluster is healthy. */
  void start() throws IOException;

  Injector chooseVictims(Round round);

  List<ProcessHandle> processes();
}
