package io.polarj.engine.schema;

import java.util.Locale;

/**
 * A MySQL character set. Rows store text as UTF-8 in every character set; the set determines which
 * characters a column accepts and which bytes SQL functions and clients see.
 */
public enum CharacterSet {
  BINARY("ISO-8859-1", 1, "binary", "Binary pseudo charset"),
  UTF8MB4("UTF-8", 4, "utf8mb4_0900_ai_ci", "UTF-8 Unicode"),
  UTF8MB3("UTF-8", 3, "utf8mb3_general_ci", "UTF-8 Unicode"),
  ASCII("US-ASCII", 1, "ascii_general_ci", "US ASCII"),
  LATIN1("windows-1252", 1, "latin1_swedish_ci", "cp1252 West European"),
  LATIN2("ISO-8859-2", 1, "latin2_general_ci", "ISO 8859-2 Central European"),
  LATIN5("ISO-8859-9", 1, "latin5_turkish_ci", "ISO 8859-9 Turkish"),
  LATIN7("ISO-8859-13", 1, "latin7_general_ci", "ISO 8859-13 Baltic"),
  GREEK("ISO-8859-7", 1, "greek_general_ci", "ISO 8859-7 Greek"),
  HEBREW("ISO-8859-8", 1, "hebrew_general_ci", "ISO 8859-8 Hebrew"),
  CP1250("windows-1250", 1, "cp1250_general_ci", "Windows Central European"),
  CP1251("windows-1251", 1, "cp1251_general_ci", "Windows Cyrillic"),
  CP1256("windows-1256", 1, "cp1256_general_ci", "Windows Arabic"),
  CP1257("windows-1257", 1, "cp1257_general_ci", "Windows Baltic"),
  CP850("IBM850", 1, "cp850_general_ci", "DOS West European"),
  CP852("IBM852", 1, "cp852_general_ci", "DOS Central European"),
  CP866("IBM866", 1, "cp866_general_ci", "DOS Russian"),
  KOI8R("KOI8-R", 1, "koi8r_general_ci", "KOI8-R Relcom Russian"),
  KOI8U("KOI8-U", 1, "koi8u_general_ci", "KOI8-U Ukrainian"),
  MACROMAN("x-MacRoman", 1, "macroman_general_ci", "Mac West European"),
  MACCE("x-MacCentralEurope", 1, "macce_general_ci", "Mac Central European"),
  GBK("GBK", 2, "gbk_chinese_ci", "GBK Simplified Chinese"),
  GB2312("GB2312", 2, "gb2312_chinese_ci", "GB2312 Simplified Chinese"),
  GB18030("GB18030", 4, "gb18030_chinese_ci", "China National Standard GB18030"),
  BIG5("Big5", 2, "big5_chinese_ci", "Big5 Traditional Chinese"),
  SJIS("Shift_JIS", 2, "sjis_japanese_ci", "Shift-JIS Japanese"),
  CP932("windows-31j", 2, "cp932_japanese_ci", "SJIS for Windows Japanese"),
  UJIS("EUC-JP", 3, "ujis_japanese_ci", "EUC-JP Japanese"),
  EUCJPMS("x-eucJP-Open", 3, "eucjpms_japanese_ci", "UJIS for Windows Japanese"),
  EUCKR("x-windows-949", 2, "euckr_korean_ci", "EUC-KR Korean"),
  UCS2("UTF-16BE", 2, "ucs2_general_ci", "UCS-2 Unicode"),
  UTF16("UTF-16BE", 4, "utf16_general_ci", "UTF-16 Unicode"),
  UTF16LE("UTF-16LE", 4, "utf16le_general_ci", "UTF-16LE Unicode"),
  UTF32("UTF-32BE", 4, "utf32_general_ci", "UTF-32 Unicode"),
  /** Needs format level 0.5. */
  DEC8("ISO-8859-1", 1, "dec8_swedish_ci", "DEC West European");

  private final String sqlName = name().toLowerCase(Locale.ROOT);
  private final String javaName;
  private final int maxBytes;
  private final String defaultCollation;
  private final String description;

  CharacterSet(String javaName, int maxBytes, String defaultCollation, String description) {
    this.javaName = javaName;
    this.maxBytes = maxBytes;
    this.defaultCollation = defaultCollation;
    this.description = description;
  }

  public String sqlName() {
    return sqlName;
  }

  /** The name of the closest {@link java.nio.charset.Charset}. */
  public String javaName() {
    return javaName;
  }

  /** The length of the longest character. */
  public int maxBytes() {
    return maxBytes;
  }

  /** The length of the shortest character; 1 means that ASCII is encoded as ASCII. */
  public int minBytes() {
    return switch (this) {
      case UCS2, UTF16, UTF16LE -> 2;
      case UTF32 -> 4;
      default -> 1;
    };
  }

  public boolean isUnicode() {
    return this == UTF8MB4 || this == UTF8MB3 || minBytes() > 1;
  }

  public String description() {
    return description;
  }

  public Collation defaultCollation() {
    return Collation.find(defaultCollation);
  }

  /** The collation that the BINARY attribute of a column selects. */
  public Collation binaryCollation() {
    return this == BINARY ? Collation.BINARY : Collation.find(sqlName + "_bin");
  }
}
