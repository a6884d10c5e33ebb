package io.polarj.sql.error;

/** The MySQL errors of partitioned tables. */
public enum PartitionError implements ErrorCode {
  PARTITION_REQUIRES_VALUES(
      1479,
      "HY000",
      "Syntax error: %s PARTITIONING requires definition of VALUES %s for each partition"),
  PARTITION_WRONG_VALUES(
      1480, "HY000", "Only %s PARTITIONING can use VALUES %s in partition definition"),
  PARTITION_MAXVALUE(1481, "HY000", "MAXVALUE can only be used in last partition definition"),
  WRONG_EXPR_IN_PARTITION_FUNC(
      1486,
      "HY000",
      "Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed"),
  FIELD_NOT_FOUND_PART(
      1488, "HY000", "Field in list of fields for partition function not found in table"),
  PARTITION_FUNC_NOT_ALLOWED(1491, "HY000", "The %s function returns the wrong type"),
  PARTITIONS_MUST_BE_DEFINED(1492, "HY000", "For %s partitions each partition must be defined"),
  RANGE_NOT_INCREASING(
      1493, "HY000", "VALUES LESS THAN value must be strictly increasing for each partition"),
  MULTIPLE_DEF_CONST_IN_LIST_PART(
      1495, "HY000", "Multiple definition of same constant in list partitioning"),
  TOO_MANY_PARTITIONS(1499, "HY000", "Too many partitions (including subpartitions) were defined"),
  SUBPARTITION(
      1500,
      "HY000",
      "It is only possible to mix RANGE/LIST partitioning with HASH/KEY partitioning for subpartitioning"),
  BLOB_FIELD_IN_PART_FUNC(1502, "HY000", "A BLOB field is not allowed in partition function"),
  UNIQUE_KEY_NEED_ALL_FIELDS_IN_PF(
      1503,
      "HY000",
      "A %s must include all columns in the table's partitioning function (prefixed columns are not considered)."),
  NO_PARTS(1504, "HY000", "Number of %s = 0 is not an allowed value"),
  PARTITION_MGMT_ON_NONPARTITIONED(
      1505, "HY000", "Partition management on a not partitioned table is not possible"),
  FOREIGN_KEY_ON_PARTITIONED(
      1506, "HY000", "Foreign keys are not yet supported in conjunction with partitioning"),
  DROP_PARTITION_NON_EXISTENT(1507, "HY000", "Error in list of partitions to %s"),
  DROP_LAST_PARTITION(1508, "HY000", "Cannot remove all partitions, use DROP TABLE instead"),
  COALESCE_ONLY_ON_HASH_PARTITION(
      1509, "HY000", "COALESCE PARTITION can only be used on HASH/KEY partitions"),
  REORG_HASH_ONLY_ON_SAME_NO(
      1510,
      "HY000",
      "REORGANIZE PARTITION can only be used to reorganize partitions not to change their numbers"),
  REORG_NO_PARAM(
      1511,
      "HY000",
      "REORGANIZE PARTITION without parameters can only be used on auto-partitioned tables using HASH PARTITIONs"),
  ONLY_ON_RANGE_LIST_PARTITION(
      1512, "HY000", "%s PARTITION can only be used on RANGE/LIST partitions"),
  ADD_PARTITION_SUBPART(
      1513, "HY000", "Trying to Add partition(s) with wrong number of subpartitions"),
  ADD_PARTITION_NO_NEW_PARTITION(1514, "HY000", "At least one partition must be added"),
  COALESCE_PARTITION_NO_PARTITION(1515, "HY000", "At least one partition must be coalesced"),
  REORG_PARTITION_NOT_EXIST(
      1516, "HY000", "More partitions to reorganize than there are partitions"),
  SAME_NAME_PARTITION(1517, "HY000", "Duplicate partition name %s"),
  CONSECUTIVE_REORG_PARTITIONS(
      1519, "HY000", "When reorganizing a set of partitions they must be in consecutive order"),
  REORG_OUTSIDE_RANGE(
      1520,
      "HY000",
      "Reorganize of range partitions cannot change total ranges except for last partition where it can extend the range"),
  NO_PARTITION_FOR_GIVEN_VALUE(1526, "HY000", "Table has no partition for value %s"),
  PARTITION_NO_TEMPORARY(1562, "HY000", "Cannot create temporary table with partitions"),
  PARTITION_CONST_DOMAIN(1563, "HY000", "Partition constant is out of partition function domain"),
  PARTITION_FUNCTION_IS_NOT_ALLOWED(1564, "HY000", "This partition function is not allowed"),
  NULL_IN_VALUES_LESS_THAN(1566, "HY000", "Not allowed to use NULL value in VALUES LESS THAN"),
  WRONG_PARTITION_NAME(1567, "HY000", "Incorrect partition name"),
  SAME_NAME_PARTITION_FIELD(1652, "HY000", "Duplicate partition field name '%s'"),
  PARTITION_COLUMN_LIST(1653, "HY000", "Inconsistency in usage of column lists for partitioning"),
  WRONG_TYPE_COLUMN_VALUE(1654, "HY000", "Partition column values of incorrect type"),
  TOO_MANY_PARTITION_FUNC_FIELDS(1655, "HY000", "Too many fields in '%s'"),
  MAXVALUE_IN_VALUES_IN(1656, "HY000", "Cannot use MAXVALUE as value in VALUES IN"),
  TOO_MANY_VALUES(
      1657, "HY000", "Cannot have more than one value for this type of %s partitioning"),
  FIELD_TYPE_NOT_ALLOWED_AS_PARTITION_FIELD(
      1659, "HY000", "Field '%s' is of a not allowed type for this type of partitioning"),
  PARTITION_PREFIX_KEY_NOT_SUPPORTED(
      6123,
      "HY000",
      "Column '%s.%s.%s' having prefix key part '%s(%d)' in the PARTITION BY KEY() clause is not supported."),
  PARTITION_FIELDS_TOO_LONG(
      1660, "HY000", "The total length of the partitioning fields is too large"),
  VALUES_IS_NOT_INT_TYPE(1697, "HY000", "VALUES value for partition '%s' must have type INT"),
  PARTITION_EXCHANGE_DIFFERENT_OPTION(
      1731, "HY000", "Non matching attribute '%s' between partition and table"),
  PARTITION_EXCHANGE_PART_TABLE(
      1732, "HY000", "Table to exchange with partition is partitioned: '%s'"),
  PARTITION_EXCHANGE_TEMP_TABLE(
      1733, "HY000", "Table to exchange with partition is temporary: '%s'"),
  PARTITION_INSTEAD_OF_SUBPARTITION(
      1734, "HY000", "Subpartitioned table, use subpartition instead of partition"),
  UNKNOWN_PARTITION(1735, "HY000", "Unknown partition '%s' in table '%s'"),
  TABLES_DIFFERENT_METADATA(1736, "HY000", "Tables have different definitions"),
  ROW_DOES_NOT_MATCH_PARTITION(1737, "HY000", "Found a row that does not match the partition"),
  PARTITION_EXCHANGE_FOREIGN_KEY(
      1740, "HY000", "Table to exchange with partition has foreign key references: '%s'"),
  PARTITION_CLAUSE_ON_NONPARTITIONED(1747, "HY000", "PARTITION () clause on non partitioned table"),
  ROW_DOES_NOT_MATCH_GIVEN_PARTITION_SET(
      1748, "HY000", "Found a row not matching the given partition set"),
  TOO_LONG_TABLE_PARTITION_COMMENT(
      1793, "HY000", "Comment for table partition '%s' is too long (max = %s)"),
  DEPENDENT_BY_PARTITION_FUNC(
      3855,
      "HY000",
      "Column '%s' has a partitioning function dependency and cannot be dropped or renamed.");

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Definition definition;

  PartitionError(int code, String sqlState, String pattern) {
    definition = new Definition(code, sqlState, pattern);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
