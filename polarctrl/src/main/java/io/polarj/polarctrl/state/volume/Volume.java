package io.polarj.polarctrl.state.volume;

import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.node.ControlCalls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** A volume in PolarCtrl's memory: its stored record and the operations in progress. */
public final class Volume {
  /** A client that is waiting for the volume to reach its target size. */
  record Waiter(long requestId, long deadlineNanos, Consumer<CtrlReply> reply) {}

  /** An epoch that is being sent to every chunk. */
  static final class Acquisition {
    final long requestId;
    final String owner;
    final long epoch;
    final long deadlineNanos;
    final List<ControlCalls.Call> calls = new ArrayList<>();
    Consumer<CtrlReply> reply;
    int unfenced;

    Acquisition(
        long requestId, String owner, long epoch, long deadlineNanos, Consumer<CtrlReply> reply) {
      this.requestId = requestId;
      this.owner = owner;
      this.epoch = epoch;
      this.deadlineNanos = deadlineNanos;
      this.reply = reply;
    }
  }

  VolumeInfo info;

  /** The nodes of each chunk. Includes chunks beyond the size while they are being created. */
  final List<List<Integer>> chunks = new ArrayList<>();

  final List<Waiter> waiters = new ArrayList<>();

  /** The requests that create its chunks. */
  final List<ControlCalls.Call> creations = new ArrayList<>();

  int replicasToCreate;
  Acquisition acquisition;
  long leaseEndNanos;
  long grantedRequestId;

  /** The request for which the newest epoch was raised, granted or not; 0 if unknown. */
  long epochRequestId;

  Volume(VolumeInfo info) {
    this.info = info;
  }

  public VolumeInfo info() {
    return info;
  }

  public List<List<Integer>> chunks() {
    return Collections.unmodifiableList(chunks);
  }

  public int replicasToCreate() {
    return replicasToCreate;
  }

  /** Whether a writer holds an unexpired lease, or is acquiring the volume. */
  public boolean hasWriter(long nowNanos) {
    return acquisition != null || (!info.writer().isEmpty() && nowNanos - leaseEndNanos < 0);
  }

  VolumeInfo withSize(long sizeBytes, long targetBytes) {
    return with(sizeBytes, targetBytes, info.epoch(), info.writer(), info.snapshot());
  }

  VolumeInfo withWriter(long epoch, String writer) {
    return with(info.sizeBytes(), info.targetBytes(), epoch, writer, info.snapshot());
  }

  VolumeInfo withSnapshot(int snapshot) {
    return with(info.sizeBytes(), info.targetBytes(), info.epoch(), info.writer(), snapshot);
  }

  /** The record of a clone that no longer depends on its parent. */
  VolumeInfo withoutParent() {
    return new VolumeInfo(
        info.id(),
        info.name(),
        info.sizeBytes(),
        info.targetBytes(),
        info.chunkBytes(),
        info.replicas(),
        info.epoch(),
        info.writer(),
        info.snapshot(),
        0,
        0);
  }

  private VolumeInfo with(
      long sizeBytes, long targetBytes, long epoch, String writer, int snapshot) {
    return new VolumeInfo(
        info.id(),
        info.name(),
        sizeBytes,
        targetBytes,
        info.chunkBytes(),
        info.replicas(),
        epoch,
        writer,
        snapshot,
        info.parent(),
        info.parentSnapshot());
  }
}
