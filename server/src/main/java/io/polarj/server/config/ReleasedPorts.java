package io.polarj.server.config;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blocks of ports whose instances this host has seen purged. Applications may still have those
 * addresses, and a clone would accept their passwords, so another name gets such a block last.
 *
 * <p>The file has a line {@code FIRST_PORT NAME} per block, oldest first. It only orders a choice,
 * so a failure to use it stops neither a purge nor a creation.
 */
@NullMarked
public record ReleasedPorts(Path pool) {
  private static final Logger LOG = LoggerFactory.getLogger(ReleasedPorts.class);
  private static final String FILE = "released-ports";

  /** The first ports of the range's blocks: the name's former one, unused ones, then the oldest. */
  public List<Integer> candidates(PortRange range, String name) {
    List<String> lines = lines();
    List<String> ports = lines.stream().map(line -> line.split(" ", 2)[0]).toList();
    return IntStream.iterate(
            range.first(),
            first -> range.contains(first + InstanceSpec.PORTS - 1),
            first -> first + InstanceSpec.PORTS)
        .boxed()
        .sorted(
            Comparator.comparing((Integer first) -> !lines.contains(first + " " + name))
                .thenComparingInt(first -> ports.indexOf(first.toString())))
        .toList();
  }

  /** The caller holds the lock of the instances' directories. */
  void add(InstanceRecord record) {
    if (record.spec().hasBlock()) {
      String prefix = record.spec().firstPort() + " ";
      List<String> lines = new ArrayList<>(lines());
      lines.removeIf(line -> line.startsWith(prefix));
      lines.add(prefix + record.name());
      try {
        PrivateFiles.write(pool.resolve(FILE), String.join("\n", lines) + "\n");
      } catch (IOException e) {
        LOG.warn("the next instance may get the ports of {}: {}", record.name(), e.toString());
      }
    }
  }

  private List<String> lines() {
    try {
      return Files.exists(pool.resolve(FILE)) ? Files.readAllLines(pool.resolve(FILE)) : List.of();
    } catch (IOException e) {
      LOG.warn("the next instance may get the ports of a purged one: {}", e.toString());
      return List.of();
    }
  }
}
