-- A computed column is converted as its expression if its table is merged, and otherwise as a column.
CREATE TABLE t (k INT PRIMARY KEY, b BIGINT, tm TIME, y YEAR, s VARCHAR(10));
= rows 0
INSERT INTO t VALUES (1, 9007199254740993, '9:30', 2024, 'A');
= rows 1
CREATE VIEW merged AS SELECT k, TIME(tm) tm, b + 0 b, 24 y FROM t;
= rows 0
CREATE ALGORITHM = TEMPTABLE VIEW buffered AS SELECT k, TIME(tm) tm, b + 0 b, 24 y FROM t;
= rows 0
SELECT tm = '9:30' a, b = '9007199254740992' b FROM merged;
= a | b
= 0 | 1
SELECT tm = '9:30' a, b = '9007199254740992' b FROM buffered;
= a | b
= 1 | 0
SELECT COUNT(*) FROM merged WHERE tm = '9:30';
= COUNT(*)
= 0
SELECT COUNT(*) FROM buffered WHERE tm = '9:30';
= COUNT(*)
= 1
SELECT COUNT(*) FROM t LEFT JOIN merged m ON m.k = t.k WHERE m.tm IN ('9:30', '1:00');
= COUNT(*)
= 0
SELECT COUNT(*) FROM t JOIN merged m ON m.y = t.y;
= COUNT(*)
= 1
SELECT COUNT(*) FROM t JOIN buffered m ON m.y = t.y;
= COUNT(*)
= 0
SELECT COUNT(*) FROM merged m WHERE EXISTS (SELECT 1 FROM t WHERE t.y = m.y);
= COUNT(*)
= 1
SELECT COUNT(*) FROM (SELECT IF(k, 0x41, 0x42) v FROM t) d WHERE v + 0 = 65;
= COUNT(*)
= 1
SELECT v + 0 = 65 a FROM (SELECT IF(k, 0x41, 0x42) v FROM t) d;
= a
= 1
SELECT COUNT(*) FROM t LEFT JOIN (SELECT k, 0x41 v FROM t) d USING (k) WHERE v = 65;
= COUNT(*)
= 1
SELECT HEX(v) v, COUNT(*) FROM (SELECT 0x41 v FROM t) d GROUP BY d.v WITH ROLLUP;
= v | COUNT(*)
= 41 | 1
= NULL | 1
SELECT COERCIBILITY(v) c FROM (SELECT 'x' v FROM t UNION ALL SELECT s FROM t) d;
= c
= 2
= 2
SELECT COUNT(*) FROM (SELECT 'x' v FROM t UNION ALL SELECT s FROM t) d WHERE COERCIBILITY(v) = (SELECT 2 FROM t);
= COUNT(*)
= 2
