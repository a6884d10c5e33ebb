# Under sql_auto_is_null, WHERE finds the last inserted row by IS NULL.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0
CREATE VIEW v AS SELECT * FROM t WHERE id IS NULL;
= rows 0
SET sql_mode = CONCAT(@@sql_mode, ',NO_AUTO_VALUE_ON_ZERO'), sql_auto_is_null = ON;
= rows 0
INSERT INTO t VALUES (0, 0);
= rows 1
SELECT * FROM t WHERE id IS NULL;
= id | n
= 0 | 0
INSERT INTO t (n) VALUES (1), (2);
= rows 2, key 1
SELECT * FROM t WHERE id IS NULL;
= id | n
= 1 | 1
INSERT INTO t (n) VALUES (3);
= rows 1, key 3
SELECT * FROM t WHERE id IS NULL;
= id | n
= 3 | 3
SELECT * FROM t WHERE ISNULL(t.id) OR n = 1 ORDER BY id;
= id | n
= 1 | 1
SELECT * FROM t WHERE id IS NOT NULL ORDER BY id;
= id | n
= 0 | 0
= 1 | 1
= 2 | 2
= 3 | 3
SELECT * FROM t WHERE id <=> NULL;
= id | n
SELECT * FROM v;
= id | n
= 3 | 3
SELECT id IS NULL a, (SELECT n FROM t WHERE id IS NULL) b FROM t WHERE n = 3;
= a | b
= 0 | 3
SELECT a.id, b.id FROM t a LEFT JOIN t b ON b.n = 9 WHERE b.id IS NULL AND a.n = 1;
= id | id
= 1 | NULL
SELECT a.id, b.id FROM t a JOIN t b ON b.id IS NULL AND a.n = 1;
= id | id
SELECT * FROM (SELECT * FROM t) d WHERE id IS NULL;
= id | n
SELECT id FROM t HAVING id IS NULL;
= id
SELECT n FROM t o WHERE EXISTS (SELECT 1 FROM t WHERE o.n IS NULL);
= n
UPDATE t SET n = 30 WHERE id IS NULL;
= rows 1
SET sql_auto_is_null = OFF;
= rows 0
SELECT * FROM t WHERE id IS NULL;
= id | n
SELECT /*+ SET_VAR(sql_auto_is_null = ON) */ * FROM t WHERE id IS NULL;
= id | n
= 3 | 30
SET sql_auto_is_null = ON;
= rows 0
DELETE FROM t WHERE id IS NULL;
= rows 1
SELECT * FROM t ORDER BY id;
= id | n
= 0 | 0
= 1 | 1
= 2 | 2
