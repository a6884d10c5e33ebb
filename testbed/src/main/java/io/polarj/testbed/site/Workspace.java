package io.polarj.testbed.site;

import io.polarj.platform.disk.Directories;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options of a command that starts its own cluster, and its temporary directory, which is kept
 * after a failure.
 */
@NullMarked
public class Workspace {
  public interface Work {
    void run(Path root) throws IOException, SQLException, InterruptedException;
  }

  /** For a cluster that shares the machine's ports. */
  public static final class OnLoopback extends Workspace {
    @Option(
        names = "--port",
        paramLabel = "PORT",
        showDefaultValue = Visibility.ALWAYS,
        description = "The first of up to 300 ports to use.")
    private int port = 24300;

    public int port() {
      return port;
    }

    @Override
    void check(Arguments arguments) {
      super.check(arguments);
      arguments.between(1, 65_000, port, "--port");
    }
  }

  @SuppressWarnings("NullAway.Init") // Injected by picocli.
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--in",
      paramLabel = "DIR",
      showDefaultValue = Visibility.ALWAYS,
      description = "Parent of the temporary data directory.")
  private Path in = Path.of(".");

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting as KEY=VALUE. May be repeated.")
  private Map<String, String> overrides = new TreeMap<>();

  public Map<String, String> overrides() {
    return overrides;
  }

  /** The command's settings, unless the user has replaced them. */
  public Map<String, String> settings(Map<String, String> defaults) {
    Map<String, String> settings = new TreeMap<>(defaults);
    settings.putAll(overrides);
    return settings;
  }

  void check(Arguments arguments) {
    arguments.check(Files.isDirectory(in), "--in: there is no directory " + in);
  }

  public Path create() throws IOException {
    check(new Arguments(command.commandLine()));
    return Files.createTempDirectory(in.toRealPath(), "polarj-" + command.name());
  }

  public void use(Work work) throws IOException, InterruptedException {
    use(create(), /* keep= */ false, work);
  }

  public static void use(Path root, boolean keep, Work work)
      throws IOException, InterruptedException {
    System.out.println("data and logs in " + root);
    try {
      work.run(root);
    } catch (IOException | SQLException | StartException e) {
      throw new StartException(e.getMessage() + "\nThe data and logs are kept in " + root, e);
    }
    if (!keep) {
      Directories.delete(root);
    }
  }

  /** Creates a data directory with these settings, and returns it. */
  public static Path configure(Path data, Map<String, String> settings) throws IOException {
    Files.write(
        Files.createDirectories(data).resolve(Settings.FILE),
        settings.entrySet().stream().map(Object::toString).toList());
    return data;
  }
}
