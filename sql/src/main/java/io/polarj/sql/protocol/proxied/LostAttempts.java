package io.polarj.sql.protocol.proxied;

import io.polarj.engine.api.Receipts;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.exec.load.ServerFiles;
import io.polarj.sql.exec.load.StagedFile;
import io.polarj.sql.metadata.variable.TableVariables;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.session.FileExport;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The receipt and the files that the earlier attempts of a command may have left (P1). */
@NullMarked
record LostAttempts(SessionServices services, long sessionKey, Ticket ticket) {
  private static final Logger LOG = LoggerFactory.getLogger(LostAttempts.class);

  /** Bounds an inquiry's wait until a receipt is durable. The proxy then asks again. */
  private static final long INQUIRY_TIMEOUT_NANOS = 5_000_000_000L;

  /** Empty while an attempt may still commit here, or if this node cannot answer at the moment. */
  static Optional<Signal> answer(MySqlServer server, LinkFrame.Inquiry inquiry) {
    if (server.closeLinksOf(inquiry.sessionKey())) {
      return Optional.empty();
    }
    try {
      server.context().engine().server().requireCurrent();
      SessionServices services = server.context().services();
      return Optional.of(
          new LostAttempts(services, inquiry.sessionKey(), inquiry.ticket()).outcome());
    } catch (EngineException e) {
      LOG.info("cannot resolve the command of a lost session yet: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private Signal outcome() {
    long start = services.clock().nanoTime();
    return switch (findReceipt(() -> services.clock().nanoTime() - start > INQUIRY_TIMEOUT_NANOS)) {
      case Receipts.Receipt receipt -> outcomeOf(ReceiptContent.decode(receipt.content()));
      case Receipts.Missing.NOT_COMMITTED ->
          withdrawExports() ? Signal.NOT_COMMITTED : Signal.OUTCOME_UNKNOWN;
      case Receipts.Missing.UNKNOWN -> Signal.OUTCOME_UNKNOWN;
    };
  }

  private static Signal outcomeOf(ReceiptContent content) {
    return switch (content) {
      case ReceiptContent.Result _ -> Signal.REPLY_LOST;
      case ReceiptContent.Progress.COMPLETE -> Signal.REPLY_LOST;
      case ReceiptContent.Progress.TRANSACTION_COMMITTED -> Signal.TRANSACTION_COMMITTED;
      case ReceiptContent.Progress.PARTIAL -> Signal.OUTCOME_UNKNOWN;
    };
  }

  /** The attempts must have ended. A standby keeps no receipts. */
  Receipts.Lookup findReceipt(BooleanSupplier cancelled) {
    if (!ticket.retry()) {
      return Receipts.Missing.NOT_COMMITTED;
    }
    return services
        .engine()
        .receipts()
        .map(it -> it.find(sessionKey, ticket.number(), ticket.lostAfter().inLog(), cancelled))
        .orElse(Receipts.Missing.UNKNOWN);
  }

  /** Returns false if a file may remain. */
  boolean withdrawExports() {
    for (FileExport file : ticket.exports()) {
      try {
        StagedFile.withdraw(
            new ServerFiles(services.globals().values().get(TableVariables.SECURE_FILE_PRIV)),
            file);
      } catch (IOException e) {
        LOG.warn("cannot remove the file of a lost export", e);
        return false;
      }
    }
    return true;
  }
}
