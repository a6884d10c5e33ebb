package io.polarj.sql.metadata.account;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.stream.IntStream;

/**
 * The patterns in host and database names: {@code %}, {@code _}, and a backslash that escapes them.
 */
final class NamePatterns {
  private static final int ANY_SEQUENCE = -1;
  private static final int ANY_CHARACTER = -2;

  private NamePatterns() {}

  static boolean matches(String pattern, String name) {
    return matches(parse(pattern), name.chars().toArray());
  }

  /** Whether the first pattern is certain to match every name that the second one matches. */
  static boolean includes(String wider, String narrower) {
    return matches(parse(wider), parse(narrower));
  }

  private static boolean matches(int[] pattern, int[] text) {
    boolean[] prefixMatches = new boolean[text.length + 1];
    prefixMatches[0] = true;
    for (int symbol : pattern) {
      boolean[] next = new boolean[text.length + 1];
      for (int i = 0; i <= text.length; i++) {
        if (symbol == ANY_SEQUENCE) {
          next[i] = prefixMatches[i] || (i > 0 && next[i - 1]);
        } else if (i > 0 && prefixMatches[i - 1]) {
          next[i] = symbol == ANY_CHARACTER ? text[i - 1] != ANY_SEQUENCE : symbol == text[i - 1];
        }
      }
      prefixMatches = next;
    }
    return prefixMatches[text.length];
  }

  private static int[] parse(String pattern) {
    IntStream.Builder symbols = IntStream.builder();
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      symbols.add(
          switch (c) {
            case '%' -> ANY_SEQUENCE;
            case '_' -> ANY_CHARACTER;
            case '\\' -> i + 1 < pattern.length() ? pattern.charAt(++i) : c;
            default -> c;
          });
    }
    return symbols.build().toArray();
  }

  /**
   * Matches a client against a pattern, or against an IPv4 network with a prefix length or mask.
   */
  static boolean matchesHost(String pattern, InetAddress client) {
    String[] network = pattern.split("/", -1);
    if (network.length != 2) {
      return matches(pattern, InetAddresses.toAddrString(client))
          || (client.isLoopbackAddress() && matches(pattern, "localhost"));
    }
    long mask =
        network[1].matches("[12]?\\d|3[0-2]")
            ? (0xffff_ffffL << (32 - Integer.parseInt(network[1]))) & 0xffff_ffffL
            : ipv4(network[1]);
    long address = ipv4(client.getHostAddress());
    return mask >= 0 && address >= 0 && (address & mask) == ipv4(network[0]);
  }

  /** Returns -1 if the text is not an IPv4 address. */
  private static long ipv4(String text) {
    return !text.contains(":") && InetAddresses.isInetAddress(text)
        ? Integer.toUnsignedLong(InetAddresses.coerceToInteger(InetAddresses.forString(text)))
        : -1;
  }

  /** Ranks host patterns: exact names, then networks, then patterns by their literal characters. */
  static int specificity(String host) {
    int[] symbols = parse(host);
    int literals = (int) IntStream.of(symbols).filter(symbol -> symbol >= 0).count();
    if (literals < symbols.length) {
      return literals;
    }
    return host.contains("/") ? Integer.MAX_VALUE - 1 : Integer.MAX_VALUE;
  }
}
