package io.polarj.polarctrl.state;

import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.topology.Topology;
import java.util.List;
import java.util.Optional;

/**
 * What PolarCtrl must not forget. Every call is one transaction, durable on return; one that fails
 * throws {@link StoreException} and has changed nothing, unless the answer of a database server was
 * lost: so whoever fails may save the same again, or something else in its place. Used by one
 * thread.
 */
public interface CtrlStore extends AutoCloseable {
  /** Plans that have ended, as many as are kept for looking at. */
  int KEPT_PLANS = 500;

  /** A longer outcome of a plan is truncated. */
  int MAX_OUTCOME_CHARS = 1000;

  /** Everything, in ascending order of ids. */
  StoredState load();

  /** Inserts or replaces. */
  void saveNode(StoredNode node);

  /** Inserts or replaces. */
  void saveVolume(VolumeInfo volume);

  /** Replaces the volume, whose epoch was raised for that request of its new writer. */
  void saveWriter(VolumeInfo volume, long request);

  /** Inserts or replaces the volume, and adds chunks at its end. */
  void saveVolume(VolumeInfo volume, List<StoredChunk> newChunks);

  /** All of it or nothing. */
  void save(StoreChange change);

  /** The database nodes of every volume that has had any. */
  List<Topology> loadTopologies();

  /** Inserts or replaces. */
  void saveTopology(Topology topology);

  /**
   * Who has taken the store over, or null while nobody has. From then on nothing can be saved, and
   * this PolarCtrl has to leave everything to that one.
   */
  default String successor() {
    return null;
  }

  /** Whether this instance has lost the store or has given it up. */
  default boolean ended() {
    return successor() != null;
  }

  /** Why the store cannot be written at present. Thread-safe. */
  default Optional<String> failure() {
    return Optional.empty();
  }

  /** Whether no successor can be serving yet. PolarCtrl answers only while this holds. */
  default boolean current() {
    return successor() == null;
  }

  @Override
  void close();
}
