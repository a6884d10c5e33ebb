# ALTER TABLE on partitions and on partitioned tables.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n INT, KEY (n));
= rows 0
INSERT INTO t VALUES (1, 1), (11, 2), (21, 3), (25, 4);
= rows 4, key 25
ALTER TABLE t DROP PARTITION p0;
= error 1505 HY000: Partition management on a not partitioned table is not possible
ALTER TABLE t REMOVE PARTITIONING;
= error 1505 HY000: Partition management on a not partitioned table is not possible
ALTER TABLE t PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (10));
= error 1526 HY000: Table has no partition for value 11
ALTER TABLE t ALGORITHM = INPLACE PARTITION BY HASH (id);
= error 1845 0A000: ALGORITHM=INPLACE is not supported for this operation. Try ALGORITHM=COPY.
ALTER TABLE t LOCK = NONE PARTITION BY HASH (id);
= error 1846 0A000: LOCK=NONE is not supported. Reason: COPY algorithm requires a lock. Try LOCK=SHARED.
ALTER TABLE t ADD c INT DEFAULT 7 PARTITION BY RANGE (id)
  (PARTITION p0 VALUES LESS THAN (10), PARTITION p1 VALUES LESS THAN (20), PARTITION p2 VALUES LESS THAN (30));
= rows 4
ALTER TABLE t ADD PARTITION (PARTITION p3 VALUES LESS THAN (30));
= error 1493 HY000: VALUES LESS THAN value must be strictly increasing for each partition
ALTER TABLE t ADD PARTITION (PARTITION p1 VALUES LESS THAN (40));
= error 1517 HY000: Duplicate partition name p1
ALTER TABLE t ADD PARTITION (PARTITION p3 VALUES IN (40));
= error 1480 HY000: Only LIST PARTITIONING can use VALUES IN in partition definition
ALTER TABLE t ADD PARTITION PARTITIONS 1;
= error 1492 HY000: For RANGE partitions each partition must be defined
ALTER TABLE t COALESCE PARTITION 1;
= error 1509 HY000: COALESCE PARTITION can only be used on HASH/KEY partitions
ALTER TABLE t DROP PARTITION nowhere;
= error 1507 HY000: Error in list of partitions to DROP
ALTER TABLE t DROP PARTITION p0, p0;
= error 1507 HY000: Error in list of partitions to DROP
ALTER TABLE t DROP PARTITION p0, p1, p2;
= error 1508 HY000: Cannot remove all partitions, use DROP TABLE instead
ALTER TABLE t TRUNCATE PARTITION nowhere;
= error 1735 HY000: Unknown partition 'nowhere' in table 't'
ALTER TABLE t REORGANIZE PARTITION p0, p2 INTO (PARTITION a VALUES LESS THAN (30));
= error 1519 HY000: When reorganizing a set of partitions they must be in consecutive order
ALTER TABLE t REORGANIZE PARTITION p0 INTO (PARTITION a VALUES LESS THAN (11));
= error 1520 HY000: Reorganize of range partitions cannot change total ranges except for last partition where it can extend the range
ALTER TABLE t REORGANIZE PARTITION p2 INTO (PARTITION a VALUES LESS THAN (29));
= error 1520 HY000: Reorganize of range partitions cannot change total ranges except for last partition where it can extend the range
ALTER TABLE t REORGANIZE PARTITION;
= error 1511 HY000: REORGANIZE PARTITION without parameters can only be used on auto-partitioned tables using HASH PARTITIONs
ALTER TABLE t ADD d INT DEFAULT 8 AFTER id, DROP c, ALGORITHM = INSTANT;
= rows 0
ALTER TABLE t ALGORITHM = INPLACE, LOCK = NONE, ADD PARTITION (PARTITION p3 VALUES LESS THAN (40), PARTITION p4 VALUES LESS THAN MAXVALUE);
= rows 0
ALTER TABLE t ADD PARTITION (PARTITION p5 VALUES LESS THAN (50));
= error 1481 HY000: MAXVALUE can only be used in last partition definition
INSERT INTO t VALUES (31, 0, 5), (41, 0, 6);
= rows 2, key 41
ALTER TABLE t REORGANIZE PARTITION p1, p2 INTO (PARTITION a VALUES LESS THAN (22), PARTITION p1 VALUES LESS THAN (30));
= rows 0
SELECT * FROM t PARTITION (a);
= id | d | n
= 11 | 8 | 2
= 21 | 8 | 3
ALTER TABLE t DROP PARTITION p0;
= rows 0
ALTER TABLE t TRUNCATE PARTITION p4;
= rows 0
ALTER TABLE t REBUILD PARTITION a, p3;
= rows 0
ALTER TABLE t ADD KEY (d, n), DROP KEY n, LOCK = NONE;
= rows 0
INSERT INTO t (n) VALUES (7);
= rows 1, key 42
SELECT * FROM t FORCE INDEX (d) WHERE d >= 0 ORDER BY d, n;
= id | d | n
= 31 | 0 | 5
= 11 | 8 | 2
= 21 | 8 | 3
= 25 | 8 | 4
= 42 | 8 | 7
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `d` int DEFAULT '8',\n  `n` int DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  KEY `d` (`d`,`n`)\n) ENGINE=InnoDB AUTO_INCREMENT=43 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY RANGE (`id`)\n(PARTITION a VALUES LESS THAN (22) ENGINE = InnoDB,\n PARTITION p1 VALUES LESS THAN (30) ENGINE = InnoDB,\n PARTITION p3 VALUES LESS THAN (40) ENGINE = InnoDB,\n PARTITION p4 VALUES LESS THAN MAXVALUE ENGINE = InnoDB) */
ALTER TABLE t ANALYZE PARTITION a;
= Table | Op | Msg_type | Msg_text
= partitions_alter.t | analyze | status | OK
ALTER TABLE t CHECK PARTITION ALL;
= Table | Op | Msg_type | Msg_text
= partitions_alter.t | check | status | OK
ALTER TABLE t REPAIR PARTITION a;
= Table | Op | Msg_type | Msg_text
= partitions_alter.t | repair | status | OK
ALTER TABLE t CHECK PARTITION nowhere;
= Table | Op | Msg_type | Msg_text
= partitions_alter.t | check | Error | Error in list of partitions to partitions_alter.t
= partitions_alter.t | check | status | Operation failed

# Columns and keys.
ALTER TABLE t DROP id;
= error 3855 HY000: Column 'id' has a partitioning function dependency and cannot be dropped or renamed.
ALTER TABLE t RENAME COLUMN id TO other;
= error 3855 HY000: Column 'id' has a partitioning function dependency and cannot be dropped or renamed.
ALTER TABLE t CHANGE id other INT;
= error 3855 HY000: Column 'id' has a partitioning function dependency and cannot be dropped or renamed.
ALTER TABLE t ADD UNIQUE (n);
= error 1503 HY000: A UNIQUE INDEX must include all columns in the table's partitioning function (prefixed columns are not considered).
ALTER TABLE t MODIFY id CHAR(5);
= error 1659 HY000: Field 'id' is of a not allowed type for this type of partitioning
ALTER TABLE t MODIFY id BIGINT AUTO_INCREMENT;
= rows 5
ALTER TABLE t ADD CHECK (n < 7);
= error 3819 HY000: Check constraint 't_chk_1' is violated.
ALTER TABLE t AUTO_INCREMENT = 2;
= rows 0
INSERT INTO t (n) VALUES (8);
= rows 1, key 43
ALTER TABLE t FORCE;
= rows 0
RENAME TABLE t TO u;
= rows 0
ALTER TABLE u RENAME TO t, ADD e INT;
= rows 0
SELECT * FROM t;
= id | d | n | e
= 11 | 8 | 2 | NULL
= 21 | 8 | 3 | NULL
= 25 | 8 | 4 | NULL
= 31 | 0 | 5 | NULL
= 42 | 8 | 7 | NULL
= 43 | 8 | 8 | NULL

# EXCHANGE.
ALTER TABLE t FORCE;
= rows 0
CREATE TABLE s LIKE t;
= rows 0
ALTER TABLE t EXCHANGE PARTITION a WITH TABLE s;
= error 1732 HY000: Table to exchange with partition is partitioned: 's'
ALTER TABLE s REMOVE PARTITIONING;
= rows 0
ALTER TABLE s EXCHANGE PARTITION a WITH TABLE t;
= error 1505 HY000: Partition management on a not partitioned table is not possible
ALTER TABLE t EXCHANGE PARTITION nowhere WITH TABLE s;
= error 1735 HY000: Unknown partition 'nowhere' in table 't'
ALTER TABLE t EXCHANGE PARTITION a WITH TABLE missing;
= error 1146 42S02: Table 'partitions_alter.missing' doesn't exist
INSERT INTO s (id) VALUES (100);
= rows 1, key 100
ALTER TABLE t EXCHANGE PARTITION a WITH TABLE s;
= error 1737 HY000: Found a row that does not match the partition
ALTER TABLE t EXCHANGE PARTITION p4 WITH TABLE s WITH VALIDATION;
= rows 0
INSERT INTO t (n) VALUES (9);
= rows 1, key 101
SELECT * FROM t PARTITION (p4);
= id | d | n | e
= 100 | 8 | NULL | NULL
= 101 | 8 | 9 | NULL
SELECT * FROM s;
= id | d | n | e
= 42 | 8 | 7 | NULL
= 43 | 8 | 8 | NULL
ALTER TABLE t EXCHANGE PARTITION p3 WITH TABLE s WITHOUT VALIDATION;
= rows 0
SELECT id FROM t PARTITION (p3);
= id
= 42
= 43
ALTER TABLE s ADD f INT;
= rows 0
ALTER TABLE t EXCHANGE PARTITION a WITH TABLE s;
= error 1736 HY000: Tables have different definitions
ALTER TABLE t TRUNCATE PARTITION ALL;
= rows 0
INSERT INTO t (n) VALUES (1);
= rows 1, key 1
TRUNCATE t;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 0

# HASH and KEY.
CREATE TABLE h (n INT PRIMARY KEY) PARTITION BY LINEAR HASH (n) PARTITIONS 3;
= rows 0
INSERT INTO h VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9), (10), (11), (12), (13);
= rows 14
ALTER TABLE h ADD PARTITION PARTITIONS 3;
= rows 0
SELECT n FROM h;
= n
= 0
= 8
= 1
= 9
= 2
= 6
= 10
= 3
= 7
= 11
= 4
= 12
= 5
= 13
ALTER TABLE h COALESCE PARTITION 4;
= rows 0
SELECT n FROM h;
= n
= 0
= 2
= 4
= 6
= 8
= 10
= 12
= 1
= 3
= 5
= 7
= 9
= 11
= 13
ALTER TABLE h COALESCE PARTITION 2;
= error 1508 HY000: Cannot remove all partitions, use DROP TABLE instead
ALTER TABLE h COALESCE PARTITION 0;
= error 1515 HY000: At least one partition must be coalesced
ALTER TABLE h DROP PARTITION p0;
= error 1512 HY000: DROP PARTITION can only be used on RANGE/LIST partitions
ALTER TABLE h ADD PARTITION PARTITIONS 0;
= error 1514 HY000: At least one partition must be added
ALTER TABLE h ADD PARTITION PARTITIONS 8191;
= error 1499 HY000: Too many partitions (including subpartitions) were defined
ALTER TABLE h REORGANIZE PARTITION p0 INTO (PARTITION a, PARTITION b);
= error 1510 HY000: REORGANIZE PARTITION can only be used to reorganize partitions not to change their numbers
SHOW CREATE TABLE h;
= Table | Create Table
= h | CREATE TABLE `h` (\n  `n` int NOT NULL,\n  PRIMARY KEY (`n`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY LINEAR HASH (`n`)\nPARTITIONS 2 */
ALTER TABLE h PARTITION BY KEY () PARTITIONS 2;
= rows 14
ALTER TABLE h ADD PARTITION (PARTITION extra);
= rows 0
ALTER TABLE h REORGANIZE PARTITION p0 INTO (PARTITION renamed);
= rows 0
SELECT n FROM h;
= n
= 4
= 5
= 10
= 11
= 0
= 1
= 6
= 7
= 12
= 13
= 2
= 3
= 8
= 9
ALTER TABLE h MODIFY n BIGINT;
= rows 14
SELECT n FROM h;
= n
= 4
= 5
= 10
= 11
= 0
= 1
= 6
= 7
= 12
= 13
= 2
= 3
= 8
= 9
ALTER TABLE h ADD m INT NOT NULL DEFAULT 5, DROP PRIMARY KEY, ADD PRIMARY KEY (m, n);
= rows 14
SELECT n FROM h;
= n
= 0
= 13
= 3
= 5
= 8
= 10
= 11
= 1
= 2
= 4
= 6
= 7
= 9
= 12
ALTER TABLE h DROP PRIMARY KEY;
= error 1488 HY000: Field in list of fields for partition function not found in table
SHOW CREATE TABLE h;
= Table | Create Table
= h | CREATE TABLE `h` (\n  `n` bigint NOT NULL,\n  `m` int NOT NULL DEFAULT '5',\n  PRIMARY KEY (`m`,`n`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY KEY ()\n(PARTITION renamed ENGINE = InnoDB,\n PARTITION p1 ENGINE = InnoDB,\n PARTITION extra ENGINE = InnoDB) */

# LIST and subpartitions.
CREATE TABLE l (n INT, m INT) PARTITION BY LIST (n) SUBPARTITION BY HASH (m) SUBPARTITIONS 2
  (PARTITION a VALUES IN (1, 2), PARTITION b VALUES IN (3), PARTITION c VALUES IN (4));
= rows 0
INSERT INTO l VALUES (1, 0), (2, 1), (3, 0), (3, 1), (4, 0);
= rows 5
ALTER TABLE l ADD PARTITION (PARTITION d VALUES IN (3));
= error 1495 HY000: Multiple definition of same constant in list partitioning
ALTER TABLE l ADD PARTITION (PARTITION d VALUES IN (5) (SUBPARTITION x));
= error 1513 HY000: Trying to Add partition(s) with wrong number of subpartitions
ALTER TABLE l ADD PARTITION (PARTITION d VALUES IN (5) (SUBPARTITION x, SUBPARTITION y));
= rows 0
ALTER TABLE l REORGANIZE PARTITION a, c INTO (PARTITION e VALUES IN (1), PARTITION f VALUES IN (2, 4));
= error 1519 HY000: When reorganizing a set of partitions they must be in consecutive order
ALTER TABLE l REORGANIZE PARTITION a, b INTO (PARTITION g VALUES IN (1), PARTITION h VALUES IN (2, 3));
= rows 0
ALTER TABLE l TRUNCATE PARTITION hsp0;
= rows 0
ALTER TABLE l DROP PARTITION x;
= error 1507 HY000: Error in list of partitions to DROP
CREATE TABLE ls (n INT, m INT);
= rows 0
ALTER TABLE l EXCHANGE PARTITION d WITH TABLE ls;
= error 1734 HY000: Subpartitioned table, use subpartition instead of partition
INSERT INTO ls VALUES (5, 1);
= rows 1
ALTER TABLE l EXCHANGE PARTITION y WITH TABLE ls;
= rows 0
SELECT * FROM l;
= n | m
= 1 | 0
= 2 | 1
= 3 | 1
= 4 | 0
= 5 | 1
SHOW CREATE TABLE l;
= Table | Create Table
= l | CREATE TABLE `l` (\n  `n` int DEFAULT NULL,\n  `m` int DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n/*!50100 PARTITION BY LIST (`n`)\nSUBPARTITION BY HASH (`m`)\n(PARTITION g VALUES IN (1)\n (SUBPARTITION gsp0 ENGINE = InnoDB,\n  SUBPARTITION gsp1 ENGINE = InnoDB),\n PARTITION h VALUES IN (2,3)\n (SUBPARTITION hsp0 ENGINE = InnoDB,\n  SUBPARTITION hsp1 ENGINE = InnoDB),\n PARTITION c VALUES IN (4)\n (SUBPARTITION csp0 ENGINE = InnoDB,\n  SUBPARTITION csp1 ENGINE = InnoDB),\n PARTITION d VALUES IN (5)\n (SUBPARTITION x ENGINE = InnoDB,\n  SUBPARTITION y ENGINE = InnoDB)) */
ALTER TABLE l REORGANIZE PARTITION d INTO (PARTITION d VALUES IN (6));
differs: MySQL discards the rows that no new partition takes
= error 1526 HY000: Table has no partition for value 5
CREATE TABLE c (s VARCHAR(3)) PARTITION BY RANGE COLUMNS (s) (PARTITION p VALUES LESS THAN ('b'), PARTITION q VALUES LESS THAN (MAXVALUE));
= rows 0
INSERT INTO c VALUES ('a'), ('C');
= rows 2
ALTER TABLE c CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
= rows 2
SELECT * FROM c PARTITION (p);
= s
= a
= C
# KEY hashes its columns in the table's order, so moving a column moves rows.
CREATE TABLE hashed (a INT, b INT) PARTITION BY KEY (b, a) PARTITIONS 5;
= rows 0
INSERT INTO hashed VALUES (1, 107), (2, 114), (3, 121), (4, 128), (5, 135), (6, 142), (11, 177), (12, 184);
= rows 8
SELECT a FROM hashed PARTITION (p1) ORDER BY a;
= a
= 5
= 12
SELECT a FROM hashed WHERE b = 135 AND a = 5;
= a
= 5
ALTER TABLE hashed MODIFY b INT FIRST;
= rows 8
SELECT a FROM hashed PARTITION (p1) ORDER BY a;
= a
= 2
= 4
= 5
= 6
= 11
SELECT a FROM hashed WHERE b = 135 AND a = 5;
= a
= 5

-- An exchange ignores display widths, and neither table reuses an AUTO_INCREMENT value.
CREATE TABLE old_orders (id INT AUTO_INCREMENT PRIMARY KEY, done TINYINT(1)) PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (100), PARTITION p1 VALUES LESS THAN MAXVALUE);
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE new_orders (id INT AUTO_INCREMENT PRIMARY KEY, done TINYINT);
= rows 0
INSERT INTO new_orders VALUES (3, 1), (20, 1);
= rows 2, key 20
DELETE FROM new_orders WHERE id = 20;
= rows 1
ALTER TABLE old_orders EXCHANGE PARTITION p0 WITH TABLE new_orders;
= rows 0
INSERT INTO new_orders (done) VALUES (0);
= rows 1, key 21
INSERT INTO old_orders (done) VALUES (0);
= rows 1, key 21
SELECT (SELECT MAX(id) FROM new_orders) a, (SELECT MAX(id) FROM old_orders) b;
= a | b
= 21 | 21

-- Truncating every partition by name resets the counter.
ALTER TABLE old_orders TRUNCATE PARTITION p1, p0;
= rows 0
INSERT INTO old_orders (done) VALUES (0);
= rows 1, key 1
SELECT id FROM old_orders;
= id
= 1
