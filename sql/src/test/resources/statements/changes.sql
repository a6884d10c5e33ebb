# INSERT, UPDATE, DELETE, REPLACE and what they report.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, k INT NOT NULL DEFAULT 7, v VARCHAR(10), u INT, UNIQUE KEY uk (u));
= rows 0
INSERT INTO t (v) VALUES ('a');
= rows 1, key 1
INSERT INTO t (v) VALUES ('b'), ('c'), ('d');
= rows 3, key 2
SELECT LAST_INSERT_ID();
= LAST_INSERT_ID()
= 2
INSERT INTO t VALUES (10, 1, 'x', 5);
= rows 1, key 10
INSERT INTO t (v) VALUES ('e');
= rows 1, key 11
INSERT INTO t VALUES (NULL, 1, 'f', NULL), (0, DEFAULT, 'g', NULL);
= rows 2, key 12
INSERT INTO t SET v = 'set', k = 3;
= rows 1, key 14
INSERT INTO t () VALUES ();
= rows 1, key 15
INSERT INTO t VALUES ();
= rows 1, key 16
SELECT * FROM t ORDER BY id;
= id | k | v | u
= 1 | 7 | a | NULL
= 2 | 7 | b | NULL
= 3 | 7 | c | NULL
= 4 | 7 | d | NULL
= 10 | 1 | x | 5
= 11 | 7 | e | NULL
= 12 | 1 | f | NULL
= 13 | 7 | g | NULL
= 14 | 3 | set | NULL
= 15 | 7 | NULL | NULL
= 16 | 7 | NULL | NULL
INSERT INTO t VALUES (1, 1, 'dup', 1);
= error 1062 23000: Duplicate entry '1' for key 't.PRIMARY'
INSERT INTO t (u) VALUES (5);
= error 1062 23000: Duplicate entry '5' for key 't.uk'
INSERT IGNORE INTO t (u) VALUES (5), (6);
= rows 1, key 18
= warning 1062: Duplicate entry '5' for key 't.uk'
INSERT INTO t (id, v) VALUES (1, 'new') ON DUPLICATE KEY UPDATE v = 'changed';
= rows 2, key 1
INSERT INTO t (id, v) VALUES (1, 'new') ON DUPLICATE KEY UPDATE v = 'changed';
= rows 1
INSERT INTO t (id, v) VALUES (1, 'new') ON DUPLICATE KEY UPDATE v = VALUES(v), k = k + 1;
= rows 2, key 1
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
INSERT INTO t (id, v) VALUES (100, 'new') ON DUPLICATE KEY UPDATE v = VALUES(v);
= rows 1, key 100
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
INSERT INTO t (u, v) VALUES (5, 'byu') ON DUPLICATE KEY UPDATE id = LAST_INSERT_ID(id), v = VALUES(v);
= rows 2, key 10
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT LAST_INSERT_ID();
= LAST_INSERT_ID()
= 10
INSERT INTO t (id, v) VALUES (1, 'A'), (2, 'B'), (200, 'C') ON DUPLICATE KEY UPDATE v = CONCAT(VALUES(v), '!');
= rows 5, key 200
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
INSERT INTO t (id, v) VALUES (2, 'alias') AS new ON DUPLICATE KEY UPDATE v = new.v;
= rows 2, key 2
REPLACE INTO t (id, v) VALUES (2, 'replaced');
= rows 2, key 2
REPLACE INTO t (id, v) VALUES (300, 'fresh');
= rows 1, key 300
REPLACE INTO t (id, u, v) VALUES (3, 5, 'both');
= rows 3, key 3
REPLACE INTO t SET id = 3, v = 'set';
= rows 2, key 3
SELECT * FROM t ORDER BY id;
= id | k | v | u
= 1 | 8 | A! | NULL
= 2 | 7 | replaced | NULL
= 3 | 7 | set | NULL
= 4 | 7 | d | NULL
= 11 | 7 | e | NULL
= 12 | 1 | f | NULL
= 13 | 7 | g | NULL
= 14 | 3 | set | NULL
= 15 | 7 | NULL | NULL
= 16 | 7 | NULL | NULL
= 18 | 7 | NULL | 6
= 100 | 7 | new | NULL
= 200 | 7 | C | NULL
= 300 | 7 | fresh | NULL
INSERT INTO t (v) SELECT v FROM t WHERE id < 3;
= rows 2, key 301
INSERT INTO t (v, k) SELECT 'sel', COUNT(*) FROM t;
= rows 1, key 304
SELECT ROW_COUNT();
= ROW_COUNT()
= 1
INSERT INTO t (id, k) VALUES (1, NULL);
= error 1048 23000: Column 'k' cannot be null
INSERT INTO t (id, k) VALUES (400, NULL);
= error 1048 23000: Column 'k' cannot be null
INSERT INTO t (id, k) VALUES (401, NULL), (402, 1);
= error 1048 23000: Column 'k' cannot be null
INSERT INTO t (id) VALUES (1, 2);
= error 1136 21S01: Column count doesn't match value count at row 1
INSERT INTO t VALUES (1, 2);
= error 1136 21S01: Column count doesn't match value count at row 1
INSERT INTO t (nocol) VALUES (1);
= error 1054 42S22: Unknown column 'nocol' in 'field list'
INSERT INTO t (id, id) VALUES (1, 2);
= error 1110 42000: Column 'id' specified twice
INSERT INTO nowhere VALUES (1);
= error 1146 42S02: Table 'changes.nowhere' doesn't exist
UPDATE t SET k = k + 1 WHERE id = 1;
= rows 1
UPDATE t SET k = k WHERE id = 1;
= rows 1
UPDATE t SET k = k + 1, v = k WHERE id = 1;
= rows 1
SELECT k, v FROM t WHERE id = 1;
= k | v
= 10 | 10
UPDATE t SET k = 0 WHERE id < 5;
= rows 4
UPDATE t SET k = 9 ORDER BY id DESC LIMIT 2;
= rows 2
UPDATE t SET k = NULL WHERE id = 1;
= error 1048 23000: Column 'k' cannot be null
UPDATE t SET id = 2 WHERE id = 1;
= error 1062 23000: Duplicate entry '2' for key 't.PRIMARY'
UPDATE IGNORE t SET id = 2 WHERE id = 1;
= rows 1
= warning 1062: Duplicate entry '2' for key 't.PRIMARY'
UPDATE t SET k = DEFAULT WHERE id = 1;
= rows 1
UPDATE t SET v = 'much too long text' WHERE id = 1;
= error 1406 22001: Data too long for column 'v' at row 1
UPDATE t SET nocol = 1;
= error 1054 42S22: Unknown column 'nocol' in 'field list'
UPDATE t SET k = (SELECT MAX(x.id) FROM (SELECT id FROM t) x) WHERE id = 1;
= rows 1
UPDATE t SET k = (SELECT MAX(id) FROM t) WHERE id = 1;
differs: a subquery may read the table that the statement changes
= rows 1
UPDATE t SET id = id + 1000 WHERE id > 10;
= rows 13
SELECT id, k FROM t WHERE id > 1000 ORDER BY id;
= id | k
= 1011 | 7
= 1012 | 1
= 1013 | 7
= 1014 | 3
= 1015 | 7
= 1016 | 7
= 1018 | 7
= 1100 | 7
= 1200 | 7
= 1300 | 7
= 1301 | 7
= 1302 | 9
= 1304 | 9
DELETE FROM t WHERE id = 1;
= rows 1
DELETE FROM t WHERE id = 1;
= rows 0
DELETE FROM t WHERE id > 1000 ORDER BY id LIMIT 2;
= rows 2
DELETE FROM t WHERE id IN (SELECT id + 5000 FROM t);
differs: a subquery may read the table that the statement changes
= rows 0
DELETE FROM t WHERE nocol = 1;
= error 1054 42S22: Unknown column 'nocol' in 'where clause'
UPDATE t SET v = 1 WHERE v = 5;
= error 1292 22007: Truncated incorrect DOUBLE value: 'replaced'
DELETE FROM t WHERE k = 'abc';
= error 1292 22007: Truncated incorrect DOUBLE value: 'abc'
CREATE TABLE o (id INT PRIMARY KEY, t_id INT, n INT);
= rows 0
INSERT INTO o VALUES (1, 2, 10), (2, 2, 20), (3, 3, 30), (4, 99, 40);
= rows 4
UPDATE t JOIN o ON o.t_id = t.id SET t.k = o.n, o.n = o.n + 1;
= rows 5
SELECT * FROM o ORDER BY id;
= id | t_id | n
= 1 | 2 | 11
= 2 | 2 | 21
= 3 | 3 | 31
= 4 | 99 | 40
SELECT id, k FROM t ORDER BY id;
= id | k
= 2 | 10
= 3 | 30
= 4 | 0
= 1013 | 7
= 1014 | 3
= 1015 | 7
= 1016 | 7
= 1018 | 7
= 1100 | 7
= 1200 | 7
= 1300 | 7
= 1301 | 7
= 1302 | 9
= 1304 | 9
UPDATE t, o SET t.v = 'multi' WHERE t.id = o.t_id AND o.id = 3;
= rows 1
UPDATE o LEFT JOIN t ON o.t_id = t.id SET o.n = 0 WHERE t.id IS NULL;
= rows 1
DELETE o FROM o LEFT JOIN t ON o.t_id = t.id WHERE t.id IS NULL;
= rows 1
DELETE t, o FROM t JOIN o ON o.t_id = t.id WHERE t.id = 3;
= rows 2
DELETE FROM o USING o JOIN t ON o.t_id = t.id;
= rows 2
SELECT COUNT(*) FROM o;
= COUNT(*)
= 0
SELECT id FROM t ORDER BY id;
= id
= 2
= 4
= 1013
= 1014
= 1015
= 1016
= 1018
= 1100
= 1200
= 1300
= 1301
= 1302
= 1304
TRUNCATE TABLE t;
= rows 0
INSERT INTO t (v) VALUES ('after');
= rows 1, key 1
SELECT id FROM t;
= id
= 1
TRUNCATE o;
= rows 0
DELETE FROM t;
= rows 1
INSERT INTO t (v) VALUES ('after');
= rows 1, key 2
SELECT id FROM t;
= id
= 2
ALTER TABLE t AUTO_INCREMENT = 1000;
= rows 0
INSERT INTO t (v) VALUES ('after');
= rows 1, key 1000
SELECT MAX(id) FROM t;
= MAX(id)
= 1000
CREATE TABLE nd (id INT PRIMARY KEY, must VARCHAR(5) NOT NULL, dt DATETIME NOT NULL, n INT NOT NULL);
= rows 0
INSERT INTO nd (id) VALUES (1);
= error 1364 HY000: Field 'must' doesn't have a default value
INSERT IGNORE INTO nd (id) VALUES (1);
= rows 1
= warning 1364: Field 'must' doesn't have a default value
= warning 1364: Field 'dt' doesn't have a default value
= warning 1364: Field 'n' doesn't have a default value
SET sql_mode = '';
= rows 0
INSERT INTO nd (id, must) VALUES (2, 'toolong');
= rows 1
= warning 1265: Data truncated for column 'must' at row 1
= warning 1364: Field 'dt' doesn't have a default value
= warning 1364: Field 'n' doesn't have a default value
INSERT INTO nd (id, must) VALUES (3, NULL);
= error 1048 23000: Column 'must' cannot be null
INSERT INTO nd (id, must) VALUES (3, NULL), (4, 'x');
= rows 2
= warning 1048: Column 'must' cannot be null
= warning 1364: Field 'dt' doesn't have a default value
= warning 1364: Field 'n' doesn't have a default value
SELECT id, must, n FROM nd ORDER BY id;
= id | must | n
= 1 |  | 0
= 2 | toolo | 0
= 3 |  | 0
= 4 | x | 0
SET sql_mode = DEFAULT;
= rows 0
CREATE TABLE two (a INT, b INT, PRIMARY KEY (a, b));
= rows 0
INSERT INTO two VALUES (1, 1), (1, 2);
= rows 2
INSERT INTO two VALUES (1, 2);
= error 1062 23000: Duplicate entry '1-2' for key 'two.PRIMARY'
CREATE TABLE nopk (a INT, b VARCHAR(5));
= rows 0
INSERT INTO nopk VALUES (1, 'x'), (1, 'x'), (2, NULL);
= rows 3
UPDATE nopk SET b = 'y' WHERE a = 1 LIMIT 1;
= rows 1
SELECT * FROM nopk ORDER BY a, b;
= a | b
= 1 | x
= 1 | y
= 2 | NULL
DELETE FROM nopk WHERE a = 1 LIMIT 1;
= rows 1
SELECT COUNT(*) FROM nopk;
= COUNT(*)
= 2
# Subqueries see no row that their own statement has changed.
CREATE TABLE booked (id INT PRIMARY KEY, slot INT);
= rows 0
INSERT INTO booked SELECT id, slot FROM (SELECT 1 id, 5 slot UNION SELECT 2, 6 UNION SELECT 3, 7) w WHERE NOT EXISTS (SELECT 1 FROM booked b WHERE b.slot < w.slot);
= rows 3
INSERT INTO booked VALUES ((SELECT MAX(id) + 1 FROM (SELECT id FROM booked) b), 8), ((SELECT MAX(id) + 2 FROM (SELECT id FROM booked) b), 9);
= rows 2
SELECT id FROM booked ORDER BY id;
= id
= 1
= 2
= 3
= 4
= 6
CREATE TABLE dup (id INT PRIMARY KEY, g INT, n INT);
= rows 0
INSERT INTO dup VALUES (1, 1, 0), (2, 1, 0), (3, 2, 0), (4, 3, 0), (5, 3, 0);
= rows 5
UPDATE dup SET n = 1 WHERE NOT EXISTS (SELECT 1 FROM (SELECT DISTINCT id, n FROM dup) x WHERE x.n = 1 AND x.id < dup.id);
= rows 5
DELETE FROM dup WHERE EXISTS (SELECT 1 FROM (SELECT DISTINCT id, g FROM dup) x WHERE x.g = dup.g AND x.id <> dup.id);
= rows 4
CREATE TABLE tree (id INT PRIMARY KEY, parent INT, has_child INT, has_parent INT, CONSTRAINT few CHECK (has_child + has_parent < 4));
= rows 0
INSERT INTO tree VALUES (1, NULL, 0, 0), (2, 1, 0, 0), (3, 2, 0, 0);
= rows 3
UPDATE tree p JOIN tree c ON c.parent = p.id SET p.has_child = 1, c.has_parent = 1;
= rows 4
SELECT * FROM tree ORDER BY id;
= id | parent | has_child | has_parent
= 1 | NULL | 1 | 0
= 2 | 1 | 1 | 1
= 3 | 2 | 0 | 1
UPDATE tree p JOIN tree c ON c.parent = p.id SET p.has_child = p.has_child + 1, c.has_child = c.has_child + 1;
= rows 4
SELECT id, has_child FROM tree ORDER BY id;
= id | has_child
= 1 | 2
= 2 | 2
= 3 | 1
UPDATE tree SET has_child = 0, has_parent = 0;
= rows 3
UPDATE tree p JOIN tree c ON c.parent = p.id SET p.has_child = 2, c.has_parent = 2;
= error 3819 HY000: Check constraint 'few' is violated.
CREATE TABLE mixed (id INT AUTO_INCREMENT PRIMARY KEY, v INT);
= rows 0
INSERT INTO mixed VALUES (NULL, 1), (2, 2), (NULL, 3);
= rows 3, key 1
INSERT INTO mixed VALUES (NULL, 4), (10, 5), (NULL, 6), (5, 7), (NULL, 8);
= rows 5, key 4
SELECT * FROM mixed ORDER BY v;
= id | v
= 1 | 1
= 2 | 2
= 3 | 3
= 4 | 4
= 10 | 5
= 11 | 6
= 5 | 7
= 12 | 8
CREATE TABLE big (id BIGINT UNSIGNED AUTO_INCREMENT PRIMARY KEY);
= rows 0
INSERT INTO big VALUES (18446744073709551614);
= rows 1, key -28
SELECT * FROM big;
= id
= 18446744073709551614
CREATE TABLE chosen (id INT PRIMARY KEY, e ENUM('3', 'off') NOT NULL);
= rows 0
INSERT INTO chosen (id) VALUES (1);
= rows 1
UPDATE chosen SET e = DEFAULT;
= rows 1
SELECT * FROM chosen;
= id | e
= 1 | 3
CREATE TABLE tiny (id TINYINT AUTO_INCREMENT PRIMARY KEY);
= rows 0
INSERT INTO tiny VALUES (127);
= rows 1, key 127
INSERT INTO tiny VALUES (NULL);
= error 1062 23000: Duplicate entry '127' for key 'tiny.PRIMARY'
SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO';
= rows 0
INSERT INTO tiny VALUES (0);
= rows 1
SELECT * FROM tiny ORDER BY id;
= id
= 0
= 127
SET sql_mode = DEFAULT;
= rows 0
SET @@auto_increment_increment = 10;
= rows 0
INSERT INTO t (v) VALUES ('i1'), ('i2');
= rows 2, key 1001
SELECT id FROM t WHERE v LIKE 'i_' ORDER BY id;
= id
= 1001
= 1011
INSERT INTO t (v) VALUES ('x') RETURNING id;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'RETURNING id' at line 1
# A subquery in SET that reads the row.
CREATE TABLE total (id INT PRIMARY KEY, n INT, s INT);
= rows 0
CREATE TABLE part (id INT PRIMARY KEY, total INT, n INT, KEY (total));
= rows 0
INSERT INTO total VALUES (1, 0, 0), (2, 0, 0), (3, 5, 5);
= rows 3
INSERT INTO part VALUES (1, 1, 10), (2, 1, 20), (3, 2, 7), (4, 9, 9);
= rows 4
UPDATE total SET n = (SELECT SUM(n) FROM part WHERE part.total = total.id), s = n + (SELECT COUNT(*) FROM part p WHERE p.total = total.id AND p.n < total.n);
= rows 3
SELECT * FROM total ORDER BY id;
= id | n | s
= 1 | 30 | 32
= 2 | 7 | 7
= 3 | NULL | NULL
UPDATE total t JOIN part p ON p.total = t.id SET t.s = (SELECT MAX(x.id) FROM part x WHERE x.total = p.total AND x.n >= t.n - 20) WHERE t.id < 3;
= rows 2
SELECT * FROM total ORDER BY id;
= id | n | s
= 1 | 30 | 2
= 2 | 7 | 3
= 3 | NULL | NULL
INSERT INTO total VALUES (1, 1, 1), (4, 1, 1) ON DUPLICATE KEY UPDATE s = (SELECT MIN(n) FROM part WHERE part.total = total.id);
= rows 3
SELECT * FROM total ORDER BY id;
= id | n | s
= 1 | 30 | 10
= 2 | 7 | 3
= 3 | NULL | NULL
= 4 | 1 | 1
UPDATE total SET n = (SELECT n FROM part WHERE part.total = total.id);
= error 1242 21000: Subquery returns more than 1 row
SELECT * FROM total ORDER BY id;
= id | n | s
= 1 | 30 | 10
= 2 | 7 | 3
= 3 | NULL | NULL
= 4 | 1 | 1
DELETE FROM part WHERE id IN (SELECT id FROM part);
differs: a subquery may read the table that the statement changes
= rows 4
