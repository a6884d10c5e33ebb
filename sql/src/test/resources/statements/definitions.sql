# Schemas as dumps and tools write them, and what else the grammar of definitions has.
CREATE DATABASE /*!32312 IF NOT EXISTS*/ `definitions` /*!40100 DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin */ /*!80016 DEFAULT ENCRYPTION='N' */;
= rows 1
= note 1007: Can't create database 'definitions'; database exists
DROP TABLE IF EXISTS `dumped`;
= rows 0
= note 1051: Unknown table 'definitions.dumped'
CREATE TABLE `dumped` (
  `id` bigint(20) unsigned NOT NULL AUTO_INCREMENT,
  `doc` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL CHECK (json_valid(`doc`)),
  `at` datetime(6) NOT NULL DEFAULT current_timestamp(6) ON UPDATE current_timestamp(6),
  `bits` bit(8) DEFAULT b'101',
  `kind` enum('a','it''s') CHARACTER SET utf8mb4 NOT NULL DEFAULT 'a',
  `note` tinytext DEFAULT NULL COMMENT 'what; it, is',
  PRIMARY KEY (`id`),
  UNIQUE KEY `kind` (`kind`,`at`) USING BTREE,
  KEY `doc` (`doc`(20)) COMMENT 'short'
) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 ROW_FORMAT=DYNAMIC COMMENT='a dump''s';
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
SHOW CREATE TABLE dumped;
= Table | Create Table
= dumped | CREATE TABLE `dumped` (\n  `id` bigint unsigned NOT NULL AUTO_INCREMENT,\n  `doc` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,\n  `at` datetime(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6),\n  `bits` bit(8) DEFAULT b'101',\n  `kind` enum('a','it''s') CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_ai_ci NOT NULL DEFAULT 'a',\n  `note` tinytext COMMENT 'what; it, is',\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `kind` (`kind`,`at`) USING BTREE,\n  KEY `doc` (`doc`(20)) COMMENT 'short',\n  CONSTRAINT `dumped_chk_1` CHECK (json_valid(`doc`))\n) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci ROW_FORMAT=DYNAMIC COMMENT='a dump''s'
/*!40000 ALTER TABLE `dumped` DISABLE KEYS */;
differs: ignored options give warning 1618
= rows 0
= warning 1618: <DISABLE KEYS> option ignored: indexes are always maintained
INSERT INTO dumped (doc) VALUES ('{}');
= rows 1, key 17
/*!40000 ALTER TABLE `dumped` ENABLE KEYS */;
differs: no note that ENABLE KEYS has no effect
= rows 0
CREATE TABLE `exported` (`id` int(11) NOT NULL, `name` varchar(10) NOT NULL) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
ALTER TABLE `exported` ADD PRIMARY KEY (`id`), ADD KEY `name` (`name`);
= rows 0
ALTER TABLE `exported` MODIFY `id` int(11) NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=50;
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
INSERT INTO exported (name) VALUES ('x');
= rows 1, key 50
ALTER TABLE exported ENGINE=InnoDB AUTO_INCREMENT=70;
= rows 0
INSERT INTO exported (name) VALUES ('y');
= rows 1, key 70
ALTER TABLE exported COMMENT = 'kept', ALGORITHM = COPY, LOCK = SHARED;
= rows 2
ALTER TABLE exported ADD COLUMN (x INT, KEY by_x (x)), ADD CONSTRAINT u UNIQUE INDEX (x, name);
= rows 0
SHOW CREATE TABLE exported;
= Table | Create Table
= exported | CREATE TABLE `exported` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `name` varchar(10) NOT NULL,\n  `x` int DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `u` (`x`,`name`),\n  KEY `name` (`name`),\n  KEY `by_x` (`x`)\n) ENGINE=InnoDB AUTO_INCREMENT=71 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci COMMENT='kept'
CREATE TABLE filled (v INT);
= rows 0
INSERT INTO filled VALUES (1), (2), (3);
= rows 3
ALTER TABLE filled ADD id INT NOT NULL AUTO_INCREMENT PRIMARY KEY FIRST;
= rows 0
INSERT INTO filled (v) VALUES (4);
= rows 1, key 4
ALTER TABLE filled ADD uid CHAR(36) NOT NULL DEFAULT (UUID()) UNIQUE;
differs: MySQL refuses to fill rows from UUID(), which is unsafe for its binary log
= rows 4
SELECT COUNT(DISTINCT uid) FROM filled;
differs: follows from the statement before
= COUNT(DISTINCT uid)
= 4
CREATE TABLE words (date date, time time(3), comment varchar(10) comment 'c', first int, after int, type int, status int, enum enum('a','b ') default 'a', hash int, visible int, year year, text text(10), bool bool, tables int, KEY comment (comment), PRIMARY KEY named (first));
= rows 0
ALTER TABLE words MODIFY after INT FIRST, ADD engine INT AFTER after, DROP type;
= rows 0
SHOW CREATE TABLE words;
= Table | Create Table
= words | CREATE TABLE `words` (\n  `after` int DEFAULT NULL,\n  `engine` int DEFAULT NULL,\n  `date` date DEFAULT NULL,\n  `time` time(3) DEFAULT NULL,\n  `comment` varchar(10) DEFAULT NULL COMMENT 'c',\n  `first` int NOT NULL,\n  `status` int DEFAULT NULL,\n  `enum` enum('a','b') DEFAULT 'a',\n  `hash` int DEFAULT NULL,\n  `visible` int DEFAULT NULL,\n  `year` year DEFAULT NULL,\n  `text` tinytext,\n  `bool` tinyint(1) DEFAULT NULL,\n  `tables` int DEFAULT NULL,\n  PRIMARY KEY (`first`),\n  KEY `comment` (`comment`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE kinds (a DOUBLE PRECISION, b NATIONAL CHARACTER VARYING(5), c CHAR BYTE, d LONG VARBINARY, e FLOAT(30), f TEXT(70000), g DEC(5), h SERIAL, i MIDDLEINT UNSIGNED, j VARCHAR(3) BINARY, k BOOLEAN DEFAULT TRUE, l DATE DEFAULT '2026-01-02', m INT DEFAULT (1 + 1));
= rows 0
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
DESCRIBE kinds;
= Field | Type | Null | Key | Default | Extra
= a | double | YES |  | NULL | 
= b | varchar(5) | YES |  | NULL | 
= c | binary(1) | YES |  | NULL | 
= d | mediumblob | YES |  | NULL | 
= e | double | YES |  | NULL | 
= f | mediumtext | YES |  | NULL | 
= g | decimal(5,0) | YES |  | NULL | 
= h | bigint unsigned | NO | PRI | NULL | auto_increment
= i | mediumint unsigned | YES |  | NULL | 
= j | varchar(3) | YES |  | NULL | 
= k | tinyint(1) | YES |  | 1 | 
= l | date | YES |  | 2026-01-02 | 
= m | int | YES |  | (1 + 1) | DEFAULT_GENERATED
CREATE TABLE bytes (a VARCHAR(3), b CHAR(2), c TEXT, d INT, e VARCHAR(3) CHARSET utf8mb4) DEFAULT CHARSET = binary;
= rows 0
DESCRIBE bytes;
= Field | Type | Null | Key | Default | Extra
= a | varbinary(3) | YES |  | NULL | 
= b | binary(2) | YES |  | NULL | 
= c | blob | YES |  | NULL | 
= d | int | YES |  | NULL | 
= e | varchar(3) | YES |  | NULL | 
CREATE TABLE queried (a VARCHAR(3)) COLLATE utf8mb4_bin SELECT 'x' AS b;
= rows 1
SELECT COLUMN_NAME, COLLATION_NAME FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = 'definitions' AND TABLE_NAME = 'queried' ORDER BY 1;
= COLUMN_NAME | COLLATION_NAME
= a | utf8mb4_bin
= b | utf8mb4_0900_ai_ci
CREATE TABLE wrong (a INT, CHECK (a >));
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '))' at line 1
CREATE TABLE wrong (a INT DEFAULT b);
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'b)' at line 1
CREATE TABLE wrong (a INT(3, 2));
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', 2))' at line 1
CREATE TABLE wrong (a VARCHAR);
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ')' at line 1
CREATE TABLE wrong (a INT) nothing;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'nothing' at line 1
CREATE TABLE wrong (a INT,);
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ')' at line 1
CREATE TABLE select (a INT);
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'select (a INT)' at line 1
ALTER TABLE exported ADD COLUMN KEY INT;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'KEY INT' at line 1
DROP TABLE exported, ;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '' at line 1
RENAME TABLE exported;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '' at line 1
CREATE TABLE wrong (a INT, FULLTEXT KEY words (a));
= error 1283 HY000: Column 'a' cannot be part of FULLTEXT index
ALTER DATABASE definitions CHARACTER SET utf8mb4;
= rows 1
CREATE TABLE of_mariadb (a INT) PAGE_CHECKSUM=1;
differs: the table options of MariaDB's dumps are accepted
= rows 0
CREATE TABLE dated (d DATE DEFAULT DATE '2026-01-02');
differs: a DATE literal is accepted as a default
= rows 0

# At most 64 indexes, and a default under NO_BACKSLASH_ESCAPES.
CREATE TABLE crowded (a INT,
  KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a),
  KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a),
  KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a),
  KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a),
  KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a), KEY (a));
= error 1069 42000: Too many keys specified; max 64 keys allowed
SET sql_mode = NO_BACKSLASH_ESCAPES;
= rows 0
CREATE TABLE slashed (a CHAR(3) DEFAULT 'a\b');
= rows 0
INSERT INTO slashed VALUES ();
= rows 1
SELECT HEX(a) FROM slashed;
= HEX(a)
= 615C62
