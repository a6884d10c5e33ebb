package io.polarj.verify.sim.cluster;

import io.polarj.engine.instance.StoredDatabase;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Await;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import io.polarj.testbed.support.Waits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;

/** Creates a further instance on a pool, with the steps of {@code polarj instance create}. */
@NullMarked
final class SecondInstance {
  private static final String NAME = "second";
  private static final int FIRST_PORT = 3606;

  private final Pool pool;
  private final PolarCtrlClient polarCtrl;

  SecondInstance(Pool pool) {
    this.pool = pool;
    polarCtrl = pool.client();
  }

  Cluster create(RandomStream random) {
    InstanceRecord draft = draft(random.nextLong() | 1);
    Waits.until(
        () -> "no volume for " + register(draft),
        () -> register(draft).state() == InstanceState.CREATING);
    InstanceRecord allocated = register(draft);
    writeDatabase(pool.identity().forInstance(allocated));
    InstanceRecord running =
        ask(id -> new InstanceRequest.Change(id, allocated.next(InstanceState.RUNNING)));
    return new Cluster(pool, host -> host.forInstance(running), random);
  }

  private InstanceRecord draft(long id) {
    Settings settings = pool.settings();
    List<String> hosts =
        pool.hosts().stream().map(host -> host.cluster().hosts().self().name()).toList();
    return InstanceRecord.of(
        NAME,
        id,
        InstanceOrigin.newVolume(
            id, settings.volumeBytes(), settings.chunkBytes(), settings.copies()),
        new InstanceSpec(hosts, hosts.size() - 1, FIRST_PORT, 0, false, Map.of()));
  }

  private void writeDatabase(ClusterIdentity instance) {
    Settings settings = pool.settings();
    Networks networks = Networks.separate(instance, settings);
    try (VolumeAccess volume =
        VolumeAccess.readWrite("instance-setup", instance, networks, null, settings, () -> {})) {
      StoredDatabase.create(
              volume.storage(settings), settings.primaryEngine(Path.of(NAME)), FormatLevel.NEWEST)
          .close();
    }
  }

  /** Idempotent. Returns the record as PolarCtrl has it now. */
  private InstanceRecord register(InstanceRecord draft) {
    return ask(id -> new InstanceRequest.Create(id, draft));
  }

  private InstanceRecord ask(LongFunction<InstanceRequest> request) {
    return Await.done("PolarCtrl", polarCtrl.instances(request), Waits.LIMIT)
        .named(NAME)
        .orElseThrow();
  }
}
