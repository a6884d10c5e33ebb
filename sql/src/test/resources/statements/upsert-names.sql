# The names that ON DUPLICATE KEY UPDATE and its subqueries can read.
CREATE TABLE t (id INT PRIMARY KEY, k INT, n INT);
= rows 0
CREATE TABLE s (id INT, m INT, k INT);
= rows 0
CREATE TABLE label (code INT, word VARCHAR(9));
= rows 0
CREATE VIEW v AS SELECT id, k AS kind, n FROM t;
= rows 0
INSERT INTO t VALUES (1, 0, 0), (2, 0, 0);
= rows 2
INSERT INTO s VALUES (1, 7, 2), (2, 9, 3);
= rows 2
INSERT INTO label VALUES (1, 'one'), (7, 'seven');
= rows 2
INSERT INTO t VALUES (1, 2, 0), (2, 3, 0) ON DUPLICATE KEY UPDATE n = (SELECT m FROM s WHERE s.k = VALUES(t.k));
= rows 4
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 7,9
INSERT INTO t VALUES (1, 2, 3) ON DUPLICATE KEY UPDATE n = (SELECT VALUES(n) + n);
= rows 2
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 10,9
INSERT INTO t VALUES (1, 2, 3) ON DUPLICATE KEY UPDATE n = (SELECT SUM(m + VALUES(n)) + VALUES(n) FROM s);
= rows 2
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 25,9
INSERT INTO t VALUES (1, 2, 7), (2, 3, 8) ON DUPLICATE KEY UPDATE n = EXISTS (SELECT 1 FROM s WHERE m IN (SELECT VALUES(n)));
= rows 4
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 1,0
INSERT INTO t VALUES (1, 2, 3) ON DUPLICATE KEY UPDATE n = (SELECT x FROM (SELECT VALUES(n) x UNION SELECT 1) d ORDER BY x DESC LIMIT 1);
= rows 2
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 3,0
INSERT INTO t VALUES (1, 2, 3) ON DUPLICATE KEY UPDATE n = (SELECT MAX(m) FROM s WHERE s.k = VALUES(k));
differs: the warning is that of any other VALUES()
= rows 2
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 0
INSERT INTO t VALUES (1, 2, 3) ON DUPLICATE KEY UPDATE n = (SELECT VALUES(missing) FROM s);
= error 1054 42S22: Unknown column 'missing' in 'field list'
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 0
INSERT INTO t VALUES (1, 3, 0) AS new ON DUPLICATE KEY UPDATE n = (SELECT m FROM s WHERE s.k = new.k);
= rows 2
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 9,0
INSERT INTO v VALUES (1, 2, 0) ON DUPLICATE KEY UPDATE n = (SELECT m FROM s WHERE k = VALUES(kind));
= rows 2
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 7,0
INSERT INTO t WITH w AS (SELECT id, SUM(m) total FROM s GROUP BY id) SELECT id, 0, 0 FROM w ON DUPLICATE KEY UPDATE n = w.total;
= rows 3
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 7,9
INSERT INTO t WITH w AS (SELECT * FROM s) SELECT id, 0, 0 FROM w ORDER BY id LIMIT 1 ON DUPLICATE KEY UPDATE n = m + 1;
= rows 2
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 8,9
INSERT INTO t WITH RECURSIVE w (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM w WHERE i < 2) SELECT i, 0, 0 FROM w ON DUPLICATE KEY UPDATE n = i + (SELECT SUM(i) FROM w);
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 4,5
INSERT INTO t (WITH w AS (SELECT * FROM s) SELECT id, 0, 0 FROM w) ON DUPLICATE KEY UPDATE n = (SELECT MAX(x.m) + w.m FROM w x);
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 16,18
INSERT INTO t WITH w AS (SELECT * FROM s) SELECT id, 0, 0 FROM w ON DUPLICATE KEY UPDATE n = m IN (SELECT MAX(m) FROM w);
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 0,1
INSERT INTO t WITH w AS (SELECT * FROM s) SELECT id, 0, 0 FROM w GROUP BY id ON DUPLICATE KEY UPDATE n = w.m;
= error 1054 42S22: Unknown column 'w.m' in 'field list'
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 0,1
INSERT INTO t WITH w AS (SELECT * FROM s) SELECT id, 0, 0 FROM w GROUP BY id ON DUPLICATE KEY UPDATE n = (SELECT MAX(m) FROM w);
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 9,9
INSERT INTO t SELECT id, 0, 1 FROM s ON DUPLICATE KEY UPDATE n = (SELECT LENGTH(word) + VALUES(n) FROM label WHERE code = m);
= rows 4
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 6
INSERT INTO t SELECT id, 0, 0 FROM s ON DUPLICATE KEY UPDATE n = (SELECT s.m);
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 7,9
INSERT INTO t SELECT id, 0, 0 FROM s ON DUPLICATE KEY UPDATE n = (SELECT COUNT(*) FROM label a JOIN label b ON b.code > s.id ORDER BY 1 LIMIT 1);
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 2,2
INSERT INTO t SELECT code, 0, 0 FROM label l WHERE code = 1 ON DUPLICATE KEY UPDATE n = (SELECT LENGTH(CONCAT(l.word COLLATE utf8mb4_bin, m)) FROM s LIMIT 1);
= rows 2
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 4,2
INSERT INTO t SELECT id, 0, 0 FROM s ON DUPLICATE KEY UPDATE n = (SELECT missing FROM label);
= error 1054 42S22: Unknown column 'missing' in 'field list'
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 4,2
INSERT INTO t SELECT DISTINCT id, m, 0 FROM s ON DUPLICATE KEY UPDATE n = s.m;
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 7,9
INSERT INTO t (SELECT id, 0, 0 FROM s ORDER BY id LIMIT 1) ORDER BY 1 ON DUPLICATE KEY UPDATE n = s.m + 2;
= rows 2
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 9,9
INSERT INTO t TABLE s ON DUPLICATE KEY UPDATE n = m + 3;
= rows 4
SELECT GROUP_CONCAT(n ORDER BY id) n FROM t;
= n
= 10,12
