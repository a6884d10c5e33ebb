package io.polarj.engine.schema;

/**
 * How a FULLTEXT index finds the words of a text.
 *
 * @param ngram whether the words are all pairs of adjacent characters (WITH PARSER ngram)
 * @param stopwords whether InnoDB's default stopwords are left out
 */
public record WordRules(boolean ngram, boolean stopwords) {
  public static final WordRules DEFAULT = new WordRules(false, true);
}
