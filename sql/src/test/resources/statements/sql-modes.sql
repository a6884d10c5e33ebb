# Each flag of sql_mode changes an answer here, which ModesOnMysqlTest checks by running this file
# with each flag inverted. IGNORE_SPACE only lets MySQL's parser accept more, and NO_DIR_IN_CREATE
# concerns options that PolarJ refuses.

# REAL_AS_FLOAT, PIPES_AS_CONCAT, ANSI_QUOTES, ANSI
CREATE TABLE author (id INT PRIMARY KEY, r REAL, third DOUBLE AS (CAST(id / 3 AS REAL)));
= rows 0
INSERT INTO author (id, r) VALUES (1, 0.123456789);
= rows 1
SELECT r, third FROM author;
= r | third
= 0.123456789 | 0.333333333
SELECT id || 0 AS a, "id" AS b FROM author;
= a | b
= 1 | id
= warning 1287: '|| as a synonym for OR' is deprecated and will be removed in a future release. Please use OR instead
CREATE TABLE book (author_id INT, KEY by_author (author_id) COMMENT 'c', FOREIGN KEY (author_id) REFERENCES author (id));
= rows 0
SHOW CREATE TABLE book;
= Table | Create Table
= book | CREATE TABLE `book` (\n  `author_id` int DEFAULT NULL,\n  KEY `by_author` (`author_id`) COMMENT 'c',\n  CONSTRAINT `book_ibfk_1` FOREIGN KEY (`author_id`) REFERENCES `author` (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE VIEW ids AS SELECT id FROM author;
= rows 0
SHOW CREATE VIEW ids;
= View | Create View | character_set_client | collation_connection
= ids | CREATE ALGORITHM=UNDEFINED DEFINER=`root`@`localhost` SQL SECURITY DEFINER VIEW `ids` AS select `author`.`id` AS `id` from `author` | utf8mb4 | utf8mb4_0900_ai_ci
PREPARE s FROM "SELECT 1";
= rows 0

# ONLY_FULL_GROUP_BY, NO_UNSIGNED_SUBTRACTION, HIGH_NOT_PRECEDENCE
SELECT id, COUNT(*) AS n FROM author;
= error 1140 42000: In aggregated query without GROUP BY, expression #1 of SELECT list contains nonaggregated column 'sql_modes.author.id'; this is incompatible with sql_mode=only_full_group_by
SELECT CAST(0 AS UNSIGNED) - 1 AS a;
= error 1690 22003: BIGINT UNSIGNED value is out of range in '(0 - 1)'
SELECT NOT 1 BETWEEN -5 AND 5 AS a;
= a
= 0
CREATE TABLE negated (a INT, b INT AS (NOT a BETWEEN -5 AND 5) STORED);
= rows 0
INSERT INTO negated (a) VALUES (1);
= rows 1
SELECT b FROM negated;
= b
= 0

# NO_AUTO_VALUE_ON_ZERO
CREATE TABLE ticket (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0
INSERT INTO ticket VALUES (0, 1);
= rows 1, key 1
LOAD DATA LOCAL INFILE 'f' INTO TABLE ticket (n) SET id = NULL /* file:2\n*/;
= rows 1
SELECT n, id = 0 AS zero FROM ticket ORDER BY n;
= n | zero
= 1 | 0
= 2 | 0

# NO_BACKSLASH_ESCAPES
CREATE TABLE file (id INT PRIMARY KEY, path VARCHAR(40), KEY (path));
= rows 0
INSERT INTO file VALUES (1, 'd:\work\plan.txt'), (2, 'd:workshop'), (3, 'a_b'), (4, 'a\xb');
= rows 4
SELECT id FROM file WHERE path LIKE 'd:\work%' ORDER BY id;
= id
= 1
= 2
SELECT id FROM file IGNORE INDEX (path) WHERE path NOT LIKE 'a\_b' ORDER BY id;
= id
= 1
= 2
= 4
SELECT id FROM file WHERE path LIKE 'a|_b' ESCAPE '|';
= id
= 3
SELECT JSON_SEARCH(JSON_ARRAY('a_b', 'a\xb'), 'all', 'a\_b') AS found;
= found
= "$[0]"
SHOW VARIABLES LIKE 'sql\_notes';
= Variable_name | Value
= sql_notes | ON
SHOW TABLES WHERE Tables_in_sql_modes LIKE CONCAT('\%', 'file');
= Tables_in_sql_modes
SELECT COUNT(*) AS n FROM information_schema.SCHEMATA WHERE SCHEMA_NAME LIKE 'sql\_modes';
= n
= 1

# STRICT_TRANS_TABLES, STRICT_ALL_TABLES, TRADITIONAL
CREATE TABLE reading (id INT PRIMARY KEY, t TINYINT, b BIT(2), d DATE, s TIME);
= rows 0
INSERT INTO reading (id, t, b) VALUES (1, 300, 9);
= error 1264 22003: Out of range value for column 't' at row 1
CREATE TABLE wide (v VARCHAR(20000));
= error 1074 42000: Column length too big for column 'v' (max = 16383); use BLOB or TEXT instead
SELECT CONVERT(0x41FF USING utf8mb4) AS a;
= a
= NULL
= warning 1300: Invalid utf8mb4 character string: 'FF'
SET auto_increment_increment = 0;
= rows 0
= warning 1292: Truncated incorrect auto_increment_increment value: '0'

# NO_ZERO_DATE, NO_ZERO_IN_DATE, ALLOW_INVALID_DATES, TIME_TRUNCATE_FRACTIONAL
SELECT DATE '0000-00-00' IS NULL AS a;
= error 1525 HY000: Incorrect DATE value: '0000-00-00'
SELECT CONCAT(TIMESTAMP '2020-00-01 10:00:00') AS a;
= error 1525 HY000: Incorrect DATETIME value: '2020-00-01 10:00:00'
INSERT INTO reading (id, d) VALUES (2, '0000-00-00');
= error 1292 22007: Incorrect date value: '0000-00-00' for column 'd' at row 1
INSERT INTO reading (id, d) VALUES (3, '2020-00-01');
= error 1292 22007: Incorrect date value: '2020-00-01' for column 'd' at row 1
INSERT INTO reading (id, d) VALUES (4, '2021-02-30');
= error 1292 22007: Incorrect date value: '2021-02-30' for column 'd' at row 1
INSERT INTO reading (id, s) VALUES (5, '10:00:00.6');
= rows 1
SELECT id, t, CONCAT(d) AS d, s FROM reading ORDER BY id;
= id | t | d | s
= 5 | NULL | NULL | 10:00:01

# ERROR_FOR_DIVISION_BY_ZERO, NO_ENGINE_SUBSTITUTION
SELECT 1 / 0 AS a;
= a
= NULL
= warning 1365: Division by 0
CREATE TABLE other (a INT) ENGINE = Nonesuch;
= error 1286 42000: Unknown storage engine 'Nonesuch'
