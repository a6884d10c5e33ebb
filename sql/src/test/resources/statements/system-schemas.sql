# The system schemas, as tools read them.
CREATE TABLE parent (id INT UNSIGNED AUTO_INCREMENT PRIMARY KEY, a INT, b INT, place POINT, KEY by_a (a), KEY by_ab (a, b), UNIQUE one_b (b), KEY by_ba (b, a), CONSTRAINT small CHECK (a<5 AND a>1));
= rows 0
CREATE TABLE child (id INT PRIMARY KEY, up INT UNSIGNED, CONSTRAINT to_parent FOREIGN KEY (up) REFERENCES parent (id) ON DELETE CASCADE);
= rows 0
CREATE FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
= rows 0
CREATE VIEW first_view AS SELECT id FROM parent;
= rows 0
CREATE VIEW second_view AS SELECT twice(child.id) AS n FROM first_view, child;
= rows 0
# Names and labels
SELECT index_name FROM INFORMATION_SCHEMA.STATISTICS WHERE INFORMATION_SCHEMA.STATISTICS.TABLE_SCHEMA = DATABASE() AND information_schema.STATISTICS.table_name = 'child' ORDER BY 1;
= INDEX_NAME
= PRIMARY
= to_parent
SELECT t.table_name, table_type AS kind FROM information_schema.tables t WHERE table_schema = DATABASE() ORDER BY table_type, 1;
= TABLE_NAME | kind
= child | BASE TABLE
= parent | BASE TABLE
= first_view | VIEW
= second_view | VIEW
SELECT engine FROM information_schema.engines WHERE support = 'DEFAULT';
= engine
= InnoDB
SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'CHILD';
= COUNT(*)
= 0
CREATE TABLE copy AS SELECT table_name, table_rows FROM information_schema.tables WHERE FALSE;
= rows 0
SELECT column_name, column_type FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'copy' ORDER BY ordinal_position;
= COLUMN_NAME | COLUMN_TYPE
= TABLE_NAME | varchar(64)
= TABLE_ROWS | bigint unsigned
SELECT create_time BETWEEN NOW() - INTERVAL 1 HOUR AND NOW() + INTERVAL 1 MINUTE AS recent FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'copy';
= recent
= 1
DROP TABLE copy;
= rows 0
# Listing and describing
SHOW DATABASES WHERE `Database` IN ('mysql', 'sys', 'performance_schema', 'information_schema');
= Database
= information_schema
= mysql
= performance_schema
= sys
SHOW FULL TABLES FROM mysql LIKE 'user';
= Tables_in_mysql (user) | Table_type
= user | BASE TABLE
SHOW FULL TABLES FROM information_schema LIKE 'VIEWS';
= Tables_in_information_schema (VIEWS) | Table_type
= VIEWS | SYSTEM VIEW
SHOW COLUMNS FROM mysql.role_edges;
= Field | Type | Null | Key | Default | Extra
= FROM_HOST | char(255) | NO | PRI |  | 
= FROM_USER | char(32) | NO | PRI |  | 
= TO_HOST | char(255) | NO | PRI |  | 
= TO_USER | char(32) | NO | PRI |  | 
= WITH_ADMIN_OPTION | enum('N','Y') | NO |  | N | 
SHOW COLUMNS FROM information_schema.KEYWORDS LIKE 'none';
= Field | Type | Null | Key | Default | Extra
CHECK TABLE mysql.db;
= Table | Op | Msg_type | Msg_text
= mysql.db | check | status | OK
CREATE TEMPORARY TABLE copied LIKE information_schema.ENGINES;
= rows 0
SELECT COUNT(support) FROM copied;
= COUNT(support)
= 0
DESCRIBE system_schemas_absent.t;
= error 1049 42000: Unknown database 'system_schemas_absent'
SELECT plugin_type FROM information_schema.plugins WHERE plugin_name = 'caching_sha2_password';
= plugin_type
= AUTHENTICATION
SELECT COUNT(*) FROM information_schema.optimizer_trace;
= COUNT(*)
= 0
# Definitions
SELECT check_clause FROM information_schema.check_constraints WHERE constraint_schema = DATABASE();
= CHECK_CLAUSE
= ((`a` < 5) and (`a` > 1))
SELECT view_name, table_name FROM information_schema.view_table_usage WHERE view_schema = DATABASE() ORDER BY 1, 2;
= VIEW_NAME | TABLE_NAME
= first_view | parent
= second_view | child
= second_view | first_view
SELECT view_name FROM information_schema.view_table_usage WHERE table_schema = DATABASE() AND table_name = 'child';
= VIEW_NAME
= second_view
SELECT table_name, specific_name FROM information_schema.view_routine_usage WHERE table_schema = DATABASE();
= TABLE_NAME | SPECIFIC_NAME
= second_view | twice
SELECT table_name, column_name, srs_id, geometry_type_name FROM information_schema.st_geometry_columns WHERE table_schema = DATABASE();
= TABLE_NAME | COLUMN_NAME | SRS_ID | GEOMETRY_TYPE_NAME
= parent | place | NULL | point
SELECT constraint_name FROM information_schema.table_constraints_extensions WHERE constraint_schema = DATABASE() AND constraint_name LIKE 'by%' ORDER BY 1;
= CONSTRAINT_NAME
= by_a
= by_ab
= by_ba
SELECT t.n_cols, i.name, i.type FROM information_schema.innodb_tables t JOIN information_schema.innodb_indexes i USING (table_id) WHERE t.name = 'system_schemas/parent' ORDER BY i.name;
= n_cols | name | type
= 7 | by_a | 0
= 7 | by_ab | 0
= 7 | by_ba | 0
= 7 | one_b | 2
= 7 | PRIMARY | 3
SELECT * FROM information_schema.innodb_foreign f JOIN information_schema.innodb_foreign_cols c USING (id) WHERE id LIKE 'system\_schemas/%';
= ID | FOR_NAME | REF_NAME | N_COLS | TYPE | FOR_COL_NAME | REF_COL_NAME | POS
= system_schemas/to_parent | system_schemas/child | system_schemas/parent | 1 | 33 | up | id | 1
SELECT redundant_index_name, dominant_index_name, dominant_index_columns, sql_drop_index FROM sys.schema_redundant_indexes WHERE table_schema = DATABASE() ORDER BY 1;
= redundant_index_name | dominant_index_name | dominant_index_columns | sql_drop_index
= by_a | by_ab | a,b | ALTER TABLE `system_schemas`.`parent` DROP INDEX `by_a`
= by_ba | one_b | b | ALTER TABLE `system_schemas`.`parent` DROP INDEX `by_ba`
SELECT table_name, column_name, is_signed, max_value FROM sys.schema_auto_increment_columns WHERE table_schema = DATABASE();
= table_name | column_name | is_signed | max_value
= parent | id | 0 | 4294967295
# Activity
INSERT INTO parent (a, b) VALUES (2, 1), (3, 2), (4, 3);
= rows 3, key 1
UPDATE parent SET a = 2 WHERE id = 2;
= rows 1
DELETE FROM parent WHERE id = 3;
= rows 1
SELECT count_insert, count_update, count_delete, count_write FROM performance_schema.table_io_waits_summary_by_table WHERE object_schema = DATABASE() AND object_name = 'parent';
= count_insert | count_update | count_delete | count_write
= 3 | 1 | 1 | 5
SELECT COUNT(*) FROM parent FORCE INDEX (by_a) WHERE a = 2;
= COUNT(*)
= 2
SELECT index_name FROM sys.schema_unused_indexes WHERE object_schema = DATABASE() AND object_name = 'parent' ORDER BY 1;
= index_name
= by_ab
= by_ba
SELECT processlist_db, type, name FROM performance_schema.threads WHERE processlist_id = CONNECTION_ID();
= processlist_db | type | name
= system_schemas | FOREGROUND | thread/sql/one_connection
SELECT db, user FROM performance_schema.processlist WHERE id = CONNECTION_ID();
= db | user
= system_schemas | root
SELECT current_connections > 0 AS connected, total_connections >= current_connections AS summed FROM performance_schema.users WHERE user = 'root';
= connected | summed
= 1 | 1
TRUNCATE performance_schema.table_io_waits_summary_by_table;
= rows 0
SELECT count_star FROM performance_schema.table_io_waits_summary_by_table WHERE object_schema = DATABASE() AND object_name = 'parent';
= count_star
= 0
TRUNCATE performance_schema.threads;
= error 1142 42000: DROP command denied to user 'root'@'localhost' for table 'threads'
# Roles and grant tables
CREATE ROLE system_schemas_role;
= rows 0
CREATE USER system_schemas_user IDENTIFIED WITH 'caching_sha2_password' DEFAULT ROLE system_schemas_role WITH MAX_QUERIES_PER_HOUR 9 ACCOUNT LOCK;
= rows 0
GRANT TRIGGER, SHOW VIEW, SELECT, UPDATE (a) ON parent TO system_schemas_user WITH GRANT OPTION;
= rows 0
GRANT SHOW_ROUTINE ON *.* TO system_schemas_user;
= rows 0
SELECT authentication_string, account_locked, max_questions, Select_priv FROM mysql.user WHERE user = 'system_schemas_user';
= authentication_string | account_locked | max_questions | Select_priv
=  | Y | 9 | N
SELECT table_name, table_priv, column_priv FROM mysql.tables_priv WHERE user = 'system_schemas_user';
= table_name | table_priv | column_priv
= parent | Select,Grant,Show view,Trigger | Update
SELECT * FROM mysql.global_grants WHERE user = 'system_schemas_user';
= USER | HOST | PRIV | WITH_GRANT_OPTION
= system_schemas_user | % | SHOW_ROUTINE | N
SELECT * FROM mysql.default_roles WHERE user = 'system_schemas_user';
= HOST | USER | DEFAULT_ROLE_HOST | DEFAULT_ROLE_USER
= % | system_schemas_user | % | system_schemas_role
DROP USER system_schemas_user, system_schemas_role;
= rows 0
