package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Settings;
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
 * A JVM that becomes the next node of an instance. A JVM's memory limits are fixed, so it fits only
 * nodes with the same options. A permanent spare warms up, and has the options of a sleeping
 * instance, or else those that instances inherit. Otherwise one starts only while an instance is
 * created. Thread-safe.
 */
@NullMarked
public final class SpareProcess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SpareProcess.class);

  /** Leaves the processors to the first statements of the instance that has taken the last one. */
  private static final Executor LATER = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);

  private final Path pool;

  /** Empty unless the spare is permanent. */
  private final Optional<List<String>> poolOptions;

  /** The JVM options of the nodes that are expected to start, by instance, oldest first. */
  private final SequencedMap<String, List<String>> expected = new LinkedHashMap<>();

  private List<String> options = List.of();
  private @Nullable Process process;
  private boolean closed;

  SpareProcess(Path pool, Optional<List<String>> poolOptions) {
    this.pool = pool;
    this.poolOptions = poolOptions;
    poolOptions.ifPresent(_ -> LATER.execute(this::refresh));
  }

  /** Whether to {@link #expect} the node of an instance in that state. */
  boolean preparesFor(InstanceState state) {
    return poolOptions.isPresent()
        ? state == InstanceState.SLEEPING
        : state == InstanceState.ALLOCATING || state == InstanceState.CREATING;
  }

  synchronized void expect(String instance, List<String> jvmOptions) {
    expected.put(instance, jvmOptions);
    refresh();
  }

  synchronized void forget(String instance) {
    if (expected.remove(instance) != null) {
      LATER.execute(this::refresh);
    }
  }

  private synchronized void refresh() {
    List<List<String>> wanted =
        expected.isEmpty() ? poolOptions.stream().toList() : List.copyOf(expected.values());
    if (process != null && (closed || !process.isAlive() || !wanted.contains(options))) {
      process.destroyForcibly();
      process = null;
    }
    if (process == null && !closed && !wanted.isEmpty()) {
      options = wanted.getLast();
      try {
        process =
            RoleProcess.spawn(
                JavaCommand.of(options, List.of("role", "spare", "--data", pool.toString())));
      } catch (IOException e) {
        LOG.warn("cannot start a spare process, so instances will start slowly: {}", e.toString());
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
    if (poolOptions.isEmpty()) {
      expected.values().remove(jvmOptions);
    }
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
      if (Settings.read(pool).get(ClientKeys.INSTANCE_SPARE)) {
        SpareWarmUp.run(pool);
      }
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
