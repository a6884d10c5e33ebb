# PARTITION BY in CREATE TABLE: its forms, their text and their errors.
CREATE TABLE r (id INT, d DATE, s VARCHAR(10)) PARTITION BY RANGE (YEAR(d))
  SUBPARTITION BY LINEAR KEY ALGORITHM = 1 (id, s) SUBPARTITIONS 2
  (PARTITION p0 VALUES LESS THAN (1990 + 1) COMMENT 'x' MAX_ROWS 10 MIN_ROWS = 2, PARTITION p1 VALUES LESS THAN MAXVALUE);
differs: ignored options give warning 1618
= rows 0
= warning 1618: <MAX_ROWS 10> option ignored: tables grow as needed
= warning 1618: <MIN_ROWS = 2> option ignored: tables grow as needed
SHOW CREATE TABLE r;
= Table | Create Table
= r | CREATE TABLE `r` (\n  `id` int DEFAULT NULL,\n  `d` date DEFAULT NULL,\n  `s` varchar(10) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE (year(`d`))\nSUBPARTITION BY LINEAR KEY */ /*!50611 ALGORITHM = 1 */ /*!50100 (id,s)\nSUBPARTITIONS 2\n(PARTITION p0 VALUES LESS THAN (1991) MAX_ROWS = 10 MIN_ROWS = 2 COMMENT = 'x' ENGINE = InnoDB,\n PARTITION p1 VALUES LESS THAN MAXVALUE ENGINE = InnoDB) */
CREATE TABLE rc (id INT, d DATE, s VARCHAR(10), b VARBINARY(4)) PARTITION BY RANGE COLUMNS (d, s, b, id)
  (PARTITION p0 VALUES LESS THAN ('2020-1-1', 'é''\\x', 0x01ff, -5), PARTITION `p 1` VALUES LESS THAN (MAXVALUE, MAXVALUE, 'a', 1));
= rows 0
SHOW CREATE TABLE rc;
= Table | Create Table
= rc | CREATE TABLE `rc` (\n  `id` int DEFAULT NULL,\n  `d` date DEFAULT NULL,\n  `s` varchar(10) DEFAULT NULL,\n  `b` varbinary(4) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50500 PARTITION BY RANGE  COLUMNS(d,s,b,id)\n(PARTITION p0 VALUES LESS THAN ('2020-1-1','é''\\\\x',_binary 0x01FF,-5) ENGINE = InnoDB,\n PARTITION `p 1` VALUES LESS THAN (MAXVALUE,MAXVALUE,_binary 0x61,1) ENGINE = InnoDB) */
CREATE TABLE l (id INT, d DATE) PARTITION BY LIST (id + 1) SUBPARTITION BY HASH (TO_DAYS(d))
  (PARTITION p0 VALUES IN (3, 1, NULL) COMMENT 'c' (SUBPARTITION a COMMENT 'k', SUBPARTITION b),
   PARTITION p1 VALUES IN (1 - 3) (SUBPARTITION c, SUBPARTITION d));
= rows 0
SHOW CREATE TABLE l;
= Table | Create Table
= l | CREATE TABLE `l` (\n  `id` int DEFAULT NULL,\n  `d` date DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY LIST ((`id` + 1))\nSUBPARTITION BY HASH (to_days(`d`))\n(PARTITION p0 VALUES IN (NULL,3,1)\n (SUBPARTITION a COMMENT = 'k' ENGINE = InnoDB,\n  SUBPARTITION b COMMENT = 'c' ENGINE = InnoDB),\n PARTITION p1 VALUES IN (-2)\n (SUBPARTITION c ENGINE = InnoDB,\n  SUBPARTITION d ENGINE = InnoDB)) */
CREATE TABLE lc (id INT, s CHAR(2)) PARTITION BY LIST COLUMNS (s, id)
  (PARTITION p0 VALUES IN (('a', 1), (NULL, 2)), PARTITION `select` VALUES IN (('b', NULL)));
= rows 0
SHOW CREATE TABLE lc;
= Table | Create Table
= lc | CREATE TABLE `lc` (\n  `id` int DEFAULT NULL,\n  `s` char(2) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50500 PARTITION BY LIST  COLUMNS(s,id)\n(PARTITION p0 VALUES IN (('a',1),(NULL,2)) ENGINE = InnoDB,\n PARTITION `select` VALUES IN (('b',NULL)) ENGINE = InnoDB) */
CREATE TABLE h (id INT PRIMARY KEY) PARTITION BY HASH (h.id) PARTITIONS 2;
= rows 0
SHOW CREATE TABLE h;
= Table | Create Table
= h | CREATE TABLE `h` (\n  `id` int NOT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY HASH (`id`)\nPARTITIONS 2 */
CREATE TABLE k (id INT NOT NULL, UNIQUE (id)) COMMENT 'c' /*!50100 PARTITION BY LINEAR KEY () */;
= rows 0
SHOW CREATE TABLE k;
= Table | Create Table
= k | CREATE TABLE `k` (\n  `id` int NOT NULL,\n  UNIQUE KEY `id` (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci COMMENT='c'\n/*!50100 PARTITION BY LINEAR KEY () */
CREATE TABLE ts (t TIMESTAMP(3) NULL) PARTITION BY RANGE (FLOOR(UNIX_TIMESTAMP(t))) (PARTITION p VALUES LESS THAN (1000));
= rows 0
SHOW CREATE TABLE ts;
= Table | Create Table
= ts | CREATE TABLE `ts` (\n  `t` timestamp(3) NULL DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE (floor(unix_timestamp(`t`)))\n(PARTITION p VALUES LESS THAN (1000) ENGINE = InnoDB) */
CREATE TABLE e (d DATETIME, u BIGINT UNSIGNED) PARTITION BY RANGE (u) SUBPARTITION BY HASH (EXTRACT(YEAR_MONTH FROM d) % 3 - ABS(-MONTH(d)) DIV 2)
  (PARTITION p VALUES LESS THAN (18446744073709551615));
= rows 0
SHOW CREATE TABLE e;
= Table | Create Table
= e | CREATE TABLE `e` (\n  `d` datetime DEFAULT NULL,\n  `u` bigint unsigned DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE (`u`)\nSUBPARTITION BY HASH (((extract(year_month from `d`) % 3) - (abs(-(month(`d`))) DIV 2)))\n(PARTITION p VALUES LESS THAN (18446744073709551615) ENGINE = InnoDB) */
SET time_zone = '+00:00';
= rows 0
CREATE TABLE computed (t TIMESTAMP) PARTITION BY RANGE (UNIX_TIMESTAMP(t)) (PARTITION p VALUES LESS THAN (UNIX_TIMESTAMP('2020-01-01 00:00:00')));
= rows 0
SHOW CREATE TABLE computed;
= Table | Create Table
= computed | CREATE TABLE `computed` (\n  `t` timestamp NULL DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE (unix_timestamp(`t`))\n(PARTITION p VALUES LESS THAN (1577836800) ENGINE = InnoDB) */
CREATE TABLE copy LIKE lc;
= rows 0
SHOW CREATE TABLE copy;
= Table | Create Table
= copy | CREATE TABLE `copy` (\n  `id` int DEFAULT NULL,\n  `s` char(2) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50500 PARTITION BY LIST  COLUMNS(s,id)\n(PARTITION p0 VALUES IN (('a',1),(NULL,2)) ENGINE = InnoDB,\n PARTITION `select` VALUES IN (('b',NULL)) ENGINE = InnoDB) */
CREATE TABLE filled PARTITION BY HASH (n) PARTITIONS 2 SELECT 1 AS n UNION SELECT 2;
= rows 2
SELECT * FROM filled PARTITION (p1);
= n
= 1
CREATE TABLE plain (id INT PRIMARY KEY);
= rows 0
SELECT TABLE_NAME, PARTITION_NAME, SUBPARTITION_NAME, PARTITION_ORDINAL_POSITION, SUBPARTITION_ORDINAL_POSITION,
  PARTITION_METHOD, SUBPARTITION_METHOD, PARTITION_EXPRESSION, SUBPARTITION_EXPRESSION, PARTITION_DESCRIPTION, PARTITION_COMMENT, NODEGROUP
  FROM information_schema.PARTITIONS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN ('r', 'rc', 'l', 'lc', 'h', 'k', 'plain') ORDER BY 1, 4, 5;
= TABLE_NAME | PARTITION_NAME | SUBPARTITION_NAME | PARTITION_ORDINAL_POSITION | SUBPARTITION_ORDINAL_POSITION | PARTITION_METHOD | SUBPARTITION_METHOD | PARTITION_EXPRESSION | SUBPARTITION_EXPRESSION | PARTITION_DESCRIPTION | PARTITION_COMMENT | NODEGROUP
= h | p0 | NULL | 1 | NULL | HASH | NULL | `id` | NULL | NULL |  | default
= h | p1 | NULL | 2 | NULL | HASH | NULL | `id` | NULL | NULL |  | default
= k | p0 | NULL | 1 | NULL | LINEAR KEY | NULL | NULL | NULL | NULL |  | default
= l | p0 | a | 1 | 1 | LIST | HASH | (`id` + 1) | to_days(`d`) | NULL,3,1 | k | default
= l | p0 | b | 1 | 2 | LIST | HASH | (`id` + 1) | to_days(`d`) | NULL,3,1 | c | default
= l | p1 | c | 2 | 1 | LIST | HASH | (`id` + 1) | to_days(`d`) | -2 |  | default
= l | p1 | d | 2 | 2 | LIST | HASH | (`id` + 1) | to_days(`d`) | -2 |  | default
= lc | p0 | NULL | 1 | NULL | LIST COLUMNS | NULL | `s`,`id` | NULL | ('a',1),(NULL,2) |  | default
= lc | select | NULL | 2 | NULL | LIST COLUMNS | NULL | `s`,`id` | NULL | ('b',NULL) |  | default
= plain | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL |  | 
= r | p0 | p0sp0 | 1 | 1 | RANGE | LINEAR KEY | year(`d`) | `id`,`s` | 1991 | x | default
= r | p0 | p0sp1 | 1 | 2 | RANGE | LINEAR KEY | year(`d`) | `id`,`s` | 1991 | x | default
= r | p1 | p1sp0 | 2 | 1 | RANGE | LINEAR KEY | year(`d`) | `id`,`s` | MAXVALUE |  | default
= r | p1 | p1sp1 | 2 | 2 | RANGE | LINEAR KEY | year(`d`) | `id`,`s` | MAXVALUE |  | default
= rc | p0 | NULL | 1 | NULL | RANGE COLUMNS | NULL | `d`,`s`,`b`,`id` | NULL | '2020-1-1','é''\\\\x',_binary 0x01FF,-5 |  | default
= rc | p 1 | NULL | 2 | NULL | RANGE COLUMNS | NULL | `d`,`s`,`b`,`id` | NULL | MAXVALUE,MAXVALUE,_binary 0x61,1 |  | default
SELECT TABLE_NAME, CREATE_OPTIONS FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN ('h', 'plain') ORDER BY 1;
= TABLE_NAME | CREATE_OPTIONS
= h | partitioned
= plain | 
INSERT INTO h VALUES (1), (2), (3);
= rows 3
ANALYZE TABLE h;
= Table | Op | Msg_type | Msg_text
= partitions_definitions.h | analyze | status | OK
SELECT PARTITION_NAME, TABLE_ROWS, DATA_LENGTH > 0 AS sized FROM information_schema.PARTITIONS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'h' ORDER BY 1;
= PARTITION_NAME | TABLE_ROWS | sized
= p0 | 1 | 1
= p1 | 2 | 1
SELECT TABLE_ROWS, DATA_LENGTH > 0 AS sized FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'h';
= TABLE_ROWS | sized
= 3 | 1

# Keys and other features.
CREATE TABLE x (id INT PRIMARY KEY, n INT) PARTITION BY HASH (n);
= error 1503 HY000: A PRIMARY KEY must include all columns in the table's partitioning function (prefixed columns are not considered).
CREATE TABLE x (id INT, n INT, UNIQUE (id)) PARTITION BY HASH (n);
= error 1503 HY000: A UNIQUE INDEX must include all columns in the table's partitioning function (prefixed columns are not considered).
CREATE TABLE x (id INT NOT NULL, n INT, UNIQUE (id)) PARTITION BY HASH (n);
= error 1503 HY000: A PRIMARY KEY must include all columns in the table's partitioning function (prefixed columns are not considered).
CREATE TABLE x (n INT) PARTITION BY KEY ();
= error 1488 HY000: Field in list of fields for partition function not found in table
CREATE TABLE x (n INT) PARTITION BY KEY (m);
= error 1488 HY000: Field in list of fields for partition function not found in table
CREATE TABLE x (n INT) PARTITION BY KEY (n, n);
= error 1652 HY000: Duplicate partition field name 'n'
CREATE TABLE x (n TEXT) PARTITION BY KEY (n);
= error 1502 HY000: A BLOB field is not allowed in partition function
CREATE TABLE x (s VARCHAR(9), KEY (s(2))) PARTITION BY KEY (s);
= error 6123 HY000: Column 'partitions_definitions.x.s' having prefix key part 's(2)' in the PARTITION BY KEY() clause is not supported.
CREATE TABLE x (n JSON) PARTITION BY KEY (n);
= error 1502 HY000: A BLOB field is not allowed in partition function
CREATE TABLE x (n VARCHAR(1000)) PARTITION BY KEY (n);
= error 1660 HY000: The total length of the partitioning fields is too large
CREATE TABLE x (n INT, t TEXT, FULLTEXT (t)) PARTITION BY KEY (n);
= error 1214 HY000: The used table type doesn't support FULLTEXT indexes
CREATE TABLE x (n INT, g POINT) PARTITION BY KEY (n);
= error 1178 42000: The storage engine for the table doesn't support GEOMETRY
CREATE TABLE x (n INT, FOREIGN KEY (n) REFERENCES plain (id)) PARTITION BY KEY (n);
= error 1506 HY000: Foreign keys are not yet supported in conjunction with partitioning
CREATE TABLE x (n INT, FOREIGN KEY (n) REFERENCES h (id));
= error 1506 HY000: Foreign keys are not yet supported in conjunction with partitioning
CREATE TEMPORARY TABLE x (n INT) PARTITION BY KEY (n);
= error 1562 HY000: Cannot create temporary table with partitions
CREATE TEMPORARY TABLE x LIKE h;
= error 1562 HY000: Cannot create temporary table with partitions

# Functions.
CREATE TABLE x (n INT) PARTITION BY HASH (m);
= error 1054 42S22: Unknown column 'm' in 'partition function'
CREATE TABLE x (n INT) PARTITION BY HASH (1);
= error 1486 HY000: Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed
CREATE TABLE x (n INT) PARTITION BY HASH (n / 2);
= error 1564 HY000: This partition function is not allowed
CREATE TABLE x (n INT) PARTITION BY HASH (n << 2);
= error 1564 HY000: This partition function is not allowed
CREATE TABLE x (n INT) PARTITION BY HASH (n + 0.5);
= error 1491 HY000: The PARTITION function returns the wrong type
CREATE TABLE x (n INT) PARTITION BY HASH (YEAR(n));
= error 1486 HY000: Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed
CREATE TABLE x (n INT) PARTITION BY HASH (CASE WHEN n THEN 1 END);
= error 1564 HY000: This partition function is not allowed
CREATE TABLE x (n CHAR(3)) PARTITION BY HASH (ASCII(n));
= error 1564 HY000: This partition function is not allowed
CREATE TABLE x (n CHAR(3)) PARTITION BY HASH (n);
= error 1659 HY000: Field 'n' is of a not allowed type for this type of partitioning
CREATE TABLE x (n DATE) PARTITION BY HASH (n);
= error 1659 HY000: Field 'n' is of a not allowed type for this type of partitioning
CREATE TABLE x (n TIMESTAMP) PARTITION BY HASH (n);
= error 1659 HY000: Field 'n' is of a not allowed type for this type of partitioning
CREATE TABLE x (n TIMESTAMP) PARTITION BY HASH (YEAR(n));
= error 1486 HY000: Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed
CREATE TABLE x (n DATETIME) PARTITION BY HASH (UNIX_TIMESTAMP(n));
= error 1486 HY000: Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed
CREATE TABLE x (n DATE) PARTITION BY HASH (HOUR(n));
= error 1486 HY000: Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed
CREATE TABLE x (n DOUBLE) PARTITION BY HASH (FLOOR(n));
= error 1491 HY000: The PARTITION function returns the wrong type
CREATE TABLE x (n DECIMAL(5, 2)) PARTITION BY LIST COLUMNS (n) (PARTITION p VALUES IN (1));
= error 1659 HY000: Field 'n' is of a not allowed type for this type of partitioning
CREATE TABLE y (a DECIMAL(5, 2), b YEAR, c BIT(3), t TIME) PARTITION BY HASH (CEILING(a) + b + c + TIME_TO_SEC(t));
= rows 0

# Values.
CREATE TABLE x (n INT) PARTITION BY RANGE (n);
= error 1492 HY000: For RANGE partitions each partition must be defined
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p);
= error 1064 42000: You have an error in your SQL syntax; partition p needs VALUES
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES IN (1));
= error 1480 HY000: Only LIST PARTITIONING can use VALUES IN in partition definition
CREATE TABLE x (n INT) PARTITION BY HASH (n) (PARTITION p VALUES LESS THAN (1));
= error 1480 HY000: Only RANGE PARTITIONING can use VALUES LESS THAN in partition definition
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN (2), PARTITION q VALUES LESS THAN (2));
= error 1493 HY000: VALUES LESS THAN value must be strictly increasing for each partition
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN MAXVALUE, PARTITION q VALUES LESS THAN (2));
= error 1481 HY000: MAXVALUE can only be used in last partition definition
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN (1), PARTITION P VALUES LESS THAN (2));
= error 1517 HY000: Duplicate partition name P
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN (NULL));
= error 1566 HY000: Not allowed to use NULL value in VALUES LESS THAN
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN ('1'));
= error 1697 HY000: VALUES value for partition 'p' must have type INT
CREATE TABLE x (n INT) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN (1, 2));
= error 1657 HY000: Cannot have more than one value for this type of RANGE partitioning
CREATE TABLE x (n INT UNSIGNED) PARTITION BY RANGE (n) (PARTITION p VALUES LESS THAN (-1));
= error 1563 HY000: Partition constant is out of partition function domain
CREATE TABLE x (n INT) PARTITION BY LIST (n) (PARTITION p VALUES IN (1), PARTITION q VALUES IN (2, 1));
= error 1495 HY000: Multiple definition of same constant in list partitioning
CREATE TABLE x (n INT) PARTITION BY LIST (n) (PARTITION p VALUES IN (NULL), PARTITION q VALUES IN (NULL));
= error 1495 HY000: Multiple definition of same constant in list partitioning
CREATE TABLE x (n INT) PARTITION BY LIST (n) (PARTITION p VALUES IN (MAXVALUE));
= error 1064 42000: You have an error in your SQL syntax; Cannot use MAXVALUE as value in VALUES IN
CREATE TABLE x (n CHAR(2)) PARTITION BY LIST COLUMNS (n) (PARTITION p VALUES IN ('a'), PARTITION q VALUES IN ('A'));
= error 1495 HY000: Multiple definition of same constant in list partitioning
CREATE TABLE x (n CHAR(2)) PARTITION BY LIST COLUMNS (n) (PARTITION p VALUES IN (1));
= error 1654 HY000: Partition column values of incorrect type
CREATE TABLE x (n CHAR(2)) PARTITION BY LIST COLUMNS (n) (PARTITION p VALUES IN ('abc'));
= error 1654 HY000: Partition column values of incorrect type
CREATE TABLE x (n TINYINT) PARTITION BY RANGE COLUMNS (n) (PARTITION p VALUES LESS THAN (128));
= error 1654 HY000: Partition column values of incorrect type
CREATE TABLE x (n DATE) PARTITION BY RANGE COLUMNS (n) (PARTITION p VALUES LESS THAN ('never'));
= error 1654 HY000: Partition column values of incorrect type
CREATE TABLE x (n INT, m INT) PARTITION BY RANGE COLUMNS (n, m) (PARTITION p VALUES LESS THAN (1));
= error 1064 42000: You have an error in your SQL syntax; Inconsistency in usage of column lists for partitioning
CREATE TABLE x (n INT, m INT) PARTITION BY RANGE COLUMNS (n, m)
  (PARTITION p VALUES LESS THAN (1, MAXVALUE), PARTITION q VALUES LESS THAN (1, 5));
= error 1493 HY000: VALUES LESS THAN value must be strictly increasing for each partition

# Counts.
CREATE TABLE x (n INT) PARTITION BY HASH (n) PARTITIONS 0;
= error 1504 HY000: Number of partitions = 0 is not an allowed value
CREATE TABLE x (n INT) PARTITION BY HASH (n) PARTITIONS 8193;
= error 1499 HY000: Too many partitions (including subpartitions) were defined
CREATE TABLE x (n INT) PARTITION BY HASH (n) PARTITIONS 2 (PARTITION p);
= error 1064 42000: You have an error in your SQL syntax; Wrong number of partitions defined, mismatch with previous setting
CREATE TABLE x (n INT) PARTITION BY HASH (n) SUBPARTITION BY KEY (n);
= error 1500 HY000: It is only possible to mix RANGE/LIST partitioning with HASH/KEY partitioning for subpartitioning
CREATE TABLE x (n INT) PARTITION BY LIST (n) SUBPARTITION BY KEY (n) SUBPARTITIONS 5000 (PARTITION p VALUES IN (1), PARTITION q VALUES IN (2));
= error 1499 HY000: Too many partitions (including subpartitions) were defined
CREATE TABLE x (n INT) PARTITION BY LIST (n) SUBPARTITION BY KEY (n) (PARTITION p VALUES IN (1) (SUBPARTITION p));
= error 1517 HY000: Duplicate partition name p
CREATE TABLE x (n INT) PARTITION BY LIST (n) SUBPARTITION BY KEY (n) (PARTITION p VALUES IN (1) (SUBPARTITION a), PARTITION q VALUES IN (2));
= error 1064 42000: You have an error in your SQL syntax; Wrong number of subpartitions defined, mismatch with previous setting
CREATE TABLE x (n INT) PARTITION BY HASH (n) (PARTITION `p `);
= error 1567 HY000: Incorrect partition name

# TO_SECONDS came with MySQL 5.5.
CREATE TABLE by_second (d DATETIME) PARTITION BY HASH (TO_SECONDS(d));
= rows 0
SHOW CREATE TABLE by_second;
= Table | Create Table
= by_second | CREATE TABLE `by_second` (\n  `d` datetime DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50500 PARTITION BY HASH (to_seconds(`d`)) */

-- Names that are unreserved keywords are quoted.
CREATE TABLE keyword_names (at DATE) PARTITION BY RANGE COLUMNS (at) (PARTITION first VALUES LESS THAN ('2020-01-01'));
= rows 0
SHOW CREATE TABLE keyword_names;
= Table | Create Table
= keyword_names | CREATE TABLE `keyword_names` (\n  `at` date DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50500 PARTITION BY RANGE  COLUMNS(`at`)\n(PARTITION `first` VALUES LESS THAN ('2020-01-01') ENGINE = InnoDB) */

-- Values in the upper half of BIGINT UNSIGNED.
CREATE TABLE upper_signed (h BIGINT) PARTITION BY LIST COLUMNS (h) (PARTITION p0 VALUES IN (18446744073709551615));
= error 1654 HY000: Partition column values of incorrect type
CREATE TABLE upper_range (h BIGINT UNSIGNED) PARTITION BY RANGE COLUMNS (h) (PARTITION p0 VALUES LESS THAN (9223372036854775808), PARTITION p1 VALUES LESS THAN (MAXVALUE));
= rows 0
INSERT INTO upper_range VALUES (5), (9223372036854775809);
differs: MySQL creates the table, and then cannot open it
= rows 2
SELECT * FROM upper_range PARTITION (p1) WHERE h > 9223372036854775808;
differs: MySQL creates the table, and then cannot open it
= h
= 9223372036854775809
DROP TABLE upper_range;
= rows 0
