package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.BACKUPS;
import static io.polarj.verify.operator.Step.Theme.FILES;
import static io.polarj.verify.operator.Step.Theme.NODES;
import static io.polarj.verify.operator.Step.Theme.STANDBYS;
import static io.polarj.verify.operator.Step.Theme.STORAGE;
import static io.polarj.verify.operator.Step.Theme.VOLUMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.operator.Step.Theme;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * A seeded sequence of {@linkplain Step steps} on real clusters that share a cold store and two
 * backup targets. Any command may be refused. The {@link Oracle} then reads back all that the
 * operator has not deleted.
 */
@NullMarked
final class OperatorHistory {
  private static final int MIN_STEPS = 6;
  private static final int MAX_STEPS = 14;

  private final Estate estate;
  private final Tally tally;
  private final List<Step> steps = new ArrayList<>();

  private OperatorHistory(Estate estate, Tally tally, Set<Theme> themes) {
    this.estate = estate;
    this.tally = tally;
    Step.all().stream()
        .filter(step -> themes.contains(step.theme()))
        .forEach(step -> steps.addAll(Collections.nCopies(step.weight(), step)));
  }

  /**
   * Returns the oracle's findings. The {@code opening} steps must apply, and precede the drawn
   * ones.
   */
  static List<String> run(long seed, List<Step> opening, Path root, Estate.Lane lane, Tally tally)
      throws IOException, SQLException, InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Theme> themes = EnumSet.of(Theme.ALWAYS);
    List<Theme> choices =
        List.of(
            VOLUMES, VOLUMES, VOLUMES, VOLUMES, BACKUPS, BACKUPS, STANDBYS, FILES, NODES, STORAGE);
    random
        .ints(random.nextInt(1, 3), 0, choices.size())
        .forEach(index -> themes.add(choices.get(index)));
    Estate.Variant variant =
        new Estate.Variant(
            themes.contains(STORAGE) && random.nextInt(4) != 0 ? 4 : 3,
            random.nextInt(25) == 0,
            (themes.contains(BACKUPS) || themes.contains(NODES)) && random.nextBoolean(),
            themes.contains(BACKUPS) && random.nextInt(3) == 0);
    System.out.println(themes + " " + variant);
    try (Estate estate = new Estate(root, lane, variant, random)) {
      new OperatorHistory(estate, tally, themes).generate(opening);
      return Oracle.findings(estate, tally);
    }
  }

  private void generate(List<Step> opening) throws IOException, SQLException, InterruptedException {
    Site first = estate.found();
    Statements.on(estate, new Call("sql", tally), first, first.database).create("t", true);
    for (Step step : opening) {
      assertThat(attempt(step)).as("%s applies", step.forms()).isTrue();
    }
    for (int left = MIN_STEPS + estate.below(MAX_STEPS - MIN_STEPS + 1); left > 0; ) {
      if (attempt(estate.any(steps))) {
        left--;
      }
    }
    exposeLosses();
  }

  private boolean attempt(Step step) throws IOException, SQLException, InterruptedException {
    try {
      step.action().run(estate, new Call(estate.any(step.forms()), tally));
    } catch (Step.NotApplicable _) {
      return false;
    }
    estate.ship();
    return true;
  }

  /**
   * An unprotected copy is harmed only once no other needs its objects, and every cluster has
   * pruned. A standby uses the lists of its source, so it prunes last.
   */
  private void exposeLosses() throws IOException, SQLException, InterruptedException {
    Call call = new Call("cold prune", tally);
    List<Site> running =
        estate.sites.stream()
            .filter(Site::running)
            .sorted(Comparator.comparing(site -> site.source != null))
            .toList();
    for (Site site : running) {
      if (site.source == null && !estate.oneIn(4)) {
        Statements.on(estate, call, site, site.database).dropAll();
      }
    }
    estate.ship();
    for (Site site : running) {
      BackupSteps.pruneCold(estate, call.then("cold prune"), site);
    }
  }
}
