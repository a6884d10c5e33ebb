package io.polarj.server.config;

import static io.polarj.server.config.ValueType.duration;
import static io.polarj.server.config.ValueType.inputFile;
import static io.polarj.server.config.ValueType.size;
import static io.polarj.server.config.ValueType.text;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.polarj.backup.schedule.Policy;
import io.polarj.backup.schedule.Schedule;
import io.polarj.backup.store.S3Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The settings of backups, the redo archive and the cold store. */
@NullMarked
public final class BackupKeys {
  static final Subject SUBJECT = new Subject("Backups and cold storage");

  public static final Setting<String> BACKUP_TARGET =
      SUBJECT.declare(
          "backup.target",
          backupTarget(),
          "",
          "Default target of the backup and restore commands. If empty, they use backup.archive.");
  public static final Setting<String> COLD_TARGET =
      SUBJECT.declare(
          "cold.target",
          backupTarget(),
          "",
          "Directory or s3://BUCKET/PREFIX for the extents of tables with COLD_STORAGE=1. It must be the same on all nodes and standbys. A bucket uses the settings backup.s3.*.");
  public static final Setting<Long> COLD_CACHE_SIZE =
      SUBJECT.declare(
          "cold.cache.size",
          size(),
          "1G",
          "Limit on each node's cache of cold extents, in spill.directory.");
  public static final Setting<String> BACKUP_ARCHIVE =
      SUBJECT.declare(
          "backup.archive",
          backupTarget(),
          "",
          "Backup target to which the primary archives its redo, for point-in-time restore. If empty, redo is not archived.");
  public static final Setting<Duration> BACKUP_ARCHIVE_INTERVAL =
      SUBJECT.declare(
          "backup.archive.interval",
          duration(SECONDS, "100ms", "1h"),
          "1s",
          "Pause between uploads of new redo. Losing the cluster loses the commits since the last upload.");
  public static final Setting<Optional<Schedule>> BACKUP_SCHEDULE =
      SUBJECT.declare(
          "backup.schedule",
          ScheduleTypes.schedule(),
          "off",
          "When the primary creates a backup: an interval such as 6h, or times such as 02:00, in UTC unless a zone follows.");
  public static final Setting<Optional<Policy.Keep>> BACKUP_KEEP =
      SUBJECT.declare(
          "backup.keep",
          ScheduleTypes.keep(),
          "all",
          "The backups that the schedule keeps: a number such as 7, or days such as 14d.");
  public static final Setting<Optional<Duration>> BACKUP_VERIFY_PERIOD =
      SUBJECT.declare(
          "backup.verify.period",
          ScheduleTypes.period(),
          "7d",
          "Pause between the schedule's verifications of the whole target, or off.");
  public static final Setting<Long> BACKUP_REDO_MAX =
      SUBJECT.declare(
          "backup.redo.max",
          size("1M"),
          "2G",
          "Unarchived redo that is kept before the checkpoint, capped at a quarter of the volume. A longer backlog leaves a gap in the archive.");
  public static final Setting<String> BACKUP_KEY_FILE =
      SUBJECT.declare(
          "backup.key.file",
          inputFile().where(path -> path.isEmpty() || path.startsWith("/"), "absolute"),
          "",
          "Keys for encrypting backups, archived redo and cold data, one per line. New stores and rotations use the first.");
  public static final Setting<String> BACKUP_KEY_COMMAND =
      SUBJECT.declare(
          "backup.key.command",
          text("a shell command"),
          "",
          "Prints the keys within 10 s, in place of backup.key.file.");
  public static final Setting<List<String>> BACKUP_PLAIN_TARGETS =
      SUBJECT.declare(
          "backup.plain.targets",
          backupTarget().list(),
          "",
          "Backup targets and cold stores that stay unencrypted although a key is set.");
  public static final Setting<String> BACKUP_S3_ENDPOINT =
      SUBJECT.declare(
          "backup.s3.endpoint",
          plainText("an http:// or https:// URL"),
          "",
          "Server for s3:// targets. If empty, AWS_ENDPOINT_URL is used.");
  public static final Setting<String> BACKUP_S3_REGION =
      SUBJECT.declare(
          "backup.s3.region",
          plainText("a region name"),
          "",
          "Region of the bucket. If empty, AWS_REGION or us-east-1 is used.");
  public static final Setting<String> BACKUP_S3_ACCESS_KEY =
      SUBJECT.declare(
          "backup.s3.access.key",
          plainText("an access key ID"),
          "",
          "Access key for s3:// targets. If empty, AWS_ACCESS_KEY_ID is used.");
  public static final Setting<String> BACKUP_S3_SECRET_KEY =
      SUBJECT.declare(
          "backup.s3.secret.key",
          text("a secret key"),
          "",
          "Secret of backup.s3.access.key. If both are empty, AWS_SECRET_ACCESS_KEY is used.");
  public static final Setting<String> BACKUP_S3_CREDENTIALS_COMMAND =
      SUBJECT.declare(
          "backup.s3.credentials.command",
          text("a shell command"),
          "",
          "Prints temporary credentials in the JSON form of AWS's credential_process. It runs again before they expire.");
  public static final Setting<String> BACKUP_S3_ROLE =
      SUBJECT.declare(
          "backup.s3.role",
          ValueType.oneOf(S3Settings.NO_ROLE, "web-identity", "container", "instance"),
          S3Settings.NO_ROLE,
          "Where the credentials of an AWS role come from, in place of an access key.");
  public static final Setting<String> BACKUP_S3_ROLE_ENDPOINT =
      SUBJECT.declare(
          "backup.s3.role.endpoint",
          plainText("an http:// or https:// URL"),
          "",
          "Address of STS or of the instance metadata service. If empty, AWS_ENDPOINT_URL_STS or AWS_EC2_METADATA_SERVICE_ENDPOINT is used.");
  public static final Setting<String> BACKUP_S3_PROXY =
      SUBJECT.declare(
          "backup.s3.proxy",
          text("http://[USER:PASSWORD@]HOST:PORT"),
          "",
          "HTTP proxy for the requests to S3 and STS. HTTPS_PROXY is not read.");
  public static final Setting<String> BACKUP_S3_CA =
      SUBJECT.declare(
          "backup.s3.ca",
          inputFile(),
          "",
          "PEM file with the CA of the S3 server. If empty, AWS_CA_BUNDLE or the JDK's trust store is used.");

  private BackupKeys() {}

  /** Text from which quotes and a trailing comment are always removed. */
  private static ValueType<String> plainText(String allowed) {
    return new ValueType<>(allowed, text -> text, _ -> false);
  }

  private static ValueType<String> backupTarget() {
    return plainText("a backup target")
        .where(
            target -> target.isEmpty() || target.startsWith("/") || target.startsWith("s3://"),
            "an absolute path or s3://BUCKET/PREFIX");
  }
}
