package io.polarj.backup.store;

/**
 * The values of the settings {@code backup.s3.*}. An empty value falls back to the AWS environment
 * variables.
 */
public record S3Settings(
    String endpoint,
    String region,
    String accessKey,
    String secretKey,
    String credentialsCommand,
    String role,
    String roleEndpoint,
    String caFile,
    String proxy) {
  public static final String NO_ROLE = "off";
  public static final S3Settings NONE = new S3Settings("", "", "", "", "", NO_ROLE, "", "", "");

  /** Omits the secrets. */
  @Override
  public String toString() {
    return "S3Settings[" + endpoint + "]";
  }
}
