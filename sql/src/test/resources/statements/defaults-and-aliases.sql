# DEFAULT(column) in queries, column aliases of a new row, and an interrupted SLEEP.
CREATE TABLE t (id INT PRIMARY KEY, a INT DEFAULT 42, s VARCHAR(9) DEFAULT 'x', d DECIMAL(5,2) DEFAULT 1.5, day DATE DEFAULT '2020-02-29', e ENUM('p','q') DEFAULT 'q', n INT, computed INT DEFAULT (1 + 1), bits BIT(3) DEFAULT b'101', big BIGINT UNSIGNED DEFAULT 18446744073709551615);
= rows 0
CREATE TABLE u (id INT PRIMARY KEY, a VARCHAR(3) DEFAULT '007');
= rows 0
INSERT INTO t (id) VALUES (1);
= rows 1
INSERT INTO u VALUES (1, 'z');
= rows 1
SELECT DEFAULT(a), DEFAULT(s), DEFAULT(d), DEFAULT(day), DEFAULT(e), DEFAULT(n), DEFAULT(a) + 1, DEFAULT(bits) + 0, DEFAULT(big) FROM t;
= DEFAULT(a) | DEFAULT(s) | DEFAULT(d) | DEFAULT(day) | DEFAULT(e) | DEFAULT(n) | DEFAULT(a) + 1 | DEFAULT(bits) + 0 | DEFAULT(big)
= 42 | x | 1.50 | 2020-02-29 | q | NULL | 43 | 5 | 18446744073709551615
SELECT DEFAULT(t.a), DEFAULT(x.a) FROM t JOIN u x USING (id);
= DEFAULT(t.a) | DEFAULT(x.a)
= 42 | 007
SELECT id FROM t WHERE a = DEFAULT(a) AND day = DEFAULT(day);
= id
= 1
SELECT DEFAULT(id) FROM t;
= error 1364 HY000: Field 'id' doesn't have a default value
SELECT DEFAULT(computed) FROM t;
= error 3773 HY000: DEFAULT function cannot be used with default value expressions
INSERT INTO t (id, a) VALUES (1, 7) AS n (x, y) ON DUPLICATE KEY UPDATE a = y;
= rows 2
INSERT INTO t (s, id) VALUES ('new', 1) AS fresh (word, k) ON DUPLICATE KEY UPDATE s = CONCAT(s, fresh.word), a = a + k;
= rows 2
INSERT INTO t (id, a) VALUES (1, 5) AS fresh (a, id) ON DUPLICATE KEY UPDATE n = 10 * fresh.a + fresh.id;
= rows 2
INSERT INTO t SET id = 1, a = 3 AS fresh (x, y) ON DUPLICATE KEY UPDATE d = (SELECT y + 1);
= rows 2
SELECT id, a, s, n, d FROM t;
= id | a | s | n | d
= 1 | 8 | xnew | 15 | 4.00
INSERT INTO u VALUES (1, 'w') AS n (x, y) ON DUPLICATE KEY UPDATE a = y;
= rows 2
SELECT * FROM u;
= id | a
= 1 | w
INSERT INTO u VALUES (1, 'w') AS n (x) ON DUPLICATE KEY UPDATE a = x;
= error 1353 HY000: In definition of view, derived table or common table expression, SELECT list and column names list have different column counts
INSERT INTO u VALUES (1, 'w') AS n (x, y) ON DUPLICATE KEY UPDATE a = n.a;
= error 1054 42S22: Unknown column 'n.a' in 'field list'
INSERT INTO u VALUES (1, 'w') AS n (x, x) ON DUPLICATE KEY UPDATE a = x;
= error 1060 42S21: Duplicate column name 'x'
SELECT /*+ MAX_EXECUTION_TIME(20) */ SLEEP(60) AS interrupted;
= interrupted
= 1
