package io.polarj.verify.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The JVM that runs one module's tests for a {@link WorkerProcess}. A request is a line of standard
 * input, and its replies on standard output end with {@code done}.
 *
 * <ul>
 *   <li>{@code list} replies with {@code CLASS#METHOD TAGS} for each test method.
 *   <li>A tab-separated list of methods runs them. It replies with {@code start CLASS#METHOD} for
 *       each, and stops with {@code failed} at the first failure.
 * </ul>
 */
@NullMarked
final class Worker {
  private static final PrintStream REPLIES = System.out;
  private static final Launcher LAUNCHER = LauncherFactory.create();

  private Worker() {}

  static void main() throws IOException {
    System.setOut(System.err);
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      if (line.equals("list")) {
        list();
      } else {
        run(List.of(line.split("\t", -1)));
      }
      REPLIES.println("done");
    }
    Runtime.getRuntime().halt(0);
  }

  private static void list() {
    Set<Path> roots = Set.of(Path.of("target/test-classes"));
    TestPlan plan =
        LAUNCHER.discover(
            request()
                .selectors(DiscoverySelectors.selectClasspathRoots(roots))
                .filters(ClassNameFilter.includeClassNamePatterns(".*Test(\\$.*)?"))
                .build());
    for (TestIdentifier root : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(root)) {
        String tags =
            test.getTags().stream().map(TestTag::getName).collect(Collectors.joining(","));
        methodOf(test).forEach(method -> REPLIES.println(method + " " + tags));
      }
    }
  }

  private static void run(List<String> methods) {
    CancellationToken failure = CancellationToken.create();
    int threads = Thread.getAllStackTraces().size();
    TestExecutionListener listener =
        new TestExecutionListener() {
          @Override
          public void executionStarted(TestIdentifier test) {
            methodOf(test).forEach(method -> REPLIES.println("start " + method));
          }

          @Override
          public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
              result.getThrowable().ifPresent(cause -> cause.printStackTrace(System.err));
              failure.cancel();
            }
          }
        };
    LAUNCHER.execute(
        request()
            .selectors(methods.stream().map(DiscoverySelectors::selectMethod).toList())
            .forExecution()
            .listeners(listener)
            .cancellationToken(failure)
            .build());
    if (failure.isCancellationRequested()) {
      REPLIES.println("failed");
      if (Thread.getAllStackTraces().size() > threads) {
        // The threads that the test has left behind could disturb later tests.
        Runtime.getRuntime().halt(1);
      }
    }
  }

  private static Stream<String> methodOf(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof MethodSource method) {
      String parameters = Objects.requireNonNull(method.getMethodParameterTypes()).replace(" ", "");
      return Stream.of(
          method.getClassName() + "#" + method.getMethodName() + "(" + parameters + ")");
    }
    return Stream.empty();
  }
}
