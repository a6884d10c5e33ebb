package io.polarj.bench.tpcc;

import java.time.Duration;

/** The five transactions with their share of the mix and their wait times (clause 5.2.5.7). */
enum TransactionType {
  NEW_ORDER("New-Order", 45, 18, 12),
  PAYMENT("Payment", 43, 3, 12),
  ORDER_STATUS("Order-Status", 4, 2, 10),
  DELIVERY("Delivery", 4, 2, 5),
  STOCK_LEVEL("Stock-Level", 4, 2, 5);

  final String label;
  final int percent;
  final Duration keyingTime;
  final Duration meanThinkTime;

  TransactionType(String label, int percent, int keyingSeconds, int thinkSeconds) {
    this.label = label;
    this.percent = percent;
    keyingTime = Duration.ofSeconds(keyingSeconds);
    meanThinkTime = Duration.ofSeconds(thinkSeconds);
  }

  boolean readOnly() {
    return this == ORDER_STATUS || this == STOCK_LEVEL;
  }
}
