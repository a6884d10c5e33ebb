package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlRequest;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.FindVolume;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.LogGrantReply;
import io.polarj.polarctrl.protocol.ReadLogGrant;
import io.polarj.polarctrl.protocol.ReleaseWriter;
import io.polarj.polarctrl.protocol.RenewWriter;
import io.polarj.polarctrl.protocol.ReplaceLogGrant;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.polarctrl.protocol.StatusRequest;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.protocol.WriterReply;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.FenceEpoch;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.IoCounters;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeMetrics;
import io.polarj.storage.protocol.SnapshotReport;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.VolumeLabel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine on H2, with ChunkServers that the test simulates. */
@Tag("slow")
final class ControlPlaneTest {
  private static final long CLUSTER = 9;
  private static final long MIB = 1 << 20;

  private record Sent(int node, StorageMessage message) {}

  @TempDir Path directory;
  private final ManualClock clock = new ManualClock();
  private final ArrayDeque<Sent> toNodes = new ArrayDeque<>();
  private final List<CtrlReply> replies = new ArrayList<>();
  private CtrlStore store;
  private ControlPlane plane;
  private long requestId = 1000;
  private int maxChunks = Integer.MAX_VALUE;

  @BeforeEach
  void start() {
    store = JdbcCtrlStore.openDirectory(directory, CLUSTER);
    plane =
        new ControlPlane(
            CtrlSettings.forCluster(CLUSTER),
            clock,
            store,
            (address, message) -> toNodes.add(new Sent(address.port(), message)));
    plane.start();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private void restart() {
    stop();
    toNodes.clear();
    replies.clear();
    start();
  }

  @Test
  void volumeIsCompleteOnceEveryReplicaIsCreated() {
    beatAll(3);
    ask(new CreateVolume(++requestId, "data", 3 * MIB + 1, MIB, 3));
    assertThat(toNodes).hasSize(12);
    Sent first = toNodes.peek();
    assertThat(((CreateChunk) first.message()).members())
        .extracting(GroupMember::node)
        .containsExactlyInAnyOrder(1, 2, 3);
    answerAll(Status.OK, 11);
    assertThat(replies).isEmpty();
    answerAll(Status.OK, 1);
    VolumeInfo volume = ((VolumeReply) onlyReply()).volume();
    assertThat(volume.sizeBytes()).isEqualTo(4 * MIB);
    assertThat(volume.complete()).isTrue();
  }

  @Test
  void lostRequestsToChunkServersAreRepeatedUntilAnswered() {
    beatAll(3);
    ask(new CreateVolume(++requestId, "data", MIB, MIB, 3));
    toNodes.clear();
    plane.tick();
    assertThat(toNodes).isEmpty();
    clock.pass(400);
    plane.tick();
    assertThat(toNodes).hasSize(3);
    answerAll(Status.BUSY, 3);
    clock.pass(400);
    plane.tick();
    answerAll(Status.OK, 3);
    assertThat(onlyReply()).isInstanceOf(VolumeReply.class);
  }

  @Test
  void volumeCreationResumesAfterARestart() {
    beatAll(3);
    ask(new CreateVolume(++requestId, "data", 2 * MIB, MIB, 3));
    answerAll(Status.OK, 4);
    restart();
    assertThat(toNodes).hasSize(6);
    ask(new CreateVolume(++requestId, "data", 2 * MIB, MIB, 3));
    answerAll(Status.OK, 6);
    assertThat(((VolumeReply) onlyReply()).volume().sizeBytes()).isEqualTo(2 * MIB);
    restart();
    assertThat(toNodes).isEmpty();
    ask(new FindVolume(++requestId, "data"));
    assertThat(((VolumeReply) onlyReply()).volume().complete()).isTrue();
  }

  @Test
  void volumeKeepsItsSizeWhileNewChunksAreCreated() {
    long id = volume("data", 2);
    ask(new GrowVolume(++requestId, "data", 5 * MIB));
    assertThat(replies).isEmpty();
    ask(new RouteRequest(++requestId, id, 0, 100));
    assertThat(((RouteReply) onlyReply()).routes()).hasSize(2);
    answerAll(Status.OK, 9);
    assertThat(((VolumeReply) onlyReply()).volume().chunks()).isEqualTo(5);
  }

  /** The disks of these ChunkServers have 1000 blocks, 62.5 MiB. */
  @Test
  void overcommittingTheDisksGivesAWarning() {
    beatAll(3);
    ask(new CreateVolume(++requestId, "data", 62 * MIB, MIB, 3));
    answerAll(Status.OK, 3 * 62);
    assertThat(((VolumeReply) onlyReply()).warning()).isEmpty();
    ask(new CreateVolume(++requestId, "more", MIB, MIB, 3));
    answerAll(Status.OK, 3);
    assertThat(((VolumeReply) onlyReply()).warning())
        .startsWith("volume more may grow to 1 MiB, and then volumes may need 63 MiB of Chunk")
        .endsWith(", whose disk has 62 MiB: add ChunkServers before it is full");
    ask(new GrowVolume(++requestId, "data", 100 * MIB));
    answerAll(Status.OK, 3 * 38);
    assertThat(((VolumeReply) onlyReply()).warning())
        .startsWith("volume data may grow to 100 MiB, and then volumes may need 101 MiB of Chunk");
    assertThat(view("data").warning()).startsWith("volume data may grow to 100 MiB");
  }

  @Test
  void impossibleVolumesAreRefusedWithTheReason() {
    ask(new CreateVolume(++requestId, "data", MIB, MIB, 3));
    refused(CtrlStatus.NOT_ENOUGH_NODES);
    beatAll(3);
    ask(new CreateVolume(++requestId, "data", MIB, MIB - 4096, 3));
    refused(CtrlStatus.INVALID);
    ask(new CreateVolume(++requestId, "data", MIB, 2L << 40, 3));
    refused(CtrlStatus.INVALID);
    ask(new CreateVolume(++requestId, " ", MIB, MIB, 3));
    refused(CtrlStatus.INVALID);
    ask(new CreateVolume(++requestId, "data", Long.MAX_VALUE, MIB, 3));
    refused(CtrlStatus.INVALID);
    ask(new GrowVolume(++requestId, "none", MIB));
    refused(CtrlStatus.NOT_FOUND);
    volume("data", 1);
    ask(new CreateVolume(++requestId, "data", MIB, MIB, 1));
    refused(CtrlStatus.ALREADY_EXISTS);
    clock.pass(60_000);
    ask(new CreateVolume(++requestId, "other", MIB, MIB, 3));
    refused(CtrlStatus.NOT_ENOUGH_NODES);
  }

  @Test
  void routesNameTheReportedLeader() {
    long id = volume("data", 2);
    beat(2, report(new ChunkId(id, 1), ChunkRole.LEADER, 5));
    beat(3, report(new ChunkId(id, 1), ChunkRole.LEADER, 4));
    ask(new RouteRequest(++requestId, id, 1, 5));
    RouteReply reply = (RouteReply) onlyReply();
    assertThat(reply.routes()).hasSize(1);
    assertThat(reply.routes().getFirst().leader()).isEqualTo(2);
    assertThat(reply.routes().getFirst().members()).hasSize(3);
    beat(2, report(new ChunkId(id, 1), ChunkRole.FOLLOWER, 6));
    ask(new RouteRequest(++requestId, id, 1, 5));
    assertThat(((RouteReply) onlyReply()).routes().getFirst().leader()).isZero();
  }

  @Test
  void epochIsGrantedOnlyWhenEveryChunkHasAcceptedIt() {
    long id = volume("data", 2);
    ask(new AcquireWriter(++requestId, id, "a", false));
    assertThat(toNodes).hasSize(2).allMatch(sent -> sent.message() instanceof FenceEpoch);
    answerAll(Status.OK, 1);
    assertThat(replies).isEmpty();
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(1);
  }

  @Test
  void lostEpochIsNotReusedWhileAChunkReportsIt() {
    long id = volume("data", 1);
    beat(1, leaderUnder(id, 7));
    assertThat(acquire(id, "a", false)).isEqualTo(8);
  }

  @Test
  void onlyTheWriterReplacesALogGrantAndARepeatedRequestDoesNotSucceedAgain() {
    long volume = volume("db", 1);
    long deposed = acquire(volume, "a", true);
    long epoch = acquire(volume, "b", true);
    ask(new ReplaceLogGrant(1, "db", deposed, "", "stale"));
    refused(CtrlStatus.STALE_EPOCH);
    ask(new ReplaceLogGrant(2, "db", epoch, "", "first"));
    assertThat(onlyReply()).isEqualTo(new LogGrantReply(2, "first", true, List.of()));
    ask(new ReplaceLogGrant(2, "db", epoch, "", "first"));
    assertThat(onlyReply()).isEqualTo(new LogGrantReply(2, "first", false, List.of()));
    restart();
    ask(new ReadLogGrant(3, "db"));
    assertThat(onlyReply()).isEqualTo(new LogGrantReply(3, "first", false, List.of()));
  }

  private static ChunkReport leaderUnder(long volume, long epoch) {
    return new ChunkReport(
        new ChunkId(volume, 0),
        MIB,
        ChunkRole.LEADER,
        1,
        1,
        epoch,
        0,
        0,
        0,
        0,
        new ChunkReport.Health(0, 0, 0, 0, 0, 0, 0),
        List.of(1, 2, 3),
        List.of(),
        0,
        0,
        VolumeLabel.UNKNOWN,
        IoCounters.ZERO,
        SnapshotReport.NONE);
  }

  private VolumeInfo find(String name) {
    ask(new FindVolume(++requestId, name));
    return ((VolumeReply) onlyReply()).volume();
  }

  @Test
  void outdatedStoreAdoptsTheReportedEpoch() {
    long id = volume("data", 1);
    assertThat(acquire(id, "of the backup", false)).isEqualTo(1);
    beat(1, leaderUnder(id, 7));
    assertThat(find("data").epoch()).isEqualTo(7);
    ask(new RenewWriter(++requestId, id, "of the backup", 1));
    refused(CtrlStatus.STALE_EPOCH);
    ask(new RenewWriter(++requestId, id, "since then", 7));
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(7);
    assertThat(find("data").writer()).isEqualTo("since then");
    restart();
    assertThat(find("data").epoch()).isEqualTo(7);
    ask(new AcquireWriter(++requestId, id, "next", true, 7)); // As the winner of the lock does.
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(8);
  }

  @Test
  void fencingFollowsTheLeaderHint() {
    long id = volume("data", 1);
    ask(new AcquireWriter(++requestId, id, "a", false));
    Sent requests = toNodes.poll();
    int other = requests.node() == 1 ? 2 : 1;
    FenceEpoch fence = (FenceEpoch) requests.message();
    plane.controlReply(
        new ControlReply(
            fence.requestId(), requests.node(), fence.chunk(), Status.NOT_LEADER, other, ""));
    assertThat(toNodes.peek().node()).isEqualTo(other);
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(1);
  }

  @Test
  void epochsRiseOverTakeoversAndRestarts() {
    long id = volume("data", 1);
    assertThat(acquire(id, "a", false)).isEqualTo(1);
    assertThat(acquire(id, "a", false)).isEqualTo(2);
    restart();
    beatAll(3);
    ask(new AcquireWriter(++requestId, id, "b", false));
    refused(CtrlStatus.WRITER_BUSY);
    assertThat(acquire(id, "b", true)).isEqualTo(3);
    restart();
    beatAll(3);
    clock.pass(10_001);
    assertThat(acquire(id, "c", false)).isEqualTo(4);
  }

  @Test
  void writerKeepsTheVolumeWhilePolarCtrlIsPaused() {
    long id = volume("data", 1);
    long epoch = acquire(id, "a", false);
    plane.tick();
    clock.pass(60_000);
    ask(new AcquireWriter(++requestId, id, "b", false)); // read before the renewals
    refused(CtrlStatus.WRITER_BUSY);
    ask(new RenewWriter(++requestId, id, "a", epoch));
    assertThat(onlyReply()).isInstanceOf(WriterReply.class);
    for (int second = 0; second < 11; second++) {
      clock.pass(1_000);
      plane.tick();
    }
    assertThat(acquire(id, "b", false)).isEqualTo(epoch + 1);
  }

  @Test
  void epochThatWasNeverGrantedIsNotHandedOutAgain() {
    long id = volume("data", 1);
    ask(new AcquireWriter(++requestId, id, "a", false));
    restart();
    beatAll(3);
    assertThat(acquire(id, "a", false)).isEqualTo(2);
  }

  @Test
  void liveWriterKeepsTheVolumeUnlessItIsForced() {
    long id = volume("data", 1);
    long epoch = acquire(id, "a", false);
    clock.pass(9_000);
    ask(new RenewWriter(++requestId, id, "a", epoch));
    assertThat(onlyReply()).isInstanceOf(WriterReply.class);
    clock.pass(9_000);
    ask(new AcquireWriter(++requestId, id, "b", false));
    refused(CtrlStatus.WRITER_BUSY);
    assertThat(acquire(id, "b", true)).isEqualTo(epoch + 1);
    ask(new RenewWriter(++requestId, id, "a", epoch));
    refused(CtrlStatus.STALE_EPOCH);
    ask(new ReleaseWriter(++requestId, id, "b", epoch + 1));
    assertThat(onlyReply()).isInstanceOf(WriterReply.class);
    assertThat(acquire(id, "c", false)).isEqualTo(epoch + 2);
  }

  @Test
  void conditionalAcquisitionNeedsTheNewestEpoch() {
    long id = volume("data", 1);
    long epoch = acquire(id, "a", false);
    ask(new AcquireWriter(++requestId, id, "b", true, epoch));
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(epoch + 1);
    ask(new AcquireWriter(++requestId, id, "c", true, epoch));
    refused(CtrlStatus.STALE_EPOCH);
    assertThat(toNodes).isEmpty();
  }

  @Test
  void repeatedAcquisitionIsOneAcquisition() {
    long id = volume("data", 1);
    AcquireWriter request = new AcquireWriter(++requestId, id, "a", false);
    ask(request);
    ask(request);
    assertThat(toNodes).hasSize(1);
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(1);
    ask(request);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(1);
    assertThat(toNodes).isEmpty();
  }

  /** A late duplicate must not depose the writer that the request created. */
  @Test
  void acquisitionRepeatedAfterARestartGetsTheEpochItHas() {
    long id = volume("data", 1);
    AcquireWriter request = new AcquireWriter(++requestId, id, "a", true);
    ask(request);
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(1);
    restart();
    beatAll(3);
    ask(request);
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(1);
    ask(new ReleaseWriter(++requestId, id, "a", 1));
    onlyReply();
    ask(request);
    refused(CtrlStatus.STALE_EPOCH);
  }

  @Test
  void forcedTakeoverEndsAnUnfinishedAcquisition() {
    long id = volume("data", 1);
    ask(new AcquireWriter(++requestId, id, "a", false));
    Sent late = toNodes.poll();
    ask(new AcquireWriter(++requestId, id, "b", true));
    refused(CtrlStatus.STALE_EPOCH);
    answer(late, Status.OK);
    assertThat(replies).isEmpty();
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(2);
  }

  @Test
  void acquisitionTimesOutOnAnUnreachableChunk() {
    long id = volume("data", 1);
    ask(new AcquireWriter(++requestId, id, "a", false));
    clock.pass(61_000);
    plane.tick();
    refused(CtrlStatus.TIMED_OUT);
  }

  @Test
  void volumeWithMoreChunksThanChunkServersCanHoldIsRefusedAtOnce() {
    maxChunks = 5;
    volume("data", 3);
    ask(new CreateVolume(++requestId, "more", 3 * MIB, MIB, 3));
    refused(CtrlStatus.NOT_ENOUGH_NODES);
    ask(new GrowVolume(++requestId, "data", 6 * MIB));
    refused(CtrlStatus.NOT_ENOUGH_NODES);
    assertThat(toNodes).isEmpty();
    assertThat(volume("larger chunks", 2)).isEqualTo(2);
  }

  /** The 600 replicas exceed PolarCtrl's limit on requests in flight. */
  @Test
  void stalledChunkCreationDoesNotDelayAnAcquisition() {
    long id = volume("data", 1);
    ask(new CreateVolume(++requestId, "large", 200 * MIB, MIB, 3));
    while (!toNodes.isEmpty()) {
      answerAll(Status.NO_SPACE, 1);
    }
    assertThat(delayReason("large")).isEqualTo("ChunkServer 1 answers NO_SPACE ()");
    assertThat(acquire(id, "a", false)).isEqualTo(1);
    clock.pass(10_000);
    plane.tick();
    toNodes.clear(); // The retries get no reply.
    ask(new AcquireWriter(++requestId, id, "b", true));
    clock.pass(400);
    plane.tick();
    toNodes.removeIf(sent -> sent.message() instanceof CreateChunk);
    answerAll(Status.OK, 1);
    assertThat(((WriterReply) onlyReply()).epoch()).isEqualTo(2);
    for (int tenth = 0; tenth < 200; tenth++) {
      clock.pass(400);
      plane.tick();
    }
    assertThat(delayReason("large")).isEqualTo("ChunkServer 1 does not answer");
  }

  private String delayReason(String volume) {
    return view(volume).delayReason();
  }

  private VolumeView view(String volume) {
    return plane.operator().volumes().stream()
        .filter(view -> view.name().equals(volume))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void statusReportsLivenessAndPlacement() {
    volume("data", 2);
    ServiceInfo primary =
        new ServiceInfo(
            "db1",
            ServiceKind.PRIMARY,
            1,
            new Address("h", 3306),
            3307,
            1,
            500,
            500,
            1,
            "running",
            Map.of());
    ask(new ServiceHeartbeat(++requestId, CLUSTER, primary));
    onlyReply();
    ask(new ServiceHeartbeat(++requestId, CLUSTER + 1, primary));
    refused(CtrlStatus.INVALID);
    clock.pass(6_000);
    beat(1);
    ask(new StatusRequest(++requestId));
    StatusReply status = (StatusReply) onlyReply();
    assertThat(status.nodes()).extracting("node").containsExactly(1, 2, 3);
    assertThat(status.nodes()).extracting("live").containsExactly(true, false, false);
    assertThat(status.nodes()).extracting("chunks").containsOnly(2);
    assertThat(status.services().getFirst().service()).isEqualTo(primary);
    assertThat(status.services().getFirst().live()).isFalse();
    assertThat(status.volumes()).extracting("name").containsExactly("data");
  }

  private long volume(String name, int chunks) {
    beatAll(3);
    ask(new CreateVolume(++requestId, name, chunks * MIB, MIB, 3));
    answerAll(Status.OK, 3 * chunks);
    return ((VolumeReply) onlyReply()).volume().id();
  }

  private long acquire(long volume, String owner, boolean force) {
    ask(new AcquireWriter(++requestId, volume, owner, force));
    answerAll(Status.OK, toNodes.size());
    return ((WriterReply) onlyReply()).epoch();
  }

  private void ask(CtrlRequest request) {
    plane.request(request, replies::add);
  }

  private CtrlReply onlyReply() {
    assertThat(replies).hasSize(1);
    return replies.removeFirst();
  }

  private void refused(CtrlStatus status) {
    CtrlReply reply = onlyReply();
    assertThat(reply.status()).as(reply.message()).isEqualTo(status);
    assertThat(reply.message()).isNotBlank();
  }

  private void answerAll(Status status, int count) {
    for (int i = 0; i < count; i++) {
      answer(toNodes.poll(), status);
    }
  }

  private void answer(Sent sent, Status status) {
    switch (sent.message()) {
      case CreateChunk m ->
          plane.controlReply(
              new ControlReply(m.requestId(), sent.node(), m.chunk(), status, 0, ""));
      case FenceEpoch m ->
          plane.controlReply(
              new ControlReply(m.requestId(), sent.node(), m.chunk(), status, 0, ""));
      default -> throw new AssertionError(sent);
    }
  }

  private void beatAll(int count) {
    for (int node = 1; node <= count; node++) {
      beat(node);
    }
  }

  private void beat(int node, ChunkReport... reports) {
    plane.heartbeat(
        new NodeHeartbeat(
            CLUSTER,
            node,
            1,
            1,
            new Address("h", node),
            "rack" + node,
            DiskState.HEALTHY,
            "",
            1000,
            500,
            reports.length,
            maxChunks,
            List.of(reports),
            NodeMetrics.NONE),
        reply -> {});
  }

  private static ChunkReport report(ChunkId chunk, ChunkRole role, long term) {
    return new ChunkReport(
        chunk,
        MIB,
        role,
        term,
        0,
        0,
        0,
        0,
        0,
        0,
        new ChunkReport.Health(0, 0, 0, 0, 0, 0, 0),
        List.of(1, 2, 3),
        List.of(),
        0,
        0,
        VolumeLabel.UNKNOWN,
        IoCounters.ZERO,
        SnapshotReport.NONE);
  }
}
