package io.polarj.sql.protocol.proxied;

import io.polarj.engine.api.Receipts;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.protocol.proxied.ReceiptContent.Ok;
import io.polarj.sql.protocol.proxied.ReceiptContent.Progress;
import io.polarj.sql.protocol.proxied.ReceiptContent.Reply;
import io.polarj.sql.protocol.proxied.ReceiptContent.Result;
import io.polarj.sql.protocol.proxied.ReceiptContent.Rows;
import io.polarj.sql.protocol.reply.ResultWriter;
import io.polarj.sql.session.CommandEffects;
import io.polarj.sql.session.FileExport;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionTransaction;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.transfer.SessionState;
import io.polarj.sql.session.transfer.StateChange;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to run a command that has a {@link Ticket}. Each of its commits carries a receipt,
 * the proxy learns of each file in advance, and any other effect waits until the proxy has agreed
 * not to repeat the command. A retry that finds no receipt therefore knows that the earlier
 * attempts had no effect, once it has removed their files (P1).
 *
 * <p>Those attempts have ended: a replaced primary is fenced, and a living one admits a session's
 * new link only after the old one. Used by the connection's thread only.
 */
@NullMarked
final class CommandAttempt implements CommandEffects {
  private final Session session;
  private final SessionState state;
  private final LinkPackets packets;
  private final long sessionKey;
  private final Ticket ticket;

  /** Null on a standby, which commits nothing. */
  private final @Nullable Receipts receipts;

  private final PacketWriter.Mark replyStart;
  private @Nullable Ok ok;
  private boolean returnedRows;
  private @Nullable Result toReplay;
  private boolean committed;
  private boolean committedEarlier;
  private boolean sideEffect;
  private boolean nestedEffect;
  private boolean nodeFailed;
  private boolean completedEarlier;

  CommandAttempt(
      Session session, SessionState state, LinkPackets packets, long sessionKey, Ticket ticket) {
    this.session = session;
    this.state = state;
    this.packets = packets;
    this.sessionKey = sessionKey;
    this.ticket = ticket;
    receipts = session.services().engine().receipts().orElse(null);
    replyStart = packets.writer().mark();
  }

  /** The attempt for the command's next statement, once this one's progress has been sent. */
  CommandAttempt next() {
    return new CommandAttempt(session, state, packets, sessionKey, ticket.next());
  }

  /** Continues where earlier attempts have left the session. Returns false if that is unknown. */
  boolean begin() {
    LostAttempts earlier = new LostAttempts(session.services(), sessionKey, ticket);
    if (!resolve(earlier.findReceipt(session.statement()::connectionKilled))) {
      return false;
    }
    if (committed) {
      return true;
    }
    if (receipts != null) {
      receipts.commandBegins(sessionKey, ticket.number());
    }
    if (ticket.transactionLost()) {
      session.transactions().replaceLost();
    }
    return earlier.withdrawExports();
  }

  /** Must follow {@link #begin}, whatever the outcome. */
  void end() {
    if (receipts != null) {
      receipts.commandEnded(sessionKey);
    }
  }

  private boolean resolve(Receipts.Lookup found) {
    if (!(found instanceof Receipts.Receipt receipt)) {
      return found == Receipts.Missing.NOT_COMMITTED;
    }
    committedEarlier = true;
    committed = true;
    session.consistency().committed();
    ReceiptContent content = ReceiptContent.decode(receipt.content());
    toReplay = content instanceof Result stored ? stored : null;
    completedEarlier = toReplay != null || content == Progress.COMPLETE;
    return toReplay != null || content == Progress.TRANSACTION_COMMITTED;
  }

  @Override
  public boolean replay(ResultSink sink) {
    Result stored = toReplay;
    if (stored == null && ticket.rowsSent()) {
      session.transactions().complete(false, false);
      throw recorded(SessionTransaction.lostError());
    }
    if (stored == null) {
      return false;
    }
    toReplay = null;
    state.redo(stored.changes());
    session.consistency().committed();
    switch (stored.reply()) {
      case Ok reply -> sink.ok(reply.affectedRows(), reply.insertId(), reply.info());
      case Rows rows when rows.packets().length > 0 && sink instanceof ResultWriter writer ->
          writer.replayRows(rows.packets(), rows.nextSequence());
      case Rows _ -> {
        returnedRows = true;
        throw recorded(
            SqlError.UNKNOWN.with(
                "The query has committed the changes of its stored functions, but a failover has"
                    + " lost its rows. Running it again would repeat those changes."));
      }
    }
    return true;
  }

  @Override
  public boolean rowsSent() {
    return ticket.rowsSent();
  }

  private SqlException recorded(SqlException error) {
    session.warnings().clear();
    session.warnings().add(Warnings.Entry.of(error));
    return error;
  }

  @Override
  public void succeeded(long affectedRows, long insertId, String info) {
    ok = new Ok(affectedRows, insertId, info);
  }

  @Override
  public void returnedRows() {
    returnedRows = true;
  }

  @Override
  public void beforeCommit(Transaction transaction, CommitPoint point) {
    if (ticket.announcesCommit() && !committed && !sideEffect) {
      packets.confirm(Signal.COMMIT);
    }
    if (receipts != null) {
      receipts.attach(
          transaction, new Receipts.Receipt(sessionKey, ticket.number(), content(point).encode()));
      committed = true;
    }
  }

  private ReceiptContent content(CommitPoint point) {
    if (committed || sideEffect) {
      return Progress.PARTIAL;
    }
    PacketWriter writer = packets.writer();
    if (returnedRows && point == CommitPoint.END) {
      return withChanges(new Rows(writer.copySince(replyStart), writer.mark().sequence()));
    }
    if (!writer.mark().equals(replyStart)) {
      return Progress.PARTIAL;
    }
    return switch (point) {
      case START -> Progress.TRANSACTION_COMMITTED;
      case MIDDLE -> Progress.PARTIAL;
      case END -> ok == null ? Progress.PARTIAL : withChanges(ok);
    };
  }

  /** A retry binds the parameters of its statement again, so that change needs no copy. */
  private ReceiptContent withChanges(Reply reply) {
    state.checkpoint(false);
    List<StateChange> changes =
        state.peekChanges().stream()
            .filter(change -> change.key().kind() != StateKey.Kind.STATEMENT)
            .toList();
    return state.withholdsEssentials() ? Progress.COMPLETE : new Result(reply, changes);
  }

  @Override
  public void beforeSideEffect() {
    if (session.transactions().inSubstatement()) {
      if (!nestedEffect) {
        packets.confirmOrRedirect(Signal.NESTED_EFFECT);
        nestedEffect = true;
      }
    } else if (!sideEffect) {
      packets.confirmOrRedirect(Signal.SIDE_EFFECT);
      sideEffect = true;
    }
  }

  @Override
  public void beforeExport(FileExport file) {
    packets.confirmOrRedirect(new LinkFrame.Export(file));
  }

  @Override
  public void failed(SqlException error) {
    if (receipts != null && error.getCause() instanceof EngineException cause) {
      nodeFailed |=
          error.error() == SqlError.SERVER_SHUTDOWN
              || (cause instanceof EngineException.StorageFailure && receipts.closing());
    }
  }

  /** Whether this or an earlier attempt has left a receipt. */
  boolean committed() {
    return committed;
  }

  /** Whether the reply would show a fault of this node, which a retry can hide. */
  boolean needsRetry() {
    return (nodeFailed || packets.aborted())
        && !sideEffect
        && !session.statement().connectionKilled();
  }

  /** What the proxy learns of a command that this attempt cannot answer. */
  Signal knownOutcome() {
    return completedEarlier ? Signal.REPLY_LOST : Signal.OUTCOME_UNKNOWN;
  }

  /** Whether the reply contradicts a receipt, as when a prepared statement's table is now gone. */
  boolean contradictsReceipt() {
    return committedEarlier && ok == null && !returnedRows;
  }
}
