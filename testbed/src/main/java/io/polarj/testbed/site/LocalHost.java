package io.polarj.testbed.site;

import io.polarj.server.cluster.Background;
import io.polarj.server.cluster.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A new cluster of one host on loopback, which needs no {@link Sandbox}. */
@NullMarked
public final class LocalHost extends PolarjProcess implements AutoCloseable {
  private final Path data;
  private final List<String> command;

  /** Writes the settings, and starts nothing yet. The options are those of {@code polarj up}. */
  public LocalHost(
      Path root, Map<String, String> settings, List<String> jvmOptions, String... options)
      throws IOException {
    super("cluster", root);
    data = Workspace.configure(root.resolve("data"), settings);
    List<String> jvm = new ArrayList<>(jvmOptions);
    jvm.add("-D" + Background.ENDS_WITH_PARENT + "=true");
    command =
        JavaCommand.of(
            jvm, Stream.concat(Stream.of("up", "--data=" + data), Stream.of(options)).toList());
  }

  public Path data() {
    return data;
  }

  public void start() throws IOException {
    launch(new ProcessBuilder(command));
  }

  @Override
  public void close() {
    kill();
  }
}
