package io.polarj.server.role;

import io.polarj.engine.logservice.LogDirectory;
import io.polarj.engine.logservice.LogServiceSettings;
import io.polarj.logstore.control.Relocation;
import io.polarj.logstore.control.Spares;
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
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.VolumeKeys;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The cluster's log as PolarCtrl knows it: the stored grant, and the members that report to it.
 *
 * @param volumeEpoch the caller's epoch on the volume, or 0 if it only reads
 */
public record CtrlLogDirectory(PolarCtrlClient client, long volumeEpoch) implements LogDirectory {
  static LogServiceSettings settings(ClusterIdentity cluster, Settings settings) {
    return new LogServiceSettings(
        cluster.hosts().self().zone(), settings.get(VolumeKeys.LOG_NODE_LOSS));
  }

  @Override
  public Optional<Grant> grant() throws IOException {
    return decode(new BlockingPolarCtrl(client).logGrant(ClusterIdentity.VOLUME).grant());
  }

  /** Reads a grant in the form that PolarCtrl stores. */
  public static Optional<Grant> decode(String text) throws IOException {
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

  public static String encode(Grant grant) {
    MessageWriter out = new MessageWriter();
    grant.writeTo(out);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(out.array(), out.length()));
  }

  @Override
  public Relocation relocation() throws IOException {
    BlockingPolarCtrl ctrl = new BlockingPolarCtrl(client);
    return relocation(ctrl.status(), ctrl.logGrant(ClusterIdentity.VOLUME).drainingNodes());
  }

  /** A host is being drained if all its ChunkServers are decommissioned. */
  public static Relocation relocation(StatusReply status, List<Integer> drainingNodes) {
    Set<String> hosts = new HashSet<>();
    status.nodes().forEach(node -> hosts.add(node.address().host()));
    status.nodes().stream()
        .filter(node -> !drainingNodes.contains(node.node()))
        .forEach(node -> hosts.remove(node.address().host()));
    List<ServiceStatus> all = status.services();
    List<ServiceStatus> staying =
        all.stream().filter(other -> !hosts.contains(other.service().address().host())).toList();
    return new Relocation(
        hosts,
        new Spares(
            members(staying, ServiceKind.LOG_NODE, ServiceInfo.SPARE),
            members(staying, ServiceKind.PAGE_SERVER, ServiceInfo.SPARE)),
        Stream.of(ServiceKind.LOG_NODE, ServiceKind.PAGE_SERVER)
            .flatMap(kind -> members(all, kind, ServiceInfo.SERVING).stream())
            .toList());
  }

  /** The log nodes and page servers that the log needs on the host with this address. */
  public List<Member> membersOn(String host) throws IOException {
    return grant().stream()
        .flatMap(grant ->
            Stream.concat(grant.allNodes().stream(), grant.layout().pageServers().stream()))
        .filter(member -> member.address().host().equals(host))
        .toList();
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
