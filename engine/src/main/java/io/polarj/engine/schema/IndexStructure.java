package io.polarj.engine.schema;

/** How the indexes of a table are stored. */
public enum IndexStructure {
  BTREE("InnoDB"),
  LSM("XENGINE");

  private final String engineName;

  IndexStructure(String engineName) {
    this.engineName = engineName;
  }

  /** The name of the storage engine in SQL. */
  public String engineName() {
    return engineName;
  }

  /** Every engine but XENGINE is served by B+trees. */
  public static IndexStructure ofEngine(String name) {
    return LSM.engineName.equalsIgnoreCase(name) ? LSM : BTREE;
  }

  public static IndexStructure of(TableDef table) {
    return TableStorage.of(table).structure();
  }
}
