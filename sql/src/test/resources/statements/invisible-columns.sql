# Invisible columns, and the names of engines.
CREATE TABLE none (a INT INVISIBLE);
= error 4028 HY000: A table must have at least one visible column.
CREATE TABLE t (a INT, b INT NOT NULL DEFAULT 3 INVISIBLE COMMENT 'x', c TIMESTAMP NULL ON UPDATE NOW() INVISIBLE, g INT AS (a + 1) INVISIBLE, id INT AUTO_INCREMENT PRIMARY KEY INVISIBLE, v INT VISIBLE, KEY (b));
= rows 0
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `a` int DEFAULT NULL,\n  `b` int NOT NULL DEFAULT '3' /*!80023 INVISIBLE */ COMMENT 'x',\n  `c` timestamp NULL DEFAULT NULL ON UPDATE CURRENT_TIMESTAMP /*!80023 INVISIBLE */,\n  `g` int GENERATED ALWAYS AS ((`a` + 1)) VIRTUAL /*!80023 INVISIBLE */,\n  `id` int NOT NULL AUTO_INCREMENT /*!80023 INVISIBLE */,\n  `v` int DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  KEY `b` (`b`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT COLUMN_NAME, EXTRA FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 't' ORDER BY ORDINAL_POSITION;
= COLUMN_NAME | EXTRA
= a | 
= b | INVISIBLE
= c | on update CURRENT_TIMESTAMP INVISIBLE
= g | VIRTUAL GENERATED INVISIBLE
= id | auto_increment INVISIBLE
= v | 
INSERT INTO t VALUES (1, 2);
= rows 1, key 1
INSERT INTO t VALUES (1, 2, 3);
= error 1136 21S01: Column count doesn't match value count at row 1
INSERT INTO t () VALUES ();
= rows 1, key 2
INSERT INTO t (a, b) VALUES (5, 6);
= rows 1, key 3
INSERT INTO t SELECT * FROM t WHERE b = 6;
= rows 1, key 4
REPLACE INTO t SET id = 1, a = 7;
= rows 2, key 1
INSERT INTO t (id, b) VALUES (2, 8) AS n ON DUPLICATE KEY UPDATE b = n.b + t.b;
= rows 2, key 2
SELECT * FROM t ORDER BY id;
= a | v
= 7 | NULL
= NULL | NULL
= 5 | NULL
= 5 | NULL
SELECT t.*, id, b, g FROM t ORDER BY id;
= a | v | id | b | g
= 7 | NULL | 1 | 3 | 8
= NULL | NULL | 2 | 11 | NULL
= 5 | NULL | 3 | 6 | 6
= 5 | NULL | 4 | 3 | 6
TABLE t ORDER BY id LIMIT 1;
= a | v
= 7 | NULL
SELECT b FROM (SELECT * FROM t) d;
= error 1054 42S22: Unknown column 'b' in 'field list'
SELECT * FROM (SELECT b FROM t WHERE id = 1) d;
= b
= 3
SELECT id, b FROM t GROUP BY id ORDER BY id;
= id | b
= 1 | 3
= 2 | 11
= 3 | 6
= 4 | 3
CREATE VIEW star AS SELECT * FROM t;
= rows 0
CREATE VIEW named AS SELECT id, b FROM t;
= rows 0
SELECT * FROM star WHERE a = 7;
= a | v
= 7 | NULL
INSERT INTO named VALUES (20, 21);
= rows 1, key 20
SELECT * FROM named WHERE id = 20;
= id | b
= 20 | 21
CREATE TABLE selected AS SELECT a, b FROM t;
= rows 5
SHOW CREATE TABLE selected;
= Table | Create Table
= selected | CREATE TABLE `selected` (\n  `a` int DEFAULT NULL,\n  `b` int NOT NULL DEFAULT '3' COMMENT 'x'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE declared (b INT INVISIBLE COMMENT 'x', z INT INVISIBLE) AS SELECT a, b FROM t;
= rows 5
SHOW CREATE TABLE declared;
= Table | Create Table
= declared | CREATE TABLE `declared` (\n  `z` int DEFAULT NULL /*!80023 INVISIBLE */,\n  `a` int DEFAULT NULL,\n  `b` int DEFAULT NULL /*!80023 INVISIBLE */ COMMENT 'x'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT SUM(b) FROM declared;
= SUM(b)
= 44
CREATE TABLE twin LIKE t;
= rows 0
SHOW COLUMNS FROM twin;
= Field | Type | Null | Key | Default | Extra
= a | int | YES |  | NULL | 
= b | int | NO | MUL | 3 | INVISIBLE
= c | timestamp | YES |  | NULL | on update CURRENT_TIMESTAMP INVISIBLE
= g | int | YES |  | NULL | VIRTUAL GENERATED INVISIBLE
= id | int | NO | PRI | NULL | auto_increment INVISIBLE
= v | int | YES |  | NULL | 
CREATE TABLE u (x INT, b INT);
= rows 0
INSERT INTO u VALUES (1, 6), (2, 99);
= rows 2
SELECT * FROM t JOIN u USING (b);
= b | a | v | x
= 6 | 5 | NULL | 1
SELECT * FROM u LEFT JOIN t USING (b) ORDER BY x;
= b | x | a | v
= 6 | 1 | 5 | NULL
= 99 | 2 | NULL | NULL
SELECT * FROM t JOIN declared USING (b) JOIN u USING (b);
= b | a | v | a | x
= 6 | 5 | NULL | 5 | 1
SELECT COUNT(*) FROM t NATURAL JOIN u;
= COUNT(*)
= 10
SELECT b FROM t NATURAL JOIN u;
= error 1052 23000: Column 'b' in field list is ambiguous
ALTER TABLE u ALTER b SET INVISIBLE, ALGORITHM=INSTANT;
= rows 0
SELECT * FROM u;
= x
= 1
= 2
ALTER TABLE u ALTER COLUMN x SET INVISIBLE;
= error 4028 HY000: A table must have at least one visible column.
ALTER TABLE u DROP x;
= error 4028 HY000: A table must have at least one visible column.
ALTER TABLE u ALTER absent SET VISIBLE;
= error 1054 42S22: Unknown column 'absent' in 'u'
ALTER TABLE u ALTER x SET INVISIBLE, ALTER b SET VISIBLE;
= rows 0
ALTER TABLE u RENAME COLUMN x TO y;
= rows 0
ALTER TABLE u ALTER y SET DEFAULT 4;
= rows 0
ALTER TABLE u ADD w CHAR(1) DEFAULT 'w' INVISIBLE FIRST;
= rows 0
ALTER TABLE u ADD KEY ((y + 1));
= rows 0
ALTER TABLE u CONVERT TO CHARACTER SET latin1;
= rows 2
SHOW CREATE TABLE u;
= Table | Create Table
= u | CREATE TABLE `u` (\n  `w` char(1) DEFAULT 'w' /*!80023 INVISIBLE */,\n  `y` int DEFAULT '4' /*!80023 INVISIBLE */,\n  `b` int DEFAULT NULL,\n  KEY `functional_index` (((`y` + 1)))\n) ENGINE=InnoDB DEFAULT CHARSET=latin1
ALTER TABLE u MODIFY y INT;
= rows 0
SELECT * FROM u;
= y | b
= 1 | 6
= 2 | 99
CREATE TABLE child (n INT, parent INT DEFAULT 1 INVISIBLE CHECK (parent < 10), FOREIGN KEY (parent) REFERENCES t (id) ON DELETE CASCADE);
= rows 0
CREATE TRIGGER fill BEFORE INSERT ON child FOR EACH ROW SET NEW.parent = NEW.parent + NEW.n;
= rows 0
INSERT INTO child VALUES (0), (1);
= rows 2
INSERT INTO child VALUES (19);
= error 3819 HY000: Check constraint 'child_chk_1' is violated.
DELETE FROM t WHERE id = 1;
= rows 1
SELECT *, parent FROM child;
= n | parent
= 1 | 2
CREATE TEMPORARY TABLE scratch (a INT, b INT DEFAULT 2 INVISIBLE);
= rows 0
INSERT INTO scratch VALUES (1);
= rows 1
SELECT *, b FROM scratch;
= a | b
= 1 | 2
CREATE TABLE old (a INT) ENGINE=myisam;
differs: the engine is only a name
= rows 0
= warning 1266: Using storage engine InnoDB for table 'old'
CREATE TABLE fast (a INT) ENGINE=HEAP;
differs: the engine is only a name
= rows 0
= warning 1266: Using storage engine InnoDB for table 'fast'
ALTER TABLE old ADD b INT;
= rows 0
SHOW CREATE TABLE old;
= Table | Create Table
= old | CREATE TABLE `old` (\n  `a` int DEFAULT NULL,\n  `b` int DEFAULT NULL\n) ENGINE=MyISAM DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE fast2 LIKE fast;
= rows 0
ALTER TABLE fast ENGINE=InnoDB;
= rows 0
SELECT TABLE_NAME, ENGINE FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN ('old', 'fast', 'fast2') ORDER BY 1;
= TABLE_NAME | ENGINE
= fast | InnoDB
= fast2 | MEMORY
= old | MyISAM
