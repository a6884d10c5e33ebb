package io.polarj.server.node;

import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import io.polarj.server.security.SqlTls;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Loads a node's code in a process that does not know its instance yet. */
@NullMarked
public final class SpareWarmUp {
  private SpareWarmUp() {}

  public static void run(Path pool) throws IOException {
    ClusterIdentity cluster = ClusterIdentity.require(pool);
    Settings settings = Settings.read(pool);
    PromotionRehearsal.run(pool.resolve(".warm-up-spare"));
    var _ = SqlTls.forClients(settings);
    VolumeAccess.readOnly("warm-up", cluster, Networks.separate(cluster, settings), null).close();
  }
}
