package io.polarj.verify.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.RecoveryView;
import io.polarj.server.health.ClusterHealth;
import io.polarj.server.health.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * An operator who knows only the next step that {@code polarj status} names, and cannot start the
 * lost hosts. Every named command must be accepted and have an effect. A command that gives up data
 * runs only once it has been named for a few seconds.
 */
@NullMarked
final class SimOperator {
  private static final Pattern COMMAND = Pattern.compile("`polarj ([^`]+)`");
  private static final Pattern DESTRUCTIVE =
      Pattern.compile("restore|.*(--incomplete|lost|loss).*");
  private static final long HESITATION_NANOS = 3_000 * SimSite.MILLIS;

  private final SimSite site;
  private final List<String> commands = new ArrayList<>();
  private String named = "";
  private long namedNanos;
  private Loss.Cost cost = Loss.Cost.NO_COMMAND;

  SimOperator(SimSite site) {
    this.site = site;
  }

  /** The highest cost of the commands so far. */
  Loss.Cost cost() {
    return cost;
  }

  List<String> commands() {
    return commands;
  }

  /** Takes the next step, if there is one. Returns whether the cluster is called healthy. */
  boolean act() {
    List<Finding> findings = ClusterHealth.findings(site.facts());
    Matcher command = COMMAND.matcher(findings.isEmpty() ? "" : findings.getFirst().remedy());
    String line = command.find() ? command.group(1) : "status";
    if (!line.equals(named)) {
      named = line;
      namedNanos = site.scheduler.nowNanos();
    }
    if (!DESTRUCTIVE.matcher(line).matches()
        || site.scheduler.nowNanos() - namedNanos > HESITATION_NANOS) {
      Loss.Cost paid = run(line);
      if (paid != Loss.Cost.NO_COMMAND) {
        commands.add(line);
        cost = Collections.max(List.of(cost, paid));
      }
    }
    return findings.isEmpty();
  }

  private Loss.Cost run(String line) {
    List<String> words = List.of(line.replaceFirst("^ctl ", "").split(" "));
    return switch (words.getFirst()) {
      case "status", "host", "summary" -> Loss.Cost.NO_COMMAND;
      case "restore" -> Loss.Cost.RESTORE;
      case "recover" -> recover(words);
      case "merge-survivors" -> mergeSurvivors();
      case "lost" -> change(operator -> operator.lost(Integer.parseInt(words.get(1)), false));
      case "recommission" ->
          change(operator -> operator.recommission(Integer.parseInt(words.get(1))));
      case "accept-loss" -> acceptLoss(words.get(1));
      default -> throw new AssertionError("status names the unknown command " + line);
    };
  }

  private Loss.Cost change(Consumer<Operator> command) {
    return site.ask(operator -> {
      command.accept(operator);
      return Loss.Cost.COMMANDS;
    });
  }

  private Loss.Cost recover(List<String> words) {
    Set<Long> incomplete =
        words.stream()
            .filter(word -> word.matches("\\d+"))
            .map(Long::valueOf)
            .collect(Collectors.toSet());
    RecoveryView result = site.ask(operator -> operator.recover(true, Map.of(), incomplete));
    assertThat(result.problems()).allMatch(problem -> problem.endsWith("wait a moment"));
    assertThat(result.applied()).isEqualTo(result.problems().isEmpty());
    return Loss.Cost.COMMANDS;
  }

  private Loss.Cost mergeSurvivors() {
    assertThat(site.ask(Operator::mergeSurvivors)).as("the chunks to merge").isNotEmpty();
    site.until("the merge", () -> site.ask(Operator::mergeSurvivors).isEmpty());
    return Loss.Cost.COMMANDS;
  }

  private Loss.Cost acceptLoss(String chunk) {
    site.ledger.forgetWrites();
    site.until(
        "a leader of chunk " + chunk,
        () -> site.ask(operator -> operator.acceptLoss(chunk)).state() != ChunkState.UNAVAILABLE);
    return Loss.Cost.LOST_WRITES;
  }
}
