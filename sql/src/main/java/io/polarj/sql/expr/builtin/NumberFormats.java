package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.StringFunction.Parameter.INTEGER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.NUMBER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.OPTION;
import static io.polarj.sql.expr.function.StringFunction.defineLenient;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction.Result;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** FORMAT, with the separators that MySQL 8.4 uses in each of its locales. */
final class NumberFormats {
  private static final int LAST_GROUP = 3;

  /** {@code groupSize}: the digits in each group except the last. */
  private record Style(char point, String separator, int groupSize) {}

  private static final Map<String, Style> STYLES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  static {
    put(
        new Style('.', ",", 3),
        """
        ar_AE ar_BH ar_DZ ar_EG ar_IN ar_IQ ar_JO ar_KW ar_LB ar_LY ar_MA ar_OM ar_QA ar_SD
        ar_SY ar_TN ar_YE en_AU en_CA en_GB en_NZ en_PH en_US en_ZA en_ZW es_DO es_GT es_HN
        es_MX es_NI es_PA es_PE es_PR es_SV es_US gu_IN he_IL hi_IN ja_JP ko_KR ms_MY th_TH
        ur_PK zh_CN zh_HK zh_TW\
        """);
    put(
        new Style(',', " ", 3),
        """
        cs_CZ es_CR et_EE fi_FI lv_LV mk_MK ru_RU sk_SK sv_FI sv_SE\
        """);
    put(
        new Style(',', ".", 3),
        """
        be_BY da_DK de_BE de_DE de_LU es_AR es_BO es_CL es_CO es_EC es_ES es_PY es_UY es_VE
        fo_FO hu_HU id_ID is_IS lt_LT mn_MN nb_NO no_NO ro_RO ru_UA sq_AL tr_TR uk_UA vi_VN\
        """);
    put(
        new Style(',', "", 3),
        """
        ca_ES de_AT el_GR eu_ES fr_BE fr_CA fr_CH fr_FR fr_LU gl_ES hr_HR it_IT nl_BE nl_NL
        pl_PL pt_BR pt_PT sl_SI\
        """);
    put(
        new Style('.', "", 3),
        """
        ar_SA sr_RS\
        """);
    put(
        new Style(',', " ", 3),
        """
        bg_BG\
        """);
    put(
        new Style(',', "'", 3),
        """
        it_CH rm_CH\
        """);
    put(
        new Style('.', ",", 2),
        """
        en_IN ta_IN te_IN\
        """);
    put(
        new Style('.', "'", 3),
        """
        de_CH\
        """);
  }

  private NumberFormats() {}

  private static void put(Style style, String locales) {
    for (String locale : locales.split("\\s+", -1)) {
      STYLES.put(locale, style);
    }
  }

  static void register() {
    defineLenient(
        "FORMAT",
        2,
        3,
        Result.ascii(128),
        List.of(NUMBER, INTEGER, OPTION),
        a -> a.isNull(0) || a.isNull(1) ? null : format(a));
  }

  private static String format(StringArguments a) {
    String locale = Objects.requireNonNullElse(a.string(2, "en_US"), "NULL");
    Style style = STYLES.get(locale);
    if (style == null) {
      a.context().warnOrThrow(SqlError.UNKNOWN_LOCALE, locale);
      style = STYLES.get("en_US");
    }
    int scale = Math.clamp(a.integer(1), 0, MySqlTypes.MAX_SCALE);
    BigDecimal number = rounded(a.number(0), scale);
    StringBuilder text =
        new StringBuilder(number.abs().toPlainString().replace('.', style.point()));
    int digits = scale == 0 ? text.length() : text.length() - scale - 1;
    for (int at = digits - LAST_GROUP; at > 0; at -= style.groupSize()) {
      text.insert(at, style.separator());
    }
    boolean negative = a.number(0) instanceof Double real ? real < 0 : number.signum() < 0;
    return (negative ? "-" : "") + text;
  }

  private static BigDecimal rounded(Number number, int scale) {
    double factor = Math.pow(10, scale);
    Object value =
        number instanceof Double real && Double.isFinite(real * factor)
            ? (Object) (Math.rint(real * factor) / factor)
            : number;
    return Values.toDecimal(value).setScale(scale, RoundingMode.HALF_UP);
  }
}
