package io.polarj.server.standby;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.cold.ColdUsers;
import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.pfs.file.FileSystem;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.standby.StandbyRoles;
import java.io.IOException;
import java.util.List;

/** The external stores that a cluster remembers, and the standbys that share its cold store. */
public record StoresReport(List<KnownStore> stores, List<ColdUsers.Cluster> standbys) {
  public static StoresReport of(KnownStores known, FileSystem volume) throws IOException {
    return new StoresReport(
        known.all(),
        StandbyRoles.standbys(volume).stream()
            .map(RedoHold::standby)
            .map(standby ->
                ColdUsers.Cluster.of(
                    standby.id(), RedoHold.name(standby.id()) + " at " + standby.address()))
            .toList());
  }

  public static StoresReport fromBytes(byte[] bytes) throws IOException {
    return new ObjectMapper().readValue(bytes, StoresReport.class);
  }

  public byte[] toBytes() throws IOException {
    return new ObjectMapper().writeValueAsBytes(this);
  }
}
