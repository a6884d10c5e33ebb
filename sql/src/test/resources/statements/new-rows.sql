# The order in which a new row is built and checked, and what a failed or skipped row leaves behind.

CREATE TABLE t (id INT PRIMARY KEY, n INT NOT NULL, s VARCHAR(3));
# Values are checked in the order of the statement, and missing columns last.
INSERT INTO t (s, n, id) VALUES ('long', NULL, 1);
INSERT INTO t (n, s, id) VALUES (NULL, 'long', 1);
INSERT INTO t (s) VALUES ('long');
INSERT INTO t (s) SELECT 'long';
INSERT INTO t (id, n, s) VALUES (DEFAULT, 1, 'long');
INSERT INTO t (id, n) VALUES (NULL, 1 / 0);

# Only a BEFORE trigger of the same event delays the check for NULL.
CREATE TRIGGER after_update AFTER UPDATE ON t FOR EACH ROW SET @seen = NEW.n;
INSERT INTO t VALUES (1, NULL, 'long');
INSERT INTO t VALUES (1, 1, 'a');
UPDATE t SET n = NULL, n = 4;
CREATE TRIGGER before_insert BEFORE INSERT ON t FOR EACH ROW SET @seen = NEW.n;
INSERT IGNORE INTO t (id, n) VALUES (2, DEFAULT);
SELECT @seen;
INSERT INTO t (n) VALUES (NULL);

# Outside strict mode, a generated NULL is adjusted like any other, so a dump loads.
CREATE TABLE g (id INT PRIMARY KEY, a INT, b INT, twice INT AS (a * 2) STORED NOT NULL);
SET sql_mode = '';
INSERT INTO g (id) VALUES (1);
INSERT INTO g (id, a) VALUES (1, NULL), (2, 2);
UPDATE g SET a = NULL WHERE id = 2;
REPLACE INTO g (id, a) SELECT 2, NULL;
SET sql_mode = DEFAULT;
UPDATE g SET b = 1;
UPDATE g SET a = a;
SELECT * FROM g ORDER BY id;

CREATE TABLE parent (id INT PRIMARY KEY);
INSERT INTO parent VALUES (1), (2);
CREATE TABLE ids (id INT AUTO_INCREMENT PRIMARY KEY, u INT UNIQUE, r INT, FOREIGN KEY (r) REFERENCES parent (id));
INSERT INTO ids (u, r) VALUES (1, 1);
INSERT INTO ids (u) VALUES (2), (1);
SELECT LAST_INSERT_ID();
# A duplicate moves the counter in INSERT ... SELECT and REPLACE, but not in INSERT ... VALUES.
INSERT INTO ids (id, u) VALUES (30, 1);
INSERT INTO ids (u) VALUES (3);
INSERT INTO ids (id, u) SELECT 40, 1;
INSERT INTO ids (u) VALUES (4);
REPLACE INTO ids VALUES (50, 1, 9);
INSERT INTO ids (u) VALUES (5);
INSERT IGNORE INTO ids (u, r) VALUES (6, 9), (7, 1) ON DUPLICATE KEY UPDATE r = 1;
SELECT id, u FROM ids ORDER BY id;
UPDATE ids SET id = DEFAULT WHERE u = 3;
DELETE FROM ids WHERE id = 0;
INSERT INTO ids (u) VALUES (4) ON DUPLICATE KEY UPDATE id = NULL;
SELECT u FROM ids WHERE id = 0;

# IGNORE skips a referenced row after its BEFORE trigger has run.
CREATE TABLE log (id INT);
CREATE TRIGGER before_delete BEFORE DELETE ON parent FOR EACH ROW INSERT INTO log VALUES (OLD.id);
DELETE IGNORE FROM parent;
SELECT * FROM log ORDER BY id;

# A change that only a trigger makes leaves the timestamp alone.
CREATE TABLE stamped (a INT, b INT, changed TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP);
INSERT INTO stamped (a) VALUES (1);
CREATE TRIGGER before_update BEFORE UPDATE ON stamped FOR EACH ROW SET NEW.b = NEW.a;
UPDATE stamped SET a = a;
SELECT * FROM stamped;

# FLUSH commits.
BEGIN;
DELETE FROM log;
FLUSH TABLES log;
ROLLBACK;
SELECT COUNT(*) FROM log;
