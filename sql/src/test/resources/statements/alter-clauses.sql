# ALTER TABLE resolves every clause against the old table.
# Swaps, chains and replacements: the default algorithm.
CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, c INT, UNIQUE KEY ka (a), KEY kb (b, c));
= rows 0
INSERT INTO t VALUES (1, 10, 20, 30);
= rows 1
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a;
= rows 0
SELECT * FROM t;
= id | b | a | c
= 1 | 10 | 20 | 30
ALTER TABLE t CHANGE b a INT, CHANGE a c INT, CHANGE c b INT FIRST;
= rows 0
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t RENAME INDEX ka TO kb, RENAME INDEX kb TO ka, FORCE;
= rows 0
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t CHANGE a c INT, DROP c;
= rows 0
SELECT * FROM t;
= b | id | c
= 30 | 1 | 10
ALTER TABLE t ADD b INT DEFAULT 7 AFTER z, DROP b, RENAME COLUMN c TO z;
= rows 0
SELECT * FROM t;
= id | z | b
= 1 | 10 | 7
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL,\n  `z` int DEFAULT NULL,\n  `b` int DEFAULT '7',\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `kb` (`z`),\n  KEY `ka` (`b`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO t (id, z) VALUES (2, 10);
= error 1062 23000: Duplicate entry '10' for key 't.kb'
DROP TABLE t;
= rows 0
# Swaps, chains and replacements: ALGORITHM=INPLACE, FORCE.
CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, c INT, UNIQUE KEY ka (a), KEY kb (b, c));
= rows 0
INSERT INTO t VALUES (1, 10, 20, 30);
= rows 1
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a, ALGORITHM=INPLACE, FORCE;
= rows 0
SELECT * FROM t;
= id | b | a | c
= 1 | 10 | 20 | 30
ALTER TABLE t CHANGE b a INT, CHANGE a c INT, CHANGE c b INT FIRST, ALGORITHM=INPLACE, FORCE;
= rows 0
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t RENAME INDEX ka TO kb, RENAME INDEX kb TO ka, ALGORITHM=INPLACE, FORCE;
= rows 0
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t CHANGE a c INT, DROP c, ALGORITHM=INPLACE, FORCE;
= rows 0
SELECT * FROM t;
= b | id | c
= 30 | 1 | 10
ALTER TABLE t ADD b INT DEFAULT 7 AFTER z, DROP b, RENAME COLUMN c TO z, ALGORITHM=INPLACE, FORCE;
= rows 0
SELECT * FROM t;
= id | z | b
= 1 | 10 | 7
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL,\n  `z` int DEFAULT NULL,\n  `b` int DEFAULT '7',\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `kb` (`z`),\n  KEY `ka` (`b`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO t (id, z) VALUES (2, 10);
= error 1062 23000: Duplicate entry '10' for key 't.kb'
DROP TABLE t;
= rows 0
# Swaps, chains and replacements: ALGORITHM=COPY.
CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, c INT, UNIQUE KEY ka (a), KEY kb (b, c));
= rows 0
INSERT INTO t VALUES (1, 10, 20, 30);
= rows 1
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a, ALGORITHM=COPY;
= rows 1
SELECT * FROM t;
= id | b | a | c
= 1 | 10 | 20 | 30
ALTER TABLE t CHANGE b a INT, CHANGE a c INT, CHANGE c b INT FIRST, ALGORITHM=COPY;
= rows 1
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t RENAME INDEX ka TO kb, RENAME INDEX kb TO ka, ALGORITHM=COPY;
= rows 1
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t CHANGE a c INT, DROP c, ALGORITHM=COPY;
= rows 1
SELECT * FROM t;
= b | id | c
= 30 | 1 | 10
ALTER TABLE t ADD b INT DEFAULT 7 AFTER z, DROP b, RENAME COLUMN c TO z, ALGORITHM=COPY;
= rows 1
SELECT * FROM t;
= id | z | b
= 1 | 10 | 7
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL,\n  `z` int DEFAULT NULL,\n  `b` int DEFAULT '7',\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `kb` (`z`),\n  KEY `ka` (`b`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO t (id, z) VALUES (2, 10);
= error 1062 23000: Duplicate entry '10' for key 't.kb'
DROP TABLE t;
= rows 0
# Swaps, chains and replacements: a temporary table.
CREATE TEMPORARY TABLE t (id INT PRIMARY KEY, a INT, b INT, c INT, UNIQUE KEY ka (a), KEY kb (b, c));
= rows 0
INSERT INTO t VALUES (1, 10, 20, 30);
= rows 1
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a;
= rows 1
SELECT * FROM t;
= id | b | a | c
= 1 | 10 | 20 | 30
ALTER TABLE t CHANGE b a INT, CHANGE a c INT, CHANGE c b INT FIRST;
= rows 1
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t RENAME INDEX ka TO kb, RENAME INDEX kb TO ka;
= rows 1
SELECT * FROM t;
= b | id | a | c
= 30 | 1 | 10 | 20
ALTER TABLE t CHANGE a c INT, DROP c;
= rows 1
SELECT * FROM t;
= b | id | c
= 30 | 1 | 10
ALTER TABLE t ADD b INT DEFAULT 7 AFTER z, DROP b, RENAME COLUMN c TO z;
= rows 1
SELECT * FROM t;
= id | z | b
= 1 | 10 | 7
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TEMPORARY TABLE `t` (\n  `id` int NOT NULL,\n  `z` int DEFAULT NULL,\n  `b` int DEFAULT '7',\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `kb` (`z`),\n  KEY `ka` (`b`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO t (id, z) VALUES (2, 10);
= error 1062 23000: Duplicate entry '10' for key 't.kb'
DROP TABLE t;
= rows 0
# Names that the old table lacks, and second clauses for one object.
CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, c INT, UNIQUE KEY ka (a), KEY kb (b, c));
= rows 0
INSERT INTO t VALUES (1, 10, 20, 30);
= rows 1
ALTER TABLE t RENAME COLUMN a TO z, DROP z;
= error 1091 42000: Can't DROP 'z'; check that column/key exists
ALTER TABLE t RENAME COLUMN a TO z, MODIFY z INT;
= error 1054 42S22: Unknown column 'z' in 't'
ALTER TABLE t ADD z INT, ALTER z DROP DEFAULT;
= error 1054 42S22: Unknown column 'z' in 't'
ALTER TABLE t ADD z INT, DROP z;
= error 1091 42000: Can't DROP 'z'; check that column/key exists
ALTER TABLE t DROP a, DROP a;
= error 1091 42000: Can't DROP 'a'; check that column/key exists
ALTER TABLE t MODIFY a INT, MODIFY a INT;
= error 1054 42S22: Unknown column 'a' in 't'
ALTER TABLE t DROP a, MODIFY a BIGINT;
= error 1054 42S22: Unknown column 'a' in 't'
ALTER TABLE t ALTER a SET DEFAULT 1, RENAME COLUMN a TO z;
= error 1054 42S22: Unknown column 'a' in 't'
ALTER TABLE t RENAME COLUMN a TO z, ADD y INT AFTER a;
= error 1054 42S22: Unknown column 'a' in 't'
ALTER TABLE t RENAME COLUMN a TO z, ADD KEY (a);
= error 1072 42000: Key column 'a' doesn't exist in table
ALTER TABLE t MODIFY a INT AFTER a;
= error 1054 42S22: Unknown column 'a' in 't'
ALTER TABLE t ADD KEY k (c), DROP KEY k;
= error 1091 42000: Can't DROP 'k'; check that column/key exists
ALTER TABLE t RENAME KEY ka TO k, ALTER INDEX k INVISIBLE;
= error 1176 42000: Key 'k' doesn't exist in table 't'
ALTER TABLE t DROP a, RENAME KEY ka TO k;
= error 1176 42000: Key 'ka' doesn't exist in table 't'
ALTER TABLE t RENAME KEY ka TO `PRIMARY`;
= error 1280 42000: Incorrect index name 'PRIMARY'
ALTER TABLE t RENAME KEY `PRIMARY` TO k;
= error 1280 42000: Incorrect index name 'PRIMARY'
ALTER TABLE t MODIFY id INT NULL;
= error 1171 42000: All parts of a PRIMARY KEY must be NOT NULL; if you need NULL in a key, use UNIQUE instead
ALTER TABLE t ALTER id SET DEFAULT NULL;
= error 1067 42000: Invalid default value for 'id'
ALTER TABLE t ADD j JSON, ADD KEY (j);
= error 3152 42000: JSON column 'j' supports indexing only via generated columns on a specified JSON path.
ALTER TABLE t ALTER CONSTRAINT ka ENFORCED;
= error 3941 HY000: Altering constraint enforcement is not supported for the constraint 'ka'. Enforcement state alter is not supported for the PRIMARY, UNIQUE and FOREIGN KEY type constraints.
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a, ADD z INT AFTER y, CHANGE c y INT, ALGORITHM=INSTANT;
= rows 0
SELECT * FROM t;
= id | b | a | y | z
= 1 | 10 | 20 | 30 | NULL
DROP TABLE t;
= rows 0
# Constraints and expressions.
CREATE TABLE p (id INT PRIMARY KEY, other INT);
= rows 0
INSERT INTO p VALUES (1, 2);
= rows 1
CREATE TABLE t (f INT, g INT, a INT, b INT, n INT, twice INT AS (n * 2) STORED, FOREIGN KEY (f) REFERENCES p (id), CHECK ((`a` > 0)), CHECK ((`b` > 0)));
= rows 0
INSERT INTO t (f, g, a, b, n) VALUES (1, 5, 1, 2, 3);
= rows 1
ALTER TABLE p RENAME COLUMN id TO other, RENAME COLUMN other TO id;
= rows 0
ALTER TABLE t RENAME COLUMN f TO g, RENAME COLUMN g TO f;
= rows 0
ALTER TABLE t DROP g, ADD g INT;
= error 1828 HY000: Cannot drop column 'g': needed in a foreign key constraint 't_ibfk_1'
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a;
= error 3959 HY000: Check constraint 't_chk_1' uses column 'a', hence column cannot be dropped or renamed.
ALTER TABLE t DROP n, ADD n INT;
= error 3108 HY000: Column 'n' has a generated column dependency.
ALTER TABLE t ADD CONSTRAINT c CHECK (n > 0), ALTER CHECK c NOT ENFORCED;
= error 3821 HY000: Check constraint 'c' is not found in the table.
ALTER TABLE t DROP a, ALTER CHECK t_chk_1 NOT ENFORCED;
= error 3821 HY000: Check constraint 't_chk_1' is not found in the table.
ALTER TABLE t MODIFY a INT AUTO_INCREMENT UNIQUE;
= error 3818 HY000: Check constraint 't_chk_1' cannot refer to an auto-increment column.
ALTER TABLE t DROP b, ADD b INT, ADD CHECK ((`a` < 9));
= rows 1
ALTER TABLE t RENAME COLUMN n TO f, RENAME COLUMN f TO n, MODIFY twice INT AS (n * 2) STORED;
= rows 1
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `g` int DEFAULT NULL,\n  `n` int DEFAULT NULL,\n  `a` int DEFAULT NULL,\n  `f` int DEFAULT NULL,\n  `twice` int GENERATED ALWAYS AS ((`n` * 2)) STORED,\n  `b` int DEFAULT NULL,\n  KEY `f` (`g`),\n  CONSTRAINT `t_ibfk_1` FOREIGN KEY (`g`) REFERENCES `p` (`other`),\n  CONSTRAINT `t_chk_1` CHECK ((`a` > 0)),\n  CONSTRAINT `t_chk_2` CHECK ((`a` < 9))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT * FROM t;
= g | n | a | f | twice | b
= 1 | 5 | 1 | 3 | 10 | NULL
DROP TABLE t, p;
= rows 0
# A prefix that no longer fits, and the counter of a dropped column.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, s VARCHAR(9), u VARCHAR(9), KEY (s(5)), KEY (u(5))) AUTO_INCREMENT = 50;
= rows 0
ALTER TABLE t MODIFY s VARCHAR(3), MODIFY u INT, DROP id, ADD n INT AUTO_INCREMENT UNIQUE;
= rows 0
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `s` varchar(3) DEFAULT NULL,\n  `u` int DEFAULT NULL,\n  `n` int NOT NULL AUTO_INCREMENT,\n  UNIQUE KEY `n` (`n`),\n  KEY `s` (`s`),\n  KEY `u` (`u`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
DROP TABLE t;
= rows 0
# Values of added columns.
CREATE TABLE t (id INT PRIMARY KEY, a INT DEFAULT 3, b INT, c INT);
= rows 0
ALTER TABLE t ADD d DATE NOT NULL;
= rows 0
ALTER TABLE t DROP d;
= rows 0
INSERT INTO t VALUES (1, 1, 0, 0);
= rows 1
ALTER TABLE t ADD d DATE NOT NULL;
= error 1292 22007: Incorrect date value: '0000-00-00' for column 'd' at row 1
ALTER TABLE t ADD d DATETIME NOT NULL, ALGORITHM=COPY;
= error 1292 22007: Incorrect datetime value: '0000-00-00 00:00:00' for column 'd' at row 1
ALTER TABLE t ADD j JSON NOT NULL;
= rows 0
INSERT IGNORE INTO t (id, j) VALUES (2, NULL);
= rows 1
= warning 1048: Column 'j' cannot be null
SELECT j, JSON_TYPE(j) FROM t;
= j | JSON_TYPE(j)
= null | NULL
= null | NULL
ALTER TABLE t DROP j;
= rows 0
ALTER TABLE t ADD r INT AS (a / b), ALGORITHM=COPY;
= error 1365 22012: Division by 0
ALTER TABLE t ADD r INT AS (a / b), ADD KEY (r);
= error 1365 22012: Division by 0
SET sql_mode = '';
= rows 0
ALTER TABLE t ADD r INT AS (a / b);
= rows 0
SET sql_mode = DEFAULT;
= rows 0
ALTER TABLE t FORCE;
= rows 0
UPDATE t SET c = 5;
= rows 2
UPDATE t SET a = 2;
= error 1365 22012: Division by 0
ALTER TABLE t DROP r;
= rows 0
# DROP DEFAULT.
ALTER TABLE t ALTER a DROP DEFAULT;
= rows 0
ALTER TABLE t RENAME COLUMN a TO z;
= rows 0
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL,\n  `z` int,\n  `b` int DEFAULT NULL,\n  `c` int DEFAULT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO t (id) VALUES (3);
= error 1364 HY000: Field 'z' doesn't have a default value
UPDATE t SET z = DEFAULT;
= error 1364 HY000: Field 'z' doesn't have a default value
INSERT IGNORE INTO t (id) VALUES (3);
= rows 1
= warning 1364: Field 'z' doesn't have a default value
ALTER TABLE t ALTER z SET DEFAULT NULL;
= rows 0
INSERT INTO t (id) VALUES (4);
= rows 1
SELECT id, z FROM t ORDER BY id;
= id | z
= 1 | 1
= 2 | 3
= 3 | NULL
= 4 | NULL
DROP TABLE t;
= rows 0
# Conversions.
CREATE TABLE t (s VARCHAR(9), e INT, j INT, b CHAR(1), n INT);
= rows 0
INSERT INTO t VALUES ('abc ', 2, 7, '1', NULL);
= rows 1
ALTER TABLE t MODIFY s VARCHAR(2);
= error 1265 01000: Data truncated for column 's' at row 1
ALTER TABLE t MODIFY s VARCHAR(3);
= error 1265 01000: Data truncated for column 's' at row 1
ALTER TABLE t MODIFY s CHAR(2);
= error 1406 22001: Data too long for column 's' at row 1
ALTER TABLE t MODIFY n INT NOT NULL;
= error 1138 22004: Invalid use of NULL value
ALTER TABLE t MODIFY n BIGINT NOT NULL;
= error 1265 01000: Data truncated for column 'n' at row 1
ALTER TABLE t MODIFY e ENUM('2', '1'), MODIFY j JSON, MODIFY b BIT(1);
= rows 1
SELECT e, j, b + 0 FROM t;
= e | j | b + 0
= 2 | 7 | 1
DROP TABLE t;
= rows 0
# The limits on rows and keys.
CREATE TABLE t (s VARCHAR(16380) NOT NULL, a INT NOT NULL, b INT NOT NULL, c INT NOT NULL, d TINYINT NOT NULL);
= rows 0
ALTER TABLE t MODIFY d TINYINT;
= error 1118 42000: Row size too large. The maximum row size for the used table type, not counting BLOBs, is 65535. This includes storage overhead, check the manual. You have to change some columns to TEXT or BLOBs
ALTER TABLE t ADD e YEAR NOT NULL;
= error 1118 42000: Row size too large. The maximum row size for the used table type, not counting BLOBs, is 65535. This includes storage overhead, check the manual. You have to change some columns to TEXT or BLOBs
DROP TABLE t;
= rows 0
CREATE TABLE t (s VARCHAR(767), a INT, b BIGINT, KEY (s, a));
= rows 0
ALTER TABLE t ADD KEY (s, b);
= error 1071 42000: Specified key was too long; max key length is 3072 bytes
DROP TABLE t;
= rows 0
# A new primary key under the old one's name, on rows in another order.
CREATE TABLE t (a INT PRIMARY KEY, b INT NOT NULL, s CHAR(1), d INT, KEY k (d));
= rows 0
INSERT INTO t VALUES (1, 30, 'x', 0), (2, 10, '1', 0), (3, 20, '1', 0);
= rows 3
ALTER TABLE t RENAME COLUMN a TO b, RENAME COLUMN b TO a, DROP PRIMARY KEY, ADD PRIMARY KEY (a);
= rows 0
SELECT a, b FROM t ORDER BY a;
= a | b
= 10 | 2
= 20 | 3
= 30 | 1
# An added column inherits the key length of the dropped column whose name it takes.
ALTER TABLE t DROP d, ADD d BIGINT;
= error 1089 HY000: Incorrect prefix key; the used key part isn't a string, the used length is longer than the key part, or the storage engine doesn't support unique prefix keys
ALTER TABLE t DROP d, ADD d VARCHAR(9), ALTER b SET DEFAULT (7), ALTER s SET DEFAULT ('y');
= rows 0
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `b` int NOT NULL DEFAULT '7',\n  `a` int NOT NULL,\n  `s` char(1) DEFAULT 'y',\n  `d` varchar(9) DEFAULT NULL,\n  PRIMARY KEY (`a`),\n  KEY `k` (`d`(4))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
ALTER TABLE t MODIFY s BIT(1);
= error 1292 22007: Truncated incorrect INTEGER value: 'x'
ALTER TABLE t CONVERT TO CHARACTER SET latin1, CONVERT TO CHARACTER SET ascii;
= error 1302 HY000: Conflicting declarations: 'CHARACTER SET latin1' and 'CHARACTER SET ascii'
ALTER TABLE t ALTER INDEX k INVISIBLE;
= rows 0
SELECT a FROM t FORCE INDEX (k);
= error 1176 42000: Key 'k' doesn't exist in table 't'
