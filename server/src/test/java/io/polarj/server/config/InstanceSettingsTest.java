package io.polarj.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class InstanceSettingsTest {
  private static Settings of(String name, InstanceOrigin origin) {
    Properties pool = new Properties();
    pool.putAll(
        Map.of(
            "backup.schedule",
            "1h",
            "Backup.Archive",
            "/backups",
            "cold.target",
            "/cold",
            "secure.file.priv",
            "/tmp",
            "user.root.password",
            "r",
            "user.app.password",
            "a",
            "max.connections",
            "7",
            "buffer.pool.size",
            "8M"));
    InstanceSpec spec =
        new InstanceSpec(
            List.of(), 0, 0, 0, false, Map.of("buffer.pool.size", "2M"), name.equals("trusted"));
    return Settings.of(pool)
        .withHostSizes(new HostSizes(Map.of("process.heap", "2G")))
        .forInstance(InstanceRecord.of(name, 1, origin, spec));
  }

  @Test
  void anInstanceDoesNotTakeTheSizesOfADedicatedHost() {
    assertThat(of("shop", InstanceOrigin.newVolume(1, 0, 0, 0)).processHeap()).isEqualTo(384 << 20);
  }

  @Test
  void anInstanceInheritsLimitsButNoTargetsFilesOrUsers() {
    Settings settings = of("shop", InstanceOrigin.newVolume(1, 0, 0, 0));
    assertThat(settings.maxConnections()).isEqualTo(7);
    assertThat(settings.get(DatabaseKeys.BUFFER_POOL_SIZE)).isEqualTo(2 << 20);
    assertThat(settings.users()).isEqualTo(Map.of("root", "r"));
    assertThat(settings.listing()).doesNotContain("= /backups", "= /cold", "= /tmp");
  }

  @Test
  void aTrustedCloneHasTheUsersAndTheColdStoreButNoSchedule() {
    Settings settings =
        of("trusted", InstanceOrigin.cloneOf("db", 1, InstanceOrigin.DEFAULT_FAMILY));
    assertThat(settings.users()).containsOnlyKeys("root", "app");
    assertThat(settings.get(BackupKeys.BACKUP_SCHEDULE)).isEmpty();
    assertThat(settings.listing()).contains("= /cold", "= /tmp").doesNotContain("= /backups");
  }

  @Test
  void aRecordCanHoldNoSecret() {
    assertThat(Keys.all())
        .map(Setting::name)
        .filteredOn(InstanceSettings::isOwn)
        .isNotEmpty()
        .noneMatch(key -> SettingValues.isSecret(key, "u:p@h"));
  }
}
