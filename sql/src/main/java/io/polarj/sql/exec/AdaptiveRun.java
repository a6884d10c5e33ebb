package io.polarj.sql.exec;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.batch.BatchScan;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.CorrectedPlans.Corrected;
import io.polarj.sql.exec.statement.Explanation;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanMonitor;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.plan.estimate.Corrections;
import io.polarj.sql.plan.estimate.Expectation;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a statement that has joins and no expression with an effect, and starts it over with a
 * better plan if its estimates prove wrong. At a checkpoint, the planner gets the counts so far
 * while the old plan waits. The statement starts over only if it has written nothing and the client
 * has no row yet. It keeps the snapshot and the locks of the abandoned run, but not its warnings.
 *
 * <p>The work doubles between checkpoints, and each plan runs for at least as long as all earlier
 * ones. A new plan must be expected to end before the old one would reach its next checkpoint. All
 * abandoned runs together thus cost a small multiple of the last one. The counts hold only for
 * these values, so the last plan goes to {@link CorrectedPlans} and not to the plan cache.
 * Single-use.
 */
@NullMarked
final class AdaptiveRun {
  /** A query that does less work ends within milliseconds, and is not worth a second plan. */
  private static final long FIRST_CHECKPOINT = 10_000;

  /** The multiple of its estimate at which a plan counts as bad, and a count as surprising. */
  private static final double OVERRUN = 4;

  /** A plan that keeps to its estimate is given up only for one that is this much cheaper. */
  private static final double BARGAIN = 8;

  interface Runner {
    void run(StatementPlan plan, Execution execution, ResultSink sink);
  }

  /** Unwinds the operators of the old plan. */
  private static final class Restart extends RuntimeException {
    private static final long serialVersionUID = 1;

    final transient Attempt next;

    Restart(Attempt next) {
      super(null, null, false, false);
      this.next = next;
    }
  }

  private final Session session;
  private final Object[] parameters;
  private final PlanRunner.PlanSource source;
  private final ResultSink client;
  private final CorrectedPlans correctedPlans;
  private long lostWork;

  AdaptiveRun(
      Session session,
      Object[] parameters,
      PlanRunner.PlanSource source,
      ResultSink client,
      CorrectedPlans correctedPlans) {
    this.correctedPlans = correctedPlans;
    this.session = session;
    this.parameters = parameters;
    this.source = source;
    this.client = client;
  }

  void run(StatementPlan plan, Execution execution, Runner runner) {
    Warnings warnings = session.warnings();
    int count = warnings.count();
    int errors = warnings.errors();
    List<Warnings.Entry> entries = warnings.entries();
    Attempt first = firstAttempt(plan, execution);
    Attempt attempt = first;
    while (true) {
      HeldResult result = new HeldResult(client, attempt.execution::stopMonitor);
      try {
        runner.run(attempt.plan, attempt.execution, result);
        result.release();
        if (attempt != first && plan.basis().cacheable() && attempt.expected.reusable()) {
          correctedPlans.keep(
              plan, parameters, new Corrected(attempt.plan, attempt.corrections, lostWork));
        }
        return;
      } catch (Restart restart) {
        attempt = restart.next;
        warnings.restore(count, errors, entries);
        session.statistics().increment(StatusCounter.POLARJ_QUERY_RESTARTS);
      } catch (SqlException | EngineException e) {
        result.release(); // The rows before an error reach the client.
        throw e;
      }
    }
  }

  private Attempt firstAttempt(StatementPlan plan, Execution execution) {
    Corrected earlier =
        plan.expectation().abandoned().get() ? correctedPlans.take(plan, parameters) : null;
    Execution other = earlier == null ? null : successor(plan, execution, earlier.plan());
    if (earlier == null || other == null) {
      return new Attempt(plan, execution, Corrections.NONE);
    }
    lostWork = earlier.lostWork();
    return new Attempt(earlier.plan(), other, earlier.corrections());
  }

  /** One plan, and its execution. */
  private final class Attempt {
    final StatementPlan plan;
    final Expectation expected;
    final Execution execution;
    final Corrections corrections;
    final PlanMonitor monitor;
    private long dueWork;
    private boolean seeksBargain = lostWork == 0;

    Attempt(StatementPlan plan, Execution execution, Corrections corrections) {
      this.plan = plan;
      this.expected = plan.expectation();
      this.execution = execution;
      this.corrections = corrections;
      this.dueWork = Math.max(FIRST_CHECKPOINT + expected.planningWork(), lostWork);
      this.monitor = execution.startMonitor(dueWork, this::checkpoint);
    }

    private void checkpoint(long work) {
      boolean overrun = work >= dueWork && work > OVERRUN * expected.leastWork();
      if (work >= dueWork) {
        dueWork = 2 * work;
        monitor.nextCheckpoint(dueWork);
      }
      double bargain = expected.leastWork() / BARGAIN - (double) (work + expected.planningWork());
      if (!overrun && !(seeksBargain && bargain > 0 && expected.work() > 2 * FIRST_CHECKPOINT)) {
        return;
      }
      Corrections counted =
          corrections.with(monitor.observations(), execution, overrun ? dueWork : 0);
      if (overrun && Math.max(counted.largestRise(), counted.largestFall()) >= OVERRUN) {
        restartIfCheaper(counted, work, (double) dueWork);
      } else if (!overrun && counted.largestFall() >= 2 * BARGAIN) {
        seeksBargain = false;
        restartIfCheaper(counted, work, bargain);
      }
    }

    private void restartIfCheaper(Corrections counted, long work, double maxWork) {
      StatementPlan other = planAgain(counted);
      if (other == null
          || other.expectation() == null
          || other.expectation().work() > maxWork
          || shape(other).equals(shape(plan))) {
        return;
      }
      Execution next = successor(plan, execution, other);
      if (next != null) {
        lostWork += Math.max(1, work);
        expected.abandoned().set(true);
        throw new Restart(new Attempt(other, next, counted));
      }
    }

    /**
     * Null if the planner fails, for example without memory or after a REVOKE. The running plan is
     * still valid, and notices KILL and its deadline by itself.
     */
    private @Nullable StatementPlan planAgain(Corrections counted) {
      try {
        return session
            .warnings()
            .silently(() -> session.statement().planWith(counted, () -> source.plan(true, "")));
      } catch (SqlException | EngineException.TableChanged e) {
        execution.stopMonitor();
        return null;
      }
    }
  }

  /** An execution of {@code other} on the tables that are open for {@code plan}, or null. */
  private @Nullable Execution successor(
      StatementPlan plan, Execution execution, StatementPlan other) {
    int[] ordinals =
        IntStream.range(0, other.basis().tables().size())
            .map(ordinal -> ordinalIn(plan, other, ordinal))
            .toArray();
    if (Arrays.stream(ordinals).anyMatch(ordinal -> ordinal < 0)
        || !plan.basis().catalog().current()
        || (other.modifiesWithoutKey() && session.variable(Variables.SQL_SAFE_UPDATES))) {
      return null;
    }
    Execution next = execution.successor(parameters, ordinals);
    return other.basis().estimates().assumptionsHold(next) ? next : null;
  }

  /** The position in {@code plan} of another plan's table, or -1. */
  private static int ordinalIn(StatementPlan plan, StatementPlan other, int ordinal) {
    int past = plan.basis().pastTimes().size();
    TableDef wanted = other.basis().tables().get(ordinal);
    List<TableDef> tables = plan.basis().tables();
    return (ordinal < past ? IntStream.of(ordinal) : IntStream.range(past, tables.size()))
        .filter(
            i -> tables.get(i).id() == wanted.id() && tables.get(i).version() == wanted.version())
        .findFirst()
        .orElse(-1);
  }

  /** The operators and tables of a plan, without its estimates. */
  private static List<String> shape(StatementPlan plan) {
    Stream<Operator> subQueries =
        plan.basis().subQueries().stream()
            .flatMap(each -> Stream.<Operator>ofNullable(each.materialized()));
    return Stream.concat(Stream.ofNullable(Explanation.source(plan)), subQueries)
        .flatMap(AdaptiveRun::shape)
        .toList();
  }

  private static Stream<String> shape(Operator operator) {
    return switch (operator) {
      case ScanNode scan -> Stream.of(scan.label(), scan.access().alias());
      case BatchScan scan -> Stream.of(scan.label(), scan.access().alias());
      case BatchNode batches -> shape(batches.root());
      default ->
          Stream.concat(
              Stream.of(operator.label()),
              operator.shownInputs().stream().flatMap(AdaptiveRun::shape));
    };
  }
}
