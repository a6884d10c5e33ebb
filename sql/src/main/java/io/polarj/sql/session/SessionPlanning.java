package io.polarj.sql.session;

import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.context.PlanningContext;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Serves the binder and the planner from the parts of a session. */
@NullMarked
record SessionPlanning(Session session) implements PlanningContext {
  @Override
  public <T> T withBuiltInDefaults(Supplier<T> binding) {
    return session.variables().withBuiltInDefaults(binding);
  }

  @Override
  public TemporaryTables temporaryTables() {
    return session.temporaryTables();
  }

  @Override
  public Privileges privilegesOf(AccountName definer) {
    return session.security().privilegesOf(definer);
  }

  @Override
  public List<Privileges> timeChoosers(boolean hasClause) {
    TimeChoosers choosers = new TimeChoosers(session);
    return hasClause ? choosers.ofClock() : choosers.ofVariable();
  }

  @Override
  public void plansWith(long bytes) {
    session.statement().plansWith(bytes);
  }

  @Override
  public void step() {
    session.statement().step();
  }
}
