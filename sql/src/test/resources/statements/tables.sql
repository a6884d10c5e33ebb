# Definitions, and how SHOW and information_schema tell of them.
CREATE TABLE a (id INT NOT NULL AUTO_INCREMENT, name VARCHAR(50) DEFAULT 'x', n DECIMAL(10,2) DEFAULT 1.5, ts TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP, txt TEXT, e ENUM('a','b') DEFAULT 'a', PRIMARY KEY (id), KEY name_idx (name), UNIQUE KEY u (n, name)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COMMENT='a table';
= rows 0
DESCRIBE a;
= Field | Type | Null | Key | Default | Extra
= id | int | NO | PRI | NULL | auto_increment
= name | varchar(50) | YES | MUL | x | 
= n | decimal(10,2) | YES | MUL | 1.50 | 
= ts | timestamp | NO |  | CURRENT_TIMESTAMP | DEFAULT_GENERATED on update CURRENT_TIMESTAMP
= txt | text | YES |  | NULL | 
= e | enum('a','b') | YES |  | a | 
DESC a name;
= Field | Type | Null | Key | Default | Extra
= name | varchar(50) | YES | MUL | x | 
SHOW COLUMNS FROM a LIKE 'n%';
= Field | Type | Null | Key | Default | Extra
= name | varchar(50) | YES | MUL | x | 
= n | decimal(10,2) | YES | MUL | 1.50 | 
SHOW INDEX FROM a;
= Table | Non_unique | Key_name | Seq_in_index | Column_name | Collation | Cardinality | Sub_part | Packed | Null | Index_type | Comment | Index_comment | Visible | Expression
= a | 0 | PRIMARY | 1 | id | A | 0 | NULL | NULL |  | BTREE |  |  | YES | NULL
= a | 0 | u | 1 | n | A | 0 | NULL | NULL | YES | BTREE |  |  | YES | NULL
= a | 0 | u | 2 | name | A | 0 | NULL | NULL | YES | BTREE |  |  | YES | NULL
= a | 1 | name_idx | 1 | name | A | 0 | NULL | NULL | YES | BTREE |  |  | YES | NULL
SHOW KEYS FROM a WHERE Key_name = 'PRIMARY';
= Table | Non_unique | Key_name | Seq_in_index | Column_name | Collation | Cardinality | Sub_part | Packed | Null | Index_type | Comment | Index_comment | Visible | Expression
= a | 0 | PRIMARY | 1 | id | A | 0 | NULL | NULL |  | BTREE |  |  | YES | NULL
SHOW TABLES;
= Tables_in_tables
= a
SHOW FULL TABLES;
= Tables_in_tables | Table_type
= a | BASE TABLE
SHOW TABLES LIKE 'a%';
= Tables_in_tables (a%)
= a
SHOW TABLES WHERE Tables_in_tables = 'a';
= Tables_in_tables
= a
CREATE TABLE a (id INT);
= error 1050 42S01: Table 'a' already exists
CREATE TABLE IF NOT EXISTS a (id INT);
= rows 0
= note 1050: Table 'a' already exists
CREATE TABLE b LIKE a;
= rows 0
CREATE TABLE IF NOT EXISTS b LIKE a;
= rows 0
= note 1050: Table 'b' already exists
INSERT INTO b (name) VALUES ('one'), ('two');
= rows 2, key 1
CREATE TABLE c AS SELECT id, name, n * 2 AS dbl, CONCAT(name, '!') s, NOW() w, 1 one, 'txt' lit, NULL nn FROM b;
= rows 2
DESCRIBE c;
differs: computed columns can get wider types, and NOW() a nullable one
= Field | Type | Null | Key | Default | Extra
= id | int | NO |  | 0 | 
= name | varchar(50) | YES |  | x | 
= dbl | decimal(29,2) | YES |  | NULL | 
= s | varchar(51) | YES |  | NULL | 
= w | datetime | YES |  | NULL | 
= one | bigint | NO |  | 0 | 
= lit | varchar(3) | NO |  |  | 
= nn | binary(0) | YES |  | NULL | 
SELECT id, name, dbl, s, one, lit, nn FROM c ORDER BY id;
= id | name | dbl | s | one | lit | nn
= 1 | one | 3.00 | one! | 1 | txt | NULL
= 2 | two | 3.00 | two! | 1 | txt | NULL
CREATE TABLE c2 (id INT PRIMARY KEY, extra INT DEFAULT 5) SELECT id, name FROM b;
= rows 2
DESCRIBE c2;
= Field | Type | Null | Key | Default | Extra
= extra | int | YES |  | 5 | 
= id | int | NO | PRI | NULL | 
= name | varchar(50) | YES |  | x | 
SELECT * FROM c2;
= extra | id | name
= 5 | 1 | one
= 5 | 2 | two
CREATE TABLE c3 (KEY (name)) SELECT * FROM b;
= rows 2
DESCRIBE c3;
= Field | Type | Null | Key | Default | Extra
= id | int | NO |  | 0 | 
= name | varchar(50) | YES | MUL | x | 
= n | decimal(10,2) | YES |  | 1.50 | 
= ts | timestamp | NO |  | CURRENT_TIMESTAMP | DEFAULT_GENERATED on update CURRENT_TIMESTAMP
= txt | text | YES |  | NULL | 
= e | enum('a','b') | YES |  | a | 
CREATE TABLE IF NOT EXISTS c3 SELECT 1 x;
= rows 0
= note 1050: Table 'c3' already exists
CREATE TABLE c4 SELECT id, id FROM b;
= error 1060 42S21: Duplicate column name 'id'
CREATE TABLE c5 SELECT 1/0;
= error 1365 22012: Division by 0
DROP TABLE c, c2, c3;
= rows 0
DROP TABLE nowhere;
= error 1051 42S02: Unknown table 'tables.nowhere'
DROP TABLE IF EXISTS nowhere;
= rows 0
= note 1051: Unknown table 'tables.nowhere'
DROP TABLE b, nowhere;
= error 1051 42S02: Unknown table 'tables.nowhere'
SHOW TABLES;
= Tables_in_tables
= a
= b
ALTER TABLE a ADD INDEX txt_idx (txt(10));
= rows 0
ALTER TABLE a DROP INDEX txt_idx;
= rows 0
CREATE INDEX e_idx ON a (e);
= rows 0
CREATE INDEX e_idx ON a (e);
= error 1061 42000: Duplicate key name 'e_idx'
DROP INDEX e_idx ON a;
= rows 0
DROP INDEX e_idx ON a;
= error 1091 42000: Can't DROP 'e_idx'; check that column/key exists
ALTER TABLE a RENAME TO a2;
= rows 0
RENAME TABLE a2 TO a;
= rows 0
ALTER TABLE a ADD COLUMN extra INT NOT NULL DEFAULT 3 AFTER name;
= rows 0
ALTER TABLE a DROP COLUMN extra;
= rows 0
ALTER TABLE a MODIFY name VARCHAR(60);
= rows 0
ALTER TABLE a CHANGE name label VARCHAR(60);
= rows 0
ALTER TABLE a RENAME COLUMN label TO name;
= rows 0
ALTER TABLE a ALTER COLUMN name SET DEFAULT 'y';
= rows 0
ALTER TABLE a COMMENT = 'other';
= rows 0
ALTER TABLE a ADD COLUMN (x1 INT, x2 INT);
= rows 0
ALTER TABLE a DROP COLUMN x1;
= rows 0
DESCRIBE a;
= Field | Type | Null | Key | Default | Extra
= id | int | NO | PRI | NULL | auto_increment
= name | varchar(60) | YES | MUL | y | 
= n | decimal(10,2) | YES | MUL | 1.50 | 
= ts | timestamp | NO |  | CURRENT_TIMESTAMP | DEFAULT_GENERATED on update CURRENT_TIMESTAMP
= txt | text | YES |  | NULL | 
= e | enum('a','b') | YES |  | a | 
= x2 | int | YES |  | NULL | 
CREATE TABLE bad (id INT, id INT);
= error 1060 42S21: Duplicate column name 'id'
CREATE TABLE bad (id INT AUTO_INCREMENT);
= error 1075 42000: Incorrect table definition; there can be only one auto column and it must be defined as a key
CREATE TABLE bad (id INT PRIMARY KEY, PRIMARY KEY (id));
= error 1068 42000: Multiple primary key defined
CREATE TABLE bad (v VARCHAR(70000));
= error 1074 42000: Column length too big for column 'v' (max = 16383); use BLOB or TEXT instead
CREATE TABLE bad (v TEXT, KEY (v));
= error 1170 42000: BLOB/TEXT column 'v' used in key specification without a key length
CREATE TABLE bad (v VARCHAR(10), KEY (w));
= error 1072 42000: Key column 'w' doesn't exist in table
CREATE TABLE bad (v NOTYPE);
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'NOTYPE)' at line 1
CREATE TABLE bad (d DATE DEFAULT 'abc');
= error 1067 42000: Invalid default value for 'd'
CREATE TABLE bad (i INT DEFAULT 'abc');
= error 1067 42000: Invalid default value for 'i'
CREATE TABLE bad (v DECIMAL(70, 2));
= error 1426 42000: Too-big precision 70 specified for 'v'. Maximum is 65.
CREATE TABLE bad (v DECIMAL(5, 6));
= error 1427 42000: For float(M,D), double(M,D) or decimal(M,D), M must be >= D (column 'v').
CREATE TABLE bad ();
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ')' at line 1
CREATE DATABASE tables;
= error 1007 HY000: Can't create database 'tables'; database exists
CREATE DATABASE IF NOT EXISTS tables;
= rows 1
= note 1007: Can't create database 'tables'; database exists
CREATE SCHEMA tables_two DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
= rows 1
SHOW DATABASES LIKE 'tables%';
= Database (tables%)
= tables
= tables_two
SHOW CREATE DATABASE tables_two;
= Database | Create Database
= tables_two | CREATE DATABASE `tables_two` /*!40100 DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin */ /*!80016 DEFAULT ENCRYPTION='N' */
USE tables_two;
= rows 0
SELECT DATABASE();
= DATABASE()
= tables_two
SHOW TABLES;
= Tables_in_tables_two
CREATE TABLE x (v VARCHAR(5));
= rows 0
INSERT INTO x VALUES ('a');
= rows 1
SELECT COUNT(*) FROM x WHERE v = 'A';
= COUNT(*)
= 0
SELECT COUNT(*) FROM tables.a;
= COUNT(*)
= 0
PREPARE here FROM 'INSERT INTO x SELECT RIGHT(DATABASE(), 3)';
= rows 0
USE tables;
= rows 0
EXECUTE here;
= rows 1
SELECT v, DATABASE() FROM tables_two.x ORDER BY v;
= v | DATABASE()
= a | tables
= two | tables
USE tables_two;
= rows 0
USE nowhere;
= error 1049 42000: Unknown database 'nowhere'
DROP DATABASE tables_two;
= rows 1
SELECT DATABASE();
= DATABASE()
= NULL
DROP DATABASE nowhere;
= error 1008 HY000: Can't drop database 'nowhere'; database doesn't exist
DROP DATABASE IF EXISTS nowhere;
= rows 0
= note 1008: Can't drop database 'nowhere'; database doesn't exist
SELECT 1 FROM x;
= error 1046 3D000: No database selected
USE tables;
= rows 0
SELECT TABLE_NAME, TABLE_TYPE, ENGINE, TABLE_COMMENT FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'tables' ORDER BY TABLE_NAME;
= TABLE_NAME | TABLE_TYPE | ENGINE | TABLE_COMMENT
= a | BASE TABLE | InnoDB | other
= b | BASE TABLE | InnoDB | a table
SELECT COLUMN_NAME, ORDINAL_POSITION, COLUMN_DEFAULT, IS_NULLABLE, DATA_TYPE, CHARACTER_MAXIMUM_LENGTH, NUMERIC_PRECISION, NUMERIC_SCALE, COLUMN_TYPE, COLUMN_KEY, EXTRA FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = 'tables' AND TABLE_NAME = 'a' ORDER BY ORDINAL_POSITION;
= COLUMN_NAME | ORDINAL_POSITION | COLUMN_DEFAULT | IS_NULLABLE | DATA_TYPE | CHARACTER_MAXIMUM_LENGTH | NUMERIC_PRECISION | NUMERIC_SCALE | COLUMN_TYPE | COLUMN_KEY | EXTRA
= id | 1 | NULL | NO | int | NULL | 10 | 0 | int | PRI | auto_increment
= name | 2 | y | YES | varchar | 60 | NULL | NULL | varchar(60) | MUL | 
= n | 3 | 1.50 | YES | decimal | NULL | 10 | 2 | decimal(10,2) | MUL | 
= ts | 4 | CURRENT_TIMESTAMP | NO | timestamp | NULL | NULL | NULL | timestamp |  | DEFAULT_GENERATED on update CURRENT_TIMESTAMP
= txt | 5 | NULL | YES | text | 65535 | NULL | NULL | text |  | 
= e | 6 | a | YES | enum | 1 | NULL | NULL | enum('a','b') |  | 
= x2 | 7 | NULL | YES | int | NULL | 10 | 0 | int |  | 
SELECT INDEX_NAME, SEQ_IN_INDEX, COLUMN_NAME, NON_UNIQUE FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = 'tables' AND TABLE_NAME = 'a' ORDER BY 1, 2;
= INDEX_NAME | SEQ_IN_INDEX | COLUMN_NAME | NON_UNIQUE
= name_idx | 1 | name | 1
= PRIMARY | 1 | id | 0
= u | 1 | n | 0
= u | 2 | name | 0
SELECT CONSTRAINT_NAME, CONSTRAINT_TYPE FROM information_schema.TABLE_CONSTRAINTS WHERE TABLE_SCHEMA = 'tables' AND TABLE_NAME = 'a' ORDER BY 1;
= CONSTRAINT_NAME | CONSTRAINT_TYPE
= PRIMARY | PRIMARY KEY
= u | UNIQUE
SELECT CONSTRAINT_NAME, COLUMN_NAME, ORDINAL_POSITION FROM information_schema.KEY_COLUMN_USAGE WHERE TABLE_SCHEMA = 'tables' AND TABLE_NAME = 'a' ORDER BY 1, 3;
= CONSTRAINT_NAME | COLUMN_NAME | ORDINAL_POSITION
= PRIMARY | id | 1
= u | n | 1
= u | name | 2
SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = 'tables';
= SCHEMA_NAME
= tables
SELECT COUNT(*) FROM information_schema.VIEWS WHERE TABLE_SCHEMA = DATABASE();
= COUNT(*)
= 0
SELECT COUNT(*) FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = 'tables';
= COUNT(*)
= 0
SELECT COUNT(*) FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = 'tables';
= COUNT(*)
= 0
SELECT COUNT(*) FROM information_schema.EVENTS WHERE EVENT_SCHEMA = DATABASE();
= COUNT(*)
= 0
SELECT COUNT(*) FROM information_schema.PARAMETERS WHERE SPECIFIC_SCHEMA = 'tables';
= COUNT(*)
= 0
SELECT COUNT(*) FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = 'tables';
= COUNT(*)
= 0
SELECT COUNT(*) > 0 FROM information_schema.COLLATIONS;
= COUNT(*) > 0
= 1
SELECT COUNT(*) > 0 FROM information_schema.CHARACTER_SETS;
= COUNT(*) > 0
= 1
SELECT COUNT(*) > 0 FROM information_schema.PROCESSLIST;
= COUNT(*) > 0
= 1
= warning 1287: 'INFORMATION_SCHEMA.PROCESSLIST' is deprecated and will be removed in a future release. Please use performance_schema.processlist instead
SELECT COUNT(*) >= 0 FROM information_schema.PARTITIONS WHERE TABLE_SCHEMA = 'tables';
= COUNT(*) >= 0
= 1
SELECT COUNT(*) >= 0 FROM information_schema.USER_PRIVILEGES;
= COUNT(*) >= 0
= 1
SELECT COUNT(*) > 0 FROM information_schema.ENGINES;
= COUNT(*) > 0
= 1
SELECT COUNT(*) >= 0 FROM information_schema.PLUGINS;
= COUNT(*) >= 0
= 1
SELECT COUNT(*) >= 0 FROM information_schema.FILES;
= COUNT(*) >= 0
= 1
SHOW VARIABLES LIKE 'version_comm%nothing';
= Variable_name | Value
SHOW VARIABLES LIKE 'autocommit';
= Variable_name | Value
= autocommit | ON
SHOW SESSION VARIABLES LIKE 'sql_mode';
differs: the client's IGNORE_SPACE flag does not change sql_mode
= Variable_name | Value
= sql_mode | ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION
SHOW GLOBAL VARIABLES WHERE Variable_name = 'port' AND 0;
= Variable_name | Value
SHOW STATUS LIKE 'nothing';
= Variable_name | Value
SHOW WARNINGS;
= Level | Code | Message
SHOW ERRORS;
= Level | Code | Message
SHOW COUNT(*) WARNINGS;
= @@session.warning_count
= 0
SHOW TRIGGERS;
= Trigger | Event | Table | Statement | Timing | Created | sql_mode | Definer | character_set_client | collation_connection | Database Collation
SHOW EVENTS;
= Db | Name | Definer | Time zone | Type | Execute at | Interval value | Interval field | Starts | Ends | Status | Originator | character_set_client | collation_connection | Database Collation
SHOW PROCEDURE STATUS WHERE Db = 'tables';
differs: PolarJ reports itself as 8.0, which has no Language column
= Db | Name | Type | Definer | Modified | Created | Security_type | Comment | character_set_client | collation_connection | Database Collation
SHOW FUNCTION STATUS WHERE Db = 'tables';
differs: PolarJ reports itself as 8.0, which has no Language column
= Db | Name | Type | Definer | Modified | Created | Security_type | Comment | character_set_client | collation_connection | Database Collation
SHOW OPEN TABLES WHERE In_use > 5;
= Database | Table | In_use | Name_locked
SHOW CREATE TABLE nowhere;
= error 1146 42S02: Table 'tables.nowhere' doesn't exist
SHOW COLUMNS FROM nowhere;
= error 1146 42S02: Table 'tables.nowhere' doesn't exist
SHOW INDEX FROM nowhere;
= error 1146 42S02: Table 'tables.nowhere' doesn't exist
SHOW TABLES FROM nowhere;
= error 1049 42000: Unknown database 'nowhere'
SHOW NOTHING;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'NOTHING' at line 1
CHECK TABLE a;
= Table | Op | Msg_type | Msg_text
= tables.a | check | status | OK
ANALYZE TABLE a;
= Table | Op | Msg_type | Msg_text
= tables.a | analyze | status | OK
OPTIMIZE TABLE nowhere;
= Table | Op | Msg_type | Msg_text
= tables.nowhere | optimize | Error | Table 'tables.nowhere' doesn't exist
= tables.nowhere | optimize | status | Operation failed
