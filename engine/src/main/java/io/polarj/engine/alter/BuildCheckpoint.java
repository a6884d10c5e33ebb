package io.polarj.engine.alter;

import io.polarj.engine.btree.BTree;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Where one {@link OnlineBuild} keeps what a later attempt of its statement continues from. */
@NullMarked
public interface BuildCheckpoint {
  /** The state that an earlier attempt has left. */
  Optional<BuildState> inherited();

  /** Durably replaces the state. Its snapshots are kept, and a file that it lacks is removed. */
  void save(BuildState state);

  /** Creates the tablespace for the runs. */
  int createRunFile();

  /** Returns the root page of a new, empty run. */
  int createRun(int file);

  BTree run(int file, int rootPageNo);
}
