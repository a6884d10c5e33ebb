package io.polarj.engine.schema;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A MySQL collation. Index keys and SQL comparisons both get their order from {@code
 * CollationOrder}. The dictionary stores the names of these constants.
 */
public enum Collation {
  BINARY(63),
  UTF8MB4_BIN(46),
  UTF8MB4_0900_AI_CI(255),
  UTF8MB4_GENERAL_CI(45),
  UTF8MB4_0900_AS_CI(305),
  UTF8MB4_0900_AS_CS(278),
  UTF8MB4_0900_BIN(309),
  UTF8MB4_UNICODE_CI(224),
  UTF8MB4_UNICODE_520_CI(246),
  UTF8MB3_GENERAL_CI(33),
  UTF8MB3_BIN(83),
  UTF8MB3_UNICODE_CI(192),
  UTF8MB3_UNICODE_520_CI(214),
  ASCII_GENERAL_CI(11),
  ASCII_BIN(65),
  LATIN1_SWEDISH_CI(8),
  LATIN1_BIN(47),
  LATIN1_GENERAL_CI(48),
  LATIN1_GENERAL_CS(49),
  LATIN1_GERMAN1_CI(5),
  LATIN1_GERMAN2_CI(31),
  LATIN1_DANISH_CI(15),
  LATIN1_SPANISH_CI(94),
  LATIN2_GENERAL_CI(9),
  LATIN2_BIN(77),
  LATIN5_TURKISH_CI(30),
  LATIN5_BIN(78),
  LATIN7_GENERAL_CI(41),
  LATIN7_BIN(79),
  GREEK_GENERAL_CI(25),
  GREEK_BIN(70),
  HEBREW_GENERAL_CI(16),
  HEBREW_BIN(71),
  CP1250_GENERAL_CI(26),
  CP1250_BIN(66),
  CP1250_POLISH_CI(99),
  CP1251_GENERAL_CI(51),
  CP1251_BIN(50),
  CP1251_GENERAL_CS(52),
  CP1251_UKRAINIAN_CI(23),
  CP1251_BULGARIAN_CI(14),
  CP1256_GENERAL_CI(57),
  CP1256_BIN(67),
  CP1257_GENERAL_CI(59),
  CP1257_BIN(58),
  CP850_GENERAL_CI(4),
  CP850_BIN(80),
  CP852_GENERAL_CI(40),
  CP852_BIN(81),
  CP866_GENERAL_CI(36),
  CP866_BIN(68),
  KOI8R_GENERAL_CI(7),
  KOI8R_BIN(74),
  KOI8U_GENERAL_CI(22),
  KOI8U_BIN(75),
  MACROMAN_GENERAL_CI(39),
  MACROMAN_BIN(53),
  MACCE_GENERAL_CI(38),
  MACCE_BIN(43),
  GBK_CHINESE_CI(28),
  GBK_BIN(87),
  GB2312_CHINESE_CI(24),
  GB2312_BIN(86),
  GB18030_CHINESE_CI(248),
  GB18030_BIN(249),
  BIG5_CHINESE_CI(1),
  BIG5_BIN(84),
  SJIS_JAPANESE_CI(13),
  SJIS_BIN(88),
  CP932_JAPANESE_CI(95),
  CP932_BIN(96),
  UJIS_JAPANESE_CI(12),
  UJIS_BIN(91),
  EUCJPMS_JAPANESE_CI(97),
  EUCJPMS_BIN(98),
  EUCKR_KOREAN_CI(19),
  EUCKR_BIN(85),
  UCS2_GENERAL_CI(35),
  UCS2_BIN(90),
  UCS2_UNICODE_CI(128),
  UTF16_GENERAL_CI(54),
  UTF16_BIN(55),
  UTF16_UNICODE_CI(101),
  UTF16_UNICODE_520_CI(123),
  UTF16LE_GENERAL_CI(56),
  UTF16LE_BIN(62),
  UTF32_GENERAL_CI(60),
  UTF32_BIN(61),
  UTF32_UNICODE_CI(160),
  UTF32_UNICODE_520_CI(182),
  /** utf8mb4_0900_ai_ci of a column in an index with key version 1; see {@link KeyVersions}. */
  UTF8MB4_0900_AI_CI_V1(255),
  /** utf8mb4_general_ci of a column in an index with key version 1. */
  UTF8MB4_GENERAL_CI_V1(45);

  /** The server's default. */
  public static final Collation DEFAULT = UTF8MB4_0900_AI_CI;

  /** The collations that statements can name. */
  public static final List<Collation> DECLARABLE =
      Arrays.stream(values()).filter(c -> !c.isOutdated()).toList();

  private static final Map<String, Collation> BY_NAME =
      DECLARABLE.stream().collect(Collectors.toMap(Collation::sqlName, c -> c));

  private final String sqlName = name().replace("_V1", "").toLowerCase(Locale.ROOT);
  private final CharacterSet characterSet = CharacterSet.valueOf(name().split("_", 2)[0]);
  private final boolean padSpace =
      characterSet != CharacterSet.BINARY && !sqlName.contains("_0900_");
  private final boolean bin = characterSet == CharacterSet.BINARY || sqlName.endsWith("_bin");
  private final int id;

  Collation(int id) {
    this.id = id;
  }

  /** Returns the collation with this lower-case name, or null. */
  public static Collation find(String sqlName) {
    return BY_NAME.get(sqlName);
  }

  public String sqlName() {
    return sqlName;
  }

  /** MySQL's number for it, as sent in column definitions. */
  public int id() {
    return id;
  }

  public CharacterSet characterSet() {
    return characterSet;
  }

  /** Whether strings compare as if padded with spaces to the same length (PAD SPACE). */
  public boolean padSpace() {
    return padSpace;
  }

  /** Whether characters are ordered by their codes, so that no two are equal. */
  public boolean isBin() {
    return bin;
  }

  public boolean isCaseSensitive() {
    return !sqlName.endsWith("_ci");
  }

  /** The same collation with the current key version. */
  public Collation current() {
    if (this == UTF8MB4_0900_AI_CI_V1) {
      return UTF8MB4_0900_AI_CI;
    }
    return this == UTF8MB4_GENERAL_CI_V1 ? UTF8MB4_GENERAL_CI : this;
  }

  public boolean isOutdated() {
    return current() != this;
  }
}
