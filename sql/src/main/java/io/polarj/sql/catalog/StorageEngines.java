package io.polarj.sql.catalog;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.util.Arrays;
import java.util.List;

/** The rows of SHOW ENGINES and information_schema.ENGINES. */
public final class StorageEngines {
  private StorageEngines() {}

  public static List<Object[]> rows(Session session) {
    IndexStructure byDefault =
        IndexStructure.ofEngine(session.variable(Variables.DEFAULT_STORAGE_ENGINE));
    return Arrays.stream(IndexStructure.values())
        .map(structure ->
            new Object[] {
              structure.engineName(),
              structure == byDefault ? "DEFAULT" : "YES",
              comment(structure),
              "YES",
              "YES",
              "YES"
            })
        .toList();
  }

  private static String comment(IndexStructure structure) {
    return switch (structure) {
      case BTREE -> "PolarJ's B+tree engine on shared storage, under the name that clients expect";
      case LSM -> "Compressed LSM trees, under the same transactions and locks";
    };
  }
}
