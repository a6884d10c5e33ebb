package io.polarj.server.role;

import io.polarj.engine.logservice.LogDirectory;
import io.polarj.engine.logservice.LogServiceSettings;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's log as PolarCtrl knows it: the stored grant, and the members that report to it.
 *
 * @param volumeEpoch the caller's epoch on the volume, or 0 if it only reads
 */
record CtrlLogDirectory(PolarCtrlClient client, long volumeEpoch) implements LogDirectory {
  static LogServiceSettings settings(ClusterIdentity cluster, Settings settings) {
    return new LogServiceSettings(cluster.hosts().self().zone(), settings.get(Keys.LOG_NODE_LOSS));
  }

  @Override
  public Optional<Grant> grant() throws IOException {
    String text = new BlockingPolarCtrl(client).logGrant(ClusterIdentity.VOLUME).grant();
    try {
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(Grant.readFrom(new MessageReader(Base64.getDecoder().decode(text))));
    } catch (IllegalArgumentException | MalformedMessageException e) {
      throw new IOException("PolarCtrl's record of the log is damaged: " + e.getMessage(), e);
    }
  }

  @Override
  public boolean replace(Optional<Grant> expected, Grant next) throws IOException {
    return new BlockingPolarCtrl(client)
        .replaceLogGrant(
            ClusterIdentity.VOLUME,
            volumeEpoch,
            expected.map(CtrlLogDirectory::encode).orElse(""),
            encode(next))
        .replaced();
  }

  private static String encode(Grant grant) {
    MessageWriter out = new MessageWriter();
    grant.writeTo(out);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(out.array(), out.length()));
  }

  @Override
  public Spares spares() throws IOException {
    List<ServiceStatus> services = new BlockingPolarCtrl(client).status().services();
    return new Spares(
        members(services, ServiceKind.LOG_NODE, ServiceInfo.SPARE),
        members(services, ServiceKind.PAGE_SERVER, ServiceInfo.SPARE));
  }

  @Override
  public List<Member> memberLogNodes() throws IOException {
    return members(
        new BlockingPolarCtrl(client).status().services(),
        ServiceKind.LOG_NODE,
        ServiceInfo.SERVING);
  }

  private static List<Member> members(
      List<ServiceStatus> services, ServiceKind kind, String state) {
    return services.stream()
        .filter(ServiceStatus::live)
        .map(ServiceStatus::service)
        .filter(info -> info.kind() == kind && info.state().equals(state))
        .map(info ->
            new Member(
                Long.parseLong(info.details().get(ServiceInfo.MEMBER_ID)),
                info.details().get(ServiceInfo.ZONE),
                info.address()))
        .toList();
  }
}
