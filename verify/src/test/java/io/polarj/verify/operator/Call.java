package io.polarj.verify.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.PolarJ;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.StartException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * One use of a {@linkplain Step#forms form}. A step describes the arguments once, and this class
 * turns them into a command line or an HTTP request.
 */
@NullMarked
final class Call {
  private static final CommandLine PROGRAM = new CommandLine(PolarJ.class);

  private final String form;
  private final Tally tally;
  private final List<String> words = new ArrayList<>();
  private final List<String> options = new ArrayList<>();
  private final List<String> path = new ArrayList<>();
  private final Map<String, Object> body = new TreeMap<>();
  private String refusal = "";

  Call(String form, Tally tally) {
    this.form = form;
    this.tally = tally;
  }

  /** A further call within the same step. */
  Call then(String otherForm) {
    return new Call(otherForm, tally);
  }

  boolean is(String name) {
    return Step.name(form).equals(name);
  }

  /** A positional argument, and the next parameter of the route. */
  Call subject(Object value) {
    words.add(value.toString());
    path.add(value.toString());
    return this;
  }

  /** A positional argument, and a field of the body. */
  Call argument(String field, Object value) {
    words.add(value.toString());
    return field(field, value);
  }

  /** Only for a route. */
  Call field(String field, Object value) {
    body.put(field, value);
    return this;
  }

  /** Only for a command. */
  Call option(String name, Object value) {
    options.add(name + "=" + value);
    return this;
  }

  /** Only for a command. */
  Call flag(String name, boolean set) {
    if (set) {
      options.add(name);
    }
    return this;
  }

  /** Returns whether the call was accepted. Any failure other than a refusal is thrown. */
  boolean run(Site site) {
    return run(site.data, site::admin);
  }

  void require(Site site) {
    assertThat(run(site)).as("%s on %s: %s", Step.name(form), site, refusal).isTrue();
  }

  /** For a command on a directory without a cluster. */
  void require(Path data) {
    assertThat(run(data, () -> CtlClient.local(data)))
        .as("%s %s: %s", Step.name(form), options, refusal)
        .isTrue();
  }

  private boolean run(Path data, Supplier<CtlClient> admin) {
    return record(
        data,
        () -> {
          if (Step.isRoute(form)) {
            post(admin.get());
          } else {
            execute(data);
          }
        });
  }

  /** Counts the action as this call. For commands that would start or stop a process. */
  boolean record(Path data, Runnable action) {
    List<String> used =
        Step.isRoute(form)
            ? List.of()
            : options.stream().map(option -> option.split("=", 2)[0]).toList();
    assertThat(used).as("the options that '%s' declares", form).isSubsetOf(Step.options(form));
    Object arguments = Step.isRoute(form) ? path + " " + body : String.join(" ", arguments());
    System.out.println("$ %s: %s %s".formatted(data.getFileName(), Step.name(form), arguments));
    try {
      action.run();
    } catch (StartException e) {
      refusal = String.valueOf(e.getMessage());
      System.out.println("refused: " + refusal);
    }
    tally.count(Step.name(form), refusal.isEmpty());
    used.forEach(option -> tally.count(Step.name(form) + " " + option, refusal.isEmpty()));
    return refusal.isEmpty();
  }

  /** Adds to a count that shows how much the histories have put at risk. */
  void note(String effect, int count) {
    tally.accepted.merge("(" + effect + ")", count, Integer::sum);
  }

  String refusal() {
    return refusal;
  }

  private List<String> arguments() {
    return Stream.concat(words.stream(), options.stream()).toList();
  }

  private void post(CtlClient admin) {
    Iterator<String> values = path.iterator();
    String route = form.substring(form.indexOf('/'));
    try {
      admin.post(
          Pattern.compile("\\b[A-Z]+\\b").matcher(route).replaceAll(_ -> values.next()), body);
    } catch (StartException e) {
      assertThat(e).hasMessageNotContaining("there is no /").hasMessageNotContaining("Exception");
      // The client reports every status other than 200 as an error.
      if (!String.valueOf(e.getMessage()).endsWith("HTTP 202")) {
        throw e;
      }
    }
  }

  /** Builds only the innermost command class, because picocli inspects it again each time. */
  private void execute(Path data) {
    List<String> line = new ArrayList<>(List.of(Step.name(form).split(" ")));
    CommandLine found = PROGRAM;
    while (!line.isEmpty()
        && !(subcommand(found, line.getFirst()).getCommand() instanceof Method)) {
      found = subcommand(found, line.removeFirst());
    }
    Class<?> type = found.getCommand().getClass();
    CommandLine command = new CommandLine(type);
    line.addAll(arguments());
    line.add("--data=" + data);
    AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    command.setExecutionExceptionHandler((e, _, _) -> {
      failure.set(e);
      return 1;
    });
    command.setParameterExceptionHandler((e, _) -> {
      failure.set(e);
      return 2;
    });
    int code = command.execute(line.toArray(String[]::new));
    switch (failure.get()) {
      case StartException refused -> throw refused;
      case Exception e -> throw new AssertionError("internal error in " + line, e);
      case null -> {
        if (code != 0) {
          throw new StartException("exit code " + code);
        }
      }
    }
  }

  private static CommandLine subcommand(CommandLine parent, String name) {
    return Objects.requireNonNull(parent.getSubcommands().get(name), name);
  }
}
