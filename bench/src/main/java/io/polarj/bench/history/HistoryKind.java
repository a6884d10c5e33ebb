package io.polarj.bench.history;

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
