package io.polarj.polarctrl.admin;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;

/**
 * A configured token protects every route. Without one, the routes of an extension are served only
 * by a server that is bound to loopback.
 */
final class TokenPolicy {
  enum Verdict {
    ALLOWED,
    WRONG_TOKEN,
    TOKEN_NOT_CONFIGURED
  }

  private final byte[] token;
  private final boolean loopback;

  TokenPolicy(String token, InetAddress bound) {
    this.token = token.getBytes(StandardCharsets.UTF_8);
    this.loopback = bound.isLoopbackAddress();
  }

  /** {@code authorization} is the request's header, or null. */
  Verdict check(String authorization, boolean extensionRoute) {
    if (token.length == 0) {
      return loopback || !extensionRoute ? Verdict.ALLOWED : Verdict.TOKEN_NOT_CONFIGURED;
    }
    return authorization != null
            && MessageDigest.isEqual(
                presented(authorization).getBytes(StandardCharsets.UTF_8), token)
        ? Verdict.ALLOWED
        : Verdict.WRONG_TOKEN;
  }

  /** Browsers send the token as the password of Basic authentication. */
  private static String presented(String authorization) {
    String[] parts = authorization.strip().split(" +", 2);
    return switch (parts.length == 2 ? parts[0].toLowerCase(Locale.ROOT) : "") {
      case "bearer" -> parts[1];
      case "basic" -> password(parts[1]);
      default -> "";
    };
  }

  private static String password(String base64) {
    try {
      String credentials = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
      return credentials.substring(credentials.indexOf(':') + 1);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }
}
