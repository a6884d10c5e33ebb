package io.polarj.sql.exec;

import io.polarj.engine.api.Engine;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.audit.Footprint;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.BoundInsert;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.catalog.system.InformationSchema;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.statement.HintEffects;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.exec.statement.StatementPlanner;
import io.polarj.sql.exec.statement.StatementTables;
import io.polarj.sql.parse.RuleHints;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.parse.ast.Trees;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.variable.HintedVariables;
import io.polarj.sql.value.type.ParameterContext;
import io.polarj.sql.value.type.ParameterType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Binds and plans statements, and owns the plan cache. Thread-safe. */
final class PlanProvider {
  /** How often planning is retried when concurrent DDL changes a table. */
  static final int MAX_ATTEMPTS = 10;

  private static final int CACHED_PLANS = 8192;

  private final Engine engine;
  private final CatalogTables catalogTables;
  private final Binder binder;
  private final StatementPlanner planner;
  private final PlanCache cache = new PlanCache(CACHED_PLANS);

  PlanProvider(
      Engine engine,
      InformationSchema informationSchema,
      CatalogTables catalogTables,
      Binder binder) {
    this.engine = engine;
    this.catalogTables = catalogTables;
    this.binder = binder;
    this.planner = new StatementPlanner(engine, informationSchema, binder);
  }

  BoundStatement bind(Statement statement, Session session, List<ParameterType> types) {
    session.audit().binds(statement);
    BindInputs inputs = BindInputs.of(session, StatementHints.of(statement));
    return onCurrentCatalog(session, () -> binder.bind(statement, inputs, types));
  }

  /** Binds a statement whose parameters have no values yet. */
  PreparedStatementPlan prepare(
      Session session, Outline outline, Statement statement, int parameterCount) {
    session.audit().binds(statement);
    long version = engine.catalog().version();
    Binder.Description description;
    try (HintedVariables _ = HintEffects.setVariables(statement, session)) {
      description =
          onCurrentCatalog(
              session, () -> binder.describe(statement, BindInputs.of(session), parameterCount));
    }
    PreparedStatementPlan prepared =
        new PreparedStatementPlan(
            session.currentSchema(), outline, statement, parameterCount, description.columns());
    prepared.contexts(new ParameterContexts(description.contexts(), session.planKey(), version));
    if (parameterCount > 0 && description.cacheable()) {
      cache.put(prepared.cacheText(), prepared.contexts());
    }
    return prepared;
  }

  /** The contexts of the statement's parameters, which are inferred again after DDL. */
  List<ParameterContext> contexts(Session session, PreparedStatementPlan prepared) {
    long version = engine.catalog().version();
    if (!prepared.contexts().holdFor(session.planKey(), version)) {
      ParameterContexts shared = cache.contexts(session.planKey(), prepared);
      prepared.contexts(
          shared.holdFor(session.planKey(), version)
              ? shared
              : prepare(
                      session, prepared.outline(), prepared.statement(), prepared.parameterCount())
                  .contexts());
    }
    return prepared.contexts().list();
  }

  private <T> T onCurrentCatalog(Session session, Supplier<T> binding) {
    long version = engine.catalog().version();
    try {
      return binding.get();
    } catch (SqlException e) {
      // A standby may not have applied the DDL that the statement depends on.
      session.consistency().awaitReadable();
      if (engine.catalog().version() == version) {
        throw e;
      }
      return binding.get();
    }
  }

  /** Returns a cached plan, or plans the statement. */
  StatementPlan cached(
      Session session,
      String text,
      PlanSubject subject,
      Supplier<Statement> statement,
      Parameters parameters,
      boolean fresh,
      String sizeClasses) {
    PlanKey key =
        new PlanKey(session.planKey(), text, parameters.types(), sizeClasses, subject.hints());
    StatementPlan plan = fresh ? null : cache.get(key);
    if (plan == null) {
      plan = create(session, statement.get(), parameters, subject.hints());
      if (plan.basis().cacheable()) {
        cache.put(key, plan, subject);
        // A sweep reads the catalog, for which a replica needs its lease.
        if (plan.basis().catalog().hasStoredTables()) {
          cache.sweepIfDue(engine.catalog().version());
        }
      }
    }
    return plan;
  }

  Optional<PlanCache.Entry> newestCached(Predicate<PlanSubject> selected) {
    return cache.newest(selected);
  }

  /** Plans a statement with the hints of its rule, which may be empty. */
  StatementPlan create(Session session, Statement statement, Parameters parameters, String hints) {
    if (hints.isEmpty()) {
      return create(session, statement, parameters);
    }
    Statement ruled = RuleHints.add(statement, hints);
    TimeLimit.beforePlanning(session, ruled);
    StatementPlan plan = create(session, ruled, parameters);
    if (StatementHints.of(ruled).ruleTables().isEmpty()) {
      return plan;
    }
    // Planning has locked the tables, so their indexes can no longer change.
    return missingIndex(session, ruled)
        .map(
            index -> create(session, RuleHints.addWithoutPlan(statement, hints, index), parameters))
        .orElse(plan);
  }

  Optional<String> missingIndex(Session session, Statement statement) {
    return HintEffects.missingIndex(statement, catalogTables, session);
  }

  HintEffects hintEffects(Session session, Statement statement) {
    return HintEffects.of(statement, catalogTables, session);
  }

  /** Plans a statement without using the cache. */
  StatementPlan create(Session session, Statement statement, Parameters parameters) {
    return create(
        session,
        statement,
        () -> bind(statement, session, Arrays.asList(parameters.types())),
        parameters.values());
  }

  StatementPlan create(
      Session session, Statement statement, Supplier<BoundStatement> binding, Object[] parameters) {
    try (HintedVariables _ = HintEffects.setVariables(statement, session)) {
      return bindAndPlan(session, statement, binding, parameters);
    }
  }

  private StatementPlan bindAndPlan(
      Session session, Statement statement, Supplier<BoundStatement> binding, Object[] parameters) {
    long version = engine.catalog().version();
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      BoundStatement bound = binding.get();
      Footprint footprint = footprint(statement, bound, session);
      session.audit().uses(footprint);
      try {
        if (StatementTables.lock(session, bound)) {
          HintEffects hints = hintEffects(session, statement);
          return planner.plan(
              bound, session, parameters, new StatementPlanner.Origin(version, hints, footprint));
        }
      } catch (EngineException.TableChanged e) {
        // On a standby, DDL can arrive while the statement is planned.
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
    throw SqlError.TABLE_DEF_CHANGED.with();
  }

  private Footprint footprint(Statement statement, BoundStatement bound, Session session) {
    String database = session.currentSchema();
    return Footprint.ofPlan(
        statement,
        Trees.tableNames(statement).stream()
            .filter(name -> name.schema() != null || database != null)
            .map(name -> name.qualified(database))
            .filter(name -> !catalogTables.virtual(name.schema()))
            .filter(name -> engine.catalog().objects().hasView(name.schema(), name.name()))
            .toList(),
        bound.tables().stream().map(PolarTable::def).toList(),
        bound instanceof BoundInsert insert ? insert.table().def() : null);
  }

  long cachedPlans() {
    return cache.size();
  }

  long cacheHits() {
    return cache.hits();
  }

  long cacheMisses() {
    return cache.misses();
  }
}
