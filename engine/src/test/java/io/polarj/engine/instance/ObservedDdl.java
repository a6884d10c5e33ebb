package io.polarj.engine.instance;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.TableChange;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs DDL and pauses it at every state that it reports, so that a test can act at exact points of
 * a build.
 */
record ObservedDdl(Consumer<String> observer) implements Client {
  static final String WAITING = "Waiting for table metadata lock";

  static void alter(Engine engine, TableChange change, Consumer<String> observer) {
    alter(engine, change, TableChange.Verifier.NONE, observer);
  }

  static void alter(
      Engine engine, TableChange change, TableChange.Verifier verifier, Consumer<String> observer) {
    engine
        .ddl()
        .runDdl(
            new DdlRequest(
                List.of(change.table()),
                false,
                new ObservedDdl(observer),
                null,
                60,
                DdlRequest.ReplicaWait.DEFAULT),
            () -> {
              engine.alterTables(List.of(change), verifier, 60);
              return null;
            });
  }

  @Override
  public long connectionId() {
    return 1;
  }

  @Override
  public String currentStatement() {
    return null;
  }

  /** The observer gets its own thread, because this one would share the statement's locks. */
  @Override
  public void waitState(String state) {
    if (state != null) {
      Fixture.later(() -> observer.accept(state)).join();
    }
  }
}
