package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.StringFunction.Parameter.CONVERTED;
import static io.polarj.sql.expr.function.StringFunction.Parameter.INTEGER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.OPTION;
import static io.polarj.sql.expr.function.StringFunction.Parameter.STRING;
import static io.polarj.sql.expr.function.StringFunction.define;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction.Result;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The REGEXP functions. They use java.util.regex, whose syntax is close to that of MySQL's ICU. */
final class RegexpFunctions {
  private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\w+):]");
  private static final int CACHED_CHARACTERS = 100_000;
  private static final int MAX_TABLE_CHARACTERS = 1000;

  /** A compiled pattern is about this many times larger than a computed string. */
  private static final long PATTERN_GROWTH = 16;

  private record Source(String text, int flags) {}

  private static final LoadingCache<Source, Pattern> PATTERNS =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(CACHED_CHARACTERS)
          .weigher((Source source, Pattern _) -> source.text().length())
          .build(RegexpFunctions::compile);

  private RegexpFunctions() {}

  static void register() {
    define(
        "REGEXP_LIKE",
        2,
        3,
        Result.TRUTH,
        List.of(STRING, STRING, OPTION),
        a -> Truth.of(find(matcher(a, 2, 1), 1)));
    define(
        "REGEXP_INSTR",
        2,
        6,
        Result.INTEGER,
        List.of(STRING, STRING, INTEGER, INTEGER, INTEGER, OPTION),
        RegexpFunctions::position);
    define(
        "REGEXP_SUBSTR",
        2,
        5,
        Result.FIRST_LENGTH,
        List.of(STRING, STRING, INTEGER, INTEGER, OPTION),
        RegexpFunctions::substring);
    define(
        "REGEXP_REPLACE",
        3,
        6,
        Result.LONG_STRING,
        List.of(STRING, STRING, CONVERTED, INTEGER, INTEGER, OPTION),
        RegexpFunctions::replace);
  }

  private static long position(StringArguments a) {
    long afterMatch = a.integer(4, 0);
    if (afterMatch != 0 && afterMatch != 1) {
      throw SqlError.WRONG_ARGUMENTS.with("regexp_instr: return_option must be 1 or 0");
    }
    // As in MySQL, anchors and lookbehinds do not see the text before the position.
    Pattern pattern = pattern(a, 5);
    int start = offset(a.string(0), a.integer(2, 1));
    Matcher matcher = matcher(pattern, a.string(0).substring(start), a);
    return find(matcher, a.integer(3, 1))
        ? a.string(0).codePointCount(0, start + (afterMatch == 1 ? matcher.end() : matcher.start()))
            + 1L
        : 0;
  }

  private static String substring(StringArguments a) {
    Matcher matcher = matcher(a, 4, a.integer(2, 1));
    return find(matcher, a.integer(3, 1)) ? matcher.group() : null;
  }

  private static String replace(StringArguments a) {
    Matcher matcher = matcher(a, 5, a.integer(3, 1));
    long occurrence = a.integer(4, 0);
    StringBuilder result = new StringBuilder();
    for (boolean found = !a.string(0).isEmpty() && find(matcher, occurrence);
        found;
        found = occurrence == 0 && find(matcher, 1)) {
      try {
        matcher.appendReplacement(result, a.string(2));
      } catch (IndexOutOfBoundsException e) {
        throw SqlError.REGEXP_INDEX_OUT_OF_BOUNDS.with();
      } catch (IllegalArgumentException e) {
        throw SqlError.REGEXP_ILLEGAL_ARGUMENT.with();
      }
      if (!a.fits(result.length())) {
        return null;
      }
    }
    return matcher.appendTail(result).toString();
  }

  private static boolean find(Matcher matcher, long occurrence) {
    try {
      boolean found = matcher.find();
      for (long i = 1; found && i < occurrence; i++) {
        found = matcher.find();
      }
      return found;
    } catch (StackOverflowError e) {
      throw SqlError.REGEXP_STACK_OVERFLOW.with();
    }
  }

  private static Matcher matcher(StringArguments a, int matchTypeIndex, long position) {
    String text = a.string(0);
    return matcher(pattern(a, matchTypeIndex), text, a)
        .region(offset(text, position), text.length());
  }

  private static Matcher matcher(Pattern pattern, String text, StringArguments a) {
    return pattern
        .matcher(new BoundedText(text, a.context()::checkInterrupted))
        .useAnchoringBounds(false)
        .useTransparentBounds(true);
  }

  private static Pattern pattern(StringArguments a, int matchTypeIndex) {
    LargeValues.expect(PATTERNS, PATTERN_GROWTH * a.string(1).length(), a.context());
    return PATTERNS.get(new Source(a.string(1), flags(a, a.string(matchTypeIndex, ""))));
  }

  private static int offset(String text, long position) {
    if (position < 1 || position > StringFunctions.count(text) + 1L) {
      throw SqlError.REGEXP_INDEX_OUT_OF_BOUNDS.with();
    }
    return text.offsetByCodePoints(0, (int) position - 1);
  }

  private static int flags(StringArguments a, String matchType) {
    int flags =
        Pattern.UNICODE_CHARACTER_CLASS
            | (a.collation().isCaseSensitive() ? 0 : Pattern.CASE_INSENSITIVE);
    for (int i = 0; i < matchType.length(); i++) {
      flags =
          switch (matchType.charAt(i)) {
            case 'c' -> flags & ~Pattern.CASE_INSENSITIVE;
            case 'i' -> flags | Pattern.CASE_INSENSITIVE;
            case 'm' -> flags | Pattern.MULTILINE;
            case 'n' -> flags | Pattern.DOTALL;
            case 'u' -> flags | Pattern.UNIX_LINES;
            default -> throw SqlError.WRONG_ARGUMENTS.with(a.function());
          };
    }
    return flags;
  }

  private static Pattern compile(Source source) {
    // Java would read the word boundaries of MySQL 5 as character classes.
    if (source.text().isEmpty()
        || source.text().contains("[:<:]")
        || source.text().contains("[:>:]")) {
      throw SqlError.REGEXP_ILLEGAL_ARGUMENT.with();
    }
    // For a pattern that starts with a literal, Java builds a search table in quadratic time.
    String lead =
        source.text().length() > MAX_TABLE_CHARACTERS && "*+?{".indexOf(source.text().charAt(0)) < 0
            ? "(?:)"
            : "";
    try {
      String text = POSIX_CLASS.matcher(source.text()).replaceAll("\\\\p{Is$1}");
      Pattern written = Pattern.compile(lead + text, source.flags()); // Errors refer to this one.
      String probed = RegexpProbes.insertInto(text);
      return probed.equals(text) ? written : Pattern.compile(lead + probed, source.flags());
    } catch (PatternSyntaxException e) {
      throw switch (e.getDescription()) {
        case "Unclosed group", "Unmatched closing ')'" -> SqlError.REGEXP_MISMATCHED_PAREN.with();
        case "Unclosed character class" -> SqlError.REGEXP_MISSING_CLOSE_BRACKET.with();
        case "Stack overflow during pattern compilation" -> SqlError.REGEXP_PATTERN_TOO_BIG.with();
        default -> SqlError.REGEXP_RULE_SYNTAX.with(e.getIndex() + 1 - lead.length());
      };
    }
  }

  /** Ends runaway backtracking by limiting how often the matcher may read the text. */
  static final class BoundedText implements CharSequence {
    private static final long BASE_READS = 100_000_000;
    private static final long READS_PER_CHARACTER = 100;

    private static final long READS_PER_CHECK = 1 << 16;

    private final String text;
    private final Runnable check;
    private long readsLeft;

    BoundedText(String text, Runnable check) {
      this.check = check;
      this.text = text;
      this.readsLeft = BASE_READS + READS_PER_CHARACTER * text.length();
    }

    @Override
    public char charAt(int index) {
      countRead();
      return text.charAt(index);
    }

    private void countRead() {
      if (--readsLeft < 0) {
        throw SqlError.REGEXP_TIME_OUT.with();
      }
      if (readsLeft % READS_PER_CHECK == 0) {
        check.run();
      }
    }

    /** Counts too, for the sake of {@link RegexpProbes}. */
    @Override
    public int length() {
      countRead();
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
