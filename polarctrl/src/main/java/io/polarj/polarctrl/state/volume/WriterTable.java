package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.ReleaseWriter;
import io.polarj.polarctrl.protocol.RenewWriter;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.WriterReply;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.PauseDetector;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.FenceEpoch;
import io.polarj.storage.protocol.Status;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Grants the right to write a volume. Each acquisition raises the epoch. The epoch is durable
 * before it is revealed, and is granted only after every chunk rejects older ones (S6). So safety
 * comes from the chunks, and the lease only prevents an accidental takeover. After a restart of
 * PolarCtrl, every recorded writer has a fresh lease.
 */
public final class WriterTable {
  private static final Logger LOG = LoggerFactory.getLogger(WriterTable.class);
  private final VolumeTable volumes;
  private final ReportTable reports;
  private final ControlCalls calls;
  private final CtrlStore store;
  private final long leaseMillis;
  private final long timeoutNanos;
  private final PauseDetector pauses;
  private LongPredicate restoring = volume -> false;

  public WriterTable(
      VolumeTable volumes,
      ReportTable reports,
      ControlCalls calls,
      CtrlStore store,
      CtrlSettings settings) {
    this.volumes = volumes;
    this.reports = reports;
    this.calls = calls;
    this.store = store;
    this.leaseMillis = settings.writerLeaseMillis();
    this.timeoutNanos = settings.requestTimeoutMillis() * 1_000_000L;
    this.pauses = new PauseDetector(leaseMillis * 1_000_000 / 4);
  }

  /** Sets the test for volumes that accept no writer because they are being restored. */
  public void rejectWhile(LongPredicate restoring) {
    this.restoring = restoring;
  }

  public void restored(long nowNanos) {
    for (Volume volume : volumes.all()) {
      volume.leaseEndNanos = nowNanos + leaseMillis * 1_000_000;
    }
  }

  /**
   * Adopts a chunk's newer epoch, which means that the store was restored from an old backup. A new
   * writer first tries the volume's lock under the published epoch, and the chunks would reject an
   * outdated one indefinitely. The writer of the adopted epoch is recognized when it renews its
   * lease.
   */
  public void onReport(ChunkReport report) {
    Volume volume = volumes.find(report.chunk().volume());
    if (volume == null
        || volume.acquisition != null // A chunk with a newer epoch rejects it and reports again.
        || restoring.test(volume.info.id()) // The restore's epoch is published at its end.
        || report.role() != ChunkRole.LEADER
        || report.epoch() <= volume.info.epoch()) {
      return;
    }
    LOG.warn(
        "volume '{}': chunk {} has epoch {}, but the store only {}; the store is outdated",
        volume.info.name(),
        report.chunk(),
        report.epoch(),
        volume.info.epoch());
    VolumeInfo known = volume.withWriter(report.epoch(), VolumeInfo.UNKNOWN_WRITER);
    store.saveWriter(known, 0);
    volume.info = known;
    volume.epochRequestId = 0;
    volume.grantedRequestId = 0;
  }

  public void acquire(AcquireWriter request, Consumer<CtrlReply> reply, long nowNanos) {
    Volume volume = volumes.find(request.volume());
    String problem = validate(request, volume);
    if (problem != null) {
      CtrlStatus status = volume == null ? CtrlStatus.NOT_FOUND : CtrlStatus.INVALID;
      reply.accept(new Refusal(request.requestId(), status, problem));
      return;
    }
    if (restoring.test(request.volume())) {
      String reason =
          "volume '" + volume.info.name() + "' is being restored; wait until that is done";
      reply.accept(new Refusal(request.requestId(), CtrlStatus.WRITER_BUSY, reason));
      return;
    }
    Volume.Acquisition running = volume.acquisition;
    if (running != null && running.requestId == request.requestId()) {
      running.reply = reply;
      return;
    }
    if (running == null
        && volume.grantedRequestId == request.requestId()
        && volume.info.writer().equals(request.owner())) {
      granted(volume, request.requestId(), reply, nowNanos);
      return;
    }
    if (running == null && volume.epochRequestId == request.requestId()) {
      retried(volume, request, reply, nowNanos);
      return;
    }
    if (request.onlyAfter() != AcquireWriter.ANY_EPOCH
        && request.onlyAfter() != volume.info.epoch()) {
      String newer =
          "the volume's epoch is " + volume.info.epoch() + ", not " + request.onlyAfter();
      reply.accept(new Refusal(request.requestId(), CtrlStatus.STALE_EPOCH, newer));
      return;
    }
    String busy = busy(volume, request, nowNanos);
    if (busy != null) {
      reply.accept(new Refusal(request.requestId(), CtrlStatus.WRITER_BUSY, busy));
      return;
    }
    if (running != null) {
      abandon(volume, CtrlStatus.STALE_EPOCH, "'" + request.owner() + "' took the volume");
    }
    begin(volume, request, reply, nowNanos);
  }

  public void renew(RenewWriter request, Consumer<CtrlReply> reply, long nowNanos) {
    Volume volume = held(request.volume(), request.owner(), request.epoch());
    if (volume == null) {
      reply.accept(deposed(request.requestId(), request.volume(), request.epoch()));
      return;
    }
    granted(volume, request.requestId(), reply, nowNanos);
  }

  public void release(ReleaseWriter request, Consumer<CtrlReply> reply) {
    Volume volume = held(request.volume(), request.owner(), request.epoch());
    if (volume == null) {
      reply.accept(deposed(request.requestId(), request.volume(), request.epoch()));
      return;
    }
    VolumeInfo released = volume.withWriter(request.epoch(), "");
    store.saveVolume(released);
    volume.info = released;
    volume.grantedRequestId = 0;
    reply.accept(new WriterReply(request.requestId(), request.volume(), request.epoch(), 0));
  }

  /**
   * Must be called before any lease is checked. Renewals may be queued unread after a pause of
   * PolarCtrl, so the pause extends every lease.
   */
  public void extendLeasesAfterPause(long nowNanos) {
    long pauseNanos = pauses.pauseUntil(nowNanos);
    for (Volume volume : volumes.all()) {
      volume.leaseEndNanos += pauseNanos;
    }
  }

  public void tick(long nowNanos) {
    extendLeasesAfterPause(nowNanos);
    for (Volume volume : volumes.all()) {
      Volume.Acquisition running = volume.acquisition;
      if (running != null && nowNanos - running.deadlineNanos >= 0) {
        abandon(
            volume,
            CtrlStatus.TIMED_OUT,
            running.unfenced + " chunks have not accepted epoch " + running.epoch + " yet");
      }
    }
  }

  private static String validate(AcquireWriter request, Volume volume) {
    if (volume == null) {
      return "there is no volume number " + request.volume();
    }
    if (request.owner().isBlank() || request.owner().length() > 200) {
      return "an owner's name has 1 to 200 characters";
    }
    if (request.owner().equals(VolumeInfo.UNKNOWN_WRITER)) {
      return "an owner cannot be called " + VolumeInfo.UNKNOWN_WRITER;
    }
    if (volume.info.sizeBytes() == 0) {
      return "volume '" + volume.info.name() + "' is still being created";
    }
    return null;
  }

  /** Returns why the requester must wait, or null. */
  private static String busy(Volume volume, AcquireWriter request, long nowNanos) {
    if (request.force()) {
      return null;
    }
    Volume.Acquisition running = volume.acquisition;
    if (running != null && !running.owner.equals(request.owner())) {
      return "'" + running.owner + "' is acquiring the volume";
    }
    String writer = volume.info.writer();
    long leftNanos = volume.leaseEndNanos - nowNanos;
    if (writer.isEmpty() || writer.equals(request.owner()) || leftNanos <= 0) {
      return null;
    }
    return "'"
        + writer
        + "' writes the volume; its lease ends in "
        + (leftNanos / 1_000_000 + 1)
        + " ms unless renewed";
  }

  private void begin(
      Volume volume, AcquireWriter request, Consumer<CtrlReply> reply, long nowNanos) {
    VolumeInfo info = volume.withWriter(newestEpoch(volume) + 1, request.owner());
    store.saveWriter(info, request.requestId());
    volume.info = info;
    volume.epochRequestId = request.requestId();
    volume.grantedRequestId = 0;
    fence(volume, request, reply, nowNanos);
  }

  /**
   * Handles a retry or a late duplicate of the request that raised the current epoch before a
   * restart or a timeout. It must not depose the writer that it created.
   */
  private void retried(
      Volume volume, AcquireWriter request, Consumer<CtrlReply> reply, long nowNanos) {
    boolean current =
        volume.info.writer().equals(request.owner()) && volume.info.epoch() == newestEpoch(volume);
    if (current) {
      fence(volume, request, reply, nowNanos);
    } else {
      reply.accept(deposed(request.requestId(), request.volume(), volume.info.epoch()));
    }
  }

  /** Grants the volume's epoch once every chunk has accepted it. */
  private void fence(
      Volume volume, AcquireWriter request, Consumer<CtrlReply> reply, long nowNanos) {
    VolumeInfo info = volume.info;
    long epoch = info.epoch();
    Volume.Acquisition acquisition =
        new Volume.Acquisition(
            request.requestId(), request.owner(), epoch, nowNanos + timeoutNanos, reply);
    volume.acquisition = acquisition;
    acquisition.unfenced = volume.chunks.size();
    for (int index = 0; index < volume.chunks.size(); index++) {
      ChunkId chunk = new ChunkId(info.id(), index);
      ControlCalls.Call call =
          new ControlCalls.Call(
              chunk,
              () -> volumes.membersKnown(chunk),
              reports.leaderNode(chunk),
              id -> new FenceEpoch(id, chunk, epoch),
              done -> fenced(volume, acquisition, done, nowNanos));
      acquisition.calls.add(call);
    }
    acquisition.calls.forEach(call -> calls.start(call, nowNanos));
  }

  /**
   * The newest known epoch. If the store has lost the last one, through a restored backup or a
   * crash, the chunks that accepted it still report it.
   */
  private long newestEpoch(Volume volume) {
    long newest = volume.info.epoch();
    for (int index = 0; index < volume.chunks.size(); index++) {
      ReportTable.Leader leader = reports.leader(new ChunkId(volume.info.id(), index));
      if (leader != null) {
        newest = Math.max(newest, leader.report().epoch());
      }
    }
    return newest;
  }

  private void fenced(
      Volume volume, Volume.Acquisition acquisition, ControlReply done, long begunNanos) {
    if (volume.acquisition != acquisition) {
      return;
    }
    if (done.status() == Status.STALE_EPOCH) {
      LOG.error("chunk {} knows an epoch newer than {}", done.chunk(), acquisition.epoch);
      abandon(volume, CtrlStatus.STALE_EPOCH, "chunk " + done.chunk() + " knows a newer epoch");
      return;
    }
    acquisition.unfenced--;
    if (acquisition.unfenced == 0) {
      volume.acquisition = null;
      volume.grantedRequestId = acquisition.requestId;
      LOG.info(
          "volume '{}': '{}' writes under epoch {}",
          volume.info.name(),
          acquisition.owner,
          acquisition.epoch);
      granted(volume, acquisition.requestId, acquisition.reply, begunNanos);
    }
  }

  private void granted(Volume volume, long requestId, Consumer<CtrlReply> reply, long fromNanos) {
    volume.leaseEndNanos = fromNanos + leaseMillis * 1_000_000;
    reply.accept(new WriterReply(requestId, volume.info.id(), volume.info.epoch(), leaseMillis));
  }

  /** Fails the pending acquisition of a deleted volume. */
  public void deleted(Volume volume) {
    if (volume.acquisition != null) {
      abandon(volume, CtrlStatus.NOT_FOUND, "the volume was deleted");
    }
  }

  private void abandon(Volume volume, CtrlStatus status, String reason) {
    Volume.Acquisition running = volume.acquisition;
    volume.acquisition = null;
    running.calls.forEach(ControlCalls.Call::cancel);
    running.reply.accept(new Refusal(running.requestId, status, reason));
  }

  private Volume held(long id, String owner, long epoch) {
    Volume volume = volumes.find(id);
    if (volume != null && volume.acquisition == null && epoch == volume.info.epoch()) {
      recognize(volume, owner);
    }
    boolean held =
        volume != null
            && volume.acquisition == null
            && volume.info.epoch() == epoch
            && volume.info.writer().equals(owner);
    return held ? volume : null;
  }

  /** In a rebuilt store, the first client that presents the newest epoch is the writer. */
  private void recognize(Volume volume, String owner) {
    if (volume.info.writer().equals(VolumeInfo.UNKNOWN_WRITER)) {
      VolumeInfo known = volume.withWriter(volume.info.epoch(), owner);
      store.saveVolume(known);
      volume.info = known;
    }
  }

  private static Refusal deposed(long requestId, long volume, long epoch) {
    return new Refusal(
        requestId,
        CtrlStatus.STALE_EPOCH,
        "epoch " + epoch + " does not hold volume number " + volume + " any more");
  }
}
