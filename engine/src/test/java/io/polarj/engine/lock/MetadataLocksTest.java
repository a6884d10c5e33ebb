package io.polarj.engine.lock;

import static io.polarj.engine.lock.MetadataMode.EXCLUSIVE;
import static io.polarj.engine.lock.MetadataMode.SHARED_NO_WRITE;
import static io.polarj.engine.lock.MetadataMode.SHARED_READ;
import static io.polarj.engine.lock.MetadataMode.SHARED_READ_ONLY;
import static io.polarj.engine.lock.MetadataMode.SHARED_UPGRADABLE;
import static io.polarj.engine.lock.MetadataMode.SHARED_WRITE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.error.EngineException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetadataLocksTest {
  private static final ObjectName A = new ObjectName("s", "a");
  private static final ObjectName B = new ObjectName("s", "b");

  private final WaitForGraph graph = new WaitForGraph();
  private final MetadataLocks locks = new MetadataLocks(graph);
  private final ReplicaMetadataLocks replica = new ReplicaMetadataLocks(locks);
  private final LockOwner reader = new LockOwner();
  private final LockOwner late = new LockOwner();
  private final LockOwner ddl = new LockOwner();

  private CompletableFuture<Void> blocked(Runnable request) {
    long before = graph.blocked().count();
    CompletableFuture<Void> result =
        CompletableFuture.runAsync(request, Thread::startVirtualThread);
    await()
        .atMost(1, MINUTES)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> graph.blocked().count() > before);
    return result;
  }

  private boolean available(MetadataMode mode) {
    LockOwner probe = new LockOwner();
    probe.timeoutMillis(0);
    Throwable refusal = catchThrowable(() -> locks.acquire(probe, A, mode));
    locks.releaseAll(probe);
    return refusal == null;
  }

  @Test
  void unusedNamesAreEvictedAndHeldOnesAreKept() {
    locks.acquire(reader, A, MetadataMode.SHARED_WRITE);
    for (int i = 0; i < 3 * MetadataLocks.MIN_LOCKS_BEFORE_SWEEP; i++) {
      locks.acquire(late, new ObjectName("s", "t" + i), MetadataMode.SHARED_WRITE);
      locks.releaseAll(late);
    }
    assertThat(locks.size()).isLessThanOrEqualTo(MetadataLocks.MIN_LOCKS_BEFORE_SWEEP);
    assertThat(available(MetadataMode.EXCLUSIVE)).isFalse();
  }

  @Test
  void modesHaveMySqlCompatibility() {
    StringBuilder matrix = new StringBuilder();
    for (MetadataMode held : MetadataMode.values()) {
      locks.acquire(ddl, A, held);
      for (MetadataMode wanted : MetadataMode.values()) {
        matrix.append(available(wanted) ? '+' : '-');
      }
      matrix.append(' ');
      locks.releaseAll(ddl);
    }
    assertThat(matrix).hasToString("+++++- ++-+-- +-+++- +++--- +-+--- ------ ");
    assertThat(locks.list()).isEmpty();
  }

  @Test
  void pendingDdlBlocksNewReadersUntilItGivesUp() {
    locks.acquire(reader, A, SHARED_READ);
    var drop = blocked(() -> locks.acquire(ddl, A, EXCLUSIVE));
    var read = blocked(() -> locks.acquire(late, A, SHARED_READ));
    locks.acquire(reader, A, SHARED_READ);
    ddl.interrupt();
    assertThatThrownBy(drop::join).hasCauseInstanceOf(EngineException.Interrupted.class);
    read.join();
  }

  @Test
  void exclusiveLockExcludesDmlOfAllThreads() {
    AtomicInteger writers = new AtomicInteger();
    Runnable dml =
        () -> {
          LockOwner owner = new LockOwner();
          for (int i = 0; i < 500; i++) {
            locks.acquire(owner, A, SHARED_WRITE);
            writers.incrementAndGet();
            Thread.yield();
            writers.decrementAndGet();
            locks.releaseAll(owner);
          }
        };
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            Stream.generate(() -> CompletableFuture.runAsync(dml, Thread::startVirtualThread))
                .limit(20)
                .toArray(CompletableFuture<?>[]::new));
    while (!all.isDone()) {
      locks.acquire(ddl, A, EXCLUSIVE);
      assertThat(writers).hasValue(0);
      locks.releaseAll(ddl);
    }
    all.join();
    assertThat(locks.list()).isEmpty();
  }

  @Test
  void upgradePassesDdlThatWaitsForIt() {
    locks.acquire(ddl, A, SHARED_UPGRADABLE);
    var drop = blocked(() -> locks.acquire(late, A, EXCLUSIVE));
    locks.acquire(ddl, A, SHARED_NO_WRITE);
    locks.acquire(ddl, A, EXCLUSIVE);
    locks.releaseAll(ddl);
    drop.join();
  }

  @Test
  void transactionIsTheVictimEvenWhenDdlClosesTheCycle() {
    locks.acquire(ddl, A, EXCLUSIVE);
    locks.acquire(reader, B, SHARED_READ);
    var read =
        blocked(() -> locks.acquire(reader, A, SHARED_READ))
            .whenComplete((_, _) -> locks.releaseAll(reader));
    locks.acquire(ddl, B, EXCLUSIVE);
    assertThatThrownBy(read::join).hasCauseInstanceOf(EngineException.Deadlock.class);
  }

  @Test
  void ddlOvertakesQueuedDmlOnlyFourTimes() {
    LockOwner holder = ddl;
    locks.acquire(holder, A, EXCLUSIVE);
    var write = blocked(() -> locks.acquire(late, A, SHARED_WRITE));
    for (int round = 0; round <= 4; round++) {
      LockOwner next = new LockOwner();
      var rename = blocked(() -> locks.acquire(next, A, EXCLUSIVE));
      locks.releaseAll(holder);
      if (round == 4) {
        write.join();
        locks.releaseAll(late);
      }
      rename.join();
      holder = next;
    }
    assertThat(locks.waiting(A)).isZero();
  }

  @Test
  void pendingReadLockBlocksNewWritersButNotRunningTransactions() {
    locks.acquire(reader, A, SHARED_READ);
    locks.acquire(late, A, SHARED_WRITE);
    var lock = blocked(() -> locks.acquire(ddl, A, SHARED_READ_ONLY));
    assertThat(available(SHARED_WRITE)).isFalse();
    assertThat(available(SHARED_READ)).isTrue();
    locks.acquire(reader, A, SHARED_WRITE);
    locks.releaseAll(reader);
    locks.releaseAll(late);
    lock.join();
  }

  @Test
  void tableLocksCoverTheirSessionsTransactionsAndOutliveThem() {
    locks.acquire(ddl, A, EXCLUSIVE);
    reader.inheritLocksOf(ddl);
    locks.acquire(reader, A, SHARED_WRITE);
    locks.releaseAll(reader);
    assertThat(available(SHARED_READ)).isFalse();
  }

  @Test
  void replicaReadersThatBlockDdlNeverWaitForPendingDdl() {
    replica.acquireShared(reader, A);
    replica.acquireShared(late, B);
    replica.install(List.of(new DdlLock(1, Set.of(A), false)));
    var read = blocked(() -> replica.acquireShared(late, A));
    replica.install(List.of(new DdlLock(1, Set.of(A), false), new DdlLock(2, Set.of(B), false)));
    read.join();
    replica.acquireShared(reader, B);
    locks.releaseAll(reader);
    assertThat(replica.blocked()).hasSize(2);
    locks.releaseAll(late);
    assertThat(replica.blocked()).isEmpty();
  }

  @Test
  void waitingReplicaReaderRunsBetweenConsecutiveDdlLocks() {
    replica.install(List.of(new DdlLock(1, Set.of(ObjectName.ofSchema("s")), false)));
    var read = blocked(() -> replica.acquireShared(reader, A));
    assertThat(replica.blocked()).isEmpty();
    replica.install(List.of(new DdlLock(2, Set.of(A), false)));
    read.join();
    assertThat(replica.blocked()).containsExactly(new ReplicaMetadataLocks.Blocked(2, 0));
  }

  @Test
  void preemptionAbortsBlockersButNotWaiters() {
    replica.acquireShared(reader, A);
    replica.install(List.of(new DdlLock(1, Set.of(A), false)));
    var read = blocked(() -> replica.acquireShared(late, A));
    replica.install(DdlLock.decode(DdlLock.encode(List.of(new DdlLock(1, Set.of(A), true)))));
    assertThat(replica.blocked()).isEmpty();
    assertThat(reader.metadata().revocation()).contains("s.a");
    replica.install(List.of());
    read.join();
    assertThat(late.metadata().revocation()).isNull();
  }

  @Test
  void anOwnerOfManyLocksCoversExactlyThoseThatItHolds() {
    List<ObjectName> names =
        IntStream.range(0, 50_000).mapToObj(i -> new ObjectName("s", "t" + i)).toList();
    names.forEach(name -> locks.acquire(ddl, name, MetadataMode.SHARED_READ));
    locks.acquire(ddl, names.get(1), MetadataMode.EXCLUSIVE);
    assertThat(ddl.metadata().covers(names.get(1), MetadataMode.EXCLUSIVE)).isTrue();

    locks.releaseSince(ddl, 100);
    locks.release(ddl, names.getFirst());

    assertThat(ddl.metadata().covers(names.get(1), MetadataMode.EXCLUSIVE)).isFalse();
    assertThat(names)
        .filteredOn(name -> ddl.metadata().covers(name, MetadataMode.SHARED_READ))
        .isEqualTo(names.subList(1, 100));
  }
}
