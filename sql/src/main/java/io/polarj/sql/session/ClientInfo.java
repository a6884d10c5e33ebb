package io.polarj.sql.session;

import io.polarj.engine.api.TransactionStatus;
import io.polarj.sql.session.monitor.StatementDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A client's session as the console shows it, without literals.
 *
 * @param schema null if none is selected
 * @param seconds the time since the statement began, or since the previous one ended
 * @param digest empty between statements
 * @param transaction null outside a transaction
 */
public record ClientInfo(
    long connection,
    String user,
    String host,
    String schema,
    boolean proxied,
    String state,
    long seconds,
    String digest,
    OpenTransaction transaction) {
  public record OpenTransaction(long seconds, long rowsLocked, long rowsModified) {
    private static OpenTransaction of(TransactionStatus status) {
      long seconds = Duration.between(status.started(), Instant.now()).toSeconds();
      return new OpenTransaction(Math.max(0, seconds), status.rowsLocked(), status.rowsModified());
    }
  }

  /** Empty for a standby's connection, and for the instance of a proxied session on a replica. */
  static Optional<ClientInfo> of(Session session) {
    Optional<StatementDigest> digest = session.statement().digest();
    TransactionStatus transaction = session.transactions().status();
    boolean internal =
        session.statistics().internal()
            && transaction == null
            && digest.map(StatementDigest::internal).orElse(true);
    if (internal || session.placement().offloaded()) {
      return Optional.empty();
    }
    ProcessInfo process = session.process();
    return Optional.of(
        new ClientInfo(
            process.id(),
            process.user(),
            process.host(),
            process.schema(),
            session.placement().proxied(),
            process.state(),
            process.seconds(),
            digest.map(StatementDigest::text).orElse(""),
            transaction == null ? null : OpenTransaction.of(transaction)));
  }
}
