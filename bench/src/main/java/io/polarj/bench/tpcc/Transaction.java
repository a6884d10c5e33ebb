package io.polarj.bench.tpcc;

import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** A transaction with its input, which stays the same when the transaction is retried. */
sealed interface Transaction permits NewOrder, Payment, OrderStatus, Delivery, StockLevel {
  /** Executes the statements. Returns true to commit, or false to roll back. */
  boolean execute(Database database) throws SQLException;

  static LocalDateTime now() {
    return LocalDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS);
  }
}
