# Independent cases.

# Auto increment step
SET auto_increment_increment = 5;
= rows 0
CREATE TABLE seq (id INT AUTO_INCREMENT PRIMARY KEY);
= rows 0
INSERT INTO seq VALUES (NULL),(NULL),(NULL);
= rows 3, key 1
SELECT id FROM seq ORDER BY id;
= id
= 1
= 6
= 11
SET auto_increment_increment = 1;
= rows 0
DROP TABLE seq;
= rows 0

# Search ignores binary
CREATE TABLE tag (s VARCHAR(20) COLLATE utf8mb4_bin);
= rows 0
INSERT INTO tag VALUES ('red,blue');
= rows 1
SELECT INSTR(s,'BLUE'), FIND_IN_SET('RED',s) FROM tag;
= INSTR(s,'BLUE') | FIND_IN_SET('RED',s)
= 0 | 0
DROP TABLE tag;
= rows 0

# Latin1 bytes
CREATE TABLE town (s VARCHAR(10) CHARACTER SET latin1);
= rows 0
INSERT INTO town VALUES ('Köln');
= rows 1
SELECT LENGTH(s), HEX(s), CHARSET(s) FROM town;
= LENGTH(s) | HEX(s) | CHARSET(s)
= 4 | 4BF66C6E | latin1
DROP TABLE town;
= rows 0

# Auto increment after update
CREATE TABLE seq (id INT AUTO_INCREMENT PRIMARY KEY);
= rows 0
INSERT INTO seq VALUES (NULL);
= rows 1, key 1
UPDATE seq SET id = 40;
= rows 1
INSERT INTO seq VALUES (NULL);
= rows 1, key 41
SELECT id FROM seq ORDER BY id;
= id
= 40
= 41
DROP TABLE seq;
= rows 0

# Invalid utf8 stored
CREATE TABLE memo (s VARCHAR(10));
= rows 0
INSERT INTO memo VALUES (UNHEX('41FE42'));
= error 1366 HY000: Incorrect string value: '\\xFEB' for column 's' at row 1
SELECT HEX(s) FROM memo;
= HEX(s)
DROP TABLE memo;
= rows 0

# Group by selected name
CREATE TABLE lft (k INT);
= rows 0
CREATE TABLE rgt (k INT);
= rows 0
SELECT lft.k, COUNT(*) FROM lft JOIN rgt ON lft.k = rgt.k GROUP BY k;
= k | COUNT(*)
DROP TABLE lft, rgt;
= rows 0

# Collation function
SELECT COLLATION(_utf8mb4'q' COLLATE utf8mb4_bin), COERCIBILITY('q');
= COLLATION(_utf8mb4'q' COLLATE utf8mb4_bin) | COERCIBILITY('q')
= utf8mb4_bin | 4

# Dependency through left join
CREATE TABLE shelf (id INT PRIMARY KEY, label CHAR(5));
= rows 0
CREATE TABLE book (id INT PRIMARY KEY, shelf INT);
= rows 0
SELECT book.id, shelf.label FROM book LEFT JOIN shelf ON shelf.id = book.shelf GROUP BY book.id;
= id | label
DROP TABLE shelf, book;
= rows 0

# Join update without key
CREATE TABLE sale (n INT);
= rows 0
CREATE TABLE goal (g INT);
= rows 0
UPDATE sale JOIN goal ON g = n SET n = 0;
= rows 0
DROP TABLE sale, goal;
= rows 0

# Alter to auto increment
CREATE TABLE seq (id INT NOT NULL);
= rows 0
INSERT INTO seq VALUES (0),(0);
= rows 2
ALTER TABLE seq MODIFY id INT AUTO_INCREMENT PRIMARY KEY;
= rows 2
SELECT id FROM seq ORDER BY id;
= id
= 1
= 2
DROP TABLE seq;
= rows 0

# Alias in having aggregate
CREATE TABLE crate (kilos INT);
= rows 0
INSERT INTO crate VALUES (2), (8);
= rows 2
SELECT kilos AS mass FROM crate GROUP BY kilos HAVING SUM(mass) > 4;
= mass
= 8
DROP TABLE crate;
= rows 0

# Aggregate beside fixed column
CREATE TABLE crate (id INT PRIMARY KEY);
= rows 0
INSERT INTO crate VALUES (2), (8);
= rows 2
SELECT id, COUNT(*) FROM crate WHERE id IN (8);
= id | COUNT(*)
= 8 | 1
DROP TABLE crate;
= rows 0

# Correlated subquery in aggregate
CREATE TABLE crate (id INT PRIMARY KEY);
= rows 0
INSERT INTO crate VALUES (2), (8);
= rows 2
SELECT SUM((SELECT COUNT(*) FROM crate i WHERE i.id < o.id)) FROM crate o;
= SUM((SELECT COUNT(*) FROM crate i WHERE i.id < o.id))
= 1
DROP TABLE crate;
= rows 0

# Cyrillic short i
CREATE TABLE word (w VARCHAR(9) COLLATE utf8mb4_0900_ai_ci PRIMARY KEY);
= rows 0
INSERT INTO word VALUES ('мой'), ('мои');
= rows 2
SELECT COUNT(*) FROM word;
= COUNT(*)
= 2
DROP TABLE word;
= rows 0

# Ukrainian alphabet
CREATE TABLE word (id INT, w VARCHAR(9) COLLATE utf8mb4_0900_ai_ci);
= rows 0
INSERT INTO word VALUES (1, 'ґ'), (2, 'д'), (3, 'є'), (4, 'і'), (5, 'я');
= rows 5
SELECT GROUP_CONCAT(id ORDER BY w) FROM word;
= GROUP_CONCAT(id ORDER BY w)
= 1,2,3,4,5
DROP TABLE word;
= rows 0

# On update precision
CREATE TABLE jar (id INT PRIMARY KEY, seen DATETIME(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6));
= rows 0
SELECT extra AS extra FROM information_schema.columns WHERE table_schema = DATABASE() AND column_name = 'seen';
= extra
= DEFAULT_GENERATED on update CURRENT_TIMESTAMP(6)
DROP TABLE jar;
= rows 0

# Table collation misreported
CREATE TABLE jar (id INT PRIMARY KEY) DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_bin;
= rows 0
SELECT table_collation AS table_collation FROM information_schema.tables WHERE table_schema = DATABASE();
= table_collation
= utf8mb4_bin
SHOW CREATE TABLE jar;
= Table | Create Table
= jar | CREATE TABLE `jar` (\n  `id` int NOT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin
DROP TABLE jar;
= rows 0

# Charset replaced
CREATE TABLE jar (label VARCHAR(10) CHARACTER SET utf8mb3);
= rows 0
= warning 1287: 'utf8mb3' is deprecated and will be removed in a future release. Please use utf8mb4 instead
SELECT character_set_name AS character_set_name FROM information_schema.columns WHERE table_schema = DATABASE();
= character_set_name
= utf8mb3
DROP TABLE jar;
= rows 0

# Ignore and null handling
CREATE TABLE t (id INT PRIMARY KEY, c INT NOT NULL);
= rows 0
INSERT INTO t VALUES (2, 2), (3, 3), (4, 4);
= rows 3
DELETE IGNORE FROM t WHERE 0 < (SELECT x FROM (SELECT 2 x UNION SELECT 3) d WHERE x >= id);
= rows 1
= warning 1242: Subquery returns more than 1 row
SET sql_mode = '';
= rows 0
INSERT INTO t VALUES (2, 2) ON DUPLICATE KEY UPDATE c = NULL;
= error 1048 23000: Column 'c' cannot be null
INSERT INTO t SELECT 2, 2 ON DUPLICATE KEY UPDATE c = NULL;
= error 1048 23000: Column 'c' cannot be null
SET sql_mode = DEFAULT;
= rows 0
ALTER TABLE t MODIFY c BIGINT NOT NULL;
= rows 2
ALTER TABLE t MODIFY c BIGINT, ADD e INT;
= rows 0
ALTER TABLE t ADD CHECK (c > 0);
= rows 2
ALTER TABLE t DROP PRIMARY KEY;
= rows 2
DROP TABLE t;
= rows 0
