package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The package's Prometheus alert rules. */
final class AlertRules {
  /** The one metric of the rules that needs several hosts. */
  static final String STORE_MEMBER = "polarj_ctrl_store_member_up";

  /** The one metric of the rules that needs a further instance. */
  static final String INSTANCE = "polarj_db_instance_failing";

  /** The metrics of the rules that need {@code backup.schedule}. */
  static final List<String> SCHEDULE =
      List.of(
          "polarj_db_backup_age_seconds",
          "polarj_db_backup_overdue",
          "polarj_db_backup_schedule_failing",
          "polarj_db_backup_verify_failed");

  private AlertRules() {}

  /** The metrics that the rules name, with the label that they match, and a scrape lacks. */
  static List<String> missingIn(String scrape) throws IOException {
    List<String> selectors =
        Pattern.compile("polarj_\\w+(\\{\\w+=)?")
            .matcher(
                Files.readString(
                    Repository.root().resolve("dist/src/assembly/prometheus/alerts.yml")))
            .results()
            .map(MatchResult::group)
            .toList();
    assertThat(selectors).contains(STORE_MEMBER);
    return selectors.stream().filter(selector -> !series(selector).matcher(scrape).find()).toList();
  }

  private static Pattern series(String selector) {
    return Pattern.compile("(?m)^" + selector.replace("{", "\\{.*\\b") + "[{ \"]");
  }
}
