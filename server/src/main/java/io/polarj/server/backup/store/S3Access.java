package io.polarj.server.backup.store;

import com.github.davidmoten.aws.lw.client.Credentials;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The configured S3 endpoint and keys. There is no default endpoint and no credential discovery.
 */
record S3Access(String endpoint, String region, Credentials credentials) {
  /** A setting takes precedence over the environment. */
  static S3Access of(Settings settings, Map<String, String> environment) {
    String endpoint =
        first(
            settings.get(Keys.BACKUP_S3_ENDPOINT),
            environment.get("AWS_ENDPOINT_URL_S3"),
            environment.get("AWS_ENDPOINT_URL"));
    if (!endpoint.matches("https?://[^/@?#\\s]+/?")) {
      throw new StartException(
          "an s3:// target needs an endpoint of the form https://HOST[:PORT]; set backup.s3.endpoint in polarj.conf, or AWS_ENDPOINT_URL");
    }
    return new S3Access(
        endpoint.endsWith("/") ? endpoint : endpoint + "/",
        first(
            settings.get(Keys.BACKUP_S3_REGION),
            environment.get("AWS_REGION"),
            environment.get("AWS_DEFAULT_REGION"),
            "us-east-1"),
        credentials(settings, environment));
  }

  private static Credentials credentials(Settings settings, Map<String, String> environment) {
    String accessKey = settings.get(Keys.BACKUP_S3_ACCESS_KEY);
    String secretKey = settings.get(Keys.BACKUP_S3_SECRET_KEY);
    String token = "";
    if (accessKey.isEmpty() && secretKey.isEmpty()) {
      accessKey = environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
      secretKey = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
      token = environment.getOrDefault("AWS_SESSION_TOKEN", "");
    }
    if (accessKey.isEmpty() || secretKey.isEmpty()) {
      throw new StartException(
          "an s3:// target needs credentials; set backup.s3.access.key and backup.s3.secret.key in polarj.conf, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }
    return token.isEmpty()
        ? Credentials.of(accessKey, secretKey)
        : Credentials.of(accessKey, secretKey, token);
  }

  private static String first(String... values) {
    return Stream.of(values)
        .filter(value -> value != null && !value.isEmpty())
        .findFirst()
        .orElse("");
  }
}
