# Temporary tables: visibility, transactions and DDL.
CREATE TABLE item (id INT PRIMARY KEY, name VARCHAR(10));
= rows 0
INSERT INTO item VALUES (1,'a'),(2,'b'),(3,'c');
= rows 3
SELECT * FROM item;
= id | name
= 1 | a
= 2 | b
= 3 | c
CREATE TEMPORARY TABLE item SELECT * FROM item WHERE id > 1;
= rows 2
SELECT * FROM item;
= id | name
= 2 | b
= 3 | c
CREATE TEMPORARY TABLE item (n INT);
= error 1050 42S01: Table 'item' already exists
CREATE TEMPORARY TABLE IF NOT EXISTS item (n INT);
= rows 0
= note 1050: Table 'item' already exists
session b
SELECT * FROM item;
= id | name
= 1 | a
= 2 | b
= 3 | c
CREATE TEMPORARY TABLE item SELECT * FROM item WHERE id > 2;
= rows 1
SELECT * FROM item;
= id | name
= 3 | c
session a
DROP TABLE item;
= rows 0
SELECT * FROM item;
= id | name
= 1 | a
= 2 | b
= 3 | c
DROP TEMPORARY TABLE item;
= error 1051 42S02: Unknown table 'temporary_tables.item'
CREATE TEMPORARY TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, s VARCHAR(5), n INT, UNIQUE (s), KEY (n)) AUTO_INCREMENT = 5;
= rows 0
INSERT INTO t (s, n) VALUES ('a',1),('b',2),(NULL,2),(NULL,3);
= rows 4, key 5
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TEMPORARY TABLE `t` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `s` varchar(5) DEFAULT NULL,\n  `n` int DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `s` (`s`),\n  KEY `n` (`n`)\n) ENGINE=InnoDB AUTO_INCREMENT=9 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SHOW TABLES;
= Tables_in_temporary_tables
= item
INSERT INTO t VALUES (20,'x',0),(21,'A',0);
= error 1062 23000: Duplicate entry 'A' for key 't.s'
INSERT IGNORE INTO t VALUES (22,'y',0),(23,'B',0);
= rows 1, key 23
= warning 1062: Duplicate entry 'B' for key 't.s'
INSERT INTO t VALUES (5,'q',0) ON DUPLICATE KEY UPDATE n = 7;
= rows 2, key 5
REPLACE INTO t VALUES (24,'y',4);
= rows 2, key 24
UPDATE t SET n = n + 1 WHERE n > 1;
= rows 5
UPDATE t SET id = id + 100;
= rows 5
SELECT * FROM t ORDER BY n DESC, id DESC;
= id | s | n
= 105 | a | 8
= 124 | y | 5
= 108 | NULL | 4
= 107 | NULL | 3
= 106 | b | 3

# Rows are transactional. CREATE and DROP neither commit nor roll back.
BEGIN;
= rows 0
INSERT INTO item VALUES (4,'d');
= rows 1
DELETE FROM t WHERE s IS NULL;
= rows 2
SAVEPOINT p;
= rows 0
CREATE TEMPORARY TABLE copy LIKE item;
= rows 0
INSERT INTO copy SELECT * FROM item;
= rows 4
CREATE TEMPORARY TABLE brief SELECT 1 AS n;
= rows 1
DROP TEMPORARY TABLE brief;
= rows 0
UPDATE t SET n = 0;
= rows 3
ROLLBACK TO p;
differs: no warning that CREATE and DROP of a temporary table are not rolled back
= rows 0
SELECT * FROM t ORDER BY id;
= id | s | n
= 105 | a | 8
= 106 | b | 3
= 124 | y | 5
ROLLBACK;
differs: no warning that CREATE and DROP of a temporary table are not rolled back
= rows 0
SELECT (SELECT COUNT(*) FROM t) AS t, (SELECT COUNT(*) FROM item) AS i, (SELECT COUNT(*) FROM copy) AS c;
= t | i | c
= 5 | 3 | 0
START TRANSACTION READ ONLY;
= rows 0
INSERT INTO copy SELECT * FROM item;
= rows 3
DELETE FROM item;
= error 1792 25006: Cannot execute statement in a READ ONLY transaction.
COMMIT;
= rows 0
LOCK TABLES item READ, copy READ;
= rows 0
CREATE TEMPORARY TABLE heap (a INT, b INT CHECK (b < 9));
= rows 0
INSERT INTO heap SELECT id, 0 FROM item;
= rows 3
DELETE FROM copy WHERE id = 1;
= rows 1
UNLOCK TABLES;
= rows 0
UPDATE heap JOIN copy ON a = id SET b = id * 2;
= rows 2
DELETE item, heap FROM item JOIN heap ON a = id WHERE b = 6;
= rows 2
UPDATE heap SET b = b + 5;
= error 3819 HY000: Check constraint 'heap_chk_1' is violated.
SELECT * FROM heap;
= a | b
= 1 | 0
= 2 | 4

# DDL
ALTER TABLE heap ADD c INT DEFAULT 3, ADD PRIMARY KEY (a), RENAME TO pile;
= rows 2
CREATE INDEX by_b ON pile (b);
differs: the count of affected rows depends on whether the table is copied
= rows 0
SELECT * FROM pile WHERE b > 1;
= a | b | c
= 2 | 4 | 3
CHECK TABLE pile;
= Table | Op | Msg_type | Msg_text
= temporary_tables.pile | check | status | OK
RENAME TABLE pile TO other;
= error 1146 42S02: Table 'temporary_tables.pile' doesn't exist
CREATE TABLE pile SELECT * FROM pile;
= rows 2
TRUNCATE pile;
= rows 0
SELECT COUNT(*) FROM pile;
= COUNT(*)
= 0
DROP TABLE pile, item;
= rows 0
SELECT * FROM pile;
= a | b | c
= 1 | 0 | 3
= 2 | 4 | 3
CREATE TEMPORARY TABLE child (id INT, FOREIGN KEY (id) REFERENCES t (id));
= error 1215 HY000: Cannot add foreign key constraint
CREATE TABLE child (id INT, FOREIGN KEY (id) REFERENCES t (id));
= error 1824 HY000: Failed to open the referenced table 't'
CREATE TEMPORARY TABLE failed (n INT PRIMARY KEY) SELECT 1 AS n FROM pile;
= error 1062 23000: Duplicate entry '1' for key 'failed.PRIMARY'
SELECT * FROM failed;
= error 1146 42S02: Table 'temporary_tables.failed' doesn't exist
CREATE TEMPORARY TABLE absent_database.t (n INT);
= error 1049 42000: Unknown database 'absent_database'

# Views and stored programs
CREATE VIEW v AS SELECT * FROM t;
= error 1352 HY000: View's SELECT refers to a temporary table 't'
CREATE VIEW v AS SELECT 1 AS n;
= rows 0
CREATE TEMPORARY TABLE v SELECT n + 1 AS n FROM v;
= rows 1
INSERT INTO v VALUES (3);
= rows 1
ALTER TABLE v COMMENT 'hides the view';
= rows 2
SELECT * FROM v;
= n
= 2
= 3
DROP TABLE v;
= rows 0
SELECT * FROM v;
= n
= 1
CREATE TRIGGER never BEFORE INSERT ON t FOR EACH ROW SET NEW.n = 0;
= error 1361 HY000: Trigger's 't' is view or temporary table
CREATE TRIGGER zero BEFORE INSERT ON pile FOR EACH ROW SET NEW.a = 0;
= rows 0
CREATE TEMPORARY TABLE pile (a INT);
= rows 0
INSERT INTO pile VALUES (5);
= rows 1
SELECT * FROM pile;
= a
= 5
DROP TABLE pile;
= rows 0
INSERT INTO pile (a) VALUES (5);
= rows 1
SELECT a FROM pile ORDER BY a;
= a
= 0
= 1
= 2
CREATE FUNCTION total(x INT) RETURNS INT DETERMINISTIC BEGIN CREATE TEMPORARY TABLE work (n INT); INSERT INTO work VALUES (x), (x); SELECT SUM(n) INTO x FROM work; DROP TEMPORARY TABLE work; RETURN x; END;
= rows 0
SELECT total(a) FROM pile ORDER BY a;
= total(a)
= 0
= 2
= 4
CREATE PROCEDURE keep(x INT) CREATE TEMPORARY TABLE kept AS SELECT a, x AS given FROM pile WHERE a = x;
= rows 0
CALL keep(2);
= rows 1
SELECT * FROM kept;
= a | given
= 2 | 2
DROP TRIGGER zero;
= rows 0
DROP FUNCTION total;
= rows 0
DROP PROCEDURE keep;
= rows 0
DROP VIEW v;
= rows 0
