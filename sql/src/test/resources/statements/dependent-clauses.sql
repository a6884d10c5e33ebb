# Parts of a statement that depend on earlier parts.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, a INT NOT NULL DEFAULT 5, b INT, c DECIMAL(4,1));
= rows 0
INSERT INTO t SET a = a + 1, b = a * 2, c = t.b / 5;
= rows 1, key 1
INSERT INTO t (b, a, c) VALUES (a, 1.6, a), (NULL, DEFAULT, b), (id, DEFAULT(a) + 1, a + (SELECT a));
= rows 3, key 2
INSERT INTO t SET id = 1, a = a + 1 ON DUPLICATE KEY UPDATE a = a * 2;
= rows 2, key 1
REPLACE INTO t SET id = 9, b = id + a;
= rows 1, key 9
INSERT INTO t SET a = b;
= error 1048 23000: Column 'a' cannot be null
INSERT INTO t SET a = absent;
= error 1054 42S22: Unknown column 'absent' in 'field list'
CREATE VIEW v AS SELECT id, b x, a y FROM t WHERE b > 0 WITH CHECK OPTION;
= rows 0
INSERT INTO v VALUES (20, id + 1, x + 1);
= rows 1, key 20
INSERT INTO v VALUES (21, -id, x);
= error 1369 HY000: CHECK OPTION failed 'dependent_clauses.v'
SELECT * FROM t ORDER BY id;
= id | a | b | c
= 1 | 12 | 12 | 2.4
= 2 | 2 | 5 | 2.0
= 3 | 5 | NULL | NULL
= 4 | 6 | 0 | 12.0
= 9 | 5 | 14 | NULL
= 20 | 22 | 21 | NULL
SET time_zone = '+03:00';
= rows 0
CREATE TABLE times (s TIMESTAMP NULL, d DATETIME, u TIMESTAMP NULL);
= rows 0
INSERT INTO times VALUES ('2020-01-01 10:00:00', s, s);
= rows 1
SELECT * FROM times;
= s | d | u
= 2020-01-01 10:00:00 | 2020-01-01 10:00:00 | 2020-01-01 10:00:00
CREATE VIEW morning AS SELECT s FROM times, t WHERE HOUR(s) = 9 WITH CHECK OPTION;
= rows 0
INSERT INTO morning (s) VALUES ('2020-01-01 09:00:00');
= rows 1
INSERT INTO morning (s) VALUES ('2020-01-01 12:00:00');
= error 1369 HY000: CHECK OPTION failed 'dependent_clauses.morning'
CREATE TABLE k (a INT PRIMARY KEY, b INT, c INT, d INT, KEY kb (b), KEY kd (d));
= rows 0
ALTER TABLE k DROP COLUMN b, DROP INDEX kb;
= rows 0
ALTER TABLE k DROP a, DROP PRIMARY KEY, DROP d, ADD PRIMARY KEY (c);
= rows 0
SELECT index_name i, column_name c FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'k';
= i | c
= PRIMARY | c
CREATE TABLE w (WITH c AS (SELECT 1 n) SELECT * FROM c);
= rows 1
CREATE TABLE u ((SELECT n FROM w) UNION (SELECT 2));
= rows 2
SELECT * FROM u ORDER BY n;
= n
= 1
= 2
