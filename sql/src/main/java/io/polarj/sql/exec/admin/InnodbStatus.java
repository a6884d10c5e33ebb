package io.polarj.sql.exec.admin;

import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.sql.session.LockLists;
import io.polarj.sql.session.Session;
import java.time.Duration;
import java.time.Instant;

/** The text of SHOW ENGINE INNODB STATUS: the latest deadlock, transactions and lock waits. */
final class InnodbStatus {
  private final StringBuilder text = new StringBuilder("\n");

  private InnodbStatus() {}

  /** Runs the statement, whose words up to ENGINE have been read. */
  static ShowTable table(Session session) {
    ShowTable table = new ShowTable().text("Type", "Name", "Status");
    table.row("InnoDB", "", of(session, session.services().engine().status()));
    return table;
  }

  private static String of(Session session, EngineStatus engine) {
    InnodbStatus status = new InnodbStatus();
    LockReport report = new LockLists(session).waits();
    if (report.latestDeadlock() != null) {
      status.deadlock(report.latestDeadlock());
    }
    status.heading("TRANSACTIONS");
    status.line(
        "History list length " + engine.counters().getOrDefault("Innodb_history_list_length", 0L));
    session.services().activeTransactions().values().forEach(status::transaction);
    status.heading("LOCK WAITS");
    report.waiters().forEach(waiter -> status.waiter("*** ", waiter));
    status.heading("LOG");
    status.line("Log sequence number " + engine.newestLsn());
    status.line("Log flushed up to   " + engine.durableLsn());
    status.line("Last checkpoint at  " + engine.checkpointLsn());
    status.heading("END OF INNODB MONITOR OUTPUT");
    return status.text.toString();
  }

  private void deadlock(LockReport.Deadlock deadlock) {
    heading("LATEST DETECTED DEADLOCK");
    line(deadlock.time().toString());
    for (int i = 0; i < deadlock.cycle().size(); i++) {
      waiter("*** (" + (i + 1) + ") ", deadlock.cycle().get(i));
    }
    line("*** WE ROLL BACK TRANSACTION (" + (deadlock.victimIndex() + 1) + ")");
  }

  private void waiter(String prefix, LockReport.Waiter waiter) {
    line(prefix + "TRANSACTION:");
    line(describe(waiter.owner()));
    statement(waiter.owner());
    line(prefix + "WAITING FOR THIS LOCK TO BE GRANTED:");
    line(describe(waiter.lock()));
    for (LockReport.OwnedLock blocker : waiter.blockers()) {
      line(
          "blocked by "
              + describe(blocker.owner())
              + (blocker.lock() == null ? "" : ", lock_mode " + blocker.lock().mode()));
    }
  }

  private void transaction(TransactionStatus trx) {
    line(
        "---"
            + describe(trx.owner())
            + ", ACTIVE "
            + Duration.between(trx.started(), Instant.now()).toSeconds()
            + " sec");
    line(
        "%d lock struct(s), heap size %d, %d row lock(s), undo log entries %d"
            .formatted(
                trx.lockStructures(), trx.lockMemoryBytes(), trx.rowsLocked(), trx.rowsModified()));
    statement(trx.owner());
  }

  private void statement(LockReport.Owner owner) {
    if (owner.statement() != null) {
      line(owner.statement());
    }
  }

  private static String describe(LockReport.Owner owner) {
    return "TRANSACTION " + owner.transactionId() + ", MySQL thread id " + owner.connectionId();
  }

  private static String describe(LockReport.Lock lock) {
    String table =
        "table `%s`.`%s` lock_mode %s".formatted(lock.schema(), lock.table(), lock.mode());
    return lock.isRowLock()
        ? "RECORD LOCKS index %s of %s key (%s)".formatted(lock.index(), table, lock.data())
        : "METADATA LOCK " + table;
  }

  private void heading(String title) {
    String rule = "-".repeat(title.length());
    line(rule + "\n" + title + "\n" + rule);
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
