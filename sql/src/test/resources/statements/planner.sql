# Stored statistics, and conditions inside OR.
CREATE TABLE pot (id INT PRIMARY KEY);
= rows 0
INSERT INTO pot VALUES (1), (2), (3);
= rows 3
SELECT data_length > 0 d FROM information_schema.tables WHERE table_schema = DATABASE();
= d
= 1
SELECT cardinality IS NOT NULL c FROM information_schema.statistics WHERE table_schema = DATABASE();
= c
= 1
CREATE TABLE digit (n INT PRIMARY KEY);
= rows 0
INSERT INTO digit VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9);
= rows 10
CREATE TABLE pair (id INT PRIMARY KEY, a INT, b VARCHAR(5), KEY ab (a, b));
= rows 0
INSERT INTO pair SELECT x.n * 10 + y.n, x.n % 4, ELT(1 + y.n % 3, 'p', 'P', 'q') FROM digit x, digit y;
= rows 100

# A join equality that every branch of an OR repeats is a join key.
CREATE TABLE jar (id INT PRIMARY KEY, twin INT, kind INT);
= rows 0
INSERT INTO jar SELECT a.n + 10 * b.n + 100 * c.n + 1000 * d.n + 10000 * e.n, a.n + 10 * b.n, c.n FROM digit a, digit b, digit c, digit d, digit e WHERE e.n < 3;
= rows 30000
SET SESSION max_execution_time = 3000;
= rows 0
SELECT COUNT(*) n FROM jar x, jar y WHERE (y.id = x.twin AND x.kind = 1 AND y.kind = 0) OR (y.id = x.twin AND x.kind = 2 AND y.kind = 1);
= n
= 3000
SET SESSION max_execution_time = 0;
= rows 0
SELECT COUNT(*) n, COUNT(d.n) m FROM pair p LEFT JOIN digit d ON (d.n = p.a AND p.b = 'q') OR (p.a = d.n AND d.n > 2);
= n | m
= 100 | 44
SELECT id FROM pair WHERE (a, b) IN ((2, 'q'), (3, NULL)) AND id < 40 ORDER BY id;
= id
= 22
= 25
= 28
SELECT id FROM pair WHERE (id < 3 AND b = 'p') OR (id < NULL AND b = 'q') OR (id <= 5 AND b = 'q') ORDER BY id;
= id
= 0
= 1
= 2
= 5
UPDATE pair SET a = a + 4 WHERE (a = 2 AND id < 25) OR (a = 6 AND id < 100);
= rows 5

# ANALYZE TABLE waits neither for a writer nor for a reader.
session b
BEGIN;
= rows 0
SELECT id FROM pair WHERE id = 1 FOR UPDATE;
= id
= 1
session a
ANALYZE TABLE pair;
= Table | Op | Msg_type | Msg_text
= planner.pair | analyze | status | OK
SELECT table_rows r, avg_row_length l, data_length d, index_length i FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'pair';
= r | l | d | i
= 100 | 163 | 16384 | 16384
SELECT index_name i, seq_in_index s, cardinality c FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'pair' ORDER BY 1, 2;
= i | s | c
= ab | 1 | 5
= ab | 2 | 10
= PRIMARY | 1 | 100
SHOW INDEX FROM pair WHERE Key_name = 'ab';
= Table | Non_unique | Key_name | Seq_in_index | Column_name | Collation | Cardinality | Sub_part | Packed | Null | Index_type | Comment | Index_comment | Visible | Expression
= pair | 1 | ab | 1 | a | A | 5 | NULL | NULL | YES | BTREE |  |  | YES | NULL
= pair | 1 | ab | 2 | b | A | 10 | NULL | NULL | YES | BTREE |  |  | YES | NULL
session b
COMMIT;
= rows 0
session a
LOCK TABLES pair READ;
= rows 0
ANALYZE TABLE pair;
= Table | Op | Msg_type | Msg_text
= planner.pair | analyze | status | OK
UNLOCK TABLES;
= rows 0

# A floating-point sum adds in the order of the index that serves its groups.
CREATE TABLE posting (id INT PRIMARY KEY, account INT, day INT, amount DOUBLE, KEY (account, day, amount));
= rows 0
INSERT INTO posting VALUES (1, 1, 3, 0.1), (2, 1, 2, 0.2), (3, 1, 1, 0.3);
= rows 3
SELECT account, SUM(amount) AS total FROM posting GROUP BY account;
= account | total
= 1 | 0.6
INSERT INTO posting WITH RECURSIVE n (i) AS (SELECT 4 UNION ALL SELECT i + 1 FROM n WHERE i < 250) SELECT i, i, i, i FROM n;
= rows 247
SELECT account, SUM(amount) AS total FROM posting GROUP BY account HAVING total < 1;
= account | total
= 1 | 0.6
