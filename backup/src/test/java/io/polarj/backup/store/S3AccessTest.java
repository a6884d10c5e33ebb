package io.polarj.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** Resolves configuration only, and opens no connection. */
class S3AccessTest {
  private static final String ENDPOINT = "http://127.0.0.1:1/";

  @Test
  void thereIsNoDefaultEndpointOrKey() {
    assertThatThrownBy(() -> S3Access.of(S3Settings.NONE, Map.of()))
        .hasMessageContaining("backup.s3.endpoint");
    assertThatThrownBy(() -> S3Access.of(S3Settings.NONE, Map.of("AWS_ENDPOINT_URL", ENDPOINT)))
        .hasMessageContaining("backup.s3.access.key");
  }

  @ParameterizedTest
  @CsvSource({
    "'', instance, '', AWS_EC2_METADATA_SERVICE_ENDPOINT",
    "'', web-identity, '', AWS_ENDPOINT_URL_STS",
    "'', web-identity, http://127.0.0.1:1, AWS_WEB_IDENTITY_TOKEN_FILE",
    "'', container, '', AWS_CONTAINER_CREDENTIALS_FULL_URI",
    "'', container, http://127.0.0.1:1, remove backup.s3.role.endpoint",
    "'', off, http://127.0.0.1:1, set backup.s3.role too",
    "'', off, '', needs credentials",
    "key, instance, http://127.0.0.1:1, excludes backup.s3.access.key"
  })
  void aRoleIsNeverImpliedAndHasNoDefaultAddress(
      String key, String role, String roleEndpoint, String message) {
    S3Settings settings = new S3Settings(ENDPOINT, "", key, key, "", role, roleEndpoint, "", "");
    assertThatThrownBy(() -> S3Access.of(settings, Map.of("AWS_ROLE_ARN", "r")))
        .hasMessageContaining(message);
  }

  @Test
  void settingsOverrideTheEnvironmentAndTheSecretIsNotListed() {
    Map<String, String> environment =
        Map.of(
            "AWS_ENDPOINT_URL",
            ENDPOINT,
            "AWS_ACCESS_KEY_ID",
            "a",
            "AWS_SECRET_ACCESS_KEY",
            "b",
            "AWS_SESSION_TOKEN",
            "c");
    assertThat(S3Access.of(S3Settings.NONE, environment).credentials().resolveCredentials())
        .isEqualTo(AwsSessionCredentials.create("a", "b", "c"));
    S3Settings keys = new S3Settings("", "", "own", "xyzzy", "", "off", "", "", "");
    S3Access access = S3Access.of(keys, environment);
    assertThat(access.credentials().resolveCredentials())
        .isEqualTo(AwsBasicCredentials.create("own", "xyzzy"));
    assertThat(keys.toString()).doesNotContain("xyzzy");
  }
}
