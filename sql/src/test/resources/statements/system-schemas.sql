# The system schemas, as tools read them.
CREATE TABLE parent (id INT UNSIGNED AUTO_INCREMENT PRIMARY KEY, a INT, b INT, place POINT, KEY by_a (a), KEY by_ab (a, b), UNIQUE one_b (b), KEY by_ba (b, a), CONSTRAINT small CHECK (a<5 AND a>1));
CREATE TABLE child (id INT PRIMARY KEY, up INT UNSIGNED, CONSTRAINT to_parent FOREIGN KEY (up) REFERENCES parent (id) ON DELETE CASCADE);
CREATE FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE VIEW first_view AS SELECT id FROM parent;
CREATE VIEW second_view AS SELECT twice(child.id) AS n FROM first_view, child;
# Names and labels
SELECT index_name FROM INFORMATION_SCHEMA.STATISTICS WHERE INFORMATION_SCHEMA.STATISTICS.TABLE_SCHEMA = DATABASE() AND information_schema.STATISTICS.table_name = 'child' ORDER BY 1;
SELECT t.table_name, table_type AS kind FROM information_schema.tables t WHERE table_schema = DATABASE() ORDER BY table_type, 1;
SELECT table_name FROM (SELECT * FROM information_schema.tables) d WHERE table_schema = DATABASE() AND table_name = 'child';
SELECT engine FROM information_schema.engines WHERE support = 'DEFAULT';
SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'CHILD';
CREATE TABLE copy AS SELECT table_name, table_rows FROM information_schema.tables WHERE FALSE;
SELECT column_name, column_type FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'copy' ORDER BY ordinal_position;
SELECT create_time BETWEEN NOW() - INTERVAL 1 HOUR AND NOW() + INTERVAL 1 MINUTE AS recent FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'copy';
DROP TABLE copy;
# Listing and describing
SHOW DATABASES WHERE `Database` IN ('mysql', 'sys', 'performance_schema', 'information_schema');
SHOW FULL TABLES FROM mysql LIKE 'user';
SHOW FULL TABLES FROM information_schema LIKE 'VIEWS';
SHOW COLUMNS FROM mysql.role_edges;
SHOW COLUMNS FROM information_schema.KEYWORDS LIKE 'none';
DESCRIBE system_schemas_absent.t;
SELECT plugin_type FROM information_schema.plugins WHERE plugin_name = 'caching_sha2_password';
SELECT t.Offset FROM mysql.time_zone_transition_type t WHERE FALSE;
SELECT COUNT(*) FROM information_schema.optimizer_trace;
# Definitions
SELECT check_clause FROM information_schema.check_constraints WHERE constraint_schema = DATABASE();
SELECT view_name, table_name FROM information_schema.view_table_usage WHERE view_schema = DATABASE() ORDER BY 1, 2;
SELECT view_name FROM information_schema.view_table_usage WHERE table_schema = DATABASE() AND table_name = 'child';
SELECT table_name, specific_name FROM information_schema.view_routine_usage WHERE table_schema = DATABASE();
SELECT table_name, column_name, srs_id, geometry_type_name FROM information_schema.st_geometry_columns WHERE table_schema = DATABASE();
SELECT constraint_name FROM information_schema.table_constraints_extensions WHERE constraint_schema = DATABASE() AND constraint_name LIKE 'by%' ORDER BY 1;
SELECT t.n_cols, i.name, i.type FROM information_schema.innodb_tables t JOIN information_schema.innodb_indexes i USING (table_id) WHERE t.name = 'system_schemas/parent' ORDER BY i.name;
SELECT * FROM information_schema.innodb_foreign f JOIN information_schema.innodb_foreign_cols c USING (id) WHERE id LIKE 'system\_schemas/%';
SELECT redundant_index_name, dominant_index_name, dominant_index_columns, sql_drop_index FROM sys.schema_redundant_indexes WHERE table_schema = DATABASE() ORDER BY 1;
SELECT table_name, column_name, is_signed, max_value FROM sys.schema_auto_increment_columns WHERE table_schema = DATABASE();
# Activity
INSERT INTO parent (a, b) VALUES (2, 1), (3, 2), (4, 3);
UPDATE parent SET a = 2 WHERE id = 2;
DELETE FROM parent WHERE id = 3;
SELECT count_insert, count_update, count_delete, count_write FROM performance_schema.table_io_waits_summary_by_table WHERE object_schema = DATABASE() AND object_name = 'parent';
SELECT COUNT(*) FROM parent FORCE INDEX (by_a) WHERE a = 2;
SELECT index_name FROM sys.schema_unused_indexes WHERE object_schema = DATABASE() AND object_name = 'parent' ORDER BY 1;
SELECT processlist_db, type, name FROM performance_schema.threads WHERE processlist_id = CONNECTION_ID();
SELECT db, user FROM performance_schema.processlist WHERE id = CONNECTION_ID();
SELECT current_connections > 0 AS connected, total_connections >= current_connections AS summed FROM performance_schema.users WHERE user = 'root';
TRUNCATE performance_schema.table_io_waits_summary_by_table;
SELECT count_star FROM performance_schema.table_io_waits_summary_by_table WHERE object_schema = DATABASE() AND object_name = 'parent';
TRUNCATE performance_schema.threads;
# Roles and grant tables
CREATE ROLE system_schemas_role;
CREATE USER system_schemas_user IDENTIFIED WITH 'caching_sha2_password' DEFAULT ROLE system_schemas_role WITH MAX_QUERIES_PER_HOUR 9 ACCOUNT LOCK;
GRANT TRIGGER, SHOW VIEW, SELECT, UPDATE (a) ON parent TO system_schemas_user WITH GRANT OPTION;
GRANT SHOW_ROUTINE ON *.* TO system_schemas_user;
SELECT authentication_string, account_locked, max_questions, Select_priv FROM mysql.user WHERE user = 'system_schemas_user';
SELECT table_name, table_priv, column_priv FROM mysql.tables_priv WHERE user = 'system_schemas_user';
SELECT * FROM mysql.global_grants WHERE user = 'system_schemas_user';
SELECT * FROM mysql.default_roles WHERE user = 'system_schemas_user';
DROP USER system_schemas_user, system_schemas_role;
