package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.type.MySqlTypes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** Functions of network addresses and of UUIDs. */
public final class NetworkFunctions {
  private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
  private static final Pattern UUID =
      Pattern.compile("\\{?[0-9a-fA-F]{8}-([0-9a-fA-F]{4}-){3}[0-9a-fA-F]{12}\\}?|[0-9a-fA-F]{32}");

  private NetworkFunctions() {}

  public static void register() {
    strict(
        "INET6_ATON",
        1,
        1,
        always(MySqlTypes.binary(16)),
        (a, c) -> {
          InetAddress address = address(Values.toText(a[0]));
          if (address == null) {
            return null;
          }
          byte[] bytes = address.getAddress();
          // Java shortens an IPv4-mapped address to four bytes.
          return bytes.length == 4 && !isIpv4(Values.toText(a[0]))
              ? ByteBuffer.allocate(16).putLong(0).putInt(0xffff).put(bytes).array()
              : bytes;
        });
    strict(
        "INET6_NTOA",
        1,
        1,
        always(MySqlTypes.string(39, Collation.UTF8MB4_0900_AI_CI)),
        (a, c) -> inet6(Values.toBytes(a[0])));
    strict(
        "IS_IPV4",
        1,
        1,
        always(MySqlTypes.TRUTH),
        (a, c) -> Truth.of(isIpv4(Values.toText(a[0])) && address(Values.toText(a[0])) != null));
    strict(
        "IS_IPV6",
        1,
        1,
        always(MySqlTypes.TRUTH),
        (a, c) ->
            Truth.of(
                IPV6.matcher(Values.toText(a[0])).matches()
                    && address(Values.toText(a[0])) != null));
    strict(
        "IS_UUID",
        1,
        1,
        always(MySqlTypes.TRUTH),
        (a, c) -> Truth.of(UUID.matcher(Values.toText(a[0])).matches()));
    strict(
        "UUID_TO_BIN",
        1,
        2,
        always(MySqlTypes.binary(16)),
        (a, c) -> {
          String text = Values.toText(a[0]);
          if (!UUID.matcher(text).matches()) {
            throw SqlError.WRONG_VALUE_FOR_TYPE.with("string", text, "uuid_to_bin");
          }
          byte[] bytes = HexFormat.of().parseHex(text.replaceAll("[{}-]", ""));
          return a.length == 2 && Truth.isTrue(a[1]) ? moved(bytes, 6, 4, 0) : bytes;
        });
    strict(
        "BIN_TO_UUID",
        1,
        2,
        always(MySqlTypes.string(36, Collation.UTF8MB4_0900_AI_CI)),
        (a, c) -> {
          byte[] bytes = Values.toBytes(a[0]);
          if (bytes.length != 16) {
            throw SqlError.WRONG_VALUE_FOR_TYPE.with("string", Values.toText(a[0]), "bin_to_uuid");
          }
          String hex =
              HexFormat.of()
                  .formatHex(a.length == 2 && Truth.isTrue(a[1]) ? moved(bytes, 4, 2, 0) : bytes);
          return String.join(
              "-",
              hex.substring(0, 8),
              hex.substring(8, 12),
              hex.substring(12, 16),
              hex.substring(16, 20),
              hex.substring(20));
        });
  }

  /** Reorders the three fields in the first eight bytes, given their source offsets. */
  private static byte[] moved(byte[] bytes, int first, int second, int third) {
    byte[] result = bytes.clone();
    int[] lengths = first == 6 ? new int[] {2, 2, 4} : new int[] {4, 2, 2};
    int[] from = {first, second, third};
    int at = 0;
    for (int i = 0; i < 3; i++) {
      System.arraycopy(bytes, from[i], result, at, lengths[i]);
      at += lengths[i];
    }
    return result;
  }

  private static boolean isIpv4(String text) {
    return IPV4.matcher(text).matches();
  }

  /** Parses a numeric address without a DNS lookup. Returns null if it is invalid. */
  private static InetAddress address(String text) {
    if (!isIpv4(text) && !IPV6.matcher(text).matches()) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** The shortest text of an address of 4 or 16 bytes. */
  private static Object inet6(byte[] bytes) {
    if (bytes.length == 4) {
      return (bytes[0] & 255)
          + "."
          + (bytes[1] & 255)
          + "."
          + (bytes[2] & 255)
          + "."
          + (bytes[3] & 255);
    }
    if (bytes.length != 16) {
      return null;
    }
    int bestStart = -1;
    int bestLength = 1;
    for (int i = 0; i < 8; i++) {
      int end = i;
      while (end < 8 && group(bytes, end) == 0) {
        end++;
      }
      if (end - i > bestLength) {
        bestStart = i;
        bestLength = end - i;
      }
    }
    if (bestStart == 0 && (bestLength == 6 || (bestLength == 5 && group(bytes, 5) == 0xffff))) {
      return (bestLength == 5 ? "::ffff:" : "::") + inet6(Arrays.copyOfRange(bytes, 12, 16));
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 8; i++) {
      if (i == bestStart) {
        text.append("::");
        i += bestLength - 1;
      } else {
        text.append(text.isEmpty() || text.charAt(text.length() - 1) == ':' ? "" : ":")
            .append(Integer.toHexString(group(bytes, i)).toLowerCase(Locale.ROOT));
      }
    }
    return text.toString();
  }

  private static int group(byte[] bytes, int index) {
    return (bytes[2 * index] & 255) << 8 | (bytes[2 * index + 1] & 255);
  }
}
