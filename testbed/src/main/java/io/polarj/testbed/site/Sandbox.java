package io.polarj.testbed.site;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.server.PolarJ;
import io.polarj.server.cluster.Background;
import io.polarj.server.cluster.JavaCommand;
import io.polarj.server.config.StartException;
import io.polarj.testbed.support.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a scenario as root in new network, mount and PID namespaces. Its traffic cannot leave them,
 * its names collide with no other sandbox's, and its processes and interfaces end with it.
 */
@NullMarked
public final class Sandbox {
  /** Runs in the sandbox's JVM, and needs a constructor without parameters. */
  public interface Scenario {
    void run(Path root) throws Exception;
  }

  private static final String USER = System.getProperty("user.name");
  private static final String FAILURE_FILE = "failure.txt";
  private static final String OPTIONS_FILE = "options.json";

  /** The roles inherit the compiler's limit: they are many, and most of them live briefly. */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx768m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private Sandbox() {}

  /** Copies the scenario's output, and throws its failure as a {@link StartException}. */
  public static void run(Class<? extends Scenario> scenario, Path root)
      throws IOException, InterruptedException {
    List<String> command = asRoot("unshare", "--net", "--pid", "--kill-child", "--mount-proc");
    // The first process of a PID namespace must reap orphans, which a JVM does not do.
    command.addAll(List.of("sh", "-c", "\"$@\"; exit", "sh"));
    command.addAll(JavaCommand.of(JVM_OPTIONS, List.of(scenario.getName(), root.toString())));
    command.set(command.indexOf(PolarJ.class.getName()), Sandbox.class.getName());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader()) {
      output.lines().forEach(System.out::println);
      process.waitFor();
    } finally {
      process.getOutputStream().close();
      process.waitFor();
    }
    Path failure = root.resolve(FAILURE_FILE);
    if (process.exitValue() != 0 && Files.notExists(failure)) {
      throw new StartException(
          "the sandbox ended with exit code %d; it needs root or passwordless sudo, and unshare"
              .formatted(process.exitValue()));
    }
    Programs.run(asRoot("chown", "-R", USER, root.toString()).toArray(String[]::new));
    if (process.exitValue() != 0) {
      throw new StartException(Files.readString(failure));
    }
  }

  /** The scenario runs in another JVM, and gets its options from {@link #readOptions}. */
  public static void run(Class<? extends Scenario> scenario, Path root, Record options)
      throws IOException, InterruptedException {
    new ObjectMapper().writeValue(root.resolve(OPTIONS_FILE).toFile(), options);
    run(scenario, root);
  }

  public static <T extends Record> T readOptions(Path root, Class<T> type) throws IOException {
    return new ObjectMapper().readValue(root.resolve(OPTIONS_FILE).toFile(), type);
  }

  private static List<String> asRoot(String... words) {
    List<String> command = new ArrayList<>(USER.equals("root") ? List.of() : List.of("sudo", "-n"));
    command.addAll(List.of(words));
    return command;
  }

  public static void main(String[] arguments) throws IOException {
    Background.haltAtEndOfInput(1);
    Path root = Path.of(arguments[1]);
    int code = 1;
    try {
      var constructor =
          Class.forName(arguments[0]).asSubclass(Scenario.class).getDeclaredConstructor();
      constructor.setAccessible(true);
      constructor.newInstance().run(root);
      code = 0;
    } catch (Exception | Error e) {
      Files.writeString(root.resolve(FAILURE_FILE), describe(e));
    } finally {
      Runtime.getRuntime().halt(code);
    }
  }

  /** The message of an expected failure, and the stack trace of any other. */
  public static String describe(Throwable failure) {
    if (failure instanceof StartException) {
      return String.valueOf(failure.getMessage());
    }
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    return trace.toString();
  }
}
