package io.polarj.sql.error;

/** The MySQL errors that have no {@link ErrorCode} enum of their own subject. */
public enum SqlError implements ErrorCode {
  DB_CREATE_EXISTS(1007, "HY000", "Can't create database '%s'; database exists"),
  DB_DROP_EXISTS(1008, "HY000", "Can't drop database '%s'; database doesn't exist"),
  DISK_FULL(1021, "HY000", "Disk full (%s); waiting for someone to free some space..."),
  CON_COUNT(1040, "08004", "Too many connections"),
  HANDSHAKE(1043, "08S01", "Bad handshake"),
  DBACCESS_DENIED(1044, "42000", "Access denied for user '%s'@'%s' to database '%s'"),
  ACCESS_DENIED(1045, "28000", "Access denied for user '%s'@'%s' (using password: %s)"),
  NO_DB(1046, "3D000", "No database selected"),
  UNKNOWN_COM(1047, "08S01", "Unknown command"),
  BAD_NULL(1048, "23000", "Column '%s' cannot be null"),
  BAD_DB(1049, "42000", "Unknown database '%s'"),
  TABLE_EXISTS(1050, "42S01", "Table '%s' already exists"),
  BAD_TABLE(1051, "42S02", "Unknown table '%s'"),
  NON_UNIQ(1052, "23000", "Column '%s' in %s is ambiguous"),
  SERVER_SHUTDOWN(1053, "08S01", "Server shutdown in progress"),
  BAD_FIELD(1054, "42S22", "Unknown column '%s' in '%s'"),
  WRONG_FIELD_WITH_GROUP(1055, "42000", "%s"),
  MIX_OF_GROUP_FUNC_AND_FIELDS(1140, "42000", "%s"),
  DUP_FIELDNAME(1060, "42S21", "Duplicate column name '%s'"),
  DUP_KEYNAME(1061, "42000", "Duplicate key name '%s'"),
  DUP_ENTRY(1062, "23000", "Duplicate entry '%s' for key '%s'"),
  PARSE(1064, "42000", "You have an error in your SQL syntax; %s"),
  EMPTY_QUERY(1065, "42000", "Query was empty"),
  NONUNIQ_TABLE(1066, "42000", "Not unique table/alias: '%s'"),
  INVALID_DEFAULT(1067, "42000", "Invalid default value for '%s'"),
  MULTIPLE_PRI_KEY(1068, "42000", "Multiple primary key defined"),
  TOO_MANY_KEYS(1069, "42000", "Too many keys specified; max %d keys allowed"),
  TOO_LONG_KEY(1071, "42000", "Specified key was too long; max key length is %d bytes"),
  KEY_COLUMN_DOES_NOT_EXIST(1072, "42000", "Key column '%s' doesn't exist in table"),
  JSON_USED_AS_KEY(
      3152,
      "42000",
      "JSON column '%s' supports indexing only via generated columns on a specified JSON path."),
  TOO_BIG_FIELDLENGTH(
      1074, "42000", "Column length too big for column '%s' (max = %d); use BLOB or TEXT instead"),
  WRONG_AUTO_KEY(
      1075,
      "42000",
      "Incorrect table definition; there can be only one auto column and it must be defined as a key"),
  WRONG_SUB_KEY(
      1089,
      "HY000",
      "Incorrect prefix key; the used key part isn't a string, the used length is longer than the key part, or the storage engine doesn't support unique prefix keys"),
  CANT_DROP_FIELD_OR_KEY(1091, "42000", "Can't DROP '%s'; check that column/key exists"),
  NO_SUCH_THREAD(1094, "HY000", "Unknown thread id: %d"),
  NO_TABLES_USED(1096, "HY000", "No tables used"),
  TABLE_NOT_LOCKED_FOR_WRITE(
      1099, "HY000", "Table '%s' was locked with a READ lock and can't be updated"),
  TABLE_NOT_LOCKED(1100, "HY000", "Table '%s' was not locked with LOCK TABLES"),
  WRONG_VALUE_COUNT_ON_ROW(1136, "21S01", "Column count doesn't match value count at row %d"),
  FIELD_SPECIFIED_TWICE(1110, "42000", "Column '%s' specified twice"),
  INVALID_GROUP_FUNC_USE(1111, "HY000", "Invalid use of group function"),
  RECORD_FILE_FULL(1114, "HY000", "The table '%s' is full"),
  TABLE_MUST_HAVE_COLUMNS(1113, "42000", "A table must have at least 1 column"),
  UNKNOWN_CHARACTER_SET(1115, "42000", "Unknown character set: '%s'"),
  TOO_BIG_ROWSIZE(
      1118,
      "42000",
      "Row size too large. The maximum row size for the used table type, not counting BLOBs, is %s."
          + " This includes storage overhead, check the manual. You have to change some columns to TEXT or BLOBs"),
  NO_SUCH_TABLE(1146, "42S02", "Table '%s.%s' doesn't exist"),
  PACKET_TOO_LARGE(1153, "08S01", "Got a packet bigger than 'max_allowed_packet' bytes"),
  /**
   * Reaches a client only if its statement may have committed. The state is ODBC's "unknown
   * transaction state". Clients repeat a statement after classes 08 and 40, MariaDB Connector/J
   * calls an unknown class transient, and MySQL Connector/J turns HY000 back into 08S01.
   */
  NET_ERROR_ON_WRITE(1160, "HY117", "Got an error writing communication packets"),
  NET_UNCOMPRESS(1157, "08S01", "Couldn't uncompress communication packet: %s"),
  WRONG_COMPRESSION_LEVEL_CLIENT(
      3923, "HY000", "Invalid zstd compression level for algorithm '%s'."),
  BLOB_KEY_WITHOUT_LENGTH(
      1170, "42000", "BLOB/TEXT column '%s' used in key specification without a key length"),
  PRIMARY_CANT_HAVE_NULL(
      1171,
      "42000",
      "All parts of a PRIMARY KEY must be NOT NULL; if you need NULL in a key, use UNIQUE instead"),
  UPDATE_WITHOUT_KEY_IN_WHERE(
      1175,
      "HY000",
      "You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column."),
  UNRESOLVED_TABLE_LOCK(3568, "HY000", "Unresolved table name `%s` in locking clause."),
  DUPLICATE_TABLE_LOCK(3569, "HY000", "Table `%s` appears in multiple locking clauses."),
  CONFLICTING_DECLARATIONS(
      1302, "HY000", "Conflicting declarations: 'CHARACTER SET %s' and 'CHARACTER SET %s'"),
  WRONG_NAME_FOR_INDEX(1280, "42000", "Incorrect index name '%s'"),
  KEY_DOES_NOT_EXIST(1176, "42000", "Key '%s' doesn't exist in table '%s'"),
  UNKNOWN_SYSTEM_VARIABLE(1193, "HY000", "Unknown system variable '%s'"),
  LOCK_WAIT_TIMEOUT(1205, "HY000", "Lock wait timeout exceeded; try restarting transaction"),
  DEADLOCK(1213, "40001", "Deadlock found when trying to get lock; try restarting transaction"),
  GET_ERRNO(1030, "HY000", "Got error %d - '%s' from storage engine"),
  WRONG_ARGUMENTS(1210, "HY000", "Incorrect arguments to %s"),
  ILLEGAL_HA_CREATE_OPTION(
      1478, "HY000", "Table storage engine '%s' does not support the create option '%s'"),
  OPTION_IGNORED(1618, "HY000", "<%.100s> option ignored: %s"),
  WRONG_USAGE(1221, "HY000", "Incorrect usage of %s and %s"),
  SUBQUERY_NO_1_ROW(1242, "21000", "Subquery returns more than 1 row"),
  CANT_UPDATE_WITH_READLOCK(
      1223, "HY000", "Can't execute the query because you have a conflicting read lock"),
  OPERAND_COLUMNS(1241, "21000", "Operand should contain %d column(s)"),
  LOCAL_VARIABLE(
      1228, "HY000", "Variable '%s' is a SESSION variable and can't be used with SET GLOBAL"),
  GLOBAL_VARIABLE(
      1229, "HY000", "Variable '%s' is a GLOBAL variable and should be set with SET GLOBAL"),
  STATEMENT_TOO_LARGE(
      3170,
      "HY000",
      "The statement is too large: it expands to more than %d %s. Split it into smaller statements"),
  STATEMENT_TOO_DEEP(1436, "HY000", "The statement is nested deeper than %d levels. Simplify it"),
  TOO_MANY_TABLES(1116, "HY000", "Too many tables; PolarJ can only use %d tables in a join"),
  TOO_HIGH_LEVEL_OF_NESTING(1473, "HY000", "Too high level of nesting for select"),
  TOO_MANY_WINDOWS(
      4086,
      "HY000",
      "Too many windows in SELECT: %d. Maximum allowed is %d. Use named windows to share windows between window functions."),
  TOO_MANY_RESULT_COLUMNS(1117, "42000", "Too many columns"),
  OUT_OF_RESOURCES(
      1041, "HY000", "Out of memory. Send smaller values, or give the server more heap"),
  HEAP_FULL(
      1041,
      "HY000",
      "Out of memory: the server's heap is nearly full, %s, or give the server more heap"),
  GLOBAL_CONNECTION_MEMORY_LIMIT(
      4081,
      "HY000",
      "Global connection memory limit %d bytes exceeded. This connection holds %d bytes and needs %d"
          + " more. Release variables, statements or locks, retry, or give the server more heap"),
  CONNECTION_MEMORY_LIMIT(
      4082,
      "HY000",
      "Connection memory limit %d bytes exceeded. This connection holds %d bytes and needs %d more."
          + " Release variables, statements or locks, or raise connection_memory_limit"),
  CATALOG_MEMORY_LIMIT(
      1041,
      "HY000",
      "Out of memory: the definitions of all objects take about %d bytes. Drop some and purge the"
          + " recycle bin, or raise the heap and polarj_catalog_memory_limit"),
  NO_MEMORY_FOR_PACKET(
      4081,
      "HY000",
      "Connection memory limit exceeded: there is no memory for this packet. Send a smaller one,"
          + " release variables or statements, or retry"),
  PROXY_MEMORY_LIMIT(
      4081,
      "HY000",
      "Connection closed. The proxy has no memory for the variables and statements of this session."
          + " Keep fewer, or give the proxy more heap"),
  MAX_PREPARED_STMT_COUNT_REACHED(
      1461,
      "42000",
      "Can't create more than max_prepared_stmt_count statements (current value: %d)"),
  PS_MANY_PARAM(1390, "HY000", "Prepared statement contains too many placeholders"),
  MALFORMED_PACKET(1835, "HY000", "Malformed communication packet: %s"),
  LONG_DATA_TOO_LARGE(
      1105,
      "HY000",
      "Parameter of prepared statement which is set through mysql_send_long_data() is longer than 'max_allowed_packet' bytes"),
  WRONG_GROUP_FIELD(1056, "42000", "Can't group on '%s'"),
  ILLEGAL_REFERENCE(1247, "42S22", "Reference '%s' not supported (%s)"),
  TABLENAME_NOT_ALLOWED_HERE(
      1250, "42000", "Table '%s' from one of the SELECTs cannot be used in global ORDER clause"),
  CTE_REQUIRES_UNION(
      3573, "HY000", "Recursive Common Table Expression '%s' should contain a UNION"),
  CTE_REQUIRES_NONRECURSIVE_FIRST(
      3574,
      "HY000",
      "Recursive Common Table Expression '%s' should have one or more non-recursive query blocks followed by one or more recursive ones"),
  CTE_FORBIDS_AGGREGATION(
      3575,
      "HY000",
      "Recursive Common Table Expression '%s' can contain neither aggregation nor window functions in recursive query block"),
  CTE_FORBIDDEN_JOIN_ORDER(
      3576, "HY000", "The recursive table '%s' cannot be on the inner side of an outer join"),
  CTE_REQUIRES_SINGLE_REFERENCE(
      3577,
      "HY000",
      "The recursive table '%s' must be referenced only once, and not in any subquery"),
  CTE_MAX_RECURSION_DEPTH(
      3636,
      "HY000",
      "Recursive query aborted after %d iterations. Try increasing @@cte_max_recursion_depth to a larger value."),
  WINDOW_NO_SUCH_WINDOW(3579, "HY000", "Window name '%s' is not defined."),
  WINDOW_CIRCULARITY(3580, "HY000", "There is a circularity in the window dependency graph."),
  WINDOW_NO_CHILD_PARTITIONING(
      3581, "HY000", "A window which depends on another cannot define partitioning."),
  WINDOW_NO_INHERIT_FRAME(
      3582,
      "HY000",
      "Window '%s' has a frame definition, so cannot be referenced by another window."),
  WINDOW_NO_REDEFINE_ORDER_BY(
      3583, "HY000", "Window '%s' cannot inherit '%s' since both contain an ORDER BY clause."),
  WINDOW_FRAME_START_ILLEGAL(
      3584, "HY000", "Window '%s': frame start cannot be UNBOUNDED FOLLOWING."),
  WINDOW_FRAME_END_ILLEGAL(3585, "HY000", "Window '%s': frame end cannot be UNBOUNDED PRECEDING."),
  WINDOW_FRAME_ILLEGAL(
      3586, "HY000", "Window '%s': frame start or end is negative, NULL or of non-integral type"),
  WINDOW_RANGE_ORDER_TYPE(
      3587,
      "HY000",
      "Window '%s': a RANGE offset requires exactly one numeric or temporal ORDER BY expression"),
  WINDOW_RANGE_TEMPORAL_TYPE(
      3588, "HY000", "Window '%s': a RANGE offset on a temporal value must be an INTERVAL"),
  WINDOW_RANGE_NUMERIC_TYPE(
      3589, "HY000", "Window '%s': a RANGE offset on a number cannot be an INTERVAL"),
  WINDOW_BOUND_NOT_CONSTANT(3590, "HY000", "Window '%s' has a non-constant frame bound."),
  WINDOW_DUPLICATE_NAME(3591, "HY000", "Window '%s' is defined twice."),
  WINDOW_ILLEGAL_ORDER_BY(
      3592, "HY000", "Window '%s': ORDER BY and PARTITION BY take expressions, not positions"),
  WINDOW_INVALID_USE(3593, "HY000", "You cannot use the window function '%s' in this context."),
  WINDOW_INVALID_ALIAS_USE(
      3594,
      "HY000",
      "You cannot use the alias '%s' of an expression containing a window function in this context."),
  WINDOW_NESTED_IN_SPECIFICATION(
      3595, "HY000", "You cannot nest a window function in the specification of window '%s'."),
  WINDOW_ROWS_INTERVAL_USE(
      3596, "HY000", "Window '%s': INTERVAL can only be used with RANGE frames."),
  GROUPING_NOT_IN_GROUP_BY(3602, "HY000", "Argument #%d of GROUPING function is not in GROUP BY"),
  MISSING_JSON_TABLE_VALUE(3665, "22035", "Missing value for JSON_TABLE column '%s'"),
  WRONG_JSON_TABLE_VALUE(
      3666, "2203F", "Can't store an array or an object in the scalar JSON_TABLE column '%s'"),
  TABLE_FUNCTION_MUST_HAVE_ALIAS(3667, "42000", "Every table function must have an alias"),
  INVALID_CAST(3998, "HY000", "Cannot cast value to %s."),
  MISSING_JSON_VALUE(3966, "22035", "No value was found by 'json_value' on the specified path."),
  MULTIPLE_JSON_VALUES(
      3967, "22034", "More than one value was found by 'json_value' on the specified path."),
  UNKNOWN_EXPLAIN_FORMAT(1791, "HY000", "Unknown EXPLAIN format name: '%s'"),
  EXPLAIN_INTO_IMPLICIT_FORMAT(6006, "0A000", "EXPLAIN INTO does not support implicit FORMAT."),
  EXPLAIN_INTO_FORMAT(6007, "0A000", "EXPLAIN INTO does not support FORMAT=%s."),
  WRONG_OBJECT(1347, "HY000", "'%s.%s' is not %s"),
  NONUPDATEABLE_COLUMN(1348, "HY000", "Column '%s' is not updatable"),
  VIEW_SELECT_CLAUSE(1350, "HY000", "View's SELECT contains a '%s' clause"),
  VIEW_SELECT_VARIABLE(1351, "HY000", "View's SELECT contains a variable or parameter"),
  VIEW_SELECT_TMPTABLE(1352, "HY000", "View's SELECT refers to a temporary table '%s'"),
  WARN_VIEW_MERGE(
      1354,
      "HY000",
      "View merge algorithm can't be used here for now (assumed undefined algorithm)"),
  VIEW_INVALID(
      1356,
      "HY000",
      "View '%s.%s' references invalid table(s) or column(s) or function(s) or definer/invoker of view lack rights to use them"),
  VIEW_NONUPD_CHECK(1368, "HY000", "CHECK OPTION on non-updatable view '%s.%s'"),
  VIEW_CHECK_FAILED(1369, "HY000", "CHECK OPTION failed '%s'"),
  VIEW_MULTIUPDATE(
      1393, "HY000", "Can not modify more than one base table through a join view '%s'"),
  VIEW_NO_INSERT_FIELD_LIST(
      1394, "HY000", "Can not insert into join view '%s' without fields list"),
  VIEW_DELETE_MERGE_VIEW(1395, "HY000", "Can not delete from join view '%s'"),
  FORBID_SCHEMA_CHANGE(1450, "HY000", "Changing schema from '%s' to '%s' is not allowed."),
  VIEW_RECURSIVE(1462, "HY000", "`%s`.`%s` contains view recursion"),
  NON_INSERTABLE_TABLE(1471, "HY000", "The target table %s of the INSERT is not insertable-into"),
  VIEW_NO_EXPLAIN(
      1345, "HY000", "EXPLAIN of a view needs SHOW VIEW on the view and SELECT on its tables"),
  VIEW_WRONG_LIST(
      1353,
      "HY000",
      "In definition of view, derived table or common table expression, SELECT list and column names list have different column counts"),
  AGGREGATE_ORDER_FOR_UNION(
      3028,
      "HY000",
      "Expression #%d of ORDER BY contains aggregate function and applies to a UNION, EXCEPT or INTERSECT"),
  AGGREGATE_ORDER_NON_AGG_QUERY(
      3029,
      "HY000",
      "Expression #%d of ORDER BY contains aggregate function and applies to the result of a non-aggregated query"),
  COMMIT_NOT_ALLOWED_IN_SF_OR_TRG(
      1422, "HY000", "Explicit or implicit commit is not allowed in stored function or trigger."),
  UNKNOWN_STORAGE_ENGINE(1286, "42000", "Unknown storage engine '%s'"),
  USING_OTHER_ENGINE(1266, "HY000", "Using storage engine InnoDB for table '%s'"),
  KILL_DENIED(1095, "HY000", "You are not owner of thread %d"),
  NONEXISTING_GRANT(1141, "42000", "There is no such grant defined for user '%s' on host '%s'"),
  TABLEACCESS_DENIED(1142, "42000", "%s command denied to user %s for table '%s'"),
  COLUMNACCESS_DENIED(1143, "42000", "%s command denied to user %s for column '%s' in table '%s'"),
  ILLEGAL_GRANT(1144, "42000", "Illegal GRANT/REVOKE command; %s cannot be used at this level"),
  NONEXISTING_TABLE_GRANT(
      1147, "42000", "There is no such grant defined for user '%s' on host '%s' on table '%s'"),
  SPECIFIC_ACCESS_DENIED(
      1227,
      "42000",
      "Access denied; you need (at least one of) the %s privilege(s) for this operation"),
  TOO_MANY_USER_CONNECTIONS(
      1203, "42000", "User %s already has more than 'max_user_connections' active connections"),
  USER_LIMIT_REACHED(1226, "42000", "User '%s' has exceeded the '%s' resource (current value: %d)"),
  RULE_REFUSES(
      1227,
      "42000",
      "Statement rule %s refuses this statement; an administrator can lift it with dbms_rule.allow"),
  RULE_QUEUE_FULL(
      1226,
      "42000",
      "Statement rule %s lets %d such statements run and %d wait on this node; retry later"),
  RULE_QUEUE_TIMEOUT(
      1226,
      "42000",
      "Statement rule %s kept this statement waiting for innodb_lock_wait_timeout; retry later"),
  RULE_INVALID(1210, "HY000", "Cannot change the statement rule: %s"),
  RULE_SHADOWS(
      1105,
      "HY000",
      "Only one rule applies to a statement, so rule %s overrides rule %s, which %s"),
  RULE_APPLIES(1003, "HY000", "Statement rule %s %s"),
  RULE_HINTS_IGNORED(
      3128,
      "HY000",
      "The plan hints of a statement rule are ignored, because %s is missing; pin the plan again"),
  RULE_PINS_PART(1105, "HY000", "Hints cannot pin %s, so the planner still chooses there"),
  RULE_PINS_UNTRIED_PLAN(
      1105,
      "HY000",
      "The primary has not run this statement, and a pinned plan no longer adapts to wrong estimates; check it with EXPLAIN ANALYZE, or pin it in the console, which asks the replicas"),
  PARSE_IN_DIGEST_FUNCTION(3676, "HY000", "Could not parse argument to digest function: \"%s\"."),
  PROCACCESS_DENIED(1370, "42000", "%s command denied to user %s for routine '%s'"),
  REVOKE_GRANTS(
      1269, "HY000", "Can't revoke all privileges for one or more of the requested users"),
  NONEXISTING_PROC_GRANT(
      1403, "42000", "There is no such grant defined for user '%s' on host '%s' on routine '%s'"),
  SECURE_TRANSPORT_REQUIRED(
      3159,
      "HY000",
      "Connections using insecure transport are prohibited while --require_secure_transport=ON."),
  NO_SECURE_TRANSPORTS_CONFIGURED(
      3160,
      "HY000",
      "No secure transports are configured, unable to set --require_secure_transport=ON"),
  USER_DOES_NOT_EXIST(3162, "HY000", "Authorization ID %s does not exist."),
  ILLEGAL_PRIVILEGE_LEVEL(3619, "HY000", "Illegal privilege level specified for %s"),
  USER_REFERENCED_AS_DEFINER(4005, "HY000", "User %s is referenced as a definer account in a %s."),
  CANNOT_USER_REFERENCED_AS_DEFINER(
      4006,
      "HY000",
      "Operation %s failed for %s as it is referenced as a definer account in a %s."),
  CANNOT_USER(1396, "HY000", "Operation %s failed for %s"),
  CANT_CREATE_USER_WITH_GRANT(1410, "42000", "You are not allowed to create a user with GRANT"),
  NO_SUCH_DEFINER(1449, "HY000", "The user specified as a definer (%s) does not exist"),
  WRONG_STRING_LENGTH(
      1470, "HY000", "String '%s' is too long for %s (should be no longer than %d)"),
  CHECK_NOT_IMPLEMENTED(1178, "42000", "The storage engine for the table doesn't support %s"),
  TABLE_CANT_HANDLE_FT(1214, "HY000", "The used table type doesn't support FULLTEXT indexes"),
  PLUGIN_IS_NOT_LOADED(1524, "HY000", "Plugin '%s' is not loaded"),
  DUP_ARGUMENT(1225, "HY000", "Option '%s' used twice in statement"),
  NEW_ABORTING_CONNECTION(
      1184, "08S01", "Aborted connection %d to db: '%s' user: '%s' host: '%s' (%s)"),
  MUST_CHANGE_PASSWORD(
      1820,
      "HY000",
      "You must reset your password using ALTER USER statement before executing this statement."),
  MUST_CHANGE_PASSWORD_LOGIN(
      1862,
      "HY000",
      "Your password has expired. To log in you must change it using a client that supports"
          + " expired passwords."),
  PASSWORD_FORMAT(1827, "HY000", "The password hash doesn't have the expected format."),
  ACCOUNT_LOCKED(3118, "HY000", "Access denied for user %s. Account is locked."),
  AUDIT_API_ABORT(3164, "HY000", "Aborted by the audit log: %s."),
  UNKNOWN_AUTHID(3523, "HY000", "Unknown authorization ID %s"),
  ROLE_NOT_GRANTED(3530, "HY000", "%s is not granted to %s"),
  ROLE_GRANTED_TO_ITSELF(
      4027,
      "HY000",
      "User account %s is directly or indirectly granted to the role %s. The GRANT would create a loop"),
  VARIABLE_IS_READONLY(
      1621, "HY000", "SESSION variable '%s' is read-only. Use SET GLOBAL to assign the value"),
  VAR_DOES_NOT_EXIST(3615, "HY000", "Variable %s does not exist in persisted config file"),
  TOO_BIG_SELECT(
      1104,
      "42000",
      "The SELECT would examine more than MAX_JOIN_SIZE rows; check your WHERE and use SET SQL_BIG_SELECTS=1 or SET MAX_JOIN_SIZE=# if the SELECT is okay"),
  WRONG_VALUE_FOR_VAR(1231, "42000", "Variable '%s' can't be set to the value of '%s'"),
  WRONG_TYPE_FOR_VAR(1232, "42000", "Incorrect argument type to variable '%s'"),
  LOCK_OR_ACTIVE_TRANSACTION(
      1192,
      "HY000",
      "Can't execute the given command because you have active locked tables or an active transaction"),
  HINT_SYNTAX(1064, "42000", "Optimizer hint syntax error near '%s' at line %s"),
  HINT_MAX_EXECUTION_TIME(
      3125,
      "HY000",
      "MAX_EXECUTION_TIME hint is supported by top-level standalone SELECT statements only"),
  HINT_CONFLICT(3126, "HY000", "Hint %s is ignored as conflicting/duplicated"),
  HINT_UNKNOWN_BLOCK(3127, "HY000", "Query block name %s is not found for %s hint"),
  HINT_UNRESOLVED_NAME(3128, "HY000", "Unresolved name %s for %s hint"),
  NOT_SUPPORTED_YET(1235, "42000", "This version of PolarJ doesn't yet support '%s'"),
  INCORRECT_GLOBAL_LOCAL_VAR(1238, "HY000", "Variable '%s' is a %s variable"),
  UNKNOWN_STMT_HANDLER(1243, "HY000", "Unknown prepared statement handler (%s) given to %s"),
  WARN_DATA_TRUNCATED(1265, "01000", "Data truncated for column '%s' at row %d"),
  ILLEGAL_VALUE_FOR_TYPE(1367, "22007", "Illegal %s '%s' value found during parsing"),
  AUTO_CONVERT(1246, "HY000", "Converting column '%s' from VARCHAR to TEXT"),
  WARN_DATA_OUT_OF_RANGE(1264, "22003", "Out of range value for column '%s' at row %d"),
  COLLATION_CHARSET_MISMATCH(1253, "42000", "COLLATION '%s' is not valid for CHARACTER SET '%s'"),
  CANT_AGGREGATE_2COLLATIONS(
      1267, "HY000", "Illegal mix of collations %s and %s for operation '%s'"),
  CANT_AGGREGATE_3COLLATIONS(1270, "HY000", "Illegal mix of collations %s for operation '%s'"),
  CANT_AGGREGATE_NCOLLATIONS(1271, "HY000", "Illegal mix of collations for operation '%s'"),
  DUPLICATED_VALUE_IN_TYPE(1291, "HY000", "Column '%s' has duplicated value '%s' in %s"),
  INVALID_CHARACTER_STRING(1300, "HY000", "Invalid %s character string: '%s'"),
  WARN_ALLOWED_PACKET_OVERFLOWED(
      1301, "HY000", "Result of %s() was larger than max_allowed_packet (%s) - truncated"),
  NO_SUCH_DB(3503, "42Y07", "Database '%s' doesn't exist"),
  CLIENT_INTERACTION_TIMEOUT(
      4031,
      "HY000",
      "The client was disconnected by the server because of inactivity. See wait_timeout and interactive_timeout for configuring this behavior."),
  TABLE_MUST_HAVE_A_VISIBLE_COLUMN(4028, "HY000", "A table must have at least one visible column."),
  PK_INDEX_CANT_BE_INVISIBLE(3522, "HY000", "A primary key index cannot be invisible"),
  CANNOT_CONVERT_STRING(3854, "HY000", "Cannot convert string '%s' from %s to %s"),
  REGEXP_ILLEGAL_ARGUMENT(3685, "HY000", "Illegal argument to a regular expression."),
  REGEXP_INDEX_OUT_OF_BOUNDS(3686, "HY000", "Index out of bounds in regular expression search."),
  REGEXP_RULE_SYNTAX(3688, "HY000", "Syntax error in regular expression on line 1, character %s."),
  REGEXP_MISSING_CLOSE_BRACKET(
      3696, "HY000", "The regular expression contains an unclosed bracket expression."),
  REGEXP_STACK_OVERFLOW(3698, "HY000", "Overflow in the regular expression backtrack stack."),
  REGEXP_PATTERN_TOO_BIG(
      3700, "HY000", "The regular expression pattern exceeds limits on size or complexity."),
  REGEXP_TIME_OUT(3699, "HY000", "Timeout exceeded in regular expression match."),
  UNKNOWN_COLLATION(1273, "HY000", "Unknown collation: '%s'"),
  OPTION_PREVENTS_STATEMENT(
      1290,
      "HY000",
      "The MySQL server is running with the %s option so it cannot execute this statement"),
  CANT_REMOVE_ALL_FIELDS(
      1090, "42000", "You can't delete all columns with ALTER TABLE; use DROP TABLE instead"),
  INVALID_USE_OF_NULL(1138, "22004", "Invalid use of NULL value"),
  OUT_OF_SORTMEMORY(
      1038,
      "HY001",
      "Out of sort memory: the statement needs more memory that cannot spill to disk than the other"
          + " statements leave; retry, aggregate fewer values, or give the server more heap"),
  TEMP_FILE_WRITE_FAILURE(1878, "HY000", "Temporary file write failure."),
  TOO_MANY_ROWS(1172, "42000", "Result consisted of more than one row"),
  NO_DATA(1329, "02000", "No data - zero rows fetched, selected, or processed"),
  UNKNOWN_TABLE(1109, "42S02", "Unknown table '%s' in %s"),
  NON_UPDATABLE_TABLE(1288, "HY000", "The target table %s of the %s is not updatable"),
  UNKNOWN_TIME_ZONE(1298, "HY000", "Unknown or incorrect time zone: '%s'"),
  DERIVED_MUST_HAVE_ALIAS(1248, "42000", "Every derived table must have its own alias"),
  FIELD_IN_ORDER_NOT_SELECT(
      3065,
      "HY000",
      "Expression #%d of ORDER BY clause is not in SELECT list, references column which is not in"
          + " SELECT list; this is incompatible with DISTINCT"),
  INVALID_ON_UPDATE(1294, "HY000", "Invalid ON UPDATE clause for '%s' column"),
  TOO_BIG_PRECISION(1426, "42000", "Too-big precision %d specified for '%s'. Maximum is %d."),
  TOO_BIG_SCALE(1425, "42000", "Too big scale %d specified for column '%s'. Maximum is %d."),
  M_BIGGER_THAN_D(
      1427, "42000", "For float(M,D), double(M,D) or decimal(M,D), M must be >= D (column '%s')."),
  REGEXP_MISMATCHED_PAREN(3691, "HY000", "Mismatched parenthesis in regular expression."),
  WRONG_PARAMETERS_TO_NATIVE_FCT(
      1583, "42000", "Incorrect parameters in the call to native function '%s'"),
  WRONG_VALUE_FOR_TYPE(1411, "HY000", "Incorrect %s value: '%s' for function %s"),
  TRUNCATED_WRONG_VALUE(1292, "22007", "Truncated incorrect %s value: '%s'"),
  WRONG_VALUE(1292, "22007", "Incorrect %s value: '%s'"),
  UNSUPPORTED_PS(
      1295, "HY000", "This command is not supported in the prepared statement protocol yet"),
  SP_DOES_NOT_EXIST(1305, "42000", "%s %s does not exist"),
  QUERY_INTERRUPTED(1317, "70100", "Query execution was interrupted"),
  CUT_VALUE_GROUP_CONCAT(1260, "HY000", "Row %d was cut by GROUP_CONCAT()"),
  TOO_BIG_DISPLAYWIDTH(1439, "42000", "Display width out of range for column '%s' (max = %d)"),
  DATETIME_FUNCTION_OVERFLOW(1441, "22008", "Datetime function: %s field overflow"),
  WRONG_TEMPORAL_VALUE(1525, "HY000", "Incorrect %s value: '%s'"),
  ARGUMENT_IGNORED(1618, "HY000", "<%s> option ignored"),
  AES_INVALID_IV(
      1882,
      "HY000",
      "The initialization vector supplied to %s is too short. Must be at least %d bytes long"),
  AES_INVALID_KDF_NAME(
      3235, "HY000", "KDF method name is not valid. Please use hkdf or pbkdf2_hmac method name"),
  AES_INVALID_KDF_ITERATIONS(
      3236,
      "HY000",
      "For KDF method pbkdf2_hmac iterations value less than 1000 or more than 65535 is not allowed"
          + " due to security reasons. Please provide iterations >= 1000 and iterations < 65535"),
  AES_KEY_SIZE(
      3237,
      "HY000",
      "AES key size should be %d bytes length or secure KDF methods hkdf or pbkdf2_hmac should be"
          + " used, please provide exact AES key size or use KDF methods for better security."),
  AES_INVALID_KDF_OPTION_SIZE(
      3238,
      "HY000",
      "KDF option size is invalid, please provide valid size < %d bytes and not NULL"),
  UNKNOWN_TRACKED_VARIABLE(1231, "42000", "%s is not a valid system variable and will be ignored."),
  NOT_HINT_UPDATABLE_VARIABLE(3637, "HY000", "Variable %s cannot be set using SET_VAR hint."),
  TABLE_WITHOUT_PK(
      3750,
      "HY000",
      "Unable to create or change a table without a primary key, when the system variable"
          + " 'sql_require_primary_key' is set. Add a primary key to the table or unset this"
          + " variable to avoid this message. Note that tables without a primary key can cause"
          + " performance problems in row-based replication, so please consult your DBA before"
          + " changing this setting."),
  GIPK_COLUMN_EXISTS(
      4108, "HY000", "Failed to generate invisible primary key. Column '%s' already exists."),
  GIPK_FAILED_AUTOINC_COLUMN_EXISTS(
      4109,
      "HY000",
      "Failed to generate invisible primary key. Auto-increment column already exists."),
  GIPK_COLUMN_ALTER_NOT_ALLOWED(
      4110, "HY000", "Altering generated invisible primary key column '%s' is not allowed."),
  UNKNOWN_LOCALE(1649, "HY000", "Unknown locale: '%s'"),
  INVALID_ARGUMENT_FOR_LOGARITHM(3020, "2201E", "Invalid argument for logarithm"),
  INVALID_BITWISE_OPERANDS_SIZE(
      3513, "HY000", "Binary operands of bitwise operators must be of equal length"),
  INCORRECT_TYPE(3064, "HY000", "Incorrect type for argument %d in function %s."),
  INVALID_JSON_CHARSET(
      3144, "22032", "Cannot create a JSON value from a string with CHARACTER SET 'binary'."),
  INVALID_TYPE_FOR_JSON(
      3146,
      "22032",
      "Invalid data type for JSON data in argument %d to function %s; a JSON string or JSON type is required."),
  JSON_BAD_ONE_OR_ALL(
      3154, "42000", "The oneOrAll argument to %s may take these values: 'one' or 'all'."),
  JSON_DOCUMENT_TOO_DEEP(3157, "22032", "The JSON document exceeds the maximum depth of %d."),
  JSON_PATH_NOT_ARRAY_CELL(3165, "42000", "A path expression is not a path to a cell in an array."),
  DIVISION_BY_ZERO(1365, "22012", "Division by 0"),
  NO_DEFAULT_FOR_FIELD(1364, "HY000", "Field '%s' doesn't have a default value"),
  TRUNCATED_WRONG_VALUE_FOR_FIELD(
      1366, "HY000", "Incorrect %s value: '%s' for column '%s' at row %d"),
  NO_BINARY_LOGGING(1381, "HY000", "You are not using binary logging"),
  DATA_TOO_LONG(1406, "22001", "Data too long for column '%s' at row %d"),
  XAER_NOTA(1397, "XAE04", "XAER_NOTA: Unknown XID"),
  XAER_INVAL(1398, "XAE05", "XAER_INVAL: Invalid arguments (or unsupported command)"),
  XAER_RMFAIL(
      1399,
      "XAE07",
      "XAER_RMFAIL: The command cannot be executed when global transaction is in the  %s state"),
  XAER_OUTSIDE(1400, "XAE09", "XAER_OUTSIDE: Some work is done outside global transaction"),
  XAER_DUPID(1440, "XAE08", "XAER_DUPID: The XID already exists"),
  XA_RBDEADLOCK(
      1614, "XA102", "XA_RBDEADLOCK: Transaction branch was rolled back: deadlock was detected"),
  TABLE_DEF_CHANGED(1412, "HY000", "Table definition has changed, please retry transaction"),
  WRONG_NUMBER_OF_COLUMNS_IN_SELECT(
      1222, "21000", "The used SELECT statements have a different number of columns"),
  WRONG_PARAMCOUNT_TO_NATIVE_FCT(
      1582, "42000", "Incorrect parameter count in the call to native function '%s'"),
  DATA_OUT_OF_RANGE(1690, "22003", "%s value is out of range in '%s'"),
  CANT_EXECUTE_IN_READ_ONLY_TRANSACTION(
      1792, "25006", "Cannot execute statement in a READ ONLY transaction."),
  CANT_CHANGE_TX_CHARACTERISTICS(
      1568,
      "25001",
      "Transaction characteristics can't be changed while a transaction is in progress"),
  QUERY_TIMEOUT(
      3024, "HY000", "Query execution was interrupted, maximum statement execution time exceeded"),
  WRONG_FIELD_SPEC(1063, "42000", "Incorrect column specifier for column '%s'"),
  TOO_LONG_IDENT(1059, "42000", "Identifier name '%s' is too long"),
  WRONG_FK_DEF(
      1239,
      "42000",
      "Incorrect foreign key definition for '%s': Key reference and table reference don't match"),
  ROW_IS_REFERENCED(
      1451, "23000", "Cannot delete or update a parent row: a foreign key constraint fails (%s)"),
  NO_REFERENCED_ROW(
      1452, "23000", "Cannot add or update a child row: a foreign key constraint fails (%s)"),
  AUTOINC_READ_FAILED(1467, "HY000", "Failed to read auto-increment value from storage engine"),
  DROP_INDEX_FK(1553, "HY000", "Cannot drop index '%s': needed in a foreign key constraint"),
  TRUNCATE_ILLEGAL_FK(
      1701,
      "42000",
      "Cannot truncate a table referenced in a foreign key constraint (`%s`.`%s`, CONSTRAINT `%s`)"),
  FOREIGN_DUPLICATE_KEY(
      1761,
      "23000",
      "Foreign key constraint for table '%s', record '%s' would lead to a duplicate entry in"
          + " table '%s', key '%s'"),
  FK_NO_INDEX_PARENT(
      1822,
      "HY000",
      "Failed to add the foreign key constraint. Missing index for constraint '%s' in the"
          + " referenced table '%s'"),
  UNKNOWN_ALTER_ALGORITHM(1800, "HY000", "Unknown ALGORITHM '%s'"),
  UNKNOWN_ALTER_LOCK(1801, "HY000", "Unknown LOCK type '%s'"),
  ALTER_NOT_SUPPORTED(1845, "0A000", "%s is not supported for this operation. Try %s."),
  ALTER_NOT_SUPPORTED_REASON(1846, "0A000", "%s is not supported. Reason: %s. Try %s."),
  MAX_ROW_VERSION(
      4092,
      "HY000",
      "Maximum row versions reached for table %s. No more columns can be added or dropped"
          + " instantly. Please use COPY/INPLACE."),
  FK_CANNOT_OPEN_PARENT(1824, "HY000", "Failed to open the referenced table '%s'"),
  FK_DUP_NAME(1826, "HY000", "Duplicate foreign key constraint name '%s'"),
  FK_COLUMN_CANNOT_DROP(
      1828, "HY000", "Cannot drop column '%s': needed in a foreign key constraint '%s'"),
  FK_COLUMN_CANNOT_DROP_CHILD(
      1829,
      "HY000",
      "Cannot drop column '%s': needed in a foreign key constraint '%s' of table '%s'"),
  FK_COLUMN_NOT_NULL(
      1830,
      "HY000",
      "Column '%s' cannot be NOT NULL: needed in a foreign key constraint '%s' SET NULL"),
  FK_COLUMN_CANNOT_CHANGE(
      1832, "HY000", "Cannot change column '%s': used in a foreign key constraint '%s'"),
  FK_COLUMN_CANNOT_CHANGE_CHILD(
      1833,
      "HY000",
      "Cannot change column '%s': used in a foreign key constraint '%s' of table '%s.%s'"),
  FK_DEPTH_EXCEEDED(3008, "HY000", "Foreign key cascade delete/update exceeds max depth of %d."),
  FK_CANNOT_DROP_PARENT(
      3730,
      "HY000",
      "Cannot drop table '%s' referenced by a foreign key constraint '%s' on table '%s'."),
  FK_NO_COLUMN_PARENT(
      3734,
      "HY000",
      "Failed to add the foreign key constraint. Missing column '%s' for constraint '%s' in the"
          + " referenced table '%s'"),
  FK_INCOMPATIBLE_COLUMNS(
      3780,
      "HY000",
      "Referencing column '%s' and referenced column '%s' in foreign key constraint '%s' are"
          + " incompatible."),
  FK_NO_UNIQUE_INDEX_PARENT(
      6125,
      "HY000",
      "Failed to add the foreign key constraint. Missing unique key for constraint '%s' in the"
          + " referenced table '%s'"),
  CHECK_NOT_BOOLEAN(
      3812, "HY000", "An expression of non-boolean type specified to a check constraint '%s'."),
  CHECK_DISALLOWED(
      3815, "HY000", "An expression of a check constraint '%s' contains disallowed function."),
  CHECK_REFERS_AUTO_INCREMENT(
      3818, "HY000", "Check constraint '%s' cannot refer to an auto-increment column."),
  CHECK_CONSTRAINT_NOT_FOUND(3821, "HY000", "Check constraint '%s' is not found in the table."),
  CHECK_USES_FK_ACTION_COLUMN(
      3823,
      "HY000",
      "Column '%s' cannot be used in a check constraint '%s': needed in a foreign key constraint"
          + " '%s' referential action."),
  AMBIGUOUS_CONSTRAINT(
      3939,
      "HY000",
      "Table has multiple constraints with the name '%s'. Use constraint specific 'DROP' clause."),
  ENFORCEMENT_NOT_SUPPORTED(
      3941,
      "HY000",
      "Altering constraint enforcement is not supported for the constraint '%s'. Enforcement state"
          + " alter is not supported for the PRIMARY, UNIQUE and FOREIGN KEY type constraints."),
  CONSTRAINT_NOT_FOUND(3940, "HY000", "Constraint '%s' does not exist."),
  DEPENDENT_BY_CHECK(
      3959,
      "HY000",
      "Check constraint '%s' uses column '%s', hence column cannot be dropped or renamed."),
  CHECK_CONSTRAINT_VIOLATED(3819, "HY000", "Check constraint '%s' is violated."),
  TOO_MANY_KEY_PARTS(1070, "42000", "Too many key parts specified; max %d parts allowed"),
  FT_MATCHING_KEY_NOT_FOUND(1191, "HY000", "Can't find FULLTEXT index matching the column list"),
  USELESS_SPATIAL_INDEX(
      3674,
      "HY000",
      "The spatial index on column '%s' will not be used by the query optimizer since the column does not have an SRID attribute. Consider adding an SRID attribute to the column."),
  SPATIAL_CANT_HAVE_NULL(1252, "42000", "All parts of a SPATIAL index must be NOT NULL"),
  FUNCTION_NOT_DEFINED(1128, "HY000", "Function '%s' is not defined"),
  BAD_FT_COLUMN(1283, "HY000", "Column '%s' cannot be part of FULLTEXT index"),
  CANT_CREATE_GEOMETRY_OBJECT(
      1416, "22003", "Cannot get geometry object from data you send to the GEOMETRY field"),
  SPATIAL_MUST_HAVE_GEOM_COL(
      1687, "42000", "A SPATIAL index may only contain a geometrical type column"),
  GIS_INVALID_DATA(3037, "22023", "Invalid GIS data provided to function %s."),
  UNEXPECTED_GEOMETRY_TYPE(3516, "22S01", "%s value is a geometry of unexpected type %s in %s."),
  WRONG_SRID_FOR_COLUMN(
      3643,
      "HY000",
      "The SRID of the geometry does not match the SRID of the column '%s'. The SRID of the geometry is %d, but the SRID of the column is %d. Consider changing the SRID of the geometry or the SRID property of the column."),
  SRS_NOT_GEOGRAPHIC(
      3726,
      "22S00",
      "Function %s is only defined for geographic spatial reference systems, but one of its arguments is in SRID %d, which is not geographic."),
  SPATIAL_UNIQUE_INDEX(3728, "HY000", "Spatial indexes can't be primary or unique indexes."),
  CHECK_CONSTRAINT_DUP_NAME(3822, "HY000", "Duplicate check constraint name '%s'."),
  INVALID_JSON_TEXT(
      3140, "22032", "Invalid JSON text: \"%s\" at position %d in value for column '%s'."),
  INVALID_JSON_TEXT_IN_PARAM(
      3141, "22032", "Invalid JSON text in argument %d to function %s: \"%s\" at position %d."),
  INVALID_JSON_PATH(
      3143, "42000", "Invalid JSON path expression. The error is around character position %d."),
  JSON_PATH_NO_WILDCARD(
      3149,
      "42000",
      "In this situation, path expressions may not contain the * and ** tokens or an array range."),
  JSON_VACUOUS_PATH(3153, "42000", "The path expression '$' is not allowed in this context."),
  JSON_NULL_KEY(3158, "22032", "JSON documents may not contain NULL member names."),
  LOCK_NOWAIT(
      3572,
      "HY000",
      "Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set."),
  CANNOT_ADD_FOREIGN(1215, "HY000", "Cannot add foreign key constraint"),
  GENERATED_DISALLOWED(
      3102, "HY000", "Expression of generated column '%s' contains a disallowed function."),
  FK_ACTION_ON_GENERATED_COLUMN(
      3104, "HY000", "Cannot define foreign key with %s clause on a generated column."),
  VALUE_FOR_GENERATED_COLUMN(
      3105, "HY000", "The value specified for generated column '%s' in table '%s' is not allowed."),
  UNSUPPORTED_FOR_GENERATED_COLUMN(3106, "HY000", "'%s' is not supported for generated columns."),
  GENERATED_NON_PRIOR(
      3107, "HY000", "Generated column can refer only to generated columns defined prior to it."),
  DEPENDENT_BY_GENERATED_COLUMN(3108, "HY000", "Column '%s' has a generated column dependency."),
  GENERATED_AUTO_INCREMENT(
      3109, "HY000", "Generated column '%s' cannot refer to auto-increment column."),
  FK_VIRTUAL_COLUMN(
      3733, "HY000", "Foreign key '%s' uses virtual column '%s' which is not supported."),
  FUNCTIONAL_ON_JSON(
      3753,
      "42000",
      "Cannot create a functional index on a function that returns a JSON or GEOMETRY value."),
  FUNCTIONAL_AUTO_INCREMENT(
      3754, "HY000", "Functional index '%s' cannot refer to an auto-increment column."),
  FUNCTIONAL_TRUNCATED(3751, "01000", "Data truncated for functional index '%s' at row %d"),
  FUNCTIONAL_OUT_OF_RANGE(
      3752, "22003", "Value is out of range for functional index '%s' at row %d"),
  INVALID_JSON_FOR_INDEX(3903, "22018", "Invalid JSON value for CAST for functional index '%s'."),
  JSON_OUT_OF_RANGE_FOR_INDEX(
      3904, "22003", "Out of range JSON value for CAST for functional index '%s'."),
  FUNCTIONAL_TOO_LONG(3907, "22001", "Data too long for functional index '%s'."),
  NON_SCALAR_KEY_PART(
      3908, "HY000", "Cannot store an array or an object in a scalar key part of the index '%s'."),
  FUNCTIONAL_PRIMARY_KEY(3756, "HY000", "The primary key cannot be a functional index"),
  FUNCTIONAL_ON_LOB(
      3757,
      "HY000",
      "Cannot create a functional index on an expression that returns a BLOB or TEXT. Please consider using CAST."),
  FUNCTIONAL_DISALLOWED(
      3758, "HY000", "Expression of functional index '%s' contains a disallowed function."),
  FUNCTIONAL_ON_COLUMN(
      3762,
      "HY000",
      "Functional index on a column is not supported. Consider using a regular index instead."),
  GENERATED_DISALLOWED_FUNCTION(
      3763, "HY000", "Expression of generated column '%s' contains a disallowed function: %s."),
  DEFAULT_NON_PRIOR(
      3767,
      "HY000",
      "Default value expression of column '%s' cannot refer to a column defined after it if that column is a generated column or has an expression as default value."),
  DEFAULT_AUTO_INCREMENT(
      3768,
      "HY000",
      "Default value expression of column '%s' cannot refer to an auto-increment column."),
  DEFAULT_DISALLOWED(
      3769, "HY000", "Default value expression of column '%s' contains a disallowed function."),
  EXPRESSION_USES_VARIABLES(
      3772,
      "HY000",
      "Default value expression of column '%s' cannot refer user or system variables."),
  DEFAULT_OF_EXPRESSION(
      3773, "HY000", "DEFAULT function cannot be used with default value expressions"),
  DEPENDENT_BY_DEFAULT(
      3766,
      "HY000",
      "Column '%s' of table '%s' has a default value expression dependency and cannot be dropped or renamed."),
  DEPENDENT_BY_FUNCTIONAL_INDEX(
      3837,
      "HY000",
      "Column '%s' has a functional index dependency and cannot be dropped or renamed."),
  FILE_EXISTS(1086, "HY000", "File '%s' already exists"),
  CANT_CREATE_FILE(1004, "HY000", "Can't create file '%s' (%s)"),
  ERROR_ON_WRITE(1026, "HY000", "Error writing file '%s' (%s)"),
  AMBIGUOUS_FIELD_TERM(
      1475,
      "HY000",
      "First character of the FIELDS TERMINATED string is ambiguous; please use non-optional and non-empty FIELDS ENCLOSED BY"),
  MULTIPLE_INTO_CLAUSES(3953, "HY000", "Multiple INTO clauses in one query block."),
  MISPLACED_INTO(
      3954,
      "HY000",
      "Misplaced INTO clause, INTO is not allowed inside subqueries, and must be placed at end of UNION clauses."),
  FILE_NOT_FOUND(29, "HY000", "File '%s' not found (%s)"),
  ERROR_ON_READ(1024, "HY000", "Error reading file '%s' (%s)"),
  WRONG_FIELD_TERMINATORS(
      1083, "42000", "Field separator argument is not what is expected; check the manual"),
  TOO_FEW_FIELDS(1261, "01000", "Row %d doesn't contain data for all columns"),
  TOO_MANY_FIELDS(
      1262, "01000", "Row %d was truncated; it contained more data than there were input columns"),
  NULL_TO_NOT_NULL(
      1263,
      "22004",
      "Column set to default value; NULL supplied to NOT NULL column '%s' at row %d"),
  FIELD_ENCODING(
      1300,
      "HY000",
      "Invalid %s character string for column '%s' at row %d: '%s'. Name the file's encoding with CHARACTER SET"),
  FIELD_TOO_LARGE(
      1406,
      "22001",
      "Data too long for column '%s' at row %d: the field exceeds max_allowed_packet. Check the quotes and terminators"),
  INVALID_USER_ATTRIBUTE(3982, "HY000", "The user attribute must be a valid JSON object"),
  BYTE_ORDER_MARK(1105, "HY000", "The file's byte order mark was loaded into column '%s' at row 1"),
  LOCAL_FILES_DISABLED(
      3948,
      "42000",
      "Loading local data is disabled; this must be enabled on both the client and server sides"),
  FULLTEXT_ON_TEMPORARY_TABLE(
      1796, "HY000", "Cannot create FULLTEXT index on temporary InnoDB table"),

  // Stored programs
  SP_NO_RECURSIVE_CREATE(1303, "2F003", "Can't create a %s from within another stored routine"),
  SP_ALREADY_EXISTS(1304, "42000", "%s %s already exists"),
  SP_LILABEL_MISMATCH(1308, "42000", "%s with no matching label: %s"),
  SP_LABEL_REDEFINE(1309, "42000", "Redefining label %s"),
  SP_LABEL_MISMATCH(1310, "42000", "End-label %s without match"),
  SP_BADRETURN(1313, "42000", "RETURN is only allowed in a FUNCTION"),
  SP_BADSTATEMENT(1314, "0A000", "%s is not allowed in stored procedures"),
  SP_WRONG_NO_OF_ARGS(
      1318, "42000", "Incorrect number of arguments for %s %s; expected %d, got %d"),
  SP_COND_MISMATCH(1319, "42000", "Undefined CONDITION: %s"),
  SP_NORETURN(1320, "42000", "No RETURN found in FUNCTION %s"),
  SP_NORETURNEND(1321, "2F005", "FUNCTION %s ended without RETURN"),
  SP_BAD_CURSOR_SELECT(1323, "42000", "Cursor SELECT must not have INTO"),
  SP_CURSOR_MISMATCH(1324, "42000", "Undefined CURSOR: %s"),
  SP_CURSOR_ALREADY_OPEN(1325, "24000", "Cursor is already open"),
  SP_CURSOR_NOT_OPEN(1326, "24000", "Cursor is not open"),
  SP_UNDECLARED_VAR(1327, "42000", "Undeclared variable: %s"),
  SP_WRONG_NO_OF_FETCH_ARGS(1328, "HY000", "Incorrect number of FETCH variables"),
  SP_DUP_PARAM(1330, "42000", "Duplicate parameter: %s"),
  SP_DUP_VAR(1331, "42000", "Duplicate variable: %s"),
  SP_DUP_COND(1332, "42000", "Duplicate condition: %s"),
  SP_DUP_CURS(1333, "42000", "Duplicate cursor: %s"),
  STMT_NOT_ALLOWED_IN_SF_OR_TRG(1336, "0A000", "%s is not allowed in stored function or trigger"),
  SP_VARCOND_AFTER_CURSHNDLR(
      1337, "42000", "Variable or condition declaration after cursor or handler declaration"),
  SP_CURSOR_AFTER_HANDLER(1338, "42000", "Cursor declaration after handler declaration"),
  SP_CASE_NOT_FOUND(1339, "20000", "Case not found for CASE statement"),
  SP_NO_DROP_SP(1357, "HY000", "Can't drop or alter a %s from within another stored routine"),
  TRG_ALREADY_EXISTS(1359, "HY000", "Trigger already exists"),
  TRG_DOES_NOT_EXIST(1360, "HY000", "Trigger does not exist"),
  TRG_ON_TEMP_TABLE(1361, "HY000", "Trigger's '%s' is view or temporary table"),
  TRG_CANT_CHANGE_ROW(1362, "HY000", "Updating of %s row is not allowed in %strigger"),
  TRG_NO_SUCH_ROW(1363, "HY000", "There is no %s row in %s trigger"),
  SP_BAD_SQLSTATE(1407, "42000", "Bad SQLSTATE: '%s'"),
  SP_DUP_HANDLER(1413, "42000", "Duplicate handler declared in the same block"),
  SP_NOT_VAR_ARG(
      1414,
      "42000",
      "OUT or INOUT argument %d for routine %s is not a variable or NEW pseudo-variable in BEFORE trigger"),
  SP_NO_RETSET(1415, "0A000", "Not allowed to return a result set from a %s"),
  SP_NO_RECURSION(1424, "HY000", "Recursive stored functions and triggers are not allowed."),
  TRG_IN_WRONG_SCHEMA(1435, "HY000", "Trigger in wrong schema"),
  CANT_UPDATE_USED_TABLE(
      1442,
      "HY000",
      "Can't update table '%s' in stored function/trigger because it is already used by statement which invoked this stored function/trigger."),
  SP_CANT_SET_AUTOCOMMIT(
      1445, "HY000", "Not allowed to set autocommit from a stored function or trigger"),
  SP_RECURSION_LIMIT(
      1456,
      "HY000",
      "Recursive limit %d (as set by the max_sp_recursion_depth variable) was exceeded for routine %s"),
  SP_WRONG_NAME(1458, "42000", "Incorrect routine name '%s'"),
  EVENT_ALREADY_EXISTS(1537, "HY000", "Event '%s' already exists"),
  EVENT_DOES_NOT_EXIST(1539, "HY000", "Unknown event '%s'"),
  EVENT_INTERVAL_NOT_POSITIVE_OR_TOO_BIG(
      1542, "HY000", "INTERVAL is either not positive or too big"),
  EVENT_ENDS_BEFORE_STARTS(1543, "HY000", "ENDS is either invalid or before STARTS"),
  EVENT_EXEC_TIME_IN_THE_PAST(
      1544, "HY000", "Event execution time is in the past. Event has been disabled"),
  EVENT_SAME_NAME(1551, "HY000", "Same old and new event name"),
  EVENT_RECURSION_FORBIDDEN(
      1576, "HY000", "Recursion of EVENT DDL statements is forbidden when body is present"),
  EVENT_CANNOT_CREATE_IN_THE_PAST(
      1588,
      "HY000",
      "Event execution time is in the past and ON COMPLETION NOT PRESERVE is set. The event was dropped immediately after creation."),
  EVENT_CANNOT_ALTER_IN_THE_PAST(
      1589,
      "HY000",
      "Event execution time is in the past and ON COMPLETION NOT PRESERVE is set. The event was not changed. Specify a time in the future."),
  NATIVE_FCT_NAME_COLLISION(
      1585, "HY000", "This function '%s' has the same name as a native function"),
  DUP_SIGNAL_SET(1641, "42000", "Duplicate condition information item '%s'"),
  SIGNAL_WARN(1642, "01000", "Unhandled user-defined warning condition"),
  SIGNAL_NOT_FOUND(1643, "02000", "Unhandled user-defined not found condition"),
  SIGNAL_EXCEPTION(1644, "HY000", "Unhandled user-defined exception condition"),
  RESIGNAL_WITHOUT_ACTIVE_HANDLER(1645, "0K000", "RESIGNAL when handler not active"),
  SIGNAL_BAD_CONDITION_TYPE(
      1646, "HY000", "SIGNAL/RESIGNAL can only use a CONDITION defined with SQLSTATE"),
  COND_ITEM_TRUNCATED(1647, "HY000", "Data truncated for condition item '%s'"),
  COND_ITEM_TOO_LONG(1648, "HY000", "Data too long for condition item '%s'"),
  INVALID_CONDITION_NUMBER(1758, "35000", "Invalid condition number"),
  STACKED_WITHOUT_ACTIVE_HANDLER(3004, "0Z002", "GET STACKED DIAGNOSTICS when handler not active"),
  REFERENCED_TRG_DOES_NOT_EXIST(
      3011,
      "HY000",
      "Referenced trigger '%s' for the given action time and event type does not exist."),
  SP_BADSELECT(
      1312,
      "0A000",
      "A procedure can't return a result set: the client must enable CLIENT_MULTI_RESULTS"),
  SPVAR_NONINTEGER_TYPE(1064, "42000", "The variable \"%s\" has a non-integer based type"),
  PROGRAMS_TOO_DEEP(1436, "HY000", "Stored programs are nested too deeply; use a loop instead"),

  CRASHED_TABLE(1194, "HY000", "Table '%s' is marked as crashed and should be repaired"),
  INTERNAL(1815, "HY000", "Internal error: %s"),
  UNKNOWN(1105, "HY000", "%s");

  private static final int NEAR_LENGTH = 80;

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Definition definition;

  SqlError(int code, String sqlState, String pattern) {
    definition = new Definition(code, sqlState, pattern);
  }

  @Override
  public Definition definition() {
    return definition;
  }

  /** Creates a syntax error at the given offset of the statement. */
  public static SqlException syntax(String statement, int offset) {
    // As in MySQL, the white space around the statement does not count.
    String text = statement.stripTrailing();
    String rest = text.substring(Math.min(offset, text.length())).stripLeading();
    String before = text.substring(0, text.length() - rest.length()).stripLeading();
    String near = rest.substring(0, Math.min(rest.length(), NEAR_LENGTH));
    long line = 1 + before.chars().filter(c -> c == '\n').count();
    return PARSE.with(
        "check the manual that corresponds to your MySQL server version for the right syntax to use near '"
            + near
            + "' at line "
            + line);
  }
}
