package io.polarj.bench.tpcc;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The random distributions of clauses 2.1.6 and 4.3.2. Used by one thread. */
final class TpccRandom {
  static final String ORIGINAL = "ORIGINAL";

  private static final List<String> SYLLABLES =
      List.of("BAR", "OUGHT", "ABLE", "PRI", "PRES", "ESE", "ANTI", "CALLY", "ATION", "EING");
  private static final String DIGITS = "0123456789";
  private static final String CAPITALS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final String ALPHANUMERIC = DIGITS + CAPITALS + "abcdefghijklmnopqrstuvwxyz";

  // NURand's constants. Those for last names must differ by 65 to 119, but not by 96 or 112.
  private static final int C_LAST_LOAD = 41;
  private static final int C_LAST_RUN = 124;
  private static final int C_CUSTOMER = 613;
  private static final int C_ITEM = 2750;

  private final SplittableRandom random;
  private final Scale scale;

  TpccRandom(SplittableRandom random, Scale scale) {
    this.random = random;
    this.scale = scale;
  }

  /** A uniformly distributed value. Both bounds are inclusive. */
  int uniform(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  boolean percent(int probability) {
    return random.nextInt(100) < probability;
  }

  BigDecimal decimal(int minUnscaled, int maxUnscaled, int digits) {
    return BigDecimal.valueOf(uniform(minUnscaled, maxUnscaled), digits);
  }

  int district() {
    return uniform(1, Scale.DISTRICTS);
  }

  int customer() {
    return nuRand(1023, C_CUSTOMER, 1, scale.customers());
  }

  int item() {
    return nuRand(8191, C_ITEM, 1, scale.items());
  }

  int unusedItem() {
    return scale.items() + 1;
  }

  /** Any warehouse except {@code home}, or {@code home} if it is the only one. */
  int remoteWarehouse(int home) {
    if (scale.warehouses() == 1) {
      return home;
    }
    int other = uniform(1, scale.warehouses() - 1);
    return other < home ? other : other + 1;
  }

  String lastNameToLoad(int customer) {
    int names = scale.lastNames();
    return lastName(customer <= names ? customer - 1 : nuRand(255, C_LAST_LOAD, 0, names - 1));
  }

  String lastNameToFind() {
    return lastName(nuRand(255, C_LAST_RUN, 0, scale.lastNames() - 1));
  }

  static String lastName(int number) {
    return SYLLABLES.get(number / 100)
        + SYLLABLES.get(number / 10 % 10)
        + SYLLABLES.get(number % 10);
  }

  String text(int minLength, int maxLength) {
    return string(ALPHANUMERIC, uniform(minLength, maxLength));
  }

  String digits(int length) {
    return string(DIGITS, length);
  }

  /** Two streets, city, state and ZIP code. */
  List<String> address() {
    return List.of(
        text(10, 20), text(10, 20), text(10, 20), string(CAPITALS, 2), digits(4) + "11111");
  }

  /** A value for I_DATA or S_DATA. One in ten contains "ORIGINAL". */
  String itemData() {
    StringBuilder data = new StringBuilder(text(26, 50));
    if (percent(10)) {
      int start = uniform(0, data.length() - ORIGINAL.length());
      data.replace(start, start + ORIGINAL.length(), ORIGINAL);
    }
    return data.toString();
  }

  /** An exponentially distributed time, truncated at ten times its mean (clause 5.2.5.4). */
  Duration thinkTime(Duration mean) {
    return Duration.ofMillis((long) (Math.min(10, random.nextExponential()) * mean.toMillis()));
  }

  void shuffle(List<?> list) {
    Collections.shuffle(list, random);
  }

  private int nuRand(int a, int c, int min, int max) {
    return ((uniform(0, a) | uniform(min, max)) + c) % (max - min + 1) + min;
  }

  private String string(String alphabet, int length) {
    char[] chars = new char[length];
    for (int i = 0; i < length; i++) {
      chars[i] = alphabet.charAt(random.nextInt(alphabet.length()));
    }
    return new String(chars);
  }
}
