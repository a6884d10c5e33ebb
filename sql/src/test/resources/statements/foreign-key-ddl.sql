# Foreign keys in DDL and in the catalog.
CREATE TABLE p (id INT PRIMARY KEY, u VARCHAR(9) UNIQUE, a INT, b INT, k INT, n INT, d DECIMAL(6,2) UNIQUE, UNIQUE KEY ab (a, b), KEY (k));
= rows 0

# Invalid definitions
CREATE TABLE c (x INT, FOREIGN KEY (x) REFERENCES missing (id));
= error 1824 HY000: Failed to open the referenced table 'missing'
CREATE TABLE c (x INT, FOREIGN KEY (y) REFERENCES p (id));
= error 1072 42000: Key column 'y' doesn't exist in table
CREATE TABLE c (x INT, FOREIGN KEY (x) REFERENCES p (y));
= error 3734 HY000: Failed to add the foreign key constraint. Missing column 'y' for constraint 'c_ibfk_1' in the referenced table 'p'
CREATE TABLE c (x INT, FOREIGN KEY (x) REFERENCES p (a, b));
= error 1239 42000: Incorrect foreign key definition for 'foreign key without name': Key reference and table reference don't match
CREATE TABLE c (x INT, CONSTRAINT f FOREIGN KEY (x) REFERENCES p);
= error 1239 42000: Incorrect foreign key definition for 'f': Key reference and table reference don't match
CREATE TABLE c (x INT, FOREIGN KEY (x) REFERENCES p (n));
= error 6125 HY000: Failed to add the foreign key constraint. Missing unique key for constraint 'c_ibfk_1' in the referenced table 'p'
CREATE TABLE c (x INT, FOREIGN KEY (x) REFERENCES p (k));
= error 6125 HY000: Failed to add the foreign key constraint. Missing unique key for constraint 'c_ibfk_1' in the referenced table 'p'
CREATE TABLE c (x INT, FOREIGN KEY (x) REFERENCES p (a));
= error 6125 HY000: Failed to add the foreign key constraint. Missing unique key for constraint 'c_ibfk_1' in the referenced table 'p'
CREATE TABLE c (x BIGINT, FOREIGN KEY (x) REFERENCES p (id));
= error 3780 HY000: Referencing column 'x' and referenced column 'id' in foreign key constraint 'c_ibfk_1' are incompatible.
CREATE TABLE c (x INT UNSIGNED, FOREIGN KEY (x) REFERENCES p (id));
= error 3780 HY000: Referencing column 'x' and referenced column 'id' in foreign key constraint 'c_ibfk_1' are incompatible.
CREATE TABLE c (x VARCHAR(9) COLLATE utf8mb4_bin, FOREIGN KEY (x) REFERENCES p (u));
= error 3780 HY000: Referencing column 'x' and referenced column 'u' in foreign key constraint 'c_ibfk_1' are incompatible.
CREATE TABLE c (x TEXT, FOREIGN KEY (x) REFERENCES p (u));
= error 1170 42000: BLOB/TEXT column 'x' used in key specification without a key length
CREATE TABLE c (x INT PRIMARY KEY, FOREIGN KEY (x) REFERENCES p (id) ON DELETE SET NULL);
= error 1830 HY000: Column 'x' cannot be NOT NULL: needed in a foreign key constraint 'c_ibfk_1' SET NULL
CREATE TABLE c (x INT, CONSTRAINT f FOREIGN KEY (x) REFERENCES p (id), CONSTRAINT F FOREIGN KEY (x) REFERENCES p (id));
= error 1826 HY000: Duplicate foreign key constraint name 'F'
CREATE TABLE c (x INT CHECK (x > 0), FOREIGN KEY (x) REFERENCES p (id) ON UPDATE CASCADE);
= error 3823 HY000: Column 'x' cannot be used in a check constraint 'c_chk_1': needed in a foreign key constraint 'c_ibfk_1' referential action.
CREATE TABLE c (x INT, y INT, KEY f (y), CONSTRAINT f FOREIGN KEY (x) REFERENCES p (id));
= error 1061 42000: Duplicate key name 'f'

# Names and implicit indexes
CREATE TABLE c (id INT PRIMARY KEY, x INT, y INT, z INT, u CHAR(5), i INT REFERENCES p (id), FOREIGN KEY (id) REFERENCES p (ID) ON DELETE NO ACTION ON UPDATE RESTRICT, FOREIGN KEY (X) REFERENCES p (id) ON DELETE SET DEFAULT, CONSTRAINT pair FOREIGN KEY unused (x, y) REFERENCES p (a, b) ON UPDATE CASCADE ON DELETE SET NULL, FOREIGN KEY by_z (z) REFERENCES p (id) MATCH SIMPLE ON DELETE CASCADE, KEY (i), FOREIGN KEY (u) REFERENCES p (u), CHECK ((`i` > 0)));
differs: ignored options give warning 1618
= rows 0
= warning 1618: <REFERENCES p (id)> option ignored: write a FOREIGN KEY clause to create a foreign key
= warning 1618: <SET DEFAULT> option ignored: the foreign key acts as with RESTRICT
SHOW CREATE TABLE c;
= Table | Create Table
= c | CREATE TABLE `c` (\n  `id` int NOT NULL,\n  `x` int DEFAULT NULL,\n  `y` int DEFAULT NULL,\n  `z` int DEFAULT NULL,\n  `u` char(5) DEFAULT NULL,\n  `i` int DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  KEY `pair` (`x`,`y`),\n  KEY `by_z` (`z`),\n  KEY `i` (`i`),\n  KEY `u` (`u`),\n  CONSTRAINT `c_ibfk_1` FOREIGN KEY (`id`) REFERENCES `p` (`id`) ON UPDATE RESTRICT,\n  CONSTRAINT `c_ibfk_2` FOREIGN KEY (`x`) REFERENCES `p` (`id`) ON DELETE SET DEFAULT,\n  CONSTRAINT `c_ibfk_3` FOREIGN KEY (`z`) REFERENCES `p` (`id`) ON DELETE CASCADE,\n  CONSTRAINT `c_ibfk_4` FOREIGN KEY (`u`) REFERENCES `p` (`u`),\n  CONSTRAINT `pair` FOREIGN KEY (`x`, `y`) REFERENCES `p` (`a`, `b`) ON DELETE SET NULL ON UPDATE CASCADE,\n  CONSTRAINT `c_chk_1` CHECK ((`i` > 0))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT * FROM information_schema.referential_constraints WHERE constraint_schema = DATABASE() ORDER BY constraint_name;
= CONSTRAINT_CATALOG | CONSTRAINT_SCHEMA | CONSTRAINT_NAME | UNIQUE_CONSTRAINT_CATALOG | UNIQUE_CONSTRAINT_SCHEMA | UNIQUE_CONSTRAINT_NAME | MATCH_OPTION | UPDATE_RULE | DELETE_RULE | TABLE_NAME | REFERENCED_TABLE_NAME
= def | foreign_key_ddl | c_ibfk_1 | def | foreign_key_ddl | PRIMARY | NONE | RESTRICT | NO ACTION | c | p
= def | foreign_key_ddl | c_ibfk_2 | def | foreign_key_ddl | PRIMARY | NONE | NO ACTION | SET DEFAULT | c | p
= def | foreign_key_ddl | c_ibfk_3 | def | foreign_key_ddl | PRIMARY | NONE | NO ACTION | CASCADE | c | p
= def | foreign_key_ddl | c_ibfk_4 | def | foreign_key_ddl | u | NONE | NO ACTION | NO ACTION | c | p
= def | foreign_key_ddl | pair | def | foreign_key_ddl | ab | NONE | CASCADE | SET NULL | c | p
SELECT * FROM information_schema.key_column_usage WHERE table_schema = DATABASE() AND table_name = 'c' ORDER BY constraint_name, ordinal_position;
= CONSTRAINT_CATALOG | CONSTRAINT_SCHEMA | CONSTRAINT_NAME | TABLE_CATALOG | TABLE_SCHEMA | TABLE_NAME | COLUMN_NAME | ORDINAL_POSITION | POSITION_IN_UNIQUE_CONSTRAINT | REFERENCED_TABLE_SCHEMA | REFERENCED_TABLE_NAME | REFERENCED_COLUMN_NAME
= def | foreign_key_ddl | c_ibfk_1 | def | foreign_key_ddl | c | id | 1 | 1 | foreign_key_ddl | p | id
= def | foreign_key_ddl | c_ibfk_2 | def | foreign_key_ddl | c | x | 1 | 1 | foreign_key_ddl | p | id
= def | foreign_key_ddl | c_ibfk_3 | def | foreign_key_ddl | c | z | 1 | 1 | foreign_key_ddl | p | id
= def | foreign_key_ddl | c_ibfk_4 | def | foreign_key_ddl | c | u | 1 | 1 | foreign_key_ddl | p | u
= def | foreign_key_ddl | pair | def | foreign_key_ddl | c | x | 1 | 1 | foreign_key_ddl | p | a
= def | foreign_key_ddl | pair | def | foreign_key_ddl | c | y | 2 | 2 | foreign_key_ddl | p | b
= def | foreign_key_ddl | PRIMARY | def | foreign_key_ddl | c | id | 1 | NULL | NULL | NULL | NULL
SELECT CONSTRAINT_NAME, CONSTRAINT_TYPE FROM information_schema.table_constraints WHERE table_schema = DATABASE() AND table_name = 'c' ORDER BY 1;
= CONSTRAINT_NAME | CONSTRAINT_TYPE
= c_chk_1 | CHECK
= c_ibfk_1 | FOREIGN KEY
= c_ibfk_2 | FOREIGN KEY
= c_ibfk_3 | FOREIGN KEY
= c_ibfk_4 | FOREIGN KEY
= pair | FOREIGN KEY
= PRIMARY | PRIMARY KEY
CREATE TABLE other (x INT, CONSTRAINT pair FOREIGN KEY (x) REFERENCES p (id));
= error 1826 HY000: Duplicate foreign key constraint name 'pair'
CREATE TABLE other LIKE c;
= rows 0
INSERT INTO other (id) VALUES (99);
= rows 1
ALTER TABLE c DROP FOREIGN KEY c_ibfk_1, DROP CONSTRAINT PAIR;
= rows 0
ALTER TABLE c ADD FOREIGN KEY (y) REFERENCES p (id);
= rows 0
CREATE INDEX zy ON c (z, y);
= rows 0
ALTER TABLE c ADD CONSTRAINT again FOREIGN KEY (u) REFERENCES p (u);
= rows 0
ALTER TABLE c DROP FOREIGN KEY missing;
= error 1091 42000: Can't DROP 'missing'; check that column/key exists
ALTER TABLE c DROP FOREIGN KEY c_chk_1;
= error 1091 42000: Can't DROP 'c_chk_1'; check that column/key exists
ALTER TABLE c DROP CHECK again;
= error 3821 HY000: Check constraint 'again' is not found in the table.
ALTER TABLE c DROP CONSTRAINT missing;
= error 3940 HY000: Constraint 'missing' does not exist.
RENAME TABLE c TO d;
= rows 0
SHOW CREATE TABLE d;
= Table | Create Table
= d | CREATE TABLE `d` (\n  `id` int NOT NULL,\n  `x` int DEFAULT NULL,\n  `y` int DEFAULT NULL,\n  `z` int DEFAULT NULL,\n  `u` char(5) DEFAULT NULL,\n  `i` int DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  KEY `pair` (`x`,`y`),\n  KEY `i` (`i`),\n  KEY `y` (`y`),\n  KEY `zy` (`z`,`y`),\n  KEY `again` (`u`),\n  CONSTRAINT `again` FOREIGN KEY (`u`) REFERENCES `p` (`u`),\n  CONSTRAINT `d_ibfk_2` FOREIGN KEY (`x`) REFERENCES `p` (`id`) ON DELETE SET DEFAULT,\n  CONSTRAINT `d_ibfk_3` FOREIGN KEY (`z`) REFERENCES `p` (`id`) ON DELETE CASCADE,\n  CONSTRAINT `d_ibfk_4` FOREIGN KEY (`u`) REFERENCES `p` (`u`),\n  CONSTRAINT `d_ibfk_5` FOREIGN KEY (`y`) REFERENCES `p` (`id`),\n  CONSTRAINT `d_chk_1` CHECK ((`i` > 0))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
DROP TABLE d, other;
= rows 0

# Adding a key checks the existing rows. A failed ALTER TABLE changes nothing.
CREATE TABLE c (id INT PRIMARY KEY, x INT, u VARCHAR(9));
= rows 0
INSERT INTO p (id, u) VALUES (1, 'a');
= rows 1
INSERT INTO c VALUES (1, 1, 'A'), (2, 3, NULL), (3, NULL, NULL);
= rows 3
ALTER TABLE c ADD KEY (u), ADD CONSTRAINT f FOREIGN KEY (x) REFERENCES p (id);
differs: the message names the table, where MySQL's names its temporary copy
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_key_ddl`.`c`, CONSTRAINT `f` FOREIGN KEY (`x`) REFERENCES `p` (`id`))
ALTER TABLE c ADD y INT DEFAULT 5, ADD CONSTRAINT f FOREIGN KEY (y) REFERENCES p (id);
differs: the message names the table, where MySQL's names its temporary copy
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_key_ddl`.`c`, CONSTRAINT `f` FOREIGN KEY (`y`) REFERENCES `p` (`id`))
ALTER TABLE c ADD y INT DEFAULT 5, ADD CONSTRAINT f FOREIGN KEY (y) REFERENCES c (id);
differs: the message names the table, where MySQL's names its temporary copy
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_key_ddl`.`c`, CONSTRAINT `f` FOREIGN KEY (`y`) REFERENCES `c` (`id`))
SHOW CREATE TABLE c;
= Table | Create Table
= c | CREATE TABLE `c` (\n  `id` int NOT NULL,\n  `x` int DEFAULT NULL,\n  `u` varchar(9) DEFAULT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
ALTER TABLE c ADD CONSTRAINT self FOREIGN KEY (x) REFERENCES c (id), ADD CONSTRAINT g FOREIGN KEY (u) REFERENCES p (u) ON DELETE SET NULL;
= rows 3
SET foreign_key_checks = 0;
= rows 0
ALTER TABLE c ADD CONSTRAINT f FOREIGN KEY (x) REFERENCES p (id);
= rows 0
SET foreign_key_checks = 1;
= rows 0
DELETE FROM c WHERE id = 2;
= rows 1

# Changes that would break a key
ALTER TABLE c DROP INDEX g;
= error 1553 HY000: Cannot drop index 'g': needed in a foreign key constraint
DROP INDEX u ON p;
= error 1553 HY000: Cannot drop index 'u': needed in a foreign key constraint
ALTER TABLE p DROP PRIMARY KEY;
= error 1553 HY000: Cannot drop index 'PRIMARY': needed in a foreign key constraint
ALTER TABLE c DROP COLUMN u;
= error 1828 HY000: Cannot drop column 'u': needed in a foreign key constraint 'g'
ALTER TABLE p DROP COLUMN u;
= error 1829 HY000: Cannot drop column 'u': needed in a foreign key constraint 'g' of table 'c'
ALTER TABLE c MODIFY x BIGINT;
= error 3780 HY000: Referencing column 'x' and referenced column 'id' in foreign key constraint 'f' are incompatible.
ALTER TABLE p MODIFY id BIGINT;
= error 3780 HY000: Referencing column 'x' and referenced column 'id' in foreign key constraint 'f' are incompatible.
ALTER TABLE p MODIFY id INT AUTO_INCREMENT;
= error 1833 HY000: Cannot change column 'id': used in a foreign key constraint 'f' of table 'foreign_key_ddl.c'
ALTER TABLE c MODIFY u VARCHAR(9) NOT NULL;
= error 1830 HY000: Column 'u' cannot be NOT NULL: needed in a foreign key constraint 'g' SET NULL
ALTER TABLE c MODIFY u VARCHAR(5);
= error 1832 HY000: Cannot change column 'u': used in a foreign key constraint 'g'
ALTER TABLE p MODIFY u VARCHAR(5);
= error 1833 HY000: Cannot change column 'u': used in a foreign key constraint 'g' of table 'foreign_key_ddl.c'
ALTER TABLE p CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
= error 3780 HY000: Referencing column 'u' and referenced column 'u' in foreign key constraint 'g' are incompatible.
ALTER TABLE c ADD CHECK (u <> '');
= error 3823 HY000: Column 'u' cannot be used in a check constraint 'c_chk_1': needed in a foreign key constraint 'g' referential action.
SET foreign_key_checks = 0;
= rows 0
ALTER TABLE c DROP INDEX g;
= error 1553 HY000: Cannot drop index 'g': needed in a foreign key constraint
ALTER TABLE p MODIFY id BIGINT;
= error 3780 HY000: Referencing column 'x' and referenced column 'id' in foreign key constraint 'f' are incompatible.
SET foreign_key_checks = 1;
= rows 0
ALTER TABLE c DROP INDEX g, ADD INDEX ux (u, x);
= rows 0
ALTER TABLE p MODIFY u VARCHAR(20);
= rows 0
DROP TABLE p, c;
= rows 0

# Keys follow renamed tables and columns.
CREATE TABLE p (id INT PRIMARY KEY, u VARCHAR(9) UNIQUE, a INT, b INT, UNIQUE KEY ab (a, b));
= rows 0
CREATE TABLE c (id INT PRIMARY KEY, x INT, u VARCHAR(9), CONSTRAINT self FOREIGN KEY (x) REFERENCES c (id), CONSTRAINT f FOREIGN KEY (x) REFERENCES p (id), CONSTRAINT g FOREIGN KEY (u) REFERENCES p (u));
= rows 0
DROP TABLE p;
= error 3730 HY000: Cannot drop table 'p' referenced by a foreign key constraint 'f' on table 'c'.
TRUNCATE p;
= error 1701 42000: Cannot truncate a table referenced in a foreign key constraint (`foreign_key_ddl`.`c`, CONSTRAINT `f`)
INSERT INTO p (id) VALUES (1);
= rows 1
INSERT INTO c VALUES (1, 1, NULL);
= rows 1
ALTER TABLE p ADD w INT, RENAME TO q;
= rows 0
ALTER TABLE q CHANGE id pk INT, FORCE;
= rows 0
ALTER TABLE c RENAME COLUMN id TO cid, RENAME COLUMN x TO ref, FORCE;
= rows 0
CREATE TABLE p LIKE q;
= rows 0
RENAME TABLE q TO swap, p TO q, swap TO p, c TO d;
= rows 0
SHOW CREATE TABLE d;
= Table | Create Table
= d | CREATE TABLE `d` (\n  `cid` int NOT NULL,\n  `ref` int DEFAULT NULL,\n  `u` varchar(9) DEFAULT NULL,\n  PRIMARY KEY (`cid`),\n  KEY `f` (`ref`),\n  KEY `g` (`u`),\n  CONSTRAINT `f` FOREIGN KEY (`ref`) REFERENCES `p` (`pk`),\n  CONSTRAINT `g` FOREIGN KEY (`u`) REFERENCES `p` (`u`),\n  CONSTRAINT `self` FOREIGN KEY (`ref`) REFERENCES `d` (`cid`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
DELETE FROM p;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_key_ddl`.`d`, CONSTRAINT `f` FOREIGN KEY (`ref`) REFERENCES `p` (`pk`))
ALTER TABLE d DROP COLUMN u, DROP FOREIGN KEY g;
= rows 0
ALTER TABLE p DROP CONSTRAINT ab;
= rows 0

# A key outlives a parent that is dropped without checks, and constrains its successor.
SET foreign_key_checks = 0;
= rows 0
TRUNCATE p;
= rows 0
DROP TABLE p;
= rows 0
CREATE TABLE p (pk BIGINT PRIMARY KEY);
= error 3780 HY000: Referencing column 'ref' and referenced column 'pk' in foreign key constraint 'f' are incompatible.
CREATE TABLE p (id INT PRIMARY KEY);
= error 3734 HY000: Failed to add the foreign key constraint. Missing column 'pk' for constraint 'f' in the referenced table 'p'
CREATE TABLE p (pk INT);
= error 6125 HY000: Failed to add the foreign key constraint. Missing unique key for constraint 'f' in the referenced table 'p'
SET foreign_key_checks = 1;
= rows 0
ALTER TABLE d ADD note INT;
= rows 0
CREATE TABLE wide (pk BIGINT PRIMARY KEY);
= rows 0
RENAME TABLE wide TO p;
differs: the error is the cause itself, where MySQL wraps it in 1025
= error 3780 HY000: Referencing column 'ref' and referenced column 'pk' in foreign key constraint 'f' are incompatible.
RENAME TABLE q TO p;
= rows 0
INSERT INTO p (pk) VALUES (1);
= rows 1
DELETE FROM p;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_key_ddl`.`d`, CONSTRAINT `f` FOREIGN KEY (`ref`) REFERENCES `p` (`pk`))

# Across databases
CREATE DATABASE foreign_key_ddl2;
= rows 1
RENAME TABLE p TO foreign_key_ddl2.p;
= rows 0
SHOW CREATE TABLE d;
= Table | Create Table
= d | CREATE TABLE `d` (\n  `cid` int NOT NULL,\n  `ref` int DEFAULT NULL,\n  `note` int DEFAULT NULL,\n  PRIMARY KEY (`cid`),\n  KEY `f` (`ref`),\n  CONSTRAINT `f` FOREIGN KEY (`ref`) REFERENCES `foreign_key_ddl2`.`p` (`pk`),\n  CONSTRAINT `self` FOREIGN KEY (`ref`) REFERENCES `d` (`cid`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO d VALUES (8, 8, 8);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_key_ddl`.`d`, CONSTRAINT `f` FOREIGN KEY (`ref`) REFERENCES `foreign_key_ddl2`.`p` (`pk`))
CREATE TABLE foreign_key_ddl2.e (x INT, CONSTRAINT f FOREIGN KEY (x) REFERENCES p (pk));
= rows 0
RENAME TABLE foreign_key_ddl2.e TO e;
= error 1826 HY000: Duplicate foreign key constraint name 'f'
DROP DATABASE foreign_key_ddl2;
= error 3730 HY000: Cannot drop table 'p' referenced by a foreign key constraint 'f' on table 'd'.
DROP TABLE d;
= rows 0
DROP DATABASE foreign_key_ddl2;
= rows 2

# A parent key that is not unique
SET restrict_fk_on_non_standard_key = OFF;
= rows 0
= warning 4166: 'restrict_fk_on_non_standard_key' is deprecated and will be removed in a future release. Foreign key referring to non-unique or partial keys is unsafe and may break replication.
CREATE TABLE p (id INT PRIMARY KEY, k INT, n INT, KEY (k));
= rows 0
CREATE TABLE c (k INT, FOREIGN KEY (k) REFERENCES p (n));
= error 1822 HY000: Failed to add the foreign key constraint. Missing index for constraint 'c_ibfk_1' in the referenced table 'p'
CREATE TABLE c (k INT, FOREIGN KEY (k) REFERENCES p (k));
= rows 0
= warning 6124: Foreign key 'c_ibfk_1' refers to non-unique key or partial key. This is deprecated and will be removed in a future release.
INSERT INTO p VALUES (1, 5, 0), (2, 5, 0);
= rows 2
INSERT INTO c VALUES (5);
= rows 1
DELETE FROM p WHERE id = 1;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_key_ddl`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`k`) REFERENCES `p` (`k`))

# Columns of CHECK constraints
CREATE TABLE ck (a INT CHECK (a > 0), b INT, c INT, CONSTRAINT bc CHECK (b < c), CONSTRAINT off CHECK (b > 9) NOT ENFORCED);
= rows 0
INSERT INTO ck VALUES (1, 2, 3);
= rows 1
ALTER TABLE ck ALTER CHECK off ENFORCED;
= error 3819 HY000: Check constraint 'off' is violated.
ALTER TABLE ck DROP COLUMN c;
= error 3959 HY000: Check constraint 'bc' uses column 'c', hence column cannot be dropped or renamed.
ALTER TABLE ck RENAME COLUMN c TO d;
= error 3959 HY000: Check constraint 'bc' uses column 'c', hence column cannot be dropped or renamed.
ALTER TABLE ck DROP COLUMN a;
= rows 0
ALTER TABLE ck ALTER CONSTRAINT bc NOT ENFORCED;
= rows 0
INSERT INTO ck VALUES (5, 4);
= rows 1
SELECT CONSTRAINT_NAME, ENFORCED FROM information_schema.table_constraints WHERE table_schema = DATABASE() AND table_name = 'ck' ORDER BY 1;
= CONSTRAINT_NAME | ENFORCED
= bc | NO
= off | NO

# Without checks, parent and child are converted one after the other.
CREATE TABLE cp (s VARCHAR(5) PRIMARY KEY);
= rows 0
CREATE TABLE cc (s VARCHAR(5), FOREIGN KEY (s) REFERENCES cp (s));
= rows 0
SET foreign_key_checks = 0;
= rows 0
ALTER TABLE cp CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
= rows 0
ALTER TABLE cc CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
= rows 0
SET foreign_key_checks = 1;
= rows 0
INSERT INTO cp VALUES ('a');
= rows 1
INSERT INTO cc VALUES ('A');
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_key_ddl`.`cc`, CONSTRAINT `cc_ibfk_1` FOREIGN KEY (`s`) REFERENCES `cp` (`s`))
