package io.polarj.sql.session;

import io.polarj.engine.api.LogPosition;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.variable.VariableValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the session state that changed since the client was last told (CLIENT_SESSION_TRACK). Used
 * by the connection's thread only.
 */
public final class SessionTracker {
  /** One entry of an OK packet's session state. */
  public sealed interface Change {
    record Variable(String name, String value) implements Change {}

    record Schema(String name) implements Change {}
  }

  private final Session session;
  private VariableValues values;
  private List<SystemVariable<?>> tracked;
  private LogPosition position = LogPosition.NONE;
  private String schema;

  SessionTracker(Session session, VariableValues initial) {
    this.session = session;
    this.values = initial;
    this.tracked = tracked(initial);
  }

  /** Returns the tracked changes since the previous call. */
  public List<Change> takeChanges() {
    List<Change> changes = new ArrayList<>();
    VariableValues current = session.variables().values();
    if (current != values) {
      tracked = tracked(current);
      for (SystemVariable<?> variable : tracked) {
        if (!Objects.equals(current.get(variable), values.get(variable))) {
          changes.add(new Change.Variable(variable.name(), current.show(variable)));
        }
      }
      values = current;
    }
    if (!position.equals(session.consistency().position())) {
      position = session.consistency().position();
      if (tracked.contains(ReplicationVariables.COMMIT_POSITION)) {
        changes.add(
            new Change.Variable(ReplicationVariables.COMMIT_POSITION.name(), position.toString()));
      }
    }
    if (!Objects.equals(schema, session.currentSchema())) {
      schema = session.currentSchema();
      if (values.get(ReplicationVariables.TRACK_SCHEMA)) {
        changes.add(new Change.Schema(Objects.toString(schema, "")));
      }
    }
    return changes;
  }

  /** As in MySQL, the list may contain unknown names. */
  private static List<SystemVariable<?>> tracked(VariableValues values) {
    String names = values.get(ReplicationVariables.TRACK_SYSTEM_VARIABLES);
    Stream<SystemVariable<?>> listed =
        names.equals("*")
            ? VariableCatalog.all().stream()
            : Stream.of(names.split(","))
                .map(String::strip)
                .map(VariableCatalog::find)
                .flatMap(Optional::stream);
    return listed.filter(variable -> variable.scope() != VariableScope.GLOBAL).distinct().toList();
  }
}
