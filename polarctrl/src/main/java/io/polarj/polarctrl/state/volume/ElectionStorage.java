package io.polarj.polarctrl.state.volume;

import io.polarj.platform.clock.Clock;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.topology.Coordinator;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.storage.protocol.ChunkId;
import java.util.stream.IntStream;

/** Answers the coordinator's questions from the control plane's tables. */
public record ElectionStorage(
    VolumeTable volumes, InstanceTable instances, CtrlStore store, Clock clock)
    implements Coordinator.Storage {
  @Override
  public long epoch(String name) {
    Volume volume = volumeOf(name);
    return volume == null ? 0 : volume.info.epoch();
  }

  @Override
  public String liveWriter(String name) {
    Volume volume = volumeOf(name);
    if (volume == null || volume.info.writer().equals(VolumeInfo.UNKNOWN_WRITER)) {
      return "";
    }
    boolean live = volume.acquisition != null || volume.leaseEndNanos - clock.nanoTime() > 0;
    return live ? volume.info.writer() : "";
  }

  @Override
  public boolean available(String name) {
    Volume volume = volumeOf(name);
    return volume != null
        && IntStream.range(0, volume.info.chunks())
            .mapToObj(index -> new ChunkId(volume.info.id(), index))
            .allMatch(chunk -> volumes.assess(chunk, clock.nanoTime()).changeable());
  }

  @Override
  public void save(Topology topology) {
    store.saveTopology(topology);
  }

  @Override
  public boolean holdsElection(String name) {
    return !InstanceRecord.isScoped(name)
        || instances.ofScope(name).filter(record -> record.state().hasDatabase()).isPresent();
  }

  private Volume volumeOf(String election) {
    return InstanceRecord.isScoped(election)
        ? instances.ofScope(election).map(record -> volumes.find(record.volume())).orElse(null)
        : volumes.find(election);
  }
}
