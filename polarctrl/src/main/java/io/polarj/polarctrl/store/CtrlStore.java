package io.polarj.polarctrl.store;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * PolarCtrl's durable state. Used by one thread.
 *
 * <p>Every call is one transaction, and is durable on return. A failed call throws {@link
 * StoreException}. It has changed nothing, unless only the acknowledgement was lost, so every save
 * must tolerate a repetition or a replacement.
 */
public interface CtrlStore extends AutoCloseable {
  /** The number of finished plans that are retained. */
  int RETAINED_PLANS = 500;

  /** A longer outcome of a plan is truncated. */
  int MAX_OUTCOME_CHARS = 1000;

  /** Returns the whole state, in ascending order of IDs. */
  StoredState load();

  /** Inserts or replaces. */
  void saveNode(StoredNode node);

  /** Inserts or replaces. */
  void saveVolume(VolumeInfo volume);

  /** Replaces the volume, and records the request for which its epoch was raised. */
  void saveWriter(VolumeInfo volume, long request);

  /** Inserts or replaces the volume, and appends chunks to it. */
  void saveVolume(VolumeInfo volume, List<StoredChunk> newChunks);

  /** Applies the change atomically. */
  void save(StoreChange change);

  /** The database nodes of every volume that has had any. */
  List<Topology> loadTopologies();

  /** Inserts or replaces. */
  void saveTopology(Topology topology);

  /** The grant of each database in log mode, by the name of its volume. */
  Map<String, String> loadLogGrants();

  /** Inserts or replaces. */
  void saveLogGrant(String volume, String grant);

  /** The records of the instances, by name. {@link #save} changes them. */
  List<InstanceRecord> loadInstances();

  /**
   * The instance that has taken the store over, or null. Once there is one, nothing can be saved,
   * and this instance must stop answering.
   */
  String successor();

  /** Whether this instance has lost the store or has given it up. */
  boolean ended();

  /** Why the store cannot be written at present. Thread-safe. */
  default Optional<String> failure() {
    return Optional.empty();
  }

  /** Whether no successor can be serving yet. PolarCtrl answers only while this holds. */
  boolean current();

  @Override
  void close();
}
