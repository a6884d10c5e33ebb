package io.polarj.verify.statements;

import io.polarj.verify.prepared.Binding;
import java.sql.SQLException;
import java.util.Locale;

/** The generators. */
enum HistoryKind {
  ALTER,
  DML,
  SESSIONS,
  GRANTS;

  /** The kind that a seed has in a run of all kinds. */
  static HistoryKind of(long seed) {
    return values()[Math.floorMod(seed, values().length)];
  }

  void generate(long seed, Recording history) throws SQLException {
    Dice dice = new Dice(seed);
    // One history in three sends literals.
    int binding = Math.floorMod(seed, Binding.values().length + 1);
    if (binding < Binding.values().length) {
      history.run(Sandbox.BIND + Binding.values()[binding]);
    }
    switch (this) {
      case ALTER -> new AlterHistory(dice, history).generate();
      case DML -> new DmlHistory(dice, history).generate();
      case SESSIONS -> new SessionHistory(dice, history).generate();
      case GRANTS -> new GrantHistory(dice, history).generate();
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
