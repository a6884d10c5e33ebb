package io.polarj.binlog.follow;

import io.polarj.binlog.codec.LogEvent;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.sql.session.binlog.ReplicationTable;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.function.Consumer;

/**
 * The durable state of replication: rows of {@link ReplicationTable}, so that the position commits
 * with the rows, and replicas, standbys and backups carry it.
 *
 * <pre>
 * "channel"  0    the {@link Channel}, as JSON
 * "position" 0    the {@link SourcePosition}, as JSON
 * "xa " xid  1..  the events of an XA transaction that the source has prepared
 * </pre>
 *
 * <p>Thread-safe.
 */
final class FollowerStore {
  private static final String CHANNEL = "channel";
  private final Engine engine;
  private final ReplicationTable state;

  FollowerStore(Engine engine) {
    this.engine = engine;
    state = new ReplicationTable(engine);
  }

  Channel channel() {
    return state.read(CHANNEL, Channel.class).orElse(Channel.NONE);
  }

  SourcePosition position() {
    return state
        .position()
        .map(at ->
            new SourcePosition(
                at.file(), at.offset(), GtidSet.parse(at.gtids()), at.server(), at.ddl()))
        .orElse(SourcePosition.START);
  }

  /** Commits both. The position must be null, which keeps it, while an applier runs. */
  void save(Channel channel, SourcePosition position) {
    state.create();
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, false);
    try {
      state.put(transaction, CHANNEL, channel);
      if (position != null) {
        write(transaction, position);
      }
      transaction.commit();
    } finally {
      if (transaction.active()) {
        transaction.rollback();
      }
    }
  }

  void write(Transaction transaction, SourcePosition at) {
    state.put(
        transaction,
        ReplicationTable.POSITION,
        new ReplicationTable.Position(
            at.file(), at.offset(), at.gtids().toString(), at.server(), at.ddl()));
  }

  /** Adds an event to a prepared XA transaction. Numbers begin with 1. */
  void addPrepared(Transaction transaction, String xid, long number, LogEvent event) {
    Object[] key = ReplicationTable.key("xa " + xid, number);
    state.open(transaction).insert(transaction, new Object[] {key[0], key[1], event.toBytes()});
  }

  /** Removes the events of a prepared XA transaction in order. Returns whether there were any. */
  boolean takePrepared(Transaction transaction, String xid, Consumer<LogEvent> action) {
    Table table = state.open(transaction);
    for (long number = 1; ; number++) {
      Row row =
          table.get(
              transaction,
              table.def().primary(),
              ReplicationTable.key("xa " + xid, number),
              ReadMode.FOR_UPDATE);
      if (row == null) {
        return number > 1;
      }
      action.accept(LogEvent.of(row.getBytes(ReplicationTable.VALUE)));
      table.delete(transaction, row);
    }
  }
}
