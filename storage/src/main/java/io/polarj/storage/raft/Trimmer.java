package io.polarj.storage.raft;

/**
 * Trims a replica's log behind what its blocks hold durably.
 *
 * <p>INV-RAFT-11: nothing is trimmed between a vote (or a start) and the barrier of a leader. What
 * a voter has reported can still be had from it then, and a new leader, who may be the only one to
 * hold what its barrier promises, keeps it for the others until a majority has it.
 */
final class Trimmer {
  private final Core core;
  private boolean trimming;

  /** The newest term whose leader has merged what the voters held, or serves if it is this one. */
  private long mergedTerm;

  Trimmer(Core core) {
    this.core = core;
  }

  void merged(long term) {
    mergedTerm = term;
  }

  /** When more applied entries than the settings want have gathered. */
  void trimIfLong() {
    long excess =
        core.applies.applied() - core.journal.snapshot().index() - core.settings.retainedEntries();
    if (excess >= core.settings.trimBatch()) {
      trimUpTo(core.applies.applied() - core.settings.retainedEntries(), false);
    }
  }

  void trimUpTo(long wanted, boolean urgent) {
    long upTo = Math.min(Math.min(core.applies.applied(), wanted), core.roles.trimLimit(urgent));
    if (trimming || !mayTrim() || upTo <= core.journal.snapshot().index()) {
      return;
    }
    trimming = true;
    core.journal.record(1);
    if (core.plants(PlantedBug.TRIM_BEFORE_DURABLE)) {
      core.journal.trim(upTo, () -> trimming = false);
      return;
    }
    core.store.sync(error -> {
      if (!core.roles.alive()) {
        return;
      }
      if (error != null) {
        core.roles.fail(error);
        return;
      }
      long index = Math.min(upTo, core.roles.trimLimit(urgent));
      if (!mayTrim() || index <= core.journal.snapshot().index()) {
        trimming = false;
        return;
      }
      core.journal.trim(index, () -> trimming = false);
    });
  }

  private boolean mayTrim() {
    return core.roles.alive() && mergedTerm == core.term();
  }
}
