# ANALYZE TABLE with UPDATE HISTOGRAM and DROP HISTOGRAM.
CREATE VIEW shown AS SELECT TABLE_NAME t, COLUMN_NAME c, JSON_REMOVE(HISTOGRAM, '$."last-updated"') h FROM information_schema.COLUMN_STATISTICS WHERE SCHEMA_NAME = DATABASE();
= rows 0
CREATE TABLE t (id INT PRIMARY KEY, n INT, s VARCHAR(60), u INT UNIQUE, j JSON, g POINT, k1 INT, k2 INT, UNIQUE (k1, k2));
= rows 0
INSERT INTO t (id, n, s) VALUES (1, 1, 'a'), (2, 1, 'A'), (3, 1, 'b'), (4, 2, NULL), (5, 3, REPEAT('x', 50)), (6, 5, 'b'), (7, 8, 'c'), (8, NULL, 'c');
= rows 8
ANALYZE TABLE t UPDATE HISTOGRAM ON s, N;
= Table | Op | Msg_type | Msg_text
= histograms.t | histogram | status | Histogram statistics created for column 'n'.
= histograms.t | histogram | status | Histogram statistics created for column 's'.
SELECT * FROM shown ORDER BY 1, 2;
= t | c | h
= t | n | {"buckets": [[1, 0.375], [2, 0.5], [3, 0.625], [5, 0.75], [8, 0.875]], "data-type": "int", "auto-update": false, "null-values": 0.125, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= t | s | {"buckets": [["base64:type254:YQ==", 0.25], ["base64:type254:Yg==", 0.5], ["base64:type254:Yw==", 0.75], ["base64:type254:eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4", 0.875]], "data-type": "string", "auto-update": false, "null-values": 0.125, "collation-id": 255, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
ANALYZE LOCAL TABLE t UPDATE HISTOGRAM ON n, s WITH 2 BUCKETS MANUAL UPDATE;
= Table | Op | Msg_type | Msg_text
= histograms.t | histogram | status | Histogram statistics created for column 'n'.
= histograms.t | histogram | status | Histogram statistics created for column 's'.
SELECT * FROM shown ORDER BY 1, 2;
= t | c | h
= t | n | {"buckets": [[1, 2, 0.5, 2], [3, 8, 0.875, 3]], "data-type": "int", "auto-update": false, "null-values": 0.125, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "equi-height", "number-of-buckets-specified": 2}
= t | s | {"buckets": [["base64:type254:YQ==", "base64:type254:Yg==", 0.5, 2], ["base64:type254:Yw==", "base64:type254:eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4", 0.875, 2]], "data-type": "string", "auto-update": false, "null-values": 0.125, "collation-id": 255, "sampling-rate": 1.0, "histogram-type": "equi-height", "number-of-buckets-specified": 2}
ANALYZE TABLE t UPDATE HISTOGRAM ON n WITH 1 BUCKETS;
= Table | Op | Msg_type | Msg_text
= histograms.t | histogram | status | Histogram statistics created for column 'n'.
SELECT * FROM shown WHERE c = 'n';
= t | c | h
= t | n | {"buckets": [[1, 8, 0.875, 5]], "data-type": "int", "auto-update": false, "null-values": 0.125, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "equi-height", "number-of-buckets-specified": 1}
ANALYZE TABLE t UPDATE HISTOGRAM ON u, missing, j, g, id, k1;
= Table | Op | Msg_type | Msg_text
= histograms.t | histogram | Error | The column 'g' has an unsupported data type.
= histograms.t | histogram | Error | The column 'id' is covered by a single-part unique index.
= histograms.t | histogram | Error | The column 'j' has an unsupported data type.
= histograms.t | histogram | status | Histogram statistics created for column 'k1'.
= histograms.t | histogram | Error | The column 'missing' does not exist.
= histograms.t | histogram | Error | The column 'u' is covered by a single-part unique index.
SELECT * FROM shown WHERE c = 'k1';
= t | c | h
= t | k1 | {"buckets": [], "data-type": "int", "auto-update": false, "null-values": 1.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
ANALYZE TABLE t DROP HISTOGRAM ON K1, u, missing;
= Table | Op | Msg_type | Msg_text
= histograms.t | histogram | status | Histogram statistics removed for column 'K1'.
= histograms.t | histogram | Error | No histogram statistics found for column 'missing'.
= histograms.t | histogram | Error | No histogram statistics found for column 'u'.
ANALYZE TABLE t UPDATE HISTOGRAM ON n WITH 0 BUCKETS;
= error 1690 22003: Number of buckets value is out of range in 'ANALYZE TABLE'
ANALYZE TABLE t UPDATE HISTOGRAM ON n WITH 1025 BUCKETS;
= error 1690 22003: Number of buckets value is out of range in 'ANALYZE TABLE'
ANALYZE TABLE t UPDATE HISTOGRAM ON n, N;
= error 1060 42S21: Duplicate column name 'N'
ANALYZE TABLE t DROP HISTOGRAM ON n, n;
= error 1060 42S21: Duplicate column name 'n'
ANALYZE TABLE missing UPDATE HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
= histograms.missing | histogram | Error | Table 'histograms.missing' doesn't exist
ANALYZE TABLE missing DROP HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
= histograms.missing | histogram | Error | Table 'histograms.missing' doesn't exist
ANALYZE TABLE shown UPDATE HISTOGRAM ON c;
= Table | Op | Msg_type | Msg_text
= histograms.shown | histogram | Error | Cannot create histogram statistics for a view.
ANALYZE TABLE shown DROP HISTOGRAM ON c;
= Table | Op | Msg_type | Msg_text
= histograms.shown | histogram | Error | Cannot create histogram statistics for a view.
ANALYZE TABLE t, shown UPDATE HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
=  | histogram | Error | Only one table can be specified while modifying histogram statistics.
ANALYZE TABLE t, shown DROP HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
=  | histogram | Error | Only one table can be specified while modifying histogram statistics.
CREATE TEMPORARY TABLE tmp (n INT);
= rows 0
ANALYZE TABLE tmp UPDATE HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
= histograms.tmp | histogram | Error | Cannot create histogram statistics for a temporary table.
ANALYZE TABLE tmp DROP HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
= histograms.tmp | histogram | Error | Cannot create histogram statistics for a temporary table.
# Every kind of value.
CREATE TABLE kinds (a BIGINT UNSIGNED, b DECIMAL(6, 2), c DOUBLE, d DATE, e DATETIME(3), f TIME, g ENUM('y', 'x'), h SET('p', 'q'), i BIT(4), j YEAR, k VARBINARY(9), l TEXT, m FLOAT, n TIMESTAMP NULL, o INT AS (j + 1), p INT UNSIGNED, q CHAR(3) CHARACTER SET latin1) PARTITION BY HASH (p) PARTITIONS 2;
= rows 0
INSERT INTO kinds VALUES (18446744073709551615, 1.5, 2.5, '2024-02-03', '2024-02-03 04:05:06.7', '-10:11:12', 'x', 'p,q', 5, 2024, x'00ff', 'text', 0.5, '2024-02-03 04:05:06', DEFAULT, 1, 'é'), (1, -1, -1e30, '1999-01-01', '1999-01-01', '01:00', 'y', '', 1, 1999, '', '', 1, '1999-01-01', DEFAULT, 2, 'a');
= rows 2
ANALYZE TABLE kinds UPDATE HISTOGRAM ON a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q;
= Table | Op | Msg_type | Msg_text
= histograms.kinds | histogram | status | Histogram statistics created for column 'a'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'b'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'c'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'd'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'e'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'f'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'g'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'h'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'i'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'j'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'k'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'l'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'm'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'n'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'o'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'p'.
= histograms.kinds | histogram | status | Histogram statistics created for column 'q'.
SELECT * FROM shown WHERE t = 'kinds' AND c <> 'b' ORDER BY 2;
= t | c | h
= kinds | a | {"buckets": [[1, 0.5], [18446744073709551615, 1.0]], "data-type": "uint", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | c | {"buckets": [[-1e30, 0.5], [2.5, 1.0]], "data-type": "double", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | d | {"buckets": [["1999-01-01", 0.5], ["2024-02-03", 1.0]], "data-type": "date", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | e | {"buckets": [["1999-01-01 00:00:00.000000", 0.5], ["2024-02-03 04:05:06.700000", 1.0]], "data-type": "datetime", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | f | {"buckets": [["-10:11:12.000000", 0.5], ["01:00:00.000000", 1.0]], "data-type": "time", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | g | {"buckets": [[1, 0.5], [2, 1.0]], "data-type": "enum", "auto-update": false, "null-values": 0.0, "collation-id": 255, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | h | {"buckets": [[0, 0.5], [3, 1.0]], "data-type": "set", "auto-update": false, "null-values": 0.0, "collation-id": 255, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | i | {"buckets": [[1, 0.5], [5, 1.0]], "data-type": "int", "auto-update": false, "null-values": 0.0, "collation-id": 63, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | j | {"buckets": [[1999, 0.5], [2024, 1.0]], "data-type": "int", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | k | {"buckets": [["base64:type254:", 0.5], ["base64:type254:AP8=", 1.0]], "data-type": "string", "auto-update": false, "null-values": 0.0, "collation-id": 63, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | l | {"buckets": [["base64:type254:", 0.5], ["base64:type254:dGV4dA==", 1.0]], "data-type": "string", "auto-update": false, "null-values": 0.0, "collation-id": 255, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | m | {"buckets": [[0.5, 0.5], [1.0, 1.0]], "data-type": "double", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | n | {"buckets": [["1999-01-01 00:00:00.000000", 0.5], ["2024-02-03 04:05:06.000000", 1.0]], "data-type": "datetime", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | o | {"buckets": [[2000, 0.5], [2025, 1.0]], "data-type": "int", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | p | {"buckets": [[1, 0.5], [2, 1.0]], "data-type": "int", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
= kinds | q | {"buckets": [["base64:type254:YQ==", 0.5], ["base64:type254:6Q==", 1.0]], "data-type": "string", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
SELECT * FROM shown WHERE t = 'kinds' AND c = 'b';
differs: the bounds of a DECIMAL are shown as doubles
= t | c | h
= kinds | b | {"buckets": [[-1.0, 0.5], [1.5, 1.0]], "data-type": "decimal", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
DROP TABLE kinds;
= rows 0
# DDL keeps a histogram unless it changes the column.
CREATE TABLE d (a INT, b INT, c INT, d INT, e VARCHAR(9), f INT, g INT, h VARCHAR(9), i INT);
= rows 0
ANALYZE TABLE d UPDATE HISTOGRAM ON a, b, c, d, e, f, g, h, i;
= Table | Op | Msg_type | Msg_text
= histograms.d | histogram | status | Histogram statistics created for column 'a'.
= histograms.d | histogram | status | Histogram statistics created for column 'b'.
= histograms.d | histogram | status | Histogram statistics created for column 'c'.
= histograms.d | histogram | status | Histogram statistics created for column 'd'.
= histograms.d | histogram | status | Histogram statistics created for column 'e'.
= histograms.d | histogram | status | Histogram statistics created for column 'f'.
= histograms.d | histogram | status | Histogram statistics created for column 'g'.
= histograms.d | histogram | status | Histogram statistics created for column 'h'.
= histograms.d | histogram | status | Histogram statistics created for column 'i'.
SELECT * FROM shown WHERE t = 'd' AND c = 'a';
= t | c | h
= d | a | {"buckets": [], "data-type": "int", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
ALTER TABLE d DROP a, ADD a INT, RENAME COLUMN b TO b2, MODIFY c BIGINT, ALTER d SET DEFAULT 1, ADD UNIQUE (f), MODIFY g INT FIRST, MODIFY h VARCHAR(12);
= rows 0
SELECT t, c FROM shown ORDER BY 1, 2;
= t | c
= d | d
= d | e
= d | i
= t | n
= t | s
ALTER TABLE d CONVERT TO CHARACTER SET latin1;
= rows 0
RENAME TABLE d TO renamed;
= rows 0
TRUNCATE TABLE renamed;
= rows 0
ALTER TABLE renamed FORCE;
= rows 0
CREATE TABLE copied LIKE renamed;
= rows 0
SELECT t, c FROM shown ORDER BY 1, 2;
= t | c
= renamed | d
= renamed | i
= t | n
= t | s
# The statement commits.
BEGIN;
= rows 0
INSERT INTO copied (d) VALUES (1);
= rows 1
ANALYZE TABLE copied UPDATE HISTOGRAM ON d;
= Table | Op | Msg_type | Msg_text
= histograms.copied | histogram | status | Histogram statistics created for column 'd'.
ROLLBACK;
= rows 0
SELECT * FROM shown WHERE t = 'copied';
= t | c | h
= copied | d | {"buckets": [[1, 1.0]], "data-type": "int", "auto-update": false, "null-values": 0.0, "collation-id": 8, "sampling-rate": 1.0, "histogram-type": "singleton", "number-of-buckets-specified": 100}
LOCK TABLES copied WRITE;
= rows 0
ANALYZE TABLE copied UPDATE HISTOGRAM ON d;
= Table | Op | Msg_type | Msg_text
= histograms.copied | histogram | status | Histogram statistics created for column 'd'.
ANALYZE TABLE t UPDATE HISTOGRAM ON n;
= Table | Op | Msg_type | Msg_text
= histograms.t | histogram | Error | Table 't' was not locked with LOCK TABLES
ANALYZE TABLE copied DROP HISTOGRAM ON d;
= Table | Op | Msg_type | Msg_text
= histograms.copied | histogram | status | Histogram statistics removed for column 'd'.
UNLOCK TABLES;
= rows 0
