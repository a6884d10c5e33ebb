package io.polarj.server.container;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.config.ConfigurationException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The syntax of mysqld's options. {@code ContainerTest} applies them to a server. */
@NullMarked
final class ServerOptionsTest {
  private final List<String> warnings = new ArrayList<>();

  private String parse(String line) {
    ServerOptions options = ServerOptions.parse(List.of(line.split(" ")), warnings::add);
    return Stream.concat(
            options.settings().values().stream(), options.variables().options().stream())
        .map(option -> option.name() + "=" + option.value())
        .collect(joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "--sql-mode ANSI --SQL_MODE=, sql_mode=",
    "--default-time-zone -03:00, time_zone=-03:00",
    "--skip-name-resolve, skip_name_resolve=ON",
    "--disable-skip-name-resolve, skip_name_resolve=OFF",
    "--loose-skip-local-infile, local_infile=OFF",
    "--skip-autocommit=0, autocommit=ON",
    "--skip-autocommit --enable_autocommit, autocommit=ON",
    "--skip-proxy --skip-net.host.sockets, net.host.sockets=OFF proxy=OFF",
    "--loose-user.my-app.password x, user.my-app.password=x",
    "--log-bin --disable-log-bin, binlog=OFF",
    "--log-bin --binlog=1, binlog=ON",
    "--gtid-mode=on, binlog=ON gtid_mode=on",
    "--gtid-mode=on --skip-log-bin, binlog=OFF gtid_mode=on",
    "--skip-ssl, tls.generate=never",
    "--expire-logs-days 2, binlog_expire_logs_seconds=172800",
    "--bind-address * --secure-file-priv=NULL, mysql.host=0.0.0.0 secure.file.priv=off",
    "'--authentication-policy=*:caching_sha2_password,,', authentication=caching_sha2_password",
    "--skip-host-cache --symbolic-links=0 --mysql-native-password=ON, ''"
  })
  void anOptionIsUnderstoodWithoutAWarning(String line, String meaning) {
    assertThat(parse(line)).isEqualTo(meaning);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"--loose-nothing, xyzzy", "--loose-no.thing, xyzzy", "--user, xyzzy", "--log-bin, b"})
  void aWarningNamesTheOptionButNotItsValue(String option, String value) {
    parse(option + "=" + value);
    assertThat(warnings).singleElement().asString().contains(option + " ").doesNotContain("xyzzy");
  }

  @ParameterizedTest
  @CsvSource({
    "--skip-nothing, cannot apply --skip-nothing",
    "--skip-grant-tables, MYSQL_ROOT_PASSWORD",
    "--symbolic-links, always OFF",
    "--skip-autocommit=maybe, takes no value",
    "--binlog --skip-log-bin, contradicts",
    "--autocommit=1 0, --NAME=VALUE"
  })
  void aRefusalNamesItsCause(String line, String message) {
    assertThatThrownBy(() -> parse(line))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(message);
  }

  @Test
  void theOrderOfDifferentOptionsDoesNotMatter() {
    List<String> options =
        new ArrayList<>(
            List.of(
                "--collation-server latin1_bin",
                "--character-set-server=latin1",
                "--gtid-mode ON",
                "--skip-log-bin",
                "--autocommit"));
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      Collections.shuffle(options, random);
      assertThat(parse(String.join(" ", options)))
          .as("%s", options)
          .isEqualTo(
              "binlog=OFF autocommit=ON character_set_server=latin1 collation_server=latin1_bin gtid_mode=ON");
    }
  }
}
