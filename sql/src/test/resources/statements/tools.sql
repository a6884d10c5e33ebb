# What drivers and graphical tools ask for when they connect and look around.
CREATE TABLE t (id INT PRIMARY KEY, a VARCHAR(10) COMMENT 'first', KEY a_idx (a));
= rows 0
SELECT @@version_comment IS NOT NULL, @@lower_case_table_names, @@max_allowed_packet > 1000, @@session.auto_increment_increment, @@transaction_isolation, @@sql_safe_updates;
= @@version_comment IS NOT NULL | @@lower_case_table_names | @@max_allowed_packet > 1000 | @@session.auto_increment_increment | @@transaction_isolation | @@sql_safe_updates
= 1 | 0 | 1 | 1 | REPEATABLE-READ | 0
SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;
= rows 0
SET NAMES 'utf8mb4' COLLATE utf8mb4_unicode_ci;
= rows 0
SET character_set_results = NULL;
= rows 0
SET SESSION sql_mode = CONCAT(@@sql_mode, ',STRICT_TRANS_TABLES');
= rows 0
SET sql_mode = DEFAULT;
= rows 0
SET @old = @@sql_mode, sql_mode = '', @x = 1;
= rows 0
SET sql_mode = @old;
= rows 0
SET SQL_SAFE_UPDATES = 0;
= rows 0
SET SESSION group_concat_max_len = 100000;
= rows 0
SET @@session.wait_timeout = 28800;
= rows 0
SET GLOBAL max_connections = 200;
= rows 0
SET GLOBAL nothing = 1;
= error 1193 HY000: Unknown system variable 'nothing'
SET nothing = 1;
= error 1193 HY000: Unknown system variable 'nothing'
SHOW SESSION VARIABLES LIKE 'lower_case_table_names';
= Variable_name | Value
= lower_case_table_names | 0
SHOW VARIABLES WHERE Variable_name IN ('character_set_client', 'autocommit') OR Variable_name LIKE 'tx%isolation';
= Variable_name | Value
= autocommit | ON
= character_set_client | utf8mb4
SHOW SESSION STATUS LIKE 'Ssl_cipher';
= Variable_name | Value
= Ssl_cipher | 
SHOW GLOBAL STATUS LIKE 'Uptime%nothing';
= Variable_name | Value
SHOW CHARACTER SET LIKE 'utf8mb4' ;
= Charset | Description | Default collation | Maxlen
= utf8mb4 | UTF-8 Unicode | utf8mb4_0900_ai_ci | 4
SHOW COLLATION WHERE Charset = 'utf8mb4' AND Collation = 'utf8mb4_bin' AND 0;
= Collation | Charset | Id | Default | Compiled | Sortlen | Pad_attribute
SHOW GRANTS;
differs: all privileges are shown as ALL PRIVILEGES, and root may connect from any host
= Grants for root@localhost
= GRANT ALL PRIVILEGES ON *.* TO `root`@`%` WITH GRANT OPTION
SHOW MASTER STATUS;
differs: the statement of MySQL 8.0, which 8.4 has removed, is accepted
= File | Position | Binlog_Do_DB | Binlog_Ignore_DB | Executed_Gtid_Set
SHOW BINARY LOG STATUS;
= File | Position | Binlog_Do_DB | Binlog_Ignore_DB | Executed_Gtid_Set
SHOW BINLOG EVENTS;
= Log_name | Pos | Event_type | Server_id | End_log_pos | Info
SHOW REPLICAS;
= Server_Id | Host | Port | Source_Id | Replica_UUID
FLUSH BINARY LOGS;
= rows 0
PURGE BINARY LOGS TO 'binlog.000001';
= rows 0
SELECT @@log_bin, @@gtid_mode, @@global.gtid_executed, @@global.gtid_purged, @@binlog_format, @@binlog_checksum;
= @@log_bin | @@gtid_mode | @@global.gtid_executed | @@global.gtid_purged | @@binlog_format | @@binlog_checksum
= 0 | OFF |  |  | ROW | CRC32
= warning 1287: '@@binlog_format' is deprecated and will be removed in a future release.
SHOW BINARY LOGS;
= error 1381 HY000: You are not using binary logging
SHOW SLAVE STATUS;
differs: the statement of MySQL 8.0, which 8.4 has removed, is accepted
= Slave_IO_State | Master_Host | Master_User | Master_Port | Connect_Retry | Master_Log_File | Read_Master_Log_Pos | Relay_Log_File | Relay_Log_Pos | Relay_Master_Log_File | Slave_IO_Running | Slave_SQL_Running | Replicate_Do_DB | Replicate_Ignore_DB | Replicate_Do_Table | Replicate_Ignore_Table | Replicate_Wild_Do_Table | Replicate_Wild_Ignore_Table | Last_Errno | Last_Error | Skip_Counter | Exec_Master_Log_Pos | Relay_Log_Space | Until_Condition | Until_Log_File | Until_Log_Pos | Master_SSL_Allowed | Master_SSL_CA_File | Master_SSL_CA_Path | Master_SSL_Cert | Master_SSL_Cipher | Master_SSL_Key | Seconds_Behind_Master | Master_SSL_Verify_Server_Cert | Last_IO_Errno | Last_IO_Error | Last_SQL_Errno | Last_SQL_Error | Replicate_Ignore_Server_Ids | Master_Server_Id | Master_UUID | Master_Info_File | SQL_Delay | SQL_Remaining_Delay | Slave_SQL_Running_State | Master_Retry_Count | Master_Bind | Last_IO_Error_Timestamp | Last_SQL_Error_Timestamp | Master_SSL_Crl | Master_SSL_Crlpath | Retrieved_Gtid_Set | Executed_Gtid_Set | Auto_Position | Replicate_Rewrite_DB | Channel_Name | Master_TLS_Version | Master_public_key_path | Get_Master_public_key | Network_Namespace
SHOW TABLE STATUS WHERE Create_time IS NULL OR Engine <> 'InnoDB' OR Data_length <> 16384;
= Name | Engine | Version | Row_format | Rows | Avg_row_length | Data_length | Max_data_length | Index_length | Data_free | Auto_increment | Create_time | Update_time | Check_time | Collation | Checksum | Create_options | Comment
SHOW FULL TABLES FROM tools WHERE Table_type != 'VIEW';
= Tables_in_tools | Table_type
= t | BASE TABLE
SHOW FULL COLUMNS FROM t;
= Field | Type | Collation | Null | Key | Default | Extra | Privileges | Comment
= id | int | NULL | NO | PRI | NULL |  | select,insert,update,references | 
= a | varchar(10) | utf8mb4_0900_ai_ci | YES | MUL | NULL |  | select,insert,update,references | first
SHOW INDEXES FROM tools.t;
= Table | Non_unique | Key_name | Seq_in_index | Column_name | Collation | Cardinality | Sub_part | Packed | Null | Index_type | Comment | Index_comment | Visible | Expression
= t | 0 | PRIMARY | 1 | id | A | 0 | NULL | NULL |  | BTREE |  |  | YES | NULL
= t | 1 | a_idx | 1 | a | A | 0 | NULL | NULL | YES | BTREE |  |  | YES | NULL
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL,\n  `a` varchar(10) DEFAULT NULL COMMENT 'first',\n  PRIMARY KEY (`id`),\n  KEY `a_idx` (`a`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SHOW KEYS FROM t IN tools;
= Table | Non_unique | Key_name | Seq_in_index | Column_name | Collation | Cardinality | Sub_part | Packed | Null | Index_type | Comment | Index_comment | Visible | Expression
= t | 0 | PRIMARY | 1 | id | A | 0 | NULL | NULL |  | BTREE |  |  | YES | NULL
= t | 1 | a_idx | 1 | a | A | 0 | NULL | NULL | YES | BTREE |  |  | YES | NULL
EXPLAIN SELECT * FROM t WHERE id = 1;
differs: EXPLAIN shows PolarJ's own plan
= id | select_type | table | partitions | type | possible_keys | key | key_len | ref | rows | filtered | Extra
= 1 | SIMPLE | t | NULL | const | PRIMARY | PRIMARY | 4 | const | 1 | 100 | NULL
EXPLAIN FORMAT=TREE SELECT * FROM t WHERE a = 'x';
differs: EXPLAIN shows PolarJ's own plan
= EXPLAIN
= -> Index lookup on t using a_idx  (rows=1)\n
SELECT COUNT(*) AS support_ndb FROM information_schema.ENGINES WHERE (engine = 'ndbcluster' OR engine = 'ndb') AND (support = 'YES' OR support = 'DEFAULT' OR support = 'ENABLED');
= support_ndb
= 0
SELECT * FROM information_schema.TABLES t WHERE t.TABLE_SCHEMA = 'information_schema' AND t.TABLE_NAME = 'NOTHING';
= TABLE_CATALOG | TABLE_SCHEMA | TABLE_NAME | TABLE_TYPE | ENGINE | VERSION | ROW_FORMAT | TABLE_ROWS | AVG_ROW_LENGTH | DATA_LENGTH | MAX_DATA_LENGTH | INDEX_LENGTH | DATA_FREE | AUTO_INCREMENT | CREATE_TIME | UPDATE_TIME | CHECK_TIME | TABLE_COLLATION | CHECKSUM | CREATE_OPTIONS | TABLE_COMMENT
SELECT cc.CONSTRAINT_NAME, cc.CHECK_CLAUSE FROM information_schema.CHECK_CONSTRAINTS cc WHERE CONSTRAINT_SCHEMA = 'tools';
= CONSTRAINT_NAME | CHECK_CLAUSE
SELECT DEFAULT_CHARACTER_SET_NAME, DEFAULT_COLLATION_NAME IS NOT NULL FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = 'tools';
= DEFAULT_CHARACTER_SET_NAME | DEFAULT_COLLATION_NAME IS NOT NULL
= utf8mb4 | 1
SELECT table_name, column_name, column_comment, generation_expression FROM information_schema.columns WHERE table_schema = 'tools' ORDER BY ordinal_position;
= TABLE_NAME | COLUMN_NAME | COLUMN_COMMENT | GENERATION_EXPRESSION
= t | id |  | 
= t | a | first | 
SELECT TABLE_SCHEMA AS TABLE_CAT, NULL AS TABLE_SCHEM, TABLE_NAME, CASE WHEN TABLE_TYPE='BASE TABLE' THEN 'TABLE' ELSE TABLE_TYPE END AS TABLE_TYPE FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = 'tools';
= TABLE_CAT | TABLE_SCHEM | TABLE_NAME | TABLE_TYPE
= tools | NULL | t | TABLE
SELECT A.TABLE_SCHEMA, A.COLUMN_NAME, A.CONSTRAINT_NAME FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE A JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS B USING (TABLE_SCHEMA, TABLE_NAME, CONSTRAINT_NAME) WHERE B.CONSTRAINT_TYPE IN ('UNIQUE', 'PRIMARY KEY') AND A.TABLE_SCHEMA = 'tools';
= TABLE_SCHEMA | COLUMN_NAME | CONSTRAINT_NAME
= tools | id | PRIMARY
SELECT SUM(data_length + index_length) >= 0, COUNT(*) FROM information_schema.tables WHERE table_schema = 'tools';
= SUM(data_length + index_length) >= 0 | COUNT(*)
= 1 | 1
SELECT user, host FROM mysql.user WHERE 0;
= user | host
SELECT USER() LIKE 'root@%', CURRENT_USER IS NOT NULL, SESSION_USER() IS NOT NULL;
= USER() LIKE 'root@%' | CURRENT_USER IS NOT NULL | SESSION_USER() IS NOT NULL
= 1 | 1 | 1
SELECT trx_id FROM information_schema.INNODB_TRX WHERE 0;
= trx_id
SELECT * FROM performance_schema.global_variables WHERE variable_name = 'nothing';
= VARIABLE_NAME | VARIABLE_VALUE
SELECT * FROM performance_schema.session_variables WHERE variable_name = 'autocommit';
= VARIABLE_NAME | VARIABLE_VALUE
= autocommit | ON
KILL 999999;
= error 1094 HY000: Unknown thread id: 999999
SELECT BENCHMARK(10, 1 + 1), SLEEP(0);
= BENCHMARK(10, 1 + 1) | SLEEP(0)
= 0 | 0
HELP 'select';
differs: HELP is not supported
= error 1235 42000: This version of PolarJ doesn't yet support 'HELP'
SELECT /*+ MAX_EXECUTION_TIME(1000) */ 1;
= 1
= 1
SELECT /*!40001 SQL_NO_CACHE */ * FROM t;
= id | a
= warning 1681: 'SQL_NO_CACHE' is deprecated and will be removed in a future release.
/* ping */ SELECT 1;
= 1
= 1
DO 1;
= rows 0
USE `tools`;
= rows 0
