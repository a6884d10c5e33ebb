package io.polarj.bench.sysbench;

import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Recorder;

/**
 * The counters of one client. Only its thread writes them; the reporting thread may read them at
 * any time.
 */
final class Counts {
  private static final int DIGITS = 3;

  final LongAdder transactions = new LongAdder();
  final LongAdder reads = new LongAdder();
  final LongAdder writes = new LongAdder();
  final LongAdder others = new LongAdder();
  final LongAdder retried = new LongAdder();
  final Recorder latencyMicros = new Recorder(DIGITS);

  void statement(OltpStatement.Kind kind) {
    switch (kind) {
      case READ -> reads.increment();
      case WRITE -> writes.increment();
      case OTHER -> others.increment();
    }
  }
}
