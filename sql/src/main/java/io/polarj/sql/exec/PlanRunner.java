package io.polarj.sql.exec;

import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.temporary.TemporaryUndo;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.context.StoredPrograms;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.statement.InsertPlan;
import io.polarj.sql.exec.statement.LoadPlan;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.exec.statement.StatementTables;
import io.polarj.sql.exec.statement.UpdatePlan;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.memory.StoredRowMemory;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.plan.estimate.ValueEstimates;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.session.variable.HintedVariables;
import io.polarj.sql.spill.RowQueue;
import io.polarj.sql.spill.StatementMemory;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens a plan's tables and runs it. Requests a new plan if a table definition has changed or the
 * plan does not suit the parameter values. A statement that fails is rolled back to the savepoint
 * taken before its first write. Thread-safe.
 */
final class PlanRunner {
  private static final Table[] NO_TABLES = new Table[0];

  interface PlanSource {
    /** {@code fresh} bypasses the plan cache. {@link PlanKey} describes {@code sizeClasses}. */
    StatementPlan plan(boolean fresh, String sizeClasses);
  }

  private final ServerInfo server;
  private final SpillSpace spillSpace;
  private final TableActivity activity;
  private final CorrectedPlans correctedPlans = new CorrectedPlans();

  PlanRunner(ServerInfo server, SpillSpace spillSpace, TableActivity activity) {
    this.server = server;
    this.spillSpace = spillSpace;
    this.activity = activity;
  }

  void run(Session session, Object[] parameters, ResultSink sink, PlanSource source) {
    StatementPlan plan = null;
    Savepoint before = null;
    Transaction transaction = null;
    HintedVariables hinted = null;
    TemporaryUndo temporary = session.temporaryTables().undo();
    int temporaryBefore = temporary.savepoint();
    try {
      String sizeClasses = "";
      for (int attempt = 0; attempt <= PlanProvider.MAX_ATTEMPTS; ) {
        plan = source.plan(attempt > 0, sizeClasses);
        if (hinted == null) {
          hinted = HintedVariables.apply(session, plan.basis().hints().settings());
          hinted.warn(session);
        }
        session.audit().uses(plan.basis().footprint());
        if (plan.writes()) {
          requireWritable(session, plan);
        }
        List<TableDef> defs = plan.basis().tables();
        Table[] tables = NO_TABLES;
        if (!defs.isEmpty()) {
          transaction = session.transactions().beginStatement();
          tables = StatementTables.open(session, transaction, defs, plan::locksToWrite);
        }
        if (tables == null || !StatementTables.lockDefinitions(session, plan.basis())) {
          attempt++;
          continue;
        }
        if (defs.isEmpty()) {
          run(plan, new Execution(parameters, session, null, tables), sink);
          return;
        }
        Execution execution = new Execution(parameters, session, transaction, tables);
        execution.openPastTables(plan.basis().pastTimes());
        boolean mayDecline = session.placement().declinesReports() && !plan.writes();
        ValueEstimates recorded = plan.basis().estimates();
        ValueEstimates estimates = mayDecline ? recorded.forCost() : recorded.forPlan();
        if (sizeClasses.isEmpty() && plan.basis().cacheable()) {
          String otherClasses = estimates.otherClasses(execution);
          if (otherClasses != null) {
            sizeClasses = otherClasses;
            continue;
          }
        } else if (!estimates.assumptionsHold(execution)) {
          // The classes name only the assumptions of the first plan, and this one can have others.
          attempt++;
          continue;
        }
        if (mayDecline) {
          session.placement().admit(plan.basis().cost());
        }
        if (plan.modifiesWithoutKey() && session.variable(Variables.SQL_SAFE_UPDATES)) {
          throw SqlError.UPDATE_WITHOUT_KEY_IN_WHERE.with();
        }
        if (plan.writes()) {
          before = session.transactions().beforeWrites();
        }
        if (plan.expectation() == null) {
          run(plan, execution, sink);
        } else {
          new AdaptiveRun(session, parameters, source, sink, correctedPlans)
              .run(plan, execution, this::run);
        }
        recorded.executed(execution);
        return;
      }
      throw SqlError.TABLE_DEF_CHANGED.with();
    } catch (EngineException e) {
      temporary.rollbackTo(temporaryBefore);
      undo(transaction, before);
      throw EngineErrors.translated(e, writtenTable(plan), server.primaryAddress());
    } catch (RuntimeException | StackOverflowError e) {
      temporary.rollbackTo(temporaryBefore);
      undo(transaction, before);
      throw e;
    } finally {
      if (hinted != null) {
        hinted.close();
      }
    }
  }

  private void run(StatementPlan plan, Execution execution, ResultSink sink) {
    Session session = Session.of(execution);
    if (!session.inStoredProgram()) {
      session.statistics().runs(plan);
    }
    plan.basis().hints().warn(session);
    TimeLimit.beforeRunning(session, plan);
    TrackedActivity.record(plan, session);
    if (plan.reads() && !plan.writes()) {
      execution.allowParallelScans();
    }
    StoredPrograms programs = session.programs();
    if (programs != null) {
      programs.enterPlan(plan.basis().tables(), plan::changes, plan.basis().locksReads());
    }
    try (StatementMemory kept = StatementMemory.ofStatement(spillSpace, session)) {
      execution.memory(kept);
      execution.countRowsIn(activity);
      execution.strict(plan.stores());
      execution.ignore(!plan.reads() && !plan.stores());
      for (Expr conversion : plan.basis().narrowedConstants()) {
        conversion.eval(Execution.NO_ROW, execution);
      }
      StoredRowMemory.run(session.memory(), () -> plan.run(execution, sink));
    } finally {
      if (programs != null) {
        programs.leavePlan();
      }
    }
  }

  /** See {@link SqlEngine#change}. */
  void change(Session session, Consumer<Execution> work) {
    requireWritable(session);
    Transaction transaction = session.transactions().beginStatement();
    Savepoint before = session.transactions().beforeWrites();
    try (StatementMemory kept = StatementMemory.ofStatement(spillSpace, session)) {
      Execution execution = new Execution(null, session, transaction, null);
      execution.memory(kept);
      execution.countRowsIn(activity);
      if (session.writes().replicating()) {
        work.accept(execution); // A refusal would stop replication.
      } else {
        StoredRowMemory.run(session.memory(), () -> work.accept(execution));
      }
    } catch (RuntimeException e) {
      undo(transaction, before);
      throw e;
    }
  }

  /** Returns the storage for a cursor, which the caller must close. */
  RowQueue newCursorRows(Session session) {
    return new RowQueue(StatementMemory.ofCursor(spillSpace, session));
  }

  private void requireWritable(Session session, StatementPlan plan) {
    boolean changes = false;
    for (TableDef table : plan.basis().tables()) {
      changes |= Store.of(table).has(Capability.DURABILITY) && plan.locksToWrite(table);
    }
    if (changes) {
      requireWritable(session);
    }
  }

  private void requireWritable(Session session) {
    session.writes().requireAllowed();
    if (session.writes().readOnlyEndpoint()) {
      throw EngineErrors.readOnly(null, server.primaryAddress());
    }
    if (session.transactions().require().readOnly()) {
      throw SqlError.CANT_EXECUTE_IN_READ_ONLY_TRANSACTION.with();
    }
  }

  private static String writtenTable(StatementPlan plan) {
    return switch (plan) {
      case InsertPlan insert -> insert.target().table().name();
      case LoadPlan load -> writtenTable(load.insert());
      case UpdatePlan update -> update.table().name();
      case null, default -> "";
    };
  }

  private static void undo(Transaction transaction, Savepoint before) {
    if (before != null && transaction.active() && !transaction.rolledBack()) {
      transaction.rollbackTo(before);
    }
  }
}
