# Multi-table UPDATE and DELETE of tables without a primary key, by each access path.
CREATE TABLE t (a INT, b INT, c INT, j JSON, KEY (a), KEY (b), KEY ((CAST(j AS UNSIGNED ARRAY))));
= rows 0
CREATE TABLE u (id INT PRIMARY KEY);
= rows 0
INSERT INTO t WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < 200) SELECT n, n, n, JSON_ARRAY(n, n + 1) FROM s;
= rows 200
INSERT INTO t SELECT * FROM t WHERE a IN (1, 11);
= rows 2
INSERT INTO u VALUES (1), (2), (3);
= rows 3
UPDATE t JOIN u ON t.c = u.id SET t.c = 0 WHERE t.a = 1 OR t.b = 2;
= rows 3
DELETE t FROM t WHERE a = 11 OR b IN (11, 21);
= rows 3
UPDATE u JOIN t ON t.a = u.id + 30 OR t.b = u.id + 31 SET t.c = -1;
= rows 4
DELETE t FROM t WHERE JSON_OVERLAPS(j, '[50, 51]');
= rows 3
DELETE u FROM u JOIN t ON t.c = u.id WHERE t.a = 3 OR t.b = 4;
= rows 1
DELETE x FROM t x JOIN t y ON x.a = y.c + 1 WHERE y.a = 60 OR y.b = 70;
= rows 2
SELECT COUNT(*), SUM(c) FROM t;
= COUNT(*) | SUM(c)
= 194 | 19649
CREATE TABLE p (a INT, b INT, c INT, KEY (a), KEY (b)) PARTITION BY KEY (c) PARTITIONS 3;
= rows 0
INSERT INTO p SELECT a, b, c FROM t;
= rows 194
UPDATE p, u SET c = c + 1 WHERE a = 80 OR b = 81;
= rows 2
DELETE p FROM p WHERE a = 90 OR b = 91;
= rows 2
SELECT COUNT(*), SUM(c) FROM p;
= COUNT(*) | SUM(c)
= 192 | 19470
CREATE TEMPORARY TABLE m (KEY (a), KEY (b)) SELECT a, b, c FROM t;
= rows 194
DELETE m FROM m WHERE a = 1 OR b = 91;
= rows 3
CREATE VIEW v AS SELECT a, b, c FROM t;
= rows 0
UPDATE v, u SET c = 0 WHERE a = 100 OR b = 101;
= rows 2
