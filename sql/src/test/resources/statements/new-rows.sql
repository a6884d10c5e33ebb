# The order in which a new row is built and checked, and what a failed or skipped row leaves behind.

CREATE TABLE t (id INT PRIMARY KEY, n INT NOT NULL, s VARCHAR(3));
= rows 0
# Values are checked in the order of the statement, and missing columns last.
INSERT INTO t (s, n, id) VALUES ('long', NULL, 1);
= error 1406 22001: Data too long for column 's' at row 1
INSERT INTO t (n, s, id) VALUES (NULL, 'long', 1);
= error 1048 23000: Column 'n' cannot be null
INSERT INTO t (s) VALUES ('long');
= error 1406 22001: Data too long for column 's' at row 1
INSERT INTO t (s) SELECT 'long';
= error 1406 22001: Data too long for column 's' at row 1
INSERT INTO t (id, n, s) VALUES (DEFAULT, 1, 'long');
= error 1364 HY000: Field 'id' doesn't have a default value
INSERT INTO t (id, n) VALUES (NULL, 1 / 0);
= error 1048 23000: Column 'id' cannot be null

# Only a BEFORE trigger of the same event delays the check for NULL.
CREATE TRIGGER after_update AFTER UPDATE ON t FOR EACH ROW SET @seen = NEW.n;
= rows 0
INSERT INTO t VALUES (1, NULL, 'long');
= error 1048 23000: Column 'n' cannot be null
INSERT INTO t VALUES (1, 1, 'a');
= rows 1
UPDATE t SET n = NULL, n = 4;
= error 1048 23000: Column 'n' cannot be null
CREATE TRIGGER before_insert BEFORE INSERT ON t FOR EACH ROW SET @seen = NEW.n;
= rows 0
INSERT IGNORE INTO t (id, n) VALUES (2, DEFAULT);
= rows 1
= warning 1364: Field 'n' doesn't have a default value
SELECT @seen;
= @seen
= 0
INSERT INTO t (n) VALUES (NULL);
= error 1048 23000: Column 'n' cannot be null
# Without a DELETE trigger, a row that replaces itself counts once.
REPLACE INTO t VALUES (1, 1, 'a');
= rows 1

# Outside strict mode, a generated NULL is adjusted like any other, so a dump loads.
CREATE TABLE g (id INT PRIMARY KEY, a INT, b INT, twice INT AS (a * 2) STORED NOT NULL);
= rows 0
SET sql_mode = '';
= rows 0
INSERT INTO g (id) VALUES (1);
= error 1048 23000: Column 'twice' cannot be null
INSERT INTO g (id, a) VALUES (1, NULL), (2, 2);
= rows 2
= warning 1048: Column 'twice' cannot be null
UPDATE g SET a = NULL WHERE id = 2;
= rows 1
= warning 1048: Column 'twice' cannot be null
REPLACE INTO g (id, a) SELECT 2, NULL;
= error 1048 23000: Column 'twice' cannot be null
SET sql_mode = DEFAULT;
= rows 0
UPDATE g SET b = 1;
= rows 2
UPDATE g SET a = a;
= error 1048 23000: Column 'twice' cannot be null
SELECT * FROM g ORDER BY id;
= id | a | b | twice
= 1 | NULL | 1 | 0
= 2 | NULL | 1 | 0

CREATE TABLE parent (id INT PRIMARY KEY);
= rows 0
INSERT INTO parent VALUES (1), (2);
= rows 2
CREATE TABLE ids (id INT AUTO_INCREMENT PRIMARY KEY, u INT UNIQUE, r INT, FOREIGN KEY (r) REFERENCES parent (id));
= rows 0
INSERT INTO ids (u, r) VALUES (1, 1);
= rows 1, key 1
INSERT INTO ids (u) VALUES (2), (1);
= error 1062 23000: Duplicate entry '1' for key 'ids.u'
SELECT LAST_INSERT_ID();
= LAST_INSERT_ID()
= 2
# A duplicate moves the counter in INSERT ... SELECT and REPLACE, but not in INSERT ... VALUES.
INSERT INTO ids (id, u) VALUES (30, 1);
= error 1062 23000: Duplicate entry '1' for key 'ids.u'
INSERT INTO ids (u) VALUES (3);
= rows 1, key 4
INSERT INTO ids (id, u) SELECT 40, 1;
= error 1062 23000: Duplicate entry '1' for key 'ids.u'
INSERT INTO ids (u) VALUES (4);
= rows 1, key 41
REPLACE INTO ids VALUES (50, 1, 9);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`new_rows`.`ids`, CONSTRAINT `ids_ibfk_1` FOREIGN KEY (`r`) REFERENCES `parent` (`id`))
INSERT INTO ids (u) VALUES (5);
= rows 1, key 51
INSERT IGNORE INTO ids (u, r) VALUES (6, 9), (7, 1) ON DUPLICATE KEY UPDATE r = 1;
= rows 1, key 53
= warning 1452: Cannot add or update a child row: a foreign key constraint fails (`new_rows`.`ids`, CONSTRAINT `ids_ibfk_1` FOREIGN KEY (`r`) REFERENCES `parent` (`id`))
SELECT id, u FROM ids ORDER BY id;
= id | u
= 1 | 1
= 4 | 3
= 41 | 4
= 51 | 5
= 53 | 7
UPDATE ids SET id = DEFAULT WHERE u = 3;
= rows 1
DELETE FROM ids WHERE id = 0;
= rows 1
INSERT INTO ids (u) VALUES (4) ON DUPLICATE KEY UPDATE id = NULL;
= rows 2
SELECT u FROM ids WHERE id = 0;
= u
= 4

# IGNORE skips a referenced row after its BEFORE trigger has run.
CREATE TABLE log (id INT);
= rows 0
CREATE TRIGGER before_delete BEFORE DELETE ON parent FOR EACH ROW INSERT INTO log VALUES (OLD.id);
= rows 0
DELETE IGNORE FROM parent;
= rows 1
= warning 1451: Cannot delete or update a parent row: a foreign key constraint fails (`new_rows`.`ids`, CONSTRAINT `ids_ibfk_1` FOREIGN KEY (`r`) REFERENCES `parent` (`id`))
SELECT * FROM log ORDER BY id;
= id
= 1
= 2

# A change that only a trigger makes leaves the timestamp alone.
CREATE TABLE stamped (a INT, b INT, changed TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP);
= rows 0
INSERT INTO stamped (a) VALUES (1);
= rows 1
CREATE TRIGGER before_update BEFORE UPDATE ON stamped FOR EACH ROW SET NEW.b = NEW.a;
= rows 0
UPDATE stamped SET a = a;
= rows 1
SELECT * FROM stamped;
= a | b | changed
= 1 | 1 | NULL

# FLUSH commits.
BEGIN;
= rows 0
DELETE FROM log;
= rows 2
FLUSH TABLES log;
= rows 0
ROLLBACK;
= rows 0
SELECT COUNT(*) FROM log;
= COUNT(*)
= 0

# A row that an earlier row's trigger has deleted through a cascade is not written again.
CREATE TABLE owner (id INT PRIMARY KEY);
= rows 0
INSERT INTO owner VALUES (1), (2);
= rows 2
CREATE TABLE pet (id INT PRIMARY KEY, owner INT, n INT, FOREIGN KEY (owner) REFERENCES owner (id) ON DELETE CASCADE);
= rows 0
INSERT INTO pet VALUES (1, 1, 0), (2, 2, 1);
= rows 2
CREATE TRIGGER pet_changed AFTER UPDATE ON pet FOR EACH ROW DELETE FROM owner WHERE id = 2;
= rows 0
UPDATE pet SET owner = 1, n = n + 5 ORDER BY n;
differs: MySQL ends the statement at the deleted row, without an error
= error 1442 HY000: Can't update table 'pet' in stored function/trigger because it is already used by statement which invoked this stored function/trigger.
