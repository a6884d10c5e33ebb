package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;

import io.polarj.engine.codec.Tokenizer;
import java.util.List;

/** The system variables of temporary tables, FULLTEXT indexes and files. */
public final class TableVariables {
  public static final SystemVariable<Long> TEMPORARY_TABLE_MEMORY =
      implemented(
          "polarj_temporary_table_memory",
          GLOBAL,
          VariableTypes.UNSIGNED,
          Runtime.getRuntime().maxMemory() / 4);

  public static final SystemVariable<Boolean> LOCAL_INFILE =
      implemented("local_infile", GLOBAL, VariableTypes.BOOLEAN, true);

  /** As in MySQL, this text as secure_file_priv disables server-side files. */
  public static final String NO_DIRECTORY = "NULL";

  public static final SystemVariable<String> SECURE_FILE_PRIV =
      SystemVariable.readOnly("secure_file_priv", GLOBAL, VariableTypes.TEXT, NO_DIRECTORY);

  /** Applies to the FULLTEXT indexes that a statement creates. */
  public static final SystemVariable<Boolean> FT_ENABLE_STOPWORD =
      implemented("innodb_ft_enable_stopword", VariableScope.BOTH, VariableTypes.BOOLEAN, true);

  static final List<SystemVariable<?>> ALL =
      List.of(
          FT_ENABLE_STOPWORD,
          SystemVariable.readOnly(
              "ngram_token_size", GLOBAL, VariableTypes.UNSIGNED, (long) Tokenizer.NGRAM_LENGTH),
          TEMPORARY_TABLE_MEMORY,
          LOCAL_INFILE,
          SECURE_FILE_PRIV);

  private TableVariables() {}
}
