package io.polarj.testbed.site;

import io.polarj.server.cluster.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A role without a supervisor, so it stays down after a kill until it is started again. */
@NullMarked
public final class RoleJvm extends PolarjProcess {
  private final List<String> command;

  public RoleJvm(String name, Path data, List<String> jvmOptions, String... role)
      throws IOException {
    super(name, Files.createDirectories(data.resolve("log")));

    List<String> arguments = new ArrayList<>(List.of("role", "--data", data.toString()));
    arguments.addAll(1, List.of(role));
    command = JavaCommand.of(jvmOptions, arguments);
  }

  public void start(String... moreJvmOptions) throws IOException {
    List<String> line = new ArrayList<>(command);
    line.addAll(1, List.of(moreJvmOptions));
    launch(new ProcessBuilder(line));
  }

  /** Starts the roles concurrently, and returns when all are ready. */
  public static void startAll(List<RoleJvm> roles) throws IOException {
    for (RoleJvm role : roles) {
      role.start();
    }
    roles.forEach(RoleJvm::awaitReady);
  }

  public long cpuNanos() {
    return handle().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
