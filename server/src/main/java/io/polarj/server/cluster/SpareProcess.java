package io.polarj.server.cluster;

import io.polarj.server.config.StartException;
import io.polarj.server.node.SpareWarmUp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A warm JVM that becomes the next node of an instance. A JVM's memory limits are fixed, so it fits
 * only nodes with the same options: those of a sleeping instance, or else the pool's. Thread-safe.
 */
@NullMarked
public final class SpareProcess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SpareProcess.class);

  /** Leaves the processors to the first statements of the instance that has taken the last one. */
  private static final Executor LATER = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);

  private final Path pool;
  private final List<String> poolOptions;

  /** The JVM options of the sleeping instances' nodes, in the order of their falling asleep. */
  private final SequencedMap<String, List<String>> sleepers = new LinkedHashMap<>();

  private List<String> options = List.of();
  private @Nullable Process process;
  private boolean closed;

  SpareProcess(Path pool, List<String> poolOptions) {
    this.pool = pool;
    this.poolOptions = poolOptions;
    LATER.execute(this::refresh);
  }

  synchronized void expect(String instance, List<String> jvmOptions) {
    sleepers.put(instance, jvmOptions);
    refresh();
  }

  synchronized void forget(String instance) {
    if (sleepers.remove(instance) != null) {
      LATER.execute(this::refresh);
    }
  }

  private synchronized void refresh() {
    List<List<String>> wanted =
        sleepers.isEmpty() ? List.of(poolOptions) : List.copyOf(sleepers.values());
    if (process != null && (closed || !process.isAlive() || !wanted.contains(options))) {
      process.destroyForcibly();
      process = null;
    }
    if (process == null && !closed) {
      options = wanted.getLast();
      try {
        process =
            RoleProcess.spawn(
                JavaCommand.of(options, List.of("role", "spare", "--data", pool.toString())));
      } catch (IOException e) {
        LOG.warn("cannot start a spare process, so instances will wake slowly: {}", e.toString());
      }
    }
  }

  /** Gives the spare the arguments of {@code polarj role}, if it fits. The caller then owns it. */
  synchronized Optional<Process> assign(List<String> jvmOptions, List<String> arguments) {
    Process spare = process;
    if (spare == null || !options.equals(jvmOptions)) {
      return Optional.empty();
    }
    process = null;
    LATER.execute(this::refresh);
    try {
      DataOutputStream input = new DataOutputStream(spare.getOutputStream());
      input.writeUTF(String.join("\0", arguments));
      input.flush();
      return Optional.of(spare);
    } catch (IOException e) {
      LOG.warn("the spare process has ended, so a new one starts: {}", e.toString());
      spare.destroyForcibly();
      return Optional.empty();
    }
  }

  /** In the spare process: warms up, and returns the arguments of its role. */
  public static String[] awaitAssignment(Path pool) {
    try {
      SpareWarmUp.run(pool);
    } catch (IOException | RuntimeException e) {
      LOG.warn("the warm-up failed, so this node will start slowly", e);
    }
    try {
      return new DataInputStream(System.in).readUTF().split("\0", -1);
    } catch (IOException e) {
      throw new StartException("the supervisor has assigned no role to this spare process", e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    refresh();
  }
}
