package io.polarj.server.backup.store;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.MaxAttemptsExceededException;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores objects in an S3 bucket, with path-style requests. Each object is a single signed PUT, so
 * an interrupted upload leaves nothing behind.
 */
final class S3Store implements ObjectStore {
  static final String SCHEME = "s3://";
  private static final Pattern TARGET =
      Pattern.compile("s3://(\\w[\\w.-]*)((?:/[\\w-][\\w.-]*)*)/?");
  private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w+)</Code>");
  private static final Set<Integer> TRANSIENT_STATUS = Set.of(408, 429, 500, 502, 503, 504);
  private static final int ATTEMPTS = 5;
  private static final long FIRST_RETRY_NANOS = 200_000_000L;

  private final String endpoint;
  private final String bucket;
  private final String root;
  private final String location;
  private final Client client;

  S3Store(String target, S3Access access) {
    Matcher parts = TARGET.matcher(target);
    if (!parts.matches()) {
      throw new StartException(
          "'"
              + target
              + "' is not s3://BUCKET/PREFIX; the names may contain letters, digits, '.', '_' and '-'");
    }
    endpoint = access.endpoint();
    bucket = parts.group(1);
    root = (parts.group(2) + "/").substring(1);
    location = SCHEME + bucket + parts.group(2);
    client =
        Client.s3()
            .region(access.region())
            .credentials(access.credentials())
            .baseUrlFactory((_, _) -> endpoint)
            .connectTimeout(5, TimeUnit.SECONDS)
            .readTimeout(30, TimeUnit.SECONDS)
            .retryMaxAttempts(1)
            .retryCondition(_ -> false)
            .build();
  }

  @Override
  public void put(String key, byte[] content) throws IOException {
    send(
        "write",
        key,
        () ->
            object(key)
                .method(HttpMethod.PUT)
                .header("Content-Type", "application/octet-stream")
                .requestBody(content));
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    try {
      return Optional.of(send("read", key, () -> object(key)).content());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    List<String> keys = new ArrayList<>();
    try {
      String token = null;
      do {
        XmlElement page = page(prefix, token);
        page.childrenWithName("Contents")
            .forEach(entry -> keys.add(entry.content("Key").substring(root.length())));
        token =
            Boolean.parseBoolean(page.content("IsTruncated"))
                ? page.content("NextContinuationToken")
                : null;
      } while (token != null);
    } catch (XmlParseException | NoSuchElementException e) {
      throw new IOException(endpoint + " did not return an S3 listing; check the endpoint", e);
    }
    return keys.stream().filter(key -> !key.endsWith("/")).sorted().toList();
  }

  private XmlElement page(String prefix, String token) throws IOException {
    Supplier<Request> request =
        () -> {
          Request first =
              client.path(bucket).query("list-type", "2").query("prefix", root + prefix);
          return token == null ? first : first.query("continuation-token", token);
        };
    return XmlElement.parse(send("list", prefix, request).contentUtf8());
  }

  @Override
  public void delete(String key) throws IOException {
    send("delete", key, () -> object(key).method(HttpMethod.DELETE));
  }

  private Request object(String key) {
    return client.path(bucket + "/" + root + key);
  }

  /** Retries here because the client's own retries do not cover a response that breaks off. */
  private Response send(String verb, String key, Supplier<Request> request) throws IOException {
    String failure = "cannot %s %s/%s at %s: ".formatted(verb, location, key, endpoint);
    for (int attempt = 1; ; attempt++) {
      String reason;
      try {
        Response response = request.get().response();
        if (!response.isOk()) {
          reason = transientError(response, failure);
        } else if (response.firstHeader("Content-Length").map(Long::parseLong).orElse(0L)
            > response.content().length) {
          reason = "the response is incomplete";
        } else {
          return response;
        }
      } catch (UncheckedIOException | MaxAttemptsExceededException e) {
        reason = String.valueOf(e.getCause());
      }
      if (attempt == ATTEMPTS) {
        throw new IOException(failure + reason + "; check the server and the network");
      }
      LockSupport.parkNanos(FIRST_RETRY_NANOS << (attempt - 1));
    }
  }

  /** Describes an error that a retry can resolve, and throws for any other. */
  private static String transientError(Response response, String failure) throws IOException {
    Matcher body = ERROR_CODE.matcher(response.contentUtf8());
    String code = body.find() ? body.group(1) : "";
    String reason = ("HTTP " + response.statusCode() + " " + code).strip();
    if (TRANSIENT_STATUS.contains(response.statusCode()) || code.equals("RequestTimeout")) {
      return reason;
    }
    throw switch (code) {
      case "NoSuchKey" -> new NoSuchFileException(failure + reason);
      case "NoSuchBucket" -> new IOException(failure + reason + "; create the bucket first");
      default -> new IOException(failure + reason + "; check the endpoint, region and credentials");
    };
  }

  @Override
  public String location() {
    return location;
  }
}
