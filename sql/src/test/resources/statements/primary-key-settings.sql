# sql_require_primary_key
CREATE TABLE keyless (x INT NOT NULL);
= rows 0
CREATE TABLE keyed (id INT PRIMARY KEY, n INT NOT NULL);
= rows 0
SET sql_require_primary_key = ON;
= rows 0
CREATE TABLE a (n INT NOT NULL UNIQUE);
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
CREATE TEMPORARY TABLE a (n INT);
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
CREATE TABLE a LIKE keyless;
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
CREATE TABLE a SELECT 1;
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
CREATE TABLE IF NOT EXISTS keyless (n INT);
= rows 0
= note 1050: Table 'keyless' already exists
ALTER TABLE keyless ADD y INT;
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
CREATE INDEX i ON keyless (x);
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
ALTER TABLE keyless RENAME TO renamed;
= rows 0
TRUNCATE renamed;
= rows 0
ALTER TABLE keyed DROP PRIMARY KEY;
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
ALTER TABLE keyed DROP id;
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.
ALTER TABLE keyed DROP PRIMARY KEY, ADD PRIMARY KEY (id, n);
= rows 0
CREATE PROCEDURE p() CREATE TABLE a (n INT);
= rows 0
CALL p();
= error 3750 HY000: Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting.

# sql_generate_invisible_primary_key
SET sql_generate_invisible_primary_key = ON;
= rows 0
CREATE TABLE g (n INT, UNIQUE (n));
= rows 0
SHOW CREATE TABLE g;
= Table | Create Table
= g | CREATE TABLE `g` (\n  `my_row_id` bigint unsigned NOT NULL AUTO_INCREMENT /*!80023 INVISIBLE */,\n  `n` int DEFAULT NULL,\n  PRIMARY KEY (`my_row_id`),\n  UNIQUE KEY `n` (`n`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO g VALUES (7), (8);
= rows 2, key 1
SELECT my_row_id, g.* FROM g ORDER BY n;
= my_row_id | n
= 1 | 7
= 2 | 8
CREATE TABLE a (my_row_id INT);
= error 4108 HY000: Failed to generate invisible primary key. Column 'my_row_id' already exists.
CREATE TABLE a (n INT AUTO_INCREMENT UNIQUE);
= error 4109 HY000: Failed to generate invisible primary key. Auto-increment column already exists.
CREATE TABLE a SELECT n FROM g ORDER BY n;
= rows 2, key 1
SELECT my_row_id, a.* FROM a ORDER BY n;
= my_row_id | n
= 1 | 7
= 2 | 8
CREATE TEMPORARY TABLE b (n INT);
= rows 0
SELECT my_row_id FROM b;
= my_row_id
ALTER TABLE g MODIFY my_row_id BIGINT;
= error 4110 HY000: Altering generated invisible primary key column 'my_row_id' is not allowed.
ALTER TABLE g DROP PRIMARY KEY, DROP my_row_id, ADD PRIMARY KEY (n);
= rows 0
ALTER TABLE renamed ADD PRIMARY KEY (x);
= rows 0
