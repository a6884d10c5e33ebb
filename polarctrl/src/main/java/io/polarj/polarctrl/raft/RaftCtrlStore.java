package io.polarj.polarctrl.raft;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.polarctrl.store.StoredState;
import io.polarj.polarctrl.topology.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The built-in store as its owner sees it, for one Raft term. A write with an unknown outcome ends
 * the ownership, and the next owner loads whatever was committed.
 */
final class RaftCtrlStore implements CtrlStore {
  private final RaftMember member;
  private final long term;
  private final PeerNetwork network;
  private volatile boolean resigned;
  private volatile boolean closed;

  RaftCtrlStore(RaftMember member, long term, PeerNetwork network) {
    this.member = member;
    this.term = term;
    this.network = network;
  }

  @Override
  public StoredState load() {
    return member.stateMachine().read(CtrlStore::load);
  }

  @Override
  public List<Topology> loadTopologies() {
    return member.stateMachine().read(CtrlStore::loadTopologies);
  }

  @Override
  public void saveNode(StoredNode node) {
    save(new StoreChange().node(node));
  }

  @Override
  public void saveVolume(VolumeInfo volume) {
    save(new StoreChange().volume(volume));
  }

  @Override
  public void saveWriter(VolumeInfo volume, long request) {
    Map<Long, Long> requests = Map.of(volume.id(), request);
    write(new StoreWrite(new StoreChange().volume(volume), List.of(), requests, List.of()));
  }

  @Override
  public void saveVolume(VolumeInfo volume, List<StoredChunk> newChunks) {
    write(new StoreWrite(new StoreChange().volume(volume), newChunks, Map.of(), List.of()));
  }

  @Override
  public void save(StoreChange change) {
    write(StoreWrite.of(change));
  }

  @Override
  public void saveTopology(Topology topology) {
    write(new StoreWrite(new StoreChange(), List.of(), Map.of(), List.of(topology)));
  }

  @Override
  public Map<String, String> loadLogGrants() {
    return member.stateMachine().read(CtrlStore::loadLogGrants);
  }

  @Override
  public void saveLogGrant(String volume, String grant) {
    write(new StoreWrite(new StoreChange(), List.of(), Map.of(), List.of(), Map.of(volume, grant)));
  }

  @Override
  public List<InstanceRecord> loadInstances() {
    return member.stateMachine().read(CtrlStore::loadInstances);
  }

  private void write(StoreWrite write) {
    if (ended()) {
      throw new StoreException("this PolarCtrl instance no longer owns the built-in store", null);
    }
    String rejection;
    try {
      rejection = member.write(StoreStateMachine.entry(term, false, write));
    } catch (IOException e) {
      resign();
      throw new StoreException(
          "the built-in store did not confirm a change (%s); check its instances with `polarj ctl store`"
              .formatted(e.getMessage()),
          e);
    }
    if (!rejection.isEmpty()) {
      throw new StoreException(rejection, null);
    }
  }

  /** Whether this ownership is for the member's current term. */
  boolean isFor(RaftMember other) {
    return member == other && term == other.term();
  }

  long term() {
    return term;
  }

  /** Asks PolarCtrl to stop answering and to close this store. */
  void resign() {
    resigned = true;
  }

  boolean closed() {
    return closed;
  }

  @Override
  public String successor() {
    return member
        .leader()
        .filter(leader -> !leader.equals(member.id()))
        .map(MemberDirectory::hostOf)
        .orElse(null);
  }

  @Override
  public boolean ended() {
    return resigned || !member.leads(term);
  }

  @Override
  public boolean current() {
    return !ended() && member.lease().held(term, member.members());
  }

  /** Releases the lease, so the caller must have stopped answering clients. */
  @Override
  public void close() {
    resign();
    network.release(member, term);
    closed = true;
  }
}
