package io.polarj.sql.session;

import io.polarj.sql.memory.StatementHeap;
import org.jspecify.annotations.NullMarked;

/** A session as the guard of the heap sees it. */
@NullMarked
record HeapOwner(Session session) implements StatementHeap.Owner {
  @Override
  public long connectionId() {
    return session.connectionId();
  }

  @Override
  public boolean mayBeCancelled() {
    return !session.writes().replicating();
  }

  @Override
  public void interrupt() {
    session.kill(false);
  }

  @Override
  public void checkKilled() {
    session.statement().checkKilled();
  }
}
