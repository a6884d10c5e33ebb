package io.polarj.verify.storage.paxos;

import io.polarj.verify.storage.fault.CrashPoint;

/**
 * The parameters of a run besides its seed.
 *
 * @param chaosMillis the virtual duration of the fault phase
 * @param injectsFaults whether random faults are injected; without them there are two hosts
 * @param crash an additional crash of the first host. If it dies alone, its writes in flight are
 *     applied fully and it stays down. If both hosts die, their writes are applied partially and
 *     both restart.
 * @param chunksAcceptOldEpochs violates S6 below the lock, to test the checker
 */
public record PaxosOptions(
    int chaosMillis, boolean injectsFaults, CrashPoint crash, boolean chunksAcceptOldEpochs) {
  public static final PaxosOptions DEFAULT = new PaxosOptions(40_000, true, CrashPoint.NONE, false);

  PaxosOptions acceptingOldEpochs() {
    return new PaxosOptions(chaosMillis, injectsFaults, crash, true);
  }
}
