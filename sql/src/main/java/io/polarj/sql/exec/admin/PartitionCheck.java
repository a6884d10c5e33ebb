package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.plan.partition.PlacementCheck;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import java.util.ArrayList;
import java.util.List;

/** Checks that every row of a database is in the partition that its values select. */
public final class PartitionCheck {
  private PartitionCheck() {}

  /** Returns the findings. The engine needs no server, because this opens a session of its own. */
  public static List<String> run(Engine engine) {
    Session session =
        new Session(
            1,
            new SessionServices(
                engine, new GlobalVariables(), new SessionRegistry(), SystemClock.INSTANCE, 0),
            false);
    session.security().logInAsSystem();
    Transaction reader = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    List<String> findings = new ArrayList<>();
    try {
      for (String schema : engine.catalog().schemas()) {
        for (TableDef table : engine.catalog().tables(schema)) {
          if (Partitioning.of(table) != null) {
            PlacementCheck.run(engine.openTable(reader, schema, table.name()), reader, session)
                .forEach(finding -> findings.add(schema + "." + table.name() + ": " + finding));
          }
        }
      }
    } finally {
      reader.rollback();
      session.close();
    }
    return findings;
  }
}
