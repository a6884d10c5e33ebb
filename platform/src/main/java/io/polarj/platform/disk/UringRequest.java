package io.polarj.platform.disk;

import io.polarj.platform.linux.SystemError;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/** A request in a {@link UringPoller}. Keeps its buffer reachable. */
final class UringRequest {
  private final UringBlockDevice device;
  private final UringOperation operation;
  private final int fd;
  private final long offset;
  private final MemorySegment memory;
  private final IoCallback done;
  private int progress;
  private IOException error;
  private boolean finished;

  /** {@code buffer} is null for a flush. */
  UringRequest(
      UringBlockDevice device,
      UringOperation operation,
      int fd,
      long offset,
      ByteBuffer buffer,
      IoCallback done) {
    this.device = device;
    this.operation = operation;
    this.fd = fd;
    this.offset = offset;
    this.memory = buffer == null ? MemorySegment.NULL : MemorySegment.ofBuffer(buffer);
    this.done = done;
  }

  void push(RingMemory ring, int slot) {
    ring.push(
        operation.opcode,
        fd,
        offset + progress,
        memory.address() + progress,
        (int) memory.byteSize() - progress,
        operation.flags,
        slot);
  }

  /** Processes a result. Returns false if a remainder must be resubmitted. */
  boolean ended(int result) {
    if (result == -SystemError.EINTR || result == -SystemError.EAGAIN) {
      return false;
    }
    if (result < 0) {
      String message = describe() + ": " + SystemError.message(-result);
      error =
          DeviceCalls.noSpace(-result) ? new NoSpaceException(message) : new IOException(message);
      return true;
    }
    if (operation == UringOperation.FLUSH) {
      return true;
    }
    progress += result;
    if (progress >= memory.byteSize()) {
      return true;
    }
    if (result == 0 || progress % BlockDevice.ALIGNMENT != 0) {
      error = new EOFException(describe() + ": ends at " + (offset + progress));
      return true;
    }
    return false;
  }

  void complete() {
    finished = true;
    device.completed(done, error);
  }

  /** Fails the request, unless it has already completed. */
  boolean fail(IOException reason) {
    if (finished) {
      return false;
    }
    error = new IOException(describe() + ": " + reason.getMessage(), reason);
    complete();
    return true;
  }

  private String describe() {
    return device.path()
        + ": "
        + operation.label
        + (operation == UringOperation.FLUSH ? "" : " at " + offset);
  }
}
