# One case for each SqlOption.

# Options that are implemented, or that state what PolarJ does anyway.
CREATE TABLE t (id INT PRIMARY KEY, n INT COLUMN_FORMAT DEFAULT STORAGE DISK) ENGINE=InnoDB AUTO_INCREMENT=3
  CHARSET=latin1 COLLATE=latin1_bin COMMENT='c' ENCRYPTION='N' ROW_FORMAT=DYNAMIC COMPRESSION='none' MAX_ROWS=0
  TABLESPACE=innodb_file_per_table STATS_PERSISTENT=1 STATS_AUTO_RECALC=0 STATS_SAMPLE_PAGES=9;
= rows 0
CREATE TABLE hot (a INT) COLD_STORAGE=0 HOT_PARTITIONS=0;
differs: these options belong to XENGINE
= rows 0
SELECT SQL_NO_CACHE STRAIGHT_JOIN COUNT(*) AS n FROM t;
= n
= 0
= warning 1681: 'SQL_NO_CACHE' is deprecated and will be removed in a future release.
FLUSH NO_WRITE_TO_BINLOG TABLES t;
= rows 0
INSERT LOW_PRIORITY IGNORE INTO t VALUES (1, 1);
= rows 1

# Encryption is refused when the statement runs.
CREATE TABLE secret (a INT) ENCRYPTION='Y';
differs: encryption is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'ENCRYPTION; encrypt the disks instead'
CREATE TEMPORARY TABLE secret ENCRYPTION 'y' SELECT 1 AS a;
differs: encryption is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'ENCRYPTION; encrypt the disks instead'
ALTER TABLE t ENCRYPTION='Y';
differs: encryption is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'ENCRYPTION; encrypt the disks instead'
CREATE DATABASE IF NOT EXISTS options DEFAULT ENCRYPTION='Y';
differs: encryption is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'ENCRYPTION; encrypt the disks instead'
ALTER DATABASE options ENCRYPTION='Y';
differs: encryption is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'ENCRYPTION; encrypt the disks instead'
ALTER DATABASE options ENCRYPTION='N';
= rows 1
CREATE PROCEDURE encrypts() ALTER TABLE t ENCRYPTION='Y';
= rows 0
CALL encrypts();
differs: encryption is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'ENCRYPTION; encrypt the disks instead'

# Table options.
CREATE TABLE with_autoextend_size (a INT) AUTOEXTEND_SIZE=4194304;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <AUTOEXTEND_SIZE=4194304> option ignored: tables grow as needed
CREATE TABLE with_avg_row_length (a INT) AVG_ROW_LENGTH=5;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <AVG_ROW_LENGTH=5> option ignored: tables grow as needed
CREATE TABLE with_checksum (a INT) CHECKSUM=1;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <CHECKSUM=1> option ignored: CHECKSUM TABLE always reads the rows
CREATE TABLE with_compression (a INT) COMPRESSION='zlib';
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <COMPRESSION='zlib'> option ignored: only ENGINE=XENGINE compresses a table
CREATE TABLE with_connection (a INT) CONNECTION='x';
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <CONNECTION='x'> option ignored: there are no FEDERATED tables
SHOW CREATE TABLE with_connection;
= Table | Create Table
= with_connection | CREATE TABLE `with_connection` (\n  `a` int DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci CONNECTION='x'
CREATE TABLE with_password (password INT, KEY password (password), CHECK (password > 0)) PASSWORD='x';
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <PASSWORD='x'> option ignored: access is controlled by privileges
ALTER TABLE with_password PASSWORD 'y', ADD secondary_engine INT AFTER password;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <PASSWORD 'y'> option ignored: access is controlled by privileges
INSERT INTO with_password SET password = 1;
= rows 1
UPDATE with_password password SET password = password.password + 1 WHERE password = 1;
= rows 1
SELECT password, secondary_engine password FROM with_password;
= password | password
= 2 | NULL
CREATE TABLE with_secondary (a INT) SECONDARY_ENGINE=NULL SECONDARY_ENGINE_ATTRIBUTE='{}';
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <SECONDARY_ENGINE_ATTRIBUTE='{}'> option ignored: there are no secondary engines
CREATE TABLE with_delay_key_write (a INT) DELAY_KEY_WRITE=1;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <DELAY_KEY_WRITE=1> option ignored: indexes are written with their rows
CREATE TABLE with_insert_method (a INT) INSERT_METHOD=LAST;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <INSERT_METHOD=LAST> option ignored: there are no MERGE tables
CREATE TABLE with_key_block_size (a INT) KEY_BLOCK_SIZE=8;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <KEY_BLOCK_SIZE=8> option ignored: only ENGINE=XENGINE compresses a table
CREATE TABLE with_max_rows (a INT) MAX_ROWS=9;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <MAX_ROWS=9> option ignored: tables grow as needed
CREATE TABLE with_min_rows (a INT) MIN_ROWS=2;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <MIN_ROWS=2> option ignored: tables grow as needed
CREATE TABLE with_pack_keys (a INT) PACK_KEYS=1;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <PACK_KEYS=1> option ignored: only ENGINE=XENGINE compresses a table
CREATE TABLE with_page_checksum (a INT) PAGE_CHECKSUM=0;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <PAGE_CHECKSUM=0> option ignored: pages always have checksums
CREATE TABLE with_row_format (a INT) ROW_FORMAT=COMPRESSED;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <ROW_FORMAT=COMPRESSED> option ignored: each engine has one row format
CREATE TABLE with_stats_auto_recalc (a INT) STATS_AUTO_RECALC=7;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <STATS_AUTO_RECALC=7> option ignored: it takes 0, 1 or DEFAULT
CREATE TABLE with_stats_persistent (a INT) STATS_PERSISTENT=0;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <STATS_PERSISTENT=0> option ignored: statistics are always persistent
CREATE TABLE with_stats_sample_pages (a INT) STATS_SAMPLE_PAGES=0;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <STATS_SAMPLE_PAGES=0> option ignored: it takes a number of pages or DEFAULT
CREATE TABLE with_tablespace (a INT) TABLESPACE=absent;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <TABLESPACE=absent> option ignored: there are no shared tablespaces
CREATE TABLE with_transactional (a INT) TRANSACTIONAL=0;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <TRANSACTIONAL=0> option ignored: all tables are transactional
CREATE TABLE parted (a INT) PARTITION BY HASH (a) (PARTITION p NODEGROUP 1);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <NODEGROUP 1> option ignored: there are no NDB tables

# Other clauses of DDL.
ALTER DATABASE options ENGINE=InnoDB;
differs: the ignored option gives warning 1618
= rows 1
= warning 1618: <ENGINE=InnoDB> option ignored: a database has only a character set and a collation
CREATE TABLE c1 (a DATE UNSIGNED);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <UNSIGNED> option ignored: it does not apply to the column's type
CREATE TABLE c2 (a INT COLLATE latin1_bin);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <COLLATE latin1_bin> option ignored: it does not apply to the column's type
CREATE TABLE c3 (a INT COLUMN_FORMAT FIXED);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <COLUMN_FORMAT FIXED> option ignored: each engine has one row format
CREATE TABLE c4 (a INT STORAGE MEMORY);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <STORAGE MEMORY> option ignored: all columns are stored on disk
CREATE TABLE c5 (a DATETIME ON UPDATE CURRENT_TIMESTAMP(6));
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <precision 6 of ON UPDATE> option ignored: the time gets the precision of its column
CREATE TABLE c6 (a INT REFERENCES t (id));
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <REFERENCES t (id)> option ignored: write a FOREIGN KEY clause to create a foreign key
CREATE TABLE c7 (a INT, FOREIGN KEY (a) REFERENCES t (id) MATCH FULL);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <MATCH FULL> option ignored: foreign keys use MATCH SIMPLE
CREATE TABLE c8 (a INT, FOREIGN KEY (a) REFERENCES t (id) ON DELETE SET DEFAULT);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <SET DEFAULT> option ignored: the foreign key acts as with RESTRICT
CREATE TABLE c9 (a INT, KEY (a) USING HASH);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <USING HASH> option ignored: indexes are always ordered
CREATE TABLE c10 (a INT, KEY (a) KEY_BLOCK_SIZE=4);
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <KEY_BLOCK_SIZE=4> option ignored: only ENGINE=XENGINE compresses a table
CREATE TABLE c11 (a CHAR(3), KEY (a(0)));
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <(0)> option ignored: the whole column is indexed
ALTER TABLE t DISABLE KEYS;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <DISABLE KEYS> option ignored: indexes are always maintained
ALTER TABLE t ORDER BY n DESC;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <ORDER BY n DESC> option ignored: rows are stored in the order of the primary key
DROP TABLE c3 CASCADE;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <CASCADE> option ignored: dependent objects are not dropped
ALTER TABLE parted ADD PARTITION NO_WRITE_TO_BINLOG PARTITIONS 1;
differs: the ignored option gives warning 1618
= rows 0
= warning 1618: <NO_WRITE_TO_BINLOG> option ignored: SET sql_log_bin = 0 keeps DDL out of the binary log

# Modifiers of other statements. A cached plan warns again.
UPDATE LOW_PRIORITY t SET n = 2;
differs: the ignored option gives warning 1618
= rows 1
= warning 1618: <LOW_PRIORITY> option ignored: statements lock rows, and have no priorities
UPDATE LOW_PRIORITY t SET n = 3;
differs: the ignored option gives warning 1618
= rows 1
= warning 1618: <LOW_PRIORITY> option ignored: statements lock rows, and have no priorities
SELECT HIGH_PRIORITY n FROM t;
differs: the ignored option gives warning 1618
= n
= 3
= warning 1618: <HIGH_PRIORITY> option ignored: statements lock rows, and have no priorities
INSERT DELAYED INTO t VALUES (2, 2);
differs: the ignored option gives warning 1618
= rows 1
= warning 1618: <DELAYED> option ignored: the rows are written before the statement returns
DELETE QUICK FROM t WHERE id = 2;
differs: the ignored option gives warning 1618
= rows 1
= warning 1618: <QUICK> option ignored: indexes are always maintained
SELECT SQL_BIG_RESULT n FROM t;
differs: the ignored option gives warning 1618
= n
= 3
= warning 1618: <SQL_BIG_RESULT> option ignored: results are not cached, and spill as needed
SELECT n FROM t USE INDEX FOR ORDER BY (PRIMARY);
differs: the ignored option gives warning 1618
= n
= 3
= warning 1618: <FOR ORDER BY> option ignored: an index hint applies to the whole table access
CHECK TABLE t QUICK;
differs: the ignored option gives warning 1618
= Table | Op | Msg_type | Msg_text
= options.t | check | status | OK
= warning 1618: <QUICK> option ignored: every check reads all indexes
SHOW EXTENDED TABLES LIKE 't';
differs: the ignored option gives warning 1618
= Tables_in_options (t)
= t
= warning 1618: <EXTENDED> option ignored: hidden objects are not listed

# A dump keeps the options that have no effect here.
CREATE TABLE archive (id INT PRIMARY KEY) COMPRESSION = 'zlib' AUTOEXTEND_SIZE = 4194304 TABLESPACE innodb_file_per_table;
differs: ignored options give warning 1618
= rows 0
= warning 1618: <COMPRESSION = 'zlib'> option ignored: only ENGINE=XENGINE compresses a table
= warning 1618: <AUTOEXTEND_SIZE = 4194304> option ignored: tables grow as needed
SHOW CREATE TABLE archive;
= Table | Create Table
= archive | CREATE TABLE `archive` (\n  `id` int NOT NULL,\n  PRIMARY KEY (`id`)\n) /*!50100 TABLESPACE `innodb_file_per_table` */ /*!80023 AUTOEXTEND_SIZE=4194304 */ ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci COMPRESSION='zlib'
SELECT CREATE_OPTIONS FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'archive';
= CREATE_OPTIONS
= COMPRESSION="zlib"
