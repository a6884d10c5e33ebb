package io.polarj.platform.shm;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;

/**
 * Wakes another process's loop, or one of its threads that waits directly for a reply.
 *
 * <p>It is a shared page of futex words, each 1 while its owner sleeps. The first word is the
 * loop's, and the others belong to {@link Sleeper}s. A loop that sleeps on file descriptors stores
 * 2 instead, and is woken through a {@link Pipe} whose descriptor number follows its word.
 *
 * <p>Ring after publishing the work. That costs one load if the loop is awake, and does nothing if
 * the doorbell is closed. A faulty peer can at worst cause a spurious wake-up, or leave a sleeper
 * waiting until its timeout. Thread-safe.
 */
public final class Doorbell implements AutoCloseable {
  /** The number of threads that can sleep on it besides the loop. */
  public static final int MAX_SLEEPERS = 63;

  static final int BYTES = 4096;
  static final int AWAKE = 0;
  static final int ASLEEP = 1;
  static final int ASLEEP_AT_PIPE = 2;
  static final int LOOP = 0;
  private static final int PIPE_OFFSET = Integer.BYTES;

  /** The one-byte wake-ups that may accumulate in the pipe, far below its capacity. */
  private static final int MAX_UNREAD = 64;

  private static final int WORD_BYTES = BYTES / (1 + MAX_SLEEPERS);
  private static final VarHandle WORD = ValueLayout.JAVA_INT.varHandle();

  private final SharedMemory memory;
  private final Pipe pipe;
  private final MemorySegment[] words = new MemorySegment[1 + MAX_SLEEPERS];

  /** Confined to the loop. */
  private int unread;

  private Doorbell(SharedMemory memory, Pipe pipe) {
    this.memory = memory;
    this.pipe = pipe;
    for (int i = 0; i < words.length; i++) {
      words[i] = memory.segment().asSlice((long) i * WORD_BYTES, Integer.BYTES);
    }
  }

  static Doorbell create() throws IOException {
    Pipe pipe = Pipe.create();
    SharedMemory memory = SharedMemory.create("doorbell", BYTES, true);
    memory.segment().set(ValueLayout.JAVA_INT, PIPE_OFFSET, pipe.writeEnd());
    return new Doorbell(memory, pipe);
  }

  /** Opens the doorbell of a loop on this host. */
  public static Doorbell open(SharedMemory.Name name) throws IOException {
    if (name.bytes() != BYTES) {
      throw new IOException("a doorbell of " + name.bytes() + " bytes");
    }
    SharedMemory memory = SharedMemory.open(name, true);
    int pipe = memory.segment().get(ValueLayout.JAVA_INT, PIPE_OFFSET);
    return new Doorbell(memory, Pipe.open(name.pid(), pipe));
  }

  public SharedMemory.Name name() {
    return memory.name();
  }

  /** Wakes the loop. Work published before the call is never missed. */
  public void ring() {
    ring(LOOP);
  }

  /**
   * Wakes the sleeper. If it is not asleep, wakes the loop instead, because the sleeper may be busy
   * with something else. 0 wakes only the loop.
   */
  public void ring(int sleeper) {
    VarHandle.fullFence();
    if (!wake(sleeper) && sleeper != LOOP) {
      wake(LOOP);
    }
  }

  /** Returns whether the sleeper was asleep. */
  boolean wake(int sleeper) {
    MemorySegment word = words[sleeper];
    int state = (int) WORD.getVolatile(word, 0L);
    if (state == AWAKE || !WORD.compareAndSet(word, 0L, state, AWAKE)) {
      return false;
    }
    if (state == ASLEEP_AT_PIPE) {
      pipe.write();
    } else {
      LinuxCalls.futexWake(word);
    }
    return true;
  }

  /** Publishes whether the sleeper needs to be woken. Called only by that sleeper. */
  void setState(int sleeper, int state) {
    WORD.setVolatile(words[sleeper], 0L, state);
  }

  /** The descriptor on which the loop sleeps. Each write is a ring; the bytes have no meaning. */
  int descriptor() {
    return pipe.readEnd();
  }

  /** Called by the loop after it has slept on the pipe. */
  void wokenUp() {
    if ((int) WORD.getAndSet(words[LOOP], 0L, AWAKE) == AWAKE && ++unread >= MAX_UNREAD) {
      pipe.drain();
      unread = 0;
    }
  }

  /** Sleeps until rung, or returns at once if already rung. Called only by that sleeper. */
  void sleep(int sleeper, MemorySegment timeout) {
    LinuxCalls.futexWait(words[sleeper], ASLEEP, timeout);
  }

  @Override
  public void close() {
    memory.close();
  }
}
