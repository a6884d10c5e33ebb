package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a scenario as root in new network, mount and PID namespaces. Its traffic cannot leave them,
 * and its processes and interfaces end with it.
 */
final class Sandbox {
  /** Runs in the sandbox's JVM, and needs a constructor without parameters. */
  interface Scenario {
    void run(Path root) throws Exception;
  }

  private static final String USER = System.getProperty("user.name");

  private Sandbox() {}

  static void run(Class<? extends Scenario> scenario, Path root)
      throws IOException, InterruptedException {
    List<String> command = asRoot("unshare", "--net", "--pid", "--kill-child", "--mount-proc");
    command.addAll(
        JavaCommand.of(
            List.of("-Xmx768m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
            List.of(scenario.getName(), root.toString())));
    command.set(command.indexOf(PolarJ.class.getName()), Sandbox.class.getName());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader()) {
      output.lines().forEach(System.out::println);
      assertThat(process.waitFor()).as("exit code of %s; see its output", scenario).isZero();
    } finally {
      process.getOutputStream().close();
      process.waitFor();
      Program.run(new ProcessBuilder(asRoot("chown", "-R", USER, root.toString())));
    }
  }

  private static List<String> asRoot(String... words) {
    List<String> command = new ArrayList<>(USER.equals("root") ? List.of() : List.of("sudo", "-n"));
    command.addAll(List.of(words));
    return command;
  }

  public static void main(String[] arguments) {
    Thread.ofPlatform().daemon().start(Sandbox::endWithInput);
    int code = 1;
    try {
      Class.forName(arguments[0])
          .asSubclass(Scenario.class)
          .getDeclaredConstructor()
          .newInstance()
          .run(Path.of(arguments[1]));
      code = 0;
    } catch (Exception | Error e) {
      e.printStackTrace(System.err);
    } finally {
      Runtime.getRuntime().halt(code);
    }
  }

  private static void endWithInput() {
    try {
      System.in.readAllBytes();
    } catch (IOException e) {
      e.printStackTrace(System.err);
    }
    Runtime.getRuntime().halt(1);
  }
}
