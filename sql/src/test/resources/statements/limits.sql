# sql_select_limit, which drivers set for the most rows they want, and sql_safe_updates, which graphical tools set.
CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, KEY a_idx (a));
= rows 0
CREATE TABLE u (id INT PRIMARY KEY, c INT);
= rows 0
INSERT INTO t VALUES (1, 1, 1), (2, 2, 2), (3, 3, 3);
= rows 3
INSERT INTO u VALUES (1, 1), (2, 2);
= rows 2
SET sql_select_limit = 2;
= rows 0
SELECT id FROM t ORDER BY id;
= id
= 1
= 2
SELECT id FROM t ORDER BY id LIMIT 3;
= id
= 1
= 2
= 3
SELECT id FROM t UNION ALL SELECT id FROM t ORDER BY id;
= id
= 1
= 1
SELECT COUNT(*) FROM (SELECT id FROM t) AS all_of_it;
= COUNT(*)
= 3
INSERT INTO u SELECT id + 10, a FROM t;
= rows 3
SELECT SQL_CALC_FOUND_ROWS id FROM t ORDER BY id;
= id
= 1
= 2
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SET sql_select_limit = 18446744073709551615;
= rows 0
SELECT id FROM t ORDER BY id;
= id
= 1
= 2
= 3
SET sql_select_limit = DEFAULT, sql_safe_updates = 1;
= rows 0
UPDATE t SET b = 1;
= error 1175 HY000: You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column.
UPDATE t SET b = 1 WHERE b = 2;
= error 1175 HY000: You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column.
UPDATE t SET b = 4 WHERE a = 2;
= rows 1
UPDATE t SET b = 5 WHERE a > 0;
= rows 3
UPDATE t SET b = 6 WHERE b = 5 LIMIT 2;
= rows 2
DELETE FROM t;
= error 1175 HY000: You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column.
DELETE FROM t WHERE b = 77;
= error 1175 HY000: You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column.
DELETE FROM t WHERE a = 77;
= rows 0
DELETE FROM t ORDER BY id LIMIT 1;
= rows 1
UPDATE t JOIN u ON t.b = u.c SET t.b = 9;
= error 1175 HY000: You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column.
UPDATE t JOIN u ON t.id = u.id SET t.b = 9 WHERE u.id = 2;
= rows 1
SET sql_safe_updates = 0;
= rows 0
UPDATE t SET b = 7;
= rows 2
SELECT 1e400;
= error 1367 22007: Illegal double '1e400' value found during parsing
