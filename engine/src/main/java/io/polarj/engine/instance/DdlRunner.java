package io.polarj.engine.instance;

import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.lock.MetadataMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tracks the {@link DdlStatement} of each thread, so that several dictionary changes can share one
 * statement's locks. Thread-safe.
 */
final class DdlRunner {
  private final DdlStatement.Services services;
  private final Map<Thread, DdlStatement> running = new ConcurrentHashMap<>();

  DdlRunner(DdlStatement.Services services) {
    this.services = services;
  }

  /** Runs the work in the thread's current statement, or in a new one if there is none. */
  <T> T call(DdlRequest request, Function<DdlStatement, T> work) {
    DdlStatement enclosing = running.get(Thread.currentThread());
    if (enclosing != null) {
      return lockAndCall(enclosing, request, work);
    }
    try (DdlStatement statement = new DdlStatement(services, request)) {
      running.put(Thread.currentThread(), statement);
      return lockAndCall(statement, request, work);
    } finally {
      running.remove(Thread.currentThread());
    }
  }

  private static <T> T lockAndCall(
      DdlStatement statement, DdlRequest request, Function<DdlStatement, T> work) {
    statement.lock(
        request.names(),
        request.exclusive() ? MetadataMode.EXCLUSIVE : MetadataMode.SHARED_UPGRADABLE);
    return work.apply(statement);
  }

  <T> T call(int waitSeconds, Function<DdlStatement, T> work) {
    return call(
        new DdlRequest(List.of(), false, null, null, waitSeconds, DdlRequest.ReplicaWait.DEFAULT),
        work);
  }

  void run(int waitSeconds, Consumer<DdlStatement> work) {
    call(
        waitSeconds,
        statement -> {
          work.accept(statement);
          return null;
        });
  }

  /** The statement that the thread runs, or null. */
  DdlStatement of(Thread thread) {
    return running.isEmpty() ? null : running.get(thread);
  }
}
