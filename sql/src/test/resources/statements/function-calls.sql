# When stored functions run. f and h record their arguments, and calls() returns and clears the record.
CREATE TABLE job (id INT PRIMARY KEY, p INT, g INT, x INT, KEY (x));
= rows 0
INSERT INTO job VALUES (1, 30, 1, 4), (2, 10, 2, 3), (3, 40, 1, 2), (4, 20, 3, 1);
= rows 4
CREATE TABLE kind (id INT PRIMARY KEY, q INT);
= rows 0
INSERT INTO kind VALUES (1, 8), (2, 7), (3, 6), (4, 5), (5, 4), (6, 3), (7, 2), (8, 1);
= rows 8
CREATE TABLE log (n INT AUTO_INCREMENT PRIMARY KEY, v VARCHAR(20));
= rows 0
CREATE FUNCTION f(x INT) RETURNS INT MODIFIES SQL DATA
  BEGIN INSERT INTO log (v) VALUES (x); RETURN x; END;
= rows 0
CREATE FUNCTION h(x INT) RETURNS INT DETERMINISTIC
  BEGIN INSERT INTO log (v) VALUES (CONCAT('h', x)); RETURN x; END;
= rows 0
CREATE FUNCTION calls() RETURNS TEXT MODIFIES SQL DATA
  BEGIN
    DECLARE made TEXT DEFAULT (SELECT GROUP_CONCAT(v ORDER BY n SEPARATOR ' ') FROM log);
    DELETE FROM log;
    RETURN made;
  END;
= rows 0
CREATE VIEW taken AS SELECT id, p, f(id) AS c FROM job;
= rows 0
CREATE ALGORITHM = TEMPTABLE VIEW stored_first AS SELECT id, p, f(id) AS c FROM job;
= rows 0

# The select list runs for the rows that are sent.
SELECT f(id), h(id) FROM job ORDER BY p LIMIT 2;
= f(id) | h(id)
= 2 | 2
= 4 | 4
SELECT calls();
= calls()
= 2 h2 4 h4
SELECT f(id), p + 1 AS a FROM job ORDER BY a LIMIT 1 OFFSET 2;
= f(id) | a
= 1 | 31
SELECT calls();
= calls()
= 1
SELECT f(id) FROM job ORDER BY id LIMIT 1 OFFSET 2;
= f(id)
= 3
SELECT calls();
= calls()
= 3
SELECT SQL_CALC_FOUND_ROWS f(id) FROM job ORDER BY p LIMIT 1, 1;
= f(id)
= 4
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 4
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT calls();
= calls()
= 4
SELECT f(id) FROM job ORDER BY p LIMIT 1, 2;
= f(id)
= 4
= 1
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT calls();
= calls()
= 4 1
SET sql_select_limit = 1;
= rows 0
SELECT f(id) FROM job ORDER BY p;
= f(id)
= 2
SET sql_select_limit = DEFAULT;
= rows 0
SELECT calls();
= calls()
= 2
SELECT f(job.id) FROM job LEFT JOIN kind USING (id) ORDER BY p LIMIT 1;
= f(job.id)
= 2
SELECT calls();
= calls()
= 2
SELECT DISTINCT id, f(id) FROM job ORDER BY id DESC LIMIT 1;
= id | f(id)
= 4 | 4
SELECT calls();
= calls()
= 4
(SELECT f(id) FROM job ORDER BY p LIMIT 1) UNION ALL (SELECT h(id) FROM job ORDER BY p DESC LIMIT 1);
= f(id)
= 2
= 3
SELECT calls();
= calls()
= 2 h3

# It runs first if the sort needs its values or a temporary table.
SELECT f(p) AS a, h(id) FROM job ORDER BY a LIMIT 1;
= a | h(id)
= 10 | 2
SELECT calls();
= calls()
= 30 h1 10 h2 40 h3 20 h4
SELECT f(id) FROM job ORDER BY RAND() * 0 + p LIMIT 1;
= f(id)
= 2
SELECT calls();
= calls()
= 1 2 3 4
SELECT f(job.id) FROM job LEFT JOIN kind USING (id) WHERE p > 0 ORDER BY q LIMIT 1;
= f(job.id)
= 4
SELECT calls();
= calls()
= 1 2 3 4
SELECT f(id), ROW_NUMBER() OVER (ORDER BY x) AS r FROM job ORDER BY p LIMIT 1;
= f(id) | r
= 2 | 3
SELECT calls();
= calls()
= 4 3 2 1

# Merged and materialized derived tables
SELECT * FROM taken ORDER BY p LIMIT 1;
= id | p | c
= 2 | 10 | 2
SELECT calls();
= calls()
= 2
SELECT * FROM taken WHERE c = 2;
= id | p | c
= 2 | 10 | 2
SELECT calls();
= calls()
= 1 2 2 3 4
SELECT id FROM taken ORDER BY id;
= id
= 1
= 2
= 3
= 4
SELECT calls();
= calls()
= NULL
SELECT c FROM taken JOIN kind USING (id) WHERE q = 7;
= c
= 2
SELECT calls();
= calls()
= 2
SELECT * FROM taken WHERE p > (SELECT q * 2 FROM kind WHERE kind.id = taken.id) ORDER BY p LIMIT 1;
= id | p | c
= 4 | 20 | 4
SELECT calls();
= calls()
= 4
SELECT id FROM stored_first ORDER BY p LIMIT 1;
= id
= 2
SELECT calls();
= calls()
= 1 2 3 4
SELECT COUNT(*) FROM (SELECT f(id) FROM job ORDER BY p LIMIT 2) z;
= COUNT(*)
= 2
SELECT calls();
= calls()
= 2 4
SELECT * FROM (SELECT f(id) AS c, p FROM job ORDER BY id LIMIT 3) z WHERE p = 10;
= c | p
= 2 | 10
SELECT calls();
= calls()
= 1 2 3
SELECT * FROM (SELECT f(g) AS c, g, COUNT(*) AS n FROM job GROUP BY g) z WHERE g = 2;
= c | g | n
= 2 | 2 | 1
SELECT calls();
= calls()
= 2

# Groups
SELECT f(g), h(SUM(p)) FROM job GROUP BY g ORDER BY g DESC LIMIT 1;
= f(g) | h(SUM(p))
= 3 | 20
SELECT calls();
= calls()
= 1 2 3 h20
SELECT f(g) + COUNT(*) AS a FROM job GROUP BY g HAVING COUNT(*) > 1;
= a
= 3
SELECT calls();
= calls()
= 1 2 3
SELECT f(x), COUNT(*) FROM job GROUP BY x ORDER BY x LIMIT 1, 1;
= f(x) | COUNT(*)
= 2 | 1
SELECT calls();
= calls()
= 2
SELECT g FROM job GROUP BY g HAVING h(g) > 1 ORDER BY g;
= g
= 2
= 3
SELECT calls();
= calls()
= h1 h2 h3
SELECT f(g) FROM job GROUP BY g ORDER BY g LIMIT 1;
= f(g)
= 1
SELECT calls();
= calls()
= 1 2 1 3
SELECT DISTINCT f(g) FROM job LIMIT 2;
= f(g)
= 1
= 2
SELECT calls();
= calls()
= 1 2

# Subqueries
SELECT (SELECT f(q) FROM kind WHERE kind.id = job.g) AS a FROM job ORDER BY id;
= a
= 8
= 7
= 8
= 6
SELECT calls();
= calls()
= 8 7 8 6
SELECT (SELECT f(q) FROM kind WHERE id = 1) AS a FROM job;
= a
= 8
= 8
= 8
= 8
SELECT calls();
= calls()
= 8
SELECT (SELECT f(1)) AS a FROM job;
= a
= 1
= 1
= 1
= 1
SELECT calls();
= calls()
= 1 1 1 1
SELECT p FROM job WHERE EXISTS (SELECT 1 FROM kind WHERE kind.id = job.g AND f(q)) ORDER BY id;
= p
= 30
= 10
= 40
= 20
SELECT calls();
= calls()
= 8 7 8 6

# Conditions keep their order, except that simple equalities come first.
SELECT id FROM job WHERE f(id) > 1 AND p > 15 ORDER BY id;
= id
= 3
= 4
SELECT calls();
= calls()
= 1 2 3 4
SELECT id FROM job WHERE (SELECT q FROM kind WHERE kind.id = job.id) > 6 AND f(p) ORDER BY id;
= id
= 1
= 2
SELECT calls();
= calls()
= 30 10
SELECT id FROM job WHERE f(id) AND g = 1 ORDER BY id;
= id
= 1
= 3
SELECT calls();
= calls()
= 1 3
SELECT id FROM job WHERE p = h(10);
= id
= 2
SELECT calls();
= calls()
= h10

# An operand runs once.
SELECT p FROM job WHERE f(id) BETWEEN 2 AND 3 ORDER BY id;
= p
= 10
= 40
SELECT calls();
= calls()
= 1 2 3 4
SELECT CASE f(3) WHEN 1 THEN 0 WHEN CASE f(4) WHEN 0 THEN 0 WHEN 4 THEN 2 END THEN 0 WHEN 3 THEN f(3) END AS a;
= a
= 3
SELECT calls();
= calls()
= 3 4 3
SELECT CASE f(COUNT(*)) WHEN 1 THEN 'one' WHEN 2 THEN 'two' END AS a FROM job GROUP BY g ORDER BY g;
= a
= two
= one
= one
SELECT calls();
= calls()
= 2 1 1
SELECT COUNT(*) FROM job a, job b, job c
  WHERE CASE FLOOR(RAND() * 3) WHEN 0 THEN 1 WHEN 1 THEN 1 WHEN 2 THEN 1 END;
= COUNT(*)
= 64

CREATE TABLE t (id INT PRIMARY KEY, no INT, KEY (no));
= rows 0
CREATE FUNCTION next_no() RETURNS INT READS SQL DATA RETURN (SELECT IFNULL(MAX(no), 0) + 1 FROM t);
= rows 0
CREATE VIEW numbers AS SELECT GROUP_CONCAT(id, ':', no ORDER BY id) AS numbers FROM t;
= rows 0

# A function sees the rows that its statement has written.
INSERT INTO t SELECT id, next_no() FROM job ORDER BY p;
= rows 4
SELECT * FROM numbers;
= numbers
= 1:3,2:1,3:4,4:2
DELETE FROM t;
= rows 4
INSERT INTO t SELECT id, (SELECT next_no() FROM kind WHERE kind.id = job.g) FROM job ORDER BY p LIMIT 1, 3;
= rows 3
SELECT * FROM numbers;
= numbers
= 1:2,3:3,4:1
DELETE FROM t;
= rows 3
INSERT INTO t SELECT g, next_no() FROM (SELECT DISTINCT g FROM job) z ORDER BY g DESC;
= rows 3
SELECT * FROM numbers;
= numbers
= 1:3,2:2,3:1
DELETE FROM t;
= rows 3
INSERT INTO t SELECT g, next_no() FROM job ORDER BY p ON DUPLICATE KEY UPDATE no = next_no() + 10;
= rows 5
SELECT * FROM numbers;
= numbers
= 1:14,2:1,3:2
DELETE FROM t;
= rows 3
INSERT INTO t VALUES (1, next_no()), (2, next_no()), (3, (SELECT COUNT(*) FROM t AS z));
= rows 3
SELECT * FROM numbers;
= numbers
= 1:1,2:2,3:2
DELETE FROM t;
= rows 3

# It does not if MySQL computes all rows first.
INSERT INTO t SELECT g, next_no() FROM job GROUP BY g;
= rows 3
SELECT * FROM numbers;
= numbers
= 1:1,2:1,3:1
DELETE FROM t;
= rows 3
INSERT INTO t SELECT 1, next_no() UNION ALL SELECT 2, next_no();
= rows 2
SELECT * FROM numbers;
= numbers
= 1:1,2:1
DELETE FROM t;
= rows 2
INSERT INTO t SELECT * FROM (SELECT id, next_no() FROM job ORDER BY id LIMIT 2) z;
= rows 2
SELECT * FROM numbers;
= numbers
= 1:1,2:1
DELETE FROM t;
= rows 2
INSERT INTO t WITH RECURSIVE w (n, m) AS (SELECT 1, next_no() UNION ALL SELECT n + 1, next_no() FROM w WHERE n < 2) SELECT * FROM w;
= rows 2
SELECT * FROM numbers;
= numbers
= 1:1,2:1
DELETE FROM t;
= rows 2

# UPDATE computes each row just before it writes it.
INSERT INTO t VALUES (1, 3), (2, 1), (3, 2);
= rows 3
UPDATE t SET no = next_no() WHERE no > 0 ORDER BY no;
= rows 3
SELECT * FROM numbers;
= numbers
= 1:6,2:4,3:5
UPDATE t SET id = next_no(), no = id ORDER BY id DESC;
= rows 3
SELECT * FROM numbers;
= numbers
= 7:7,8:8,9:9
UPDATE t LEFT JOIN kind USING (id) SET no = next_no();
= rows 3
SELECT COUNT(DISTINCT no) FROM t;
= COUNT(DISTINCT no)
= 3

SELECT COUNT(ALL *) a, COUNT(ALL n) b FROM (SELECT 1 AS n UNION SELECT NULL) two;
= a | b
= 2 | 1
