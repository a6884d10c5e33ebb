package io.polarj.verify.soak;

import java.util.Locale;

/** A quantity that must not grow. Its tolerance is the larger of a percentage and an amount. */
enum Metric {
  HEAP_MIB(5, 4),
  RESIDENT_MIB(3, 0),
  DESCRIPTORS(0, 4),
  THREADS(0, 4),
  DISK_MIB(5, 0),
  ARCHIVE_MIB(10, 0),
  P99_MS(25, 2);

  private final int percent;
  private final int amount;

  Metric(int percent, int amount) {
    this.percent = percent;
    this.amount = amount;
  }

  double limit(double baseline) {
    return baseline + Math.max(amount, baseline * percent / 100);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
