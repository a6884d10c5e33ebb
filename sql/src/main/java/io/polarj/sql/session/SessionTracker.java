package io.polarj.sql.session;

import io.polarj.engine.api.LogPosition;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.TrackingVariables;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Collects the changes of a session that its next OK packet reports (CLIENT_SESSION_TRACK). As in
 * MySQL, an assignment or USE is reported even if it keeps the value. Used by the connection's
 * thread only.
 */
public final class SessionTracker {
  /** One entry of an OK packet's session state. */
  public sealed interface Change {
    record Variable(String name, String value) implements Change {}

    record Schema(String name) implements Change {}

    /** Some state that another connection would lack has changed. */
    record State() implements Change {}

    record Gtids(String set) implements Change {}

    record TransactionState(String flags) implements Change {}

    /** The statements that would start the same kind of transaction. */
    record Characteristics(String sql) implements Change {}
  }

  private static final Set<SystemVariable<?>> ALL_VARIABLES = Set.copyOf(VariableCatalog.all());

  private final Session session;
  private final TransactionTracker transaction;
  private final SortedMap<String, SystemVariable<?>> assigned = new TreeMap<>();
  private String trackedNames;
  private Set<SystemVariable<?>> tracked = Set.of();
  private LogPosition position = LogPosition.NONE;
  private long statementId;
  private String schema;
  private boolean schemaSelected;
  private boolean stateChanged;

  SessionTracker(Session session) {
    this.session = session;
    this.transaction = new TransactionTracker(session);
  }

  /** Notes that SET has assigned a session variable. */
  public void assigned(SystemVariable<?> variable) {
    assigned.put(variable.name(), variable);
    stateChanged |= variable != TrackingVariables.STATE_CHANGE;
    if (variable == TrackingVariables.TRANSACTION_INFO) {
      transaction.repeatCharacteristics();
    }
  }

  void schemaSelected() {
    schemaSelected = true;
    stateChanged = true;
  }

  /** Notes a change of user variables, temporary tables or the statements of PREPARE. */
  public void stateChanged() {
    stateChanged = true;
  }

  /** Returns the tracked changes since the previous call. It may wait for the binary log. */
  public List<Change> takeChanges() {
    List<Change> changes = new ArrayList<>();
    addVariables(changes);
    if ((schemaSelected || !Objects.equals(schema, session.currentSchema()))
        && session.variable(TrackingVariables.SCHEMA)) {
      changes.add(new Change.Schema(Objects.toString(session.currentSchema(), "")));
    }
    if (stateChanged && session.variable(TrackingVariables.STATE_CHANGE)) {
      changes.add(new Change.State());
    }
    transaction.addChanges(changes);
    discardChanges();
    return changes;
  }

  /** Takes the present state for the one that the client knows. */
  public void discardChanges() {
    assigned.clear();
    position = session.consistency().position();
    statementId = session.statement().id();
    schema = session.currentSchema();
    schemaSelected = false;
    stateChanged = false;
    transaction.discardChanges();
  }

  private void addVariables(List<Change> changes) {
    refreshTracked();
    for (SystemVariable<?> variable : assigned.values()) {
      if (tracked.contains(variable)) {
        changes.add(
            new Change.Variable(variable.name(), session.variables().values().show(variable)));
      }
    }
    LogPosition now = session.consistency().position();
    if (!position.equals(now) && tracked.contains(ReplicationVariables.COMMIT_POSITION)) {
      changes.add(new Change.Variable(ReplicationVariables.COMMIT_POSITION.name(), now.toString()));
    }
    long id = session.statement().id();
    if (statementId != id && tracked.contains(Variables.STATEMENT_ID)) {
      changes.add(new Change.Variable(Variables.STATEMENT_ID.name(), Long.toString(id)));
    }
  }

  private void refreshTracked() {
    String list = session.variable(TrackingVariables.SYSTEM_VARIABLES);
    if (!Objects.equals(list, trackedNames)) {
      trackedNames = list;
      List<String> names = TrackingVariables.names(list);
      tracked =
          names.contains(TrackingVariables.EVERY_VARIABLE)
              ? ALL_VARIABLES
              : names.stream()
                  .map(VariableCatalog::find)
                  .flatMap(Optional::stream)
                  .collect(Collectors.toUnmodifiableSet());
    }
  }
}
