# What a stored function sees of the statement that calls it. f records its argument.
CREATE TABLE item (id INT PRIMARY KEY, n INT, s INT, KEY (s));
= rows 0
INSERT INTO item VALUES (1, 0, 3), (2, 0, 1), (3, 0, 2);
= rows 3
CREATE TABLE kind (id INT PRIMARY KEY, q INT);
= rows 0
INSERT INTO kind VALUES (1, 8), (2, 6), (3, 7), (4, 5);
= rows 4
CREATE TABLE log (seq INT AUTO_INCREMENT PRIMARY KEY, v INT);
= rows 0
CREATE FUNCTION f(x INT) RETURNS INT MODIFIES SQL DATA
  BEGIN INSERT INTO log (v) VALUES (x); RETURN x; END;
= rows 0
CREATE FUNCTION calls() RETURNS TEXT MODIFIES SQL DATA
  BEGIN
    DECLARE made TEXT DEFAULT (SELECT GROUP_CONCAT(v ORDER BY seq SEPARATOR ' ') FROM log);
    DELETE FROM log;
    RETURN made;
  END;
= rows 0
CREATE FUNCTION items() RETURNS INT READS SQL DATA RETURN (SELECT COUNT(*) FROM item);
= rows 0
CREATE FUNCTION next_n() RETURNS INT READS SQL DATA RETURN (SELECT MAX(n) + 1 FROM item);
= rows 0
CREATE VIEW traced AS SELECT id, q, f(id) AS c FROM kind;
= rows 0
CREATE VIEW state AS SELECT GROUP_CONCAT(id, ':', n ORDER BY id) AS items FROM item;
= rows 0

# A buffered result is computed for all sorted rows, and for those that OFFSET skips.
SELECT SQL_BUFFER_RESULT f(id) FROM kind ORDER BY q LIMIT 1, 1;
= f(id)
= 2
SELECT calls();
= calls()
= 4 2 3 1
SELECT SQL_BUFFER_RESULT f(id) FROM kind ORDER BY id LIMIT 1, 1;
= f(id)
= 2
SELECT calls();
= calls()
= 1 2
SELECT SQL_BUFFER_RESULT SQL_CALC_FOUND_ROWS c FROM traced ORDER BY q LIMIT 1;
= c
= 4
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS(), calls();
= FOUND_ROWS() | calls()
= 4 | 4 2 3 1
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SET sql_buffer_result = 1;
= rows 0
SELECT f(id) FROM kind ORDER BY q LIMIT 1;
= f(id)
= 4
SET sql_buffer_result = 0;
= rows 0
SELECT calls();
= calls()
= 4 2 3 1
SELECT f(id) FROM kind ORDER BY q LIMIT 1;
= f(id)
= 4
SELECT calls();
= calls()
= 4
BEGIN;
= rows 0
INSERT INTO item (id, n) SELECT SQL_BUFFER_RESULT id + 10, next_n() FROM kind;
= rows 4
SELECT * FROM state;
= items
= 1:0,2:0,3:0,11:1,12:1,13:1,14:1
ROLLBACK;
= rows 0

# INSERT ... SELECT is buffered if it reads its target.
BEGIN;
= rows 0
INSERT INTO item (id, n) SELECT id + 10, f(id) FROM item ORDER BY n, id DESC LIMIT 1;
= rows 1
SELECT calls();
= calls()
= 3 2 1
INSERT INTO item (id, n) SELECT id + 20, f(id) FROM item ORDER BY id LIMIT 1;
= rows 1
SELECT calls();
= calls()
= 1
SELECT * FROM state;
= items
= 1:0,2:0,3:0,13:3,21:1
ROLLBACK;
= rows 0

# The conditions of a multi-table statement see the changes of its first table.
BEGIN;
= rows 0
DELETE item FROM item WHERE items() > 2;
= rows 1
SELECT * FROM state;
= items
= 2:0,3:0
ROLLBACK;
= rows 0
BEGIN;
= rows 0
DELETE item, kind FROM item STRAIGHT_JOIN kind ON kind.id = item.id WHERE items() > 1;
= rows 4
SELECT * FROM state;
= items
= 3:0
ROLLBACK;
= rows 0
BEGIN;
= rows 0
UPDATE item LEFT JOIN kind ON kind.id = item.id SET n = next_n() WHERE next_n() < 3;
= rows 2
SELECT * FROM state;
= items
= 1:1,2:2,3:0
ROLLBACK;
= rows 0

# A subquery in SET sees the old table, and a function the rows changed so far.
BEGIN;
= rows 0
UPDATE item SET n = next_n() + (SELECT MAX(n) FROM (SELECT n FROM item LIMIT 5) old);
= rows 3
SELECT * FROM state;
= items
= 1:1,2:2,3:3
UPDATE item
  SET n = IFNULL((SELECT SUM(n) FROM (SELECT id, n FROM item LIMIT 5) old WHERE old.id < item.id), 9)
    + next_n();
= rows 3
SELECT * FROM state;
= items
= 1:13,2:15,3:19
ROLLBACK;
= rows 0
