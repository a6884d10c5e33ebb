package io.polarj.bench.events;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The events of a web shop in the first 90 days of 2025. A row depends only on its id and the size
 * of the table, so copies that were loaded by different runs are equal.
 *
 * <p>Two rules keep the answers independent of the server. Doubles are multiples of 1/1024, so
 * their sums are exact in any order. No two texts differ only in case or accents.
 */
@NullMarked
record EventGenerator(int events) {
  static final int CAMPAIGNS = 200;

  static final String COLUMNS =
      """
      id BIGINT NOT NULL, occurred_at DATETIME NOT NULL, received_at TIMESTAMP NOT NULL,
      user_id BIGINT NOT NULL, session_id BIGINT NOT NULL, request_id CHAR(16) NOT NULL,
      campaign_id INT, product_id INT, event_type VARCHAR(16) NOT NULL,
      url VARCHAR(255) NOT NULL, title VARCHAR(100) NOT NULL, referrer VARCHAR(255),
      search_phrase VARCHAR(100), user_agent VARCHAR(255) NOT NULL, browser VARCHAR(16) NOT NULL,
      os VARCHAR(16) NOT NULL, device VARCHAR(16) NOT NULL, screen_width SMALLINT NOT NULL,
      country CHAR(2) NOT NULL, city VARCHAR(40), ip_address VARCHAR(15) NOT NULL,
      latitude DOUBLE, longitude DOUBLE, http_status SMALLINT NOT NULL, bytes_sent INT NOT NULL,
      load_seconds DOUBLE, is_bot SMALLINT NOT NULL, quantity INT, revenue DECIMAL(12,2),
      discount DECIMAL(4,2)\
      """;

  private static final LocalDateTime START = LocalDateTime.of(2025, 1, 1, 0, 0);
  private static final long SPAN_SECONDS = Duration.ofDays(90).toSeconds();

  /** Sessions overlap: those of one block of consecutive events are interleaved. */
  private static final int BLOCK_EVENTS = 512;

  private static final int BLOCK_SESSIONS = 64;

  private static final List<String> TYPES =
      words("view click scroll search add_to_cart purchase signup");
  private static final List<String> SECTIONS =
      words("home fashion garden kitchen sports books toys music tools pets office travel");
  private static final List<String> ADJECTIVES =
      words("red small wooden classic light blue steel large soft green folding café vintage warm");
  private static final List<String> NOUNS =
      words("chair lamp shirt table shoe kettle tent guitar bag drill pillow clock bottle bicycle");
  private static final List<String> BROWSERS = words("Chrome Safari Firefox Edge Opera");
  private static final List<String> SYSTEMS = words("Android Windows iOS macOS Linux");
  private static final List<String> DEVICES = words("phone desktop tablet");
  private static final List<String> COUNTRIES =
      words("US DE GB FR IN BR JP CA ES IT NL PL MX AU SE TR KR CH AT NO");
  private static final List<String> REFERRERS = words("search social news mail video forum");
  private static final List<Integer> ERRORS = List.of(404, 301, 403, 500, 503);

  /** The values of the event with this id, in the order of {@link #COLUMNS}. */
  List<@Nullable Object> row(long id) {
    SplittableRandom random = new SplittableRandom(id);
    long session = id / BLOCK_EVENTS * BLOCK_SESSIONS + random.nextInt(BLOCK_SESSIONS);
    SplittableRandom ofSession = new SplittableRandom(-session);
    long user = 1L + skewed(ofSession, events / 10);
    SplittableRandom ofUser = new SplittableRandom(user << 32);
    LocalDateTime time = START.plusSeconds((id - 1) * SPAN_SECONDS / events);
    String type = pick(random, TYPES);
    boolean purchase = type.equals("purchase");
    int page = skewed(random, events / 4);
    String adjective = ADJECTIVES.get(page % ADJECTIVES.size());
    String noun = NOUNS.get(page / ADJECTIVES.size() % NOUNS.size());
    String section = SECTIONS.get(page % SECTIONS.size());
    String browser = pick(ofUser, BROWSERS);
    String system = pick(ofUser, SYSTEMS);
    String device = pick(ofUser, DEVICES);
    String country = pick(ofUser, COUNTRIES);
    boolean located = ofUser.nextInt(10) > 0;
    int quantity = 1 + skewed(random, 5);
    return Arrays.<@Nullable Object>asList(
        id,
        time,
        time.plusSeconds(random.nextInt(5)),
        user,
        session,
        Long.toHexString(random.nextLong() | Long.MIN_VALUE),
        ofSession.nextInt(10) < 4 ? 1 + skewed(ofSession, CAMPAIGNS) : null,
        type.equals("search") || type.equals("signup") ? null : page,
        type,
        "https://shop.example/" + section + "/" + adjective + "-" + noun + "?item=" + page,
        adjective + " " + noun + " " + page + " | " + section,
        random.nextInt(10) < 6 ? referrer(random) : null,
        type.equals("search") ? searchPhrase(random) : null,
        userAgent(ofUser, browser, system, device),
        browser,
        system,
        device,
        (short) (320 + 80 * ofUser.nextInt(30)),
        country,
        located ? country + " city " + skewed(ofUser, 200) : null,
        "10." + ofUser.nextInt(256) + "." + ofUser.nextInt(256) + "." + ofSession.nextInt(256),
        located ? ofUser.nextInt(-60 * 1024, 70 * 1024) / 1024.0 : null,
        located ? ofUser.nextInt(-180 * 1024, 180 * 1024) / 1024.0 : null,
        (short) (random.nextInt(20) > 0 ? 200 : pick(random, ERRORS)),
        500 + skewed(random, 2_000_000),
        random.nextInt(20) > 0 ? (20 + skewed(random, 8 * 1024)) / 1024.0 : null,
        (short) (ofUser.nextInt(25) == 0 ? 1 : 0),
        purchase ? quantity : null,
        purchase ? BigDecimal.valueOf(quantity * (199L + page % 30_000), 2) : null,
        purchase && random.nextBoolean() ? BigDecimal.valueOf(5L * random.nextInt(1, 7), 2) : null);
  }

  private static String referrer(SplittableRandom random) {
    return "https://" + pick(random, REFERRERS) + ".example/link/" + skewed(random, 100_000);
  }

  private static String searchPhrase(SplittableRandom random) {
    return pick(random, ADJECTIVES) + " " + pick(random, NOUNS) + " size " + skewed(random, 100);
  }

  private static String userAgent(
      SplittableRandom random, String browser, String system, String device) {
    String platform = system + " " + (10 + random.nextInt(6)) + "; " + device;
    int version = 135 - skewed(random, 30);
    return "Mozilla/5.0 (" + platform + ") AppleWebKit/537.36 " + browser + "/" + version + ".0";
  }

  /** A number below {@code bound}. Small numbers are more frequent, as popular pages are. */
  private static int skewed(SplittableRandom random, int bound) {
    double uniform = random.nextDouble();
    return (int) (uniform * uniform * uniform * bound);
  }

  private static <T> T pick(SplittableRandom random, List<T> values) {
    return values.get(skewed(random, values.size()));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }
}
