# The catalog and SHOW CREATE TABLE return what was declared.
# Its deprecation warnings are left out.
CREATE TABLE jar (id INT PRIMARY KEY, seen DATETIME(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6), label VARCHAR(10) CHARACTER SET utf8mb3, plain TEXT) DEFAULT CHARSET = utf8mb4 COLLATE = utf8mb4_bin;
= rows 0
= warning 1287: 'utf8mb3' is deprecated and will be removed in a future release. Please use utf8mb4 instead
SHOW CREATE TABLE jar;
= Table | Create Table
= jar | CREATE TABLE `jar` (\n  `id` int NOT NULL,\n  `seen` datetime(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6),\n  `label` varchar(10) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL,\n  `plain` text COLLATE utf8mb4_bin,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin
CREATE TABLE texts (a CHAR(2), b VARCHAR(20000), c CHAR(2) BINARY, d CHAR(2) CHARACTER SET gbk BINARY, e NCHAR(2), f CHAR(2) ASCII, g CHAR(2) UNICODE, h TEXT(200), i TEXT(200) CHARSET utf8mb4, j CHAR(2) CHARSET binary, k ENUM('é', 'it''s') COLLATE latin1_swedish_ci, l SET('a', 'bc'), m TEXT CHARSET utf16, n JSON) CHARSET latin1;
= rows 0
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 1287: 'ASCII' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
= warning 1287: 'UNICODE' is deprecated and will be removed in a future release. Please use CHARACTER SET charset_name instead
SHOW CREATE TABLE texts;
= Table | Create Table
= texts | CREATE TABLE `texts` (\n  `a` char(2) DEFAULT NULL,\n  `b` varchar(20000) DEFAULT NULL,\n  `c` char(2) CHARACTER SET latin1 COLLATE latin1_bin DEFAULT NULL,\n  `d` char(2) CHARACTER SET gbk COLLATE gbk_bin DEFAULT NULL,\n  `e` char(2) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL,\n  `f` char(2) CHARACTER SET latin1 COLLATE latin1_swedish_ci DEFAULT NULL,\n  `g` char(2) CHARACTER SET ucs2 COLLATE ucs2_general_ci DEFAULT NULL,\n  `h` tinytext,\n  `i` text CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_ai_ci,\n  `j` binary(2) DEFAULT NULL,\n  `k` enum('é','it''s') CHARACTER SET latin1 COLLATE latin1_swedish_ci DEFAULT NULL,\n  `l` set('a','bc') DEFAULT NULL,\n  `m` text CHARACTER SET utf16 COLLATE utf16_general_ci,\n  `n` json DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=latin1
CREATE TABLE defaults (a TIMESTAMP NULL, b TIMESTAMP(2) NOT NULL DEFAULT NOW(2), c VARBINARY(4) DEFAULT 'ab', d BINARY(2) DEFAULT 0xFF01, e VARCHAR(9) DEFAULT 'a\nb\\''' COMMENT 'x\ny', f INT DEFAULT ((1 + 2)), g BIT(3) DEFAULT 5, h YEAR, i DOUBLE(7,2) DEFAULT 1.5, j INT(5) ZEROFILL DEFAULT 7, k TINYINT(1) UNSIGNED, l BOOL DEFAULT TRUE, m VARBINARY(2) DEFAULT '', n CHAR(36) DEFAULT (uuid()), o INT ZEROFILL, p DATETIME ON UPDATE NOW());
= rows 0
= warning 1681: Specifying number of digits for floating point data types is deprecated and will be removed in a future release.
= warning 1681: The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column.
SHOW CREATE TABLE defaults;
= Table | Create Table
= defaults | CREATE TABLE `defaults` (\n  `a` timestamp NULL DEFAULT NULL,\n  `b` timestamp(2) NOT NULL DEFAULT CURRENT_TIMESTAMP(2),\n  `c` varbinary(4) DEFAULT 'ab',\n  `d` binary(2) DEFAULT 0xFF01,\n  `e` varchar(9) DEFAULT 'a\\nb\\\\''' COMMENT 'x\\ny',\n  `f` int DEFAULT ((1 + 2)),\n  `g` bit(3) DEFAULT b'101',\n  `h` year DEFAULT NULL,\n  `i` double(7,2) DEFAULT '1.50',\n  `j` int(5) unsigned zerofill DEFAULT '00007',\n  `k` tinyint unsigned DEFAULT NULL,\n  `l` tinyint(1) DEFAULT '1',\n  `m` varbinary(2) DEFAULT '',\n  `n` char(36) DEFAULT (uuid()),\n  `o` int(10) unsigned zerofill DEFAULT NULL,\n  `p` datetime DEFAULT NULL ON UPDATE CURRENT_TIMESTAMP\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SHOW COLUMNS FROM defaults;
= Field | Type | Null | Key | Default | Extra
= a | timestamp | YES |  | NULL | 
= b | timestamp(2) | NO |  | CURRENT_TIMESTAMP(2) | DEFAULT_GENERATED
= c | varbinary(4) | YES |  | 0x6162 | 
= d | binary(2) | YES |  | 0xFF01 | 
= e | varchar(9) | YES |  | a\nb\\' | 
= f | int | YES |  | (1 + 2) | DEFAULT_GENERATED
= g | bit(3) | YES |  | b'101' | 
= h | year | YES |  | NULL | 
= i | double(7,2) | YES |  | 1.50 | 
= j | int(5) unsigned zerofill | YES |  | 00007 | 
= k | tinyint unsigned | YES |  | NULL | 
= l | tinyint(1) | YES |  | 1 | 
= m | varbinary(2) | YES |  |  | 
= n | char(36) | YES |  | uuid() | DEFAULT_GENERATED
= o | int(10) unsigned zerofill | YES |  | NULL | 
= p | datetime | YES |  | NULL | on update CURRENT_TIMESTAMP
CREATE TABLE indexed (a INT NOT NULL, b INT, c VARCHAR(3000) CHARSET ascii, KEY kc (c) COMMENT 'by c', UNIQUE ub USING BTREE (b) INVISIBLE, UNIQUE ua (a)) ROW_FORMAT = dynamic STATS_PERSISTENT = 0 MAX_ROWS = 9 MIN_ROWS = 2 AVG_ROW_LENGTH = 5 PACK_KEYS = 1 CHECKSUM = 1 DELAY_KEY_WRITE = 1 STATS_AUTO_RECALC = 1 STATS_SAMPLE_PAGES = 4 COMMENT 'notes';
differs: ignored options give warning 1618
= rows 0
= warning 1618: <STATS_PERSISTENT = 0> option ignored: statistics are always persistent
= warning 1618: <MAX_ROWS = 9> option ignored: tables grow as needed
= warning 1618: <MIN_ROWS = 2> option ignored: tables grow as needed
= warning 1618: <AVG_ROW_LENGTH = 5> option ignored: tables grow as needed
= warning 1618: <PACK_KEYS = 1> option ignored: only ENGINE=XENGINE compresses a table
= warning 1618: <CHECKSUM = 1> option ignored: CHECKSUM TABLE always reads the rows
= warning 1618: <DELAY_KEY_WRITE = 1> option ignored: indexes are written with their rows
SHOW CREATE TABLE indexed;
= Table | Create Table
= indexed | CREATE TABLE `indexed` (\n  `a` int NOT NULL,\n  `b` int DEFAULT NULL,\n  `c` varchar(3000) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL,\n  UNIQUE KEY `ua` (`a`),\n  UNIQUE KEY `ub` (`b`) USING BTREE /*!80000 INVISIBLE */,\n  KEY `kc` (`c`) COMMENT 'by c'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci MIN_ROWS=2 MAX_ROWS=9 AVG_ROW_LENGTH=5 PACK_KEYS=1 STATS_PERSISTENT=0 STATS_AUTO_RECALC=1 STATS_SAMPLE_PAGES=4 CHECKSUM=1 DELAY_KEY_WRITE=1 ROW_FORMAT=DYNAMIC COMMENT='notes'
SELECT TABLE_NAME, COLUMN_NAME, COLUMN_KEY, CHARACTER_MAXIMUM_LENGTH, CHARACTER_OCTET_LENGTH, NUMERIC_PRECISION, NUMERIC_SCALE, CHARACTER_SET_NAME, COLLATION_NAME, EXTRA FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY 1, ordinal_position;
= TABLE_NAME | COLUMN_NAME | COLUMN_KEY | CHARACTER_MAXIMUM_LENGTH | CHARACTER_OCTET_LENGTH | NUMERIC_PRECISION | NUMERIC_SCALE | CHARACTER_SET_NAME | COLLATION_NAME | EXTRA
= defaults | a |  | NULL | NULL | NULL | NULL | NULL | NULL | 
= defaults | b |  | NULL | NULL | NULL | NULL | NULL | NULL | DEFAULT_GENERATED
= defaults | c |  | 4 | 4 | NULL | NULL | NULL | NULL | 
= defaults | d |  | 2 | 2 | NULL | NULL | NULL | NULL | 
= defaults | e |  | 9 | 36 | NULL | NULL | utf8mb4 | utf8mb4_0900_ai_ci | 
= defaults | f |  | NULL | NULL | 10 | 0 | NULL | NULL | DEFAULT_GENERATED
= defaults | g |  | NULL | NULL | 3 | NULL | NULL | NULL | 
= defaults | h |  | NULL | NULL | NULL | NULL | NULL | NULL | 
= defaults | i |  | NULL | NULL | 7 | 2 | NULL | NULL | 
= defaults | j |  | NULL | NULL | 10 | 0 | NULL | NULL | 
= defaults | k |  | NULL | NULL | 3 | 0 | NULL | NULL | 
= defaults | l |  | NULL | NULL | 3 | 0 | NULL | NULL | 
= defaults | m |  | 2 | 2 | NULL | NULL | NULL | NULL | 
= defaults | n |  | 36 | 144 | NULL | NULL | utf8mb4 | utf8mb4_0900_ai_ci | DEFAULT_GENERATED
= defaults | o |  | NULL | NULL | 10 | 0 | NULL | NULL | 
= defaults | p |  | NULL | NULL | NULL | NULL | NULL | NULL | on update CURRENT_TIMESTAMP
= indexed | a | PRI | NULL | NULL | 10 | 0 | NULL | NULL | 
= indexed | b | UNI | NULL | NULL | 10 | 0 | NULL | NULL | 
= indexed | c | MUL | 3000 | 3000 | NULL | NULL | ascii | ascii_general_ci | 
= jar | id | PRI | NULL | NULL | 10 | 0 | NULL | NULL | 
= jar | seen |  | NULL | NULL | NULL | NULL | NULL | NULL | DEFAULT_GENERATED on update CURRENT_TIMESTAMP(6)
= jar | label |  | 10 | 30 | NULL | NULL | utf8mb3 | utf8mb3_general_ci | 
= jar | plain |  | 65535 | 65535 | NULL | NULL | utf8mb4 | utf8mb4_bin | 
= texts | a |  | 2 | 2 | NULL | NULL | latin1 | latin1_swedish_ci | 
= texts | b |  | 20000 | 20000 | NULL | NULL | latin1 | latin1_swedish_ci | 
= texts | c |  | 2 | 2 | NULL | NULL | latin1 | latin1_bin | 
= texts | d |  | 2 | 4 | NULL | NULL | gbk | gbk_bin | 
= texts | e |  | 2 | 6 | NULL | NULL | utf8mb3 | utf8mb3_general_ci | 
= texts | f |  | 2 | 2 | NULL | NULL | latin1 | latin1_swedish_ci | 
= texts | g |  | 2 | 4 | NULL | NULL | ucs2 | ucs2_general_ci | 
= texts | h |  | 255 | 255 | NULL | NULL | latin1 | latin1_swedish_ci | 
= texts | i |  | 65535 | 65535 | NULL | NULL | utf8mb4 | utf8mb4_0900_ai_ci | 
= texts | j |  | 2 | 2 | NULL | NULL | NULL | NULL | 
= texts | k |  | 4 | 4 | NULL | NULL | latin1 | latin1_swedish_ci | 
= texts | l |  | 4 | 4 | NULL | NULL | latin1 | latin1_swedish_ci | 
= texts | m |  | 32767 | 65535 | NULL | NULL | utf16 | utf16_general_ci | 
= texts | n |  | NULL | NULL | NULL | NULL | NULL | NULL | 
SELECT TABLE_NAME, TABLE_COLLATION, ROW_FORMAT, CREATE_OPTIONS, TABLE_COMMENT FROM information_schema.tables WHERE table_schema = DATABASE() ORDER BY 1;
= TABLE_NAME | TABLE_COLLATION | ROW_FORMAT | CREATE_OPTIONS | TABLE_COMMENT
= defaults | utf8mb4_0900_ai_ci | Dynamic |  | 
= indexed | utf8mb4_0900_ai_ci | Dynamic | max_rows=9 min_rows=2 avg_row_length=5 row_format=DYNAMIC stats_sample_pages=4 stats_auto_recalc=1 stats_persistent=0 pack_keys=1 checksum=1 delay_key_write=1 | notes
= jar | utf8mb4_bin | Dynamic |  | 
= texts | latin1_swedish_ci | Dynamic |  | 
SELECT INDEX_NAME, INDEX_COMMENT, IS_VISIBLE FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'indexed' ORDER BY 1;
= INDEX_NAME | INDEX_COMMENT | IS_VISIBLE
= kc | by c | YES
= ua |  | YES
= ub |  | NO
SELECT COLUMN_NAME, HISTOGRAM FROM information_schema.column_statistics WHERE schema_name = DATABASE();
= COLUMN_NAME | HISTOGRAM
ALTER TABLE indexed ALTER INDEX ub VISIBLE, RENAME INDEX kc TO kd, ROW_FORMAT = DEFAULT, MAX_ROWS = 0, STATS_PERSISTENT = DEFAULT;
= rows 0
CREATE TABLE copied LIKE indexed;
= rows 0
SHOW CREATE TABLE copied;
= Table | Create Table
= copied | CREATE TABLE `copied` (\n  `a` int NOT NULL,\n  `b` int DEFAULT NULL,\n  `c` varchar(3000) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL,\n  UNIQUE KEY `ua` (`a`),\n  UNIQUE KEY `ub` (`b`) USING BTREE,\n  KEY `kd` (`c`) COMMENT 'by c'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci MIN_ROWS=2 AVG_ROW_LENGTH=5 PACK_KEYS=1 STATS_AUTO_RECALC=1 STATS_SAMPLE_PAGES=4 CHECKSUM=1 DELAY_KEY_WRITE=1 COMMENT='notes'
ALTER TABLE jar DEFAULT CHARSET latin1;
= rows 0
ALTER TABLE jar ADD added TEXT;
= rows 0
SHOW CREATE TABLE jar;
= Table | Create Table
= jar | CREATE TABLE `jar` (\n  `id` int NOT NULL,\n  `seen` datetime(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6),\n  `label` varchar(10) CHARACTER SET utf8mb3 COLLATE utf8mb3_general_ci DEFAULT NULL,\n  `plain` text CHARACTER SET utf8mb4 COLLATE utf8mb4_bin,\n  `added` text,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=latin1
ALTER TABLE jar CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci;
= rows 0
SHOW CREATE TABLE jar;
= Table | Create Table
= jar | CREATE TABLE `jar` (\n  `id` int NOT NULL,\n  `seen` datetime(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6),\n  `label` varchar(10) CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci DEFAULT NULL,\n  `plain` text COLLATE utf8mb4_unicode_ci,\n  `added` mediumtext COLLATE utf8mb4_unicode_ci,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci
CREATE TABLE early (a CHAR(1));
= rows 0
ALTER DATABASE CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
= rows 1
SHOW CREATE DATABASE catalog;
= Database | Create Database
= catalog | CREATE DATABASE `catalog` /*!40100 DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin */ /*!80016 DEFAULT ENCRYPTION='N' */
ALTER SCHEMA catalog DEFAULT CHARSET = gbk;
= rows 1
SHOW CREATE DATABASE catalog;
= Database | Create Database
= catalog | CREATE DATABASE `catalog` /*!40100 DEFAULT CHARACTER SET gbk */ /*!80016 DEFAULT ENCRYPTION='N' */
SELECT @@character_set_database, @@collation_database, DEFAULT_CHARACTER_SET_NAME FROM information_schema.schemata WHERE schema_name = DATABASE();
= @@character_set_database | @@collation_database | DEFAULT_CHARACTER_SET_NAME
= gbk | gbk_chinese_ci | gbk
ALTER TABLE early ADD b CHAR(1);
= rows 0
SHOW CREATE TABLE early;
= Table | Create Table
= early | CREATE TABLE `early` (\n  `a` char(1) DEFAULT NULL,\n  `b` char(1) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE late (z CHAR(1)) SELECT a, 'x' AS b FROM early;
= rows 0
SHOW CREATE TABLE late;
= Table | Create Table
= late | CREATE TABLE `late` (\n  `z` char(1) DEFAULT NULL,\n  `a` char(1) CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_ai_ci DEFAULT NULL,\n  `b` varchar(1) CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_ai_ci NOT NULL DEFAULT ''\n) ENGINE=InnoDB DEFAULT CHARSET=gbk
ALTER DATABASE catalog_missing CHARSET latin1;
= error 3503 42Y07: Database 'catalog_missing' doesn't exist
CREATE TABLE bad (a CHAR(1) CHARSET latin1 COLLATE utf8mb4_bin);
= error 1253 42000: COLLATION 'utf8mb4_bin' is not valid for CHARACTER SET 'latin1'
CREATE TABLE bad (a INT) CHARSET latin1 COLLATE utf8mb4_bin;
= error 1253 42000: COLLATION 'utf8mb4_bin' is not valid for CHARACTER SET 'latin1'
CREATE TABLE bad (a VARCHAR(20000) CHARSET utf8mb4);
= error 1074 42000: Column length too big for column 'a' (max = 16383); use BLOB or TEXT instead
CREATE TABLE bad (a CHAR(1) CHARSET ascii DEFAULT 'é');
= error 1067 42000: Invalid default value for 'a'
CREATE TABLE bad (a ENUM('x', 'X'));
= error 1291 HY000: Column 'a' has duplicated value 'x' in ENUM
CREATE TABLE bad (a SET('x,y'));
= error 1367 22007: Illegal set 'x,y' value found during parsing
CREATE TABLE bad (a INT, PRIMARY KEY (a) INVISIBLE);
= error 3522 HY000: A primary key index cannot be invisible
CREATE TABLE bad (a INT ON UPDATE NOW());
= error 1294 HY000: Invalid ON UPDATE clause for 'a' column
SHOW COLLATION LIKE 'utf8mb4\_0900%';
= Collation | Charset | Id | Default | Compiled | Sortlen | Pad_attribute
= utf8mb4_0900_ai_ci | utf8mb4 | 255 | Yes | Yes | 0 | NO PAD
= utf8mb4_0900_as_ci | utf8mb4 | 305 |  | Yes | 0 | NO PAD
= utf8mb4_0900_as_cs | utf8mb4 | 278 |  | Yes | 0 | NO PAD
= utf8mb4_0900_bin | utf8mb4 | 309 |  | Yes | 1 | NO PAD
SHOW CHARACTER SET LIKE 'gb%';
= Charset | Description | Default collation | Maxlen
= gb18030 | China National Standard GB18030 | gb18030_chinese_ci | 4
= gb2312 | GB2312 Simplified Chinese | gb2312_chinese_ci | 2
= gbk | GBK Simplified Chinese | gbk_chinese_ci | 2
SET sql_mode = 'ANSI_QUOTES';
= rows 0
SHOW CREATE TABLE early;
= Table | Create Table
= early | CREATE TABLE "early" (\n  "a" char(1) DEFAULT NULL,\n  "b" char(1) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SET sql_mode = DEFAULT, sql_quote_show_create = 0;
= rows 0
SHOW CREATE TABLE early;
= Table | Create Table
= early | CREATE TABLE early (\n  a char(1) DEFAULT NULL,\n  b char(1) DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
# What mysqldump sends and writes by default.
SELECT COLUMN_NAME, JSON_EXTRACT(HISTOGRAM, '$."number-of-buckets-specified"') FROM information_schema.COLUMN_STATISTICS WHERE SCHEMA_NAME = 'catalog' AND TABLE_NAME = 'early';
= COLUMN_NAME | JSON_EXTRACT(HISTOGRAM, '$."number-of-buckets-specified"')
SELECT DISTINCT TABLESPACE_NAME FROM INFORMATION_SCHEMA.PARTITIONS WHERE TABLE_SCHEMA IN ('catalog_missing');
= TABLESPACE_NAME
/*!40101 SET @saved_cs_client = @@character_set_client */;
= rows 0
/*!50503 SET character_set_client = utf8mb4 */;
= rows 0
/*!40101 SET character_set_client = @saved_cs_client */;
= rows 0
/*!50606 SET @OLD_INNODB_STATS_AUTO_RECALC = @@INNODB_STATS_AUTO_RECALC */;
= rows 0
