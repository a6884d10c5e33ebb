# Reading and writing partitioned tables.
CREATE TABLE t (id INT AUTO_INCREMENT, n INT, s VARCHAR(5), PRIMARY KEY (id), KEY (n), KEY (s)) PARTITION BY RANGE (id)
  (PARTITION p0 VALUES LESS THAN (10), PARTITION p1 VALUES LESS THAN (20), PARTITION p2 VALUES LESS THAN (30));
= rows 0
INSERT INTO t VALUES (25, 1, 'a'), (15, 2, 'C'), (5, 3, 'b');
= rows 3, key 5
INSERT INTO t (n, s) VALUES (4, 'd');
= rows 1, key 26
SELECT * FROM t;
= id | n | s
= 5 | 3 | b
= 15 | 2 | C
= 25 | 1 | a
= 26 | 4 | d
SELECT id FROM t FORCE INDEX (n) ORDER BY n DESC LIMIT 3;
= id
= 26
= 5
= 15
SELECT s FROM t FORCE INDEX (s) ORDER BY s;
= s
= a
= b
= C
= d
SELECT MIN(n), MAX(n), MIN(id), MAX(s) FROM t;
= MIN(n) | MAX(n) | MIN(id) | MAX(s)
= 1 | 4 | 5 | d
INSERT INTO t VALUES (30, 0, '');
= error 1526 HY000: Table has no partition for value 30
INSERT IGNORE INTO t VALUES (-1, 0, ''), (15, 0, '');
= rows 1, key 15
= warning 1062: Duplicate entry '15' for key 't.PRIMARY'
UPDATE t SET id = 40 WHERE id = 5;
= error 1526 HY000: Table has no partition for value 40
UPDATE IGNORE t SET id = 15 WHERE id = 5;
= rows 1
= warning 1062: Duplicate entry '15' for key 't.PRIMARY'
UPDATE t SET id = id + 10 WHERE id < 9;
= error 1062 23000: Duplicate entry '15' for key 't.PRIMARY'
UPDATE t SET id = id + 11 WHERE id < 9;
= rows 2
SELECT * FROM t PARTITION (p1);
= id | n | s
= 10 | 0 | 
= 15 | 2 | C
= 16 | 3 | b
INSERT INTO t VALUES (10, 0, '') ON DUPLICATE KEY UPDATE id = 1, n = 7;
= rows 2, key 1
REPLACE INTO t VALUES (25, 8, 'r');
= rows 2, key 25
SELECT * FROM t;
= id | n | s
= 1 | 7 | 
= 15 | 2 | C
= 16 | 3 | b
= 25 | 8 | r
= 26 | 4 | d

# PARTITION (names).
SELECT x.id FROM t PARTITION (P0, p2) AS x USE INDEX (n) ORDER BY 1;
= id
= 1
= 25
= 26
SELECT id FROM t PARTITION (p0) UNION ALL SELECT id FROM t PARTITION (p1);
= id
= 1
= 15
= 16
SELECT a.id, b.id FROM t PARTITION (p0) a JOIN t PARTITION (p1) b WHERE a.n > 0 AND b.n > 0 ORDER BY 2;
= id | id
= 1 | 15
= 1 | 16
SELECT id FROM t PARTITION (p0) WHERE id = 25;
= id
SELECT id FROM t PARTITION (nowhere);
= error 1735 HY000: Unknown partition 'nowhere' in table 't'
INSERT INTO t PARTITION (p0) VALUES (11, 0, '');
= error 1748 HY000: Found a row not matching the given partition set
INSERT IGNORE INTO t PARTITION (p0) (id) VALUES (11), (2);
= rows 1, key 2
= warning 1748: Found a row not matching the given partition set
REPLACE t PARTITION (p0) SET id = 2, n = 2;
= rows 2, key 2
UPDATE t PARTITION (p0) SET id = 12 WHERE id = 2;
= error 1748 HY000: Found a row not matching the given partition set
UPDATE t PARTITION (p0, p1) SET n = n + 100;
= rows 4
DELETE FROM t PARTITION (p0) WHERE id > 1;
= rows 1
DELETE FROM t AS x PARTITION (p2) WHERE x.id = 26;
= rows 1
LOAD DATA LOCAL INFILE 'f' INTO TABLE t PARTITION (p0) (id) /* file:3\n13\n*/;
= rows 1
= warning 1748: Found a row not matching the given partition set
SELECT * FROM t;
= id | n | s
= 1 | 107 | 
= 3 | NULL | NULL
= 15 | 102 | C
= 16 | 103 | b
= 25 | 8 | r
CREATE VIEW v AS SELECT id FROM t PARTITION (p0) x;
= rows 0
SELECT * FROM v ORDER BY 1;
= id
= 1
= 3
INSERT INTO v VALUES (19);
= error 1748 HY000: Found a row not matching the given partition set
SELECT * FROM v PARTITION (p0);
differs: MySQL ignores the clause after a view
= error 1747 HY000: PARTITION () clause on non partitioned table
CREATE TABLE plain (id INT);
= rows 0
SELECT * FROM plain PARTITION (p0);
= error 1747 HY000: PARTITION () clause on non partitioned table
INSERT INTO plain PARTITION (p0) VALUES (1);
= error 1747 HY000: PARTITION () clause on non partitioned table

# Without a primary key, rows of different partitions are still different rows.
CREATE TABLE h (n INT, a INT, b INT, KEY (a), KEY (b)) PARTITION BY HASH (n) PARTITIONS 3;
= rows 0
INSERT INTO h VALUES (0, 1, 1), (1, 1, 1), (2, 1, 1), (NULL, 1, 1), (-4, 1, 1);
= rows 5
SELECT n FROM h PARTITION (p1);
= n
= 1
= -4
SELECT n FROM h PARTITION (p2);
= n
= 2
= NULL
SELECT COUNT(*) FROM h FORCE INDEX (a, b) WHERE a = 1 OR b = 1;
= COUNT(*)
= 5
UPDATE h SET n = n + 1;
= rows 5
INSERT INTO plain VALUES (1), (2), (2);
= rows 3
UPDATE h JOIN plain ON h.n = plain.id SET h.n = h.n + 10, h.a = 5;
= rows 2
DELETE h FROM h JOIN plain ON h.n = plain.id + 10 WHERE plain.id = 2;
= rows 1
SELECT * FROM h ORDER BY n;
= n | a | b
= NULL | 1 | 1
= -3 | 1 | 1
= 3 | 1 | 1
= 11 | 5 | 1

# A move is one UPDATE for triggers, and a trigger can choose the partition.
CREATE TABLE log (what VARCHAR(20));
= rows 0
CREATE TRIGGER h_bi BEFORE INSERT ON h FOR EACH ROW SET NEW.n = NEW.n + 1;
= rows 0
CREATE TRIGGER h_au AFTER UPDATE ON h FOR EACH ROW INSERT INTO log VALUES (CONCAT(OLD.n, '>', NEW.n));
= rows 0
CREATE TRIGGER h_ad AFTER DELETE ON h FOR EACH ROW INSERT INTO log VALUES (CONCAT('-', OLD.n));
= rows 0
INSERT INTO h PARTITION (p0) VALUES (98, 0, 0);
= rows 1
UPDATE h SET n = 100 WHERE n = 99;
= rows 1
DELETE FROM h WHERE n = 100;
= rows 1
SELECT * FROM log;
= what
= 99>100
= -100

# Other methods.
CREATE TABLE lc (s VARCHAR(3), g INT AS (LENGTH(s)) STORED) PARTITION BY LIST COLUMNS (s) SUBPARTITION BY HASH (g) SUBPARTITIONS 2
  (PARTITION a VALUES IN ('a', 'ss'), PARTITION n VALUES IN (NULL));
= rows 0
INSERT INTO lc (s) VALUES ('A'), ('á'), ('ß'), (NULL);
= rows 4
INSERT INTO lc (s) VALUES ('b');
= error 1526 HY000: Table has no partition for value from column_list
SELECT s FROM lc PARTITION (asp0);
= s
= á
= ß
SELECT s FROM lc PARTITION (a) WHERE s = 'a' ORDER BY g;
= s
= A
= á
CREATE TABLE l (u BIGINT UNSIGNED) PARTITION BY LIST (u) (PARTITION p VALUES IN (5));
= rows 0
INSERT INTO l VALUES (9223372036854775809);
= error 1526 HY000: Table has no partition for value 9223372036854775809
INSERT INTO l VALUES (18446744073709551614);
= error 1526 HY000: Table has no partition for value 18446744073709551614
INSERT INTO l VALUES (NULL);
= error 1526 HY000: Table has no partition for value NULL
CREATE TABLE ts (t TIMESTAMP) PARTITION BY RANGE (UNIX_TIMESTAMP(t)) (PARTITION p VALUES LESS THAN (86400), PARTITION q VALUES LESS THAN MAXVALUE);
= rows 0
SET time_zone = '+05:00';
= rows 0
INSERT INTO ts VALUES ('1970-01-02 04:59:59'), ('1970-01-02 05:00:00');
= rows 2
SELECT t FROM ts PARTITION (p);
= t
= 1970-01-02 04:59:59
SELECT t FROM ts WHERE t BETWEEN '1970-01-02 05:00:00' AND '2030-01-01';
= t
= 1970-01-02 05:00:00
SELECT COUNT(*) FROM ts WHERE t > '1970-01-02';
= COUNT(*)
= 2
CREATE TABLE z (d DATE) PARTITION BY RANGE (TO_DAYS(d)) (PARTITION p VALUES LESS THAN (10), PARTITION q VALUES LESS THAN MAXVALUE);
= rows 0
SET sql_mode = '';
= rows 0
INSERT INTO z VALUES ('0000-00-00'), ('2020-01-01');
= rows 2
SELECT COUNT(*) FROM z PARTITION (p);
= COUNT(*)
= 1
SELECT COUNT(*) FROM z WHERE d < '2021-01-01';
= COUNT(*)
= 2

# Transactions and locks.
BEGIN;
= rows 0
UPDATE t SET id = 28 WHERE id = 1;
= rows 1
SELECT id FROM t WHERE id BETWEEN 1 AND 8 FOR UPDATE;
= id
= 3
session b
SELECT id FROM t PARTITION (p0);
= id
= 3
= 1
SELECT id FROM t WHERE id = 15 FOR UPDATE NOWAIT;
= id
= 15
SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED;
= id
= 15
= 16
= 25
session a
ROLLBACK;
= rows 0
SELECT id FROM t;
= id
= 3
= 1
= 15
= 16
= 25
CHECK TABLE t, h, lc;
= Table | Op | Msg_type | Msg_text
= partitions_rows.t | check | status | OK
= partitions_rows.h | check | status | OK
= partitions_rows.lc | check | status | OK

# Under READ COMMITTED, a merge of partitions keeps the locks of the rows that it has read ahead.
CREATE TABLE m (id INT PRIMARY KEY, wanted INT) PARTITION BY HASH (id) PARTITIONS 3;
= rows 0
INSERT INTO m VALUES (0, 0), (1, 1), (2, 1), (3, 0), (4, 1), (5, 0);
= rows 6
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
= rows 0
BEGIN;
= rows 0
SELECT id FROM m WHERE wanted ORDER BY id FOR UPDATE;
= id
= 1
= 2
= 4
session b
SELECT id FROM m WHERE wanted FOR UPDATE SKIP LOCKED;
= id
session a
COMMIT;
= rows 0

# Dates with zero parts.
CREATE TABLE zy (d DATE) PARTITION BY RANGE COLUMNS (d) SUBPARTITION BY KEY (d) SUBPARTITIONS 2
  (PARTITION p VALUES LESS THAN ('2021-01-01'), PARTITION q VALUES LESS THAN (MAXVALUE));
= rows 0
INSERT INTO zy VALUES ('2021-00-00'), ('2021-01-00'), ('2021-02-00'), ('2022-00-05'), ('0000-00-00');
= rows 5
SELECT CONCAT(d) AS d FROM zy;
= d
= 2021-00-00
= 2021-01-00
= 0000-00-00
= 2021-02-00
= 2022-00-05
SELECT CONCAT(d) AS d FROM zy PARTITION (q) WHERE d < '2022-01-01';
= d
= 2021-02-00
= 2022-00-05

# KEY hashes each type as MySQL does.
CREATE TABLE k (i INT, de DECIMAL(12, 3), d DATE, dt DATETIME(3), t TIME(1), e ENUM('a', 'b'), f DOUBLE, c CHAR(3), v VARCHAR(3) COLLATE utf8mb4_general_ci,
  u VARCHAR(3) COLLATE utf8mb4_unicode_ci, l CHAR(3) CHARSET latin1, b VARBINARY(3)) PARTITION BY KEY (i, de, d, dt, t, e, f, c, v, u, l, b) PARTITIONS 7;
= rows 0
INSERT INTO k SELECT 97 + id, id * -1234.5, '2020-03-01' + INTERVAL id DAY, '2020-01-01' + INTERVAL id * 1.25 SECOND, SEC_TO_TIME(id * -1.5),
  1 + id % 2, id / 4, CONCAT('é', id), CONCAT('ä', id), CONCAT('ß', id), CONCAT('ö', id), NULLIF(id, 3) FROM m;
= rows 6
SELECT i FROM k;
= i
= 99
= 102
= 98
= 97
= 101
= 100

# A condition that excludes nothing for these values also reads the partition of NULL.
CREATE TABLE nulls (n INT) PARTITION BY LIST (n) (PARTITION p VALUES IN (NULL), PARTITION q VALUES IN (1));
= rows 0
INSERT INTO nulls VALUES (NULL), (1);
= rows 2
SELECT COUNT(*) FROM nulls WHERE n = 1 OR 2 = 2;
= COUNT(*)
= 2
SELECT COUNT(*) FROM nulls WHERE n IS NULL OR n < 5;
= COUNT(*)
= 2

# A collation with a fourth level, which only kana have.
CREATE TABLE kana (s VARCHAR(3) COLLATE utf8mb4_ja_0900_as_cs_ks) PARTITION BY KEY (s) PARTITIONS 11;
= rows 0
INSERT INTO kana VALUES ('a'), ('あ'), ('中'), ('ア');
= rows 4
SELECT s FROM kana;
= s
= a
= あ
= 中
= ア

# For subpartitions, KEY hashes its columns in the table's order.
CREATE TABLE sk (a INT, b INT) PARTITION BY LIST (a DIV 9) SUBPARTITION BY KEY (b, a) SUBPARTITIONS 5 (PARTITION p VALUES IN (0));
= rows 0
INSERT INTO sk VALUES (1, 20), (2, 31), (3, 47), (4, 5), (5, 68), (6, 700);
= rows 6
SELECT a FROM sk;
= a
= 2
= 4
= 1
= 3
= 5
= 6
