# Triggers.

CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n INT NOT NULL);
= rows 0

CREATE TABLE log (id INT AUTO_INCREMENT PRIMARY KEY, s TEXT) AUTO_INCREMENT = 100;
= rows 0

CREATE PROCEDURE say(m TEXT) INSERT INTO log (s) VALUES (m);
= rows 0

CREATE FUNCTION fired() RETURNS TEXT BEGIN
  DECLARE r TEXT DEFAULT (SELECT GROUP_CONCAT(s ORDER BY id) FROM log);
  DELETE FROM log;
  RETURN r;
  END;
= rows 0

CREATE TRIGGER bi BEFORE INSERT ON t FOR EACH ROW BEGIN
  CALL say(CONCAT_WS(' ', 'bi', NEW.id, NEW.n));
  SET NEW.n = IFNULL(NEW.n, 7);
  END;
= rows 0

CREATE TRIGGER ai AFTER INSERT ON t FOR EACH ROW CALL say(CONCAT_WS(' ', 'ai', NEW.id, NEW.n));
= rows 0

CREATE TRIGGER bu BEFORE UPDATE ON t FOR EACH ROW BEGIN
  CALL say('bu');
  SET NEW.n = NULLIF(IFNULL(NEW.n, OLD.n), 13);
  END;
= rows 0

CREATE TRIGGER au AFTER UPDATE ON t FOR EACH ROW CALL say(CONCAT_WS(' ', 'au', OLD.n, NEW.n));
= rows 0

CREATE TRIGGER bd BEFORE DELETE ON t FOR EACH ROW CALL say(CONCAT('bd ', (SELECT COUNT(*) FROM t)));
= rows 0

CREATE TRIGGER ad AFTER DELETE ON t FOR EACH ROW CALL say(CONCAT('ad ', old.id));
= rows 0

# Each kind of DML

INSERT INTO t (n) VALUES (1), (NULL);
= rows 2, key 1

SELECT LAST_INSERT_ID(), ROW_COUNT(), fired();
= LAST_INSERT_ID() | ROW_COUNT() | fired()
= 1 | 2 | bi 0 1,ai 1 1,bi 0,ai 2 7

INSERT INTO t (id) VALUES (3);
= rows 1, key 3

SELECT fired();
= fired()
= bi 3,ai 3 7

UPDATE t SET n = IF(id = 1, 2, NULL);
= rows 3

SELECT fired();
= fired()
= bu,au 1 2,bu,au 7 7,bu,au 7 7

INSERT INTO t VALUES (1, 5) ON DUPLICATE KEY UPDATE n = 5;
= rows 2, key 1

INSERT IGNORE INTO t VALUES (1, 6);
= rows 0
= warning 1062: Duplicate entry '1' for key 't.PRIMARY'

REPLACE INTO t VALUES (1, 5);
= rows 2, key 1

SELECT fired();
= fired()
= bi 1 5,bu,au 2 5,bi 1 6,bi 1 5,bd 3,ad 1,ai 1 5

UPDATE t JOIN (SELECT 2 AS id) k USING (id) SET n = 8;
= rows 1

DELETE t FROM t JOIN (SELECT 3 AS id) k USING (id);
= rows 1

SELECT fired();
= fired()
= bu,au 7 8,bd 3,ad 3

# A failure undoes the statement and the work of its triggers

BEGIN;
= rows 0

UPDATE t SET n = 11 + id;
= error 1048 23000: Column 'n' cannot be null

COMMIT;
= rows 0

SELECT id, n, fired() FROM t;
= id | n | fired()
= 1 | 5 | NULL
= 2 | 8 | NULL

CREATE TRIGGER circle AFTER INSERT ON log FOR EACH ROW DELETE FROM t;
= rows 0

INSERT INTO t VALUES (9, 9);
= error 1442 HY000: Can't update table 't' in stored function/trigger because it is already used by statement which invoked this stored function/trigger.

DROP TRIGGER circle;
= rows 0

LOCK TABLES t WRITE;
= rows 0

INSERT INTO t VALUES (9, 9);
= rows 1, key 9

CREATE TRIGGER first BEFORE INSERT ON t FOR EACH ROW PRECEDES bi CALL bump(NEW.n);
= rows 0

UNLOCK TABLES;
= rows 0

CREATE PROCEDURE bump(INOUT n INT) SET n = n + 1;
= rows 0

INSERT INTO t VALUES (10, 1);
= rows 1, key 10

SELECT fired();
= fired()
= bi 9 9,ai 9 9,bi 10 2,ai 10 2

# Triggers follow their table

CREATE TABLE copy LIKE t;
= rows 0

ALTER TABLE t ADD x INT FIRST;
= rows 0

RENAME TABLE t TO u;
= rows 0

TRUNCATE u;
= rows 0

INSERT INTO u (n) VALUES (1);
= rows 1, key 1

SELECT fired();
= fired()
= bi 0 2,ai 1 2

SELECT TRIGGER_NAME, EVENT_OBJECT_TABLE, ACTION_ORDER FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = 'triggers' ORDER BY 1;
= TRIGGER_NAME | EVENT_OBJECT_TABLE | ACTION_ORDER
= ad | u | 1
= ai | u | 1
= au | u | 1
= bd | u | 1
= bi | u | 2
= bu | u | 1
= first | u | 1

CREATE TRIGGER bi BEFORE INSERT ON copy FOR EACH ROW DO 1;
= error 1359 HY000: Trigger already exists

ALTER TABLE u DROP n;
= rows 0

INSERT INTO u (x) VALUES (1);
= error 1054 42S22: Unknown column 'n' in 'NEW'

DROP TABLE u;
= rows 0

DROP TRIGGER bi;
= error 1360 HY000: Trigger does not exist

DROP TRIGGER IF EXISTS bi;
= rows 0
= note 1360: Trigger does not exist

# Cascades fire no triggers, and ON UPDATE follows the trigger's result

CREATE TABLE child (id INT, n INT, at DATETIME ON UPDATE NOW(), FOREIGN KEY (id) REFERENCES copy (id) ON DELETE CASCADE);
= rows 0

CREATE TRIGGER keep BEFORE DELETE ON child FOR EACH ROW SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'kept';
= rows 0

/*!50003 CREATE*/ /*!50003 TRIGGER cap BEFORE UPDATE ON child FOR EACH ROW BEGIN
  SET NEW.n = LEAST(NEW.n, 2);
  END */;
= rows 0

INSERT INTO copy VALUES (1, 1);
= rows 1, key 1

INSERT INTO child (id, n) VALUES (1, 1), (1, 2);
= rows 2

UPDATE child SET n = 5;
= rows 2

SELECT n, ISNULL(at) FROM child;
= n | ISNULL(at)
= 2 | 0
= 2 | 0

DELETE FROM child;
= error 1644 45000: kept

DELETE FROM copy;
= rows 1

SELECT COUNT(*) FROM child;
= COUNT(*)
= 0

# Invalid definitions

CREATE TRIGGER bad BEFORE INSERT ON copy FOR EACH ROW DO OLD.n;
= error 1363 HY000: There is no OLD row in on INSERT trigger

CREATE TRIGGER bad BEFORE DELETE ON copy FOR EACH ROW DO NEW.n;
= error 1363 HY000: There is no NEW row in on DELETE trigger

CREATE TRIGGER bad AFTER INSERT ON copy FOR EACH ROW SET NEW.n = 1;
= error 1362 HY000: Updating of NEW row is not allowed in after trigger

CREATE TRIGGER bad BEFORE UPDATE ON copy FOR EACH ROW SET OLD.n = 1;
= error 1362 HY000: Updating of OLD row is not allowed in trigger

CREATE TRIGGER bad BEFORE INSERT ON copy FOR EACH ROW SET NEW.absent = 1;
= error 1054 42S22: Unknown column 'absent' in 'NEW'

CREATE TRIGGER bad BEFORE INSERT ON copy FOR EACH ROW SELECT 1;
= error 1415 0A000: Not allowed to return a result set from a trigger

CREATE TRIGGER bad BEFORE INSERT ON copy FOR EACH ROW FOLLOWS keep DO 1;
= error 3011 HY000: Referenced trigger 'keep' for the given action time and event type does not exist.

CREATE TRIGGER bad BEFORE INSERT ON absent FOR EACH ROW DO 1;
= error 1146 42S02: Table 'triggers.absent' doesn't exist

CREATE TEMPORARY TABLE scratch (n INT);
= rows 0

CREATE TRIGGER bad BEFORE INSERT ON scratch FOR EACH ROW DO 1;
= error 1361 HY000: Trigger's 'scratch' is view or temporary table
