# Statements that administration tools send.
SHOW REPLICAS;
= Server_Id | Host | Port | Source_Id | Replica_UUID
FLUSH ERROR LOGS, ENGINE LOGS, OPTIMIZER_COSTS;
= rows 0
TRUNCATE TABLE performance_schema.host_cache;
= rows 0
ALTER USER IF EXISTS no_such_user WITH MAX_QUERIES_PER_HOUR 0 MAX_USER_CONNECTIONS 0;
= rows 0
= note 3162: Authorization ID 'no_such_user'@'%' does not exist.
SHOW VARIABLES LIKE 'innodb_stats_persistent';
= Variable_name | Value
= innodb_stats_persistent | ON
SET PERSIST last_insert_id = 1;
= error 1228 HY000: Variable 'last_insert_id' is a SESSION variable and can't be used with SET GLOBAL
SET PERSIST version = '1';
= error 1238 HY000: Variable 'version' is a read only variable
RESET PERSIST IF EXISTS wait_timeout;
= rows 0
= warning 3615: Variable wait_timeout does not exist in persisted config file
RESET PERSIST wait_timeout;
= error 3615 HY000: Variable wait_timeout does not exist in persisted config file
# insert_id gives the first id of the next statement that generates one.
CREATE TABLE ids (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0
SET insert_id = 50;
= rows 0
INSERT INTO ids VALUES (7, 0);
= rows 1, key 7
INSERT INTO ids (n) VALUES (1), (2);
= rows 2, key 50
INSERT INTO ids (n) VALUES (3);
= rows 1, key 52
SET insert_id = 20;
= rows 0
INSERT INTO ids (n) VALUES (4);
= rows 1, key 20
INSERT INTO ids (n) VALUES (5);
= rows 1, key 53
SELECT id, n, @@insert_id FROM ids ORDER BY n;
= id | n | @@insert_id
= 7 | 0 | 0
= 50 | 1 | 0
= 51 | 2 | 0
= 52 | 3 | 0
= 20 | 4 | 0
= 53 | 5 | 0

# A scope must be followed by the name of a system variable.
SET PERSIST NAMES utf8mb4;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'utf8mb4' at line 1
SET PERSIST @a = 1;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '@a = 1' at line 1
SET GLOBAL @@wait_timeout = 1;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '@@wait_timeout = 1' at line 1

CREATE TABLE declared (a INT) ENGINE = MyISAM;
differs: the table is transactional
= rows 0
= warning 1266: Using storage engine InnoDB for table 'declared'
CREATE TABLE parted (a INT) PARTITION BY HASH (a) (PARTITION One, PARTITION two);
= rows 0
REPAIR TABLE ids, declared, parted, absent;
= Table | Op | Msg_type | Msg_text
= administration.ids | repair | note | The storage engine for the table doesn't support repair
= administration.declared | repair | status | OK
= administration.parted | repair | status | OK
= administration.absent | repair | Error | Table 'administration.absent' doesn't exist
= administration.absent | repair | status | Operation failed
REPAIR LOCAL TABLES declared QUICK EXTENDED;
differs: ignored options give warning 1618
= Table | Op | Msg_type | Msg_text
= administration.declared | repair | status | OK
= warning 1618: <QUICK> option ignored: every check reads all indexes
CREATE EVENT information_schema.e ON SCHEDULE AT NOW() DO DO 1;
= error 1044 42000: Access denied for user 'root'@'localhost' to database 'information_schema'
SHOW CREATE DATABASE information_schema;
= Database | Create Database
= information_schema | CREATE DATABASE `information_schema` /*!40100 DEFAULT CHARACTER SET utf8mb3 */ /*!80016 DEFAULT ENCRYPTION='N' */

# InnoDB's tables list each partition.
INSERT INTO parted VALUES (1), (2), (3);
= rows 3
ANALYZE TABLE parted;
= Table | Op | Msg_type | Msg_text
= administration.parted | analyze | status | OK
SELECT table_name, n_rows FROM mysql.innodb_table_stats WHERE database_name = DATABASE() AND table_name LIKE 'parted%' ORDER BY 1;
= table_name | n_rows
= parted#p#one | 1
= parted#p#two | 2
SELECT t.name, s.name FROM information_schema.innodb_tables t JOIN information_schema.innodb_tablespaces s USING (space)
  WHERE t.name LIKE CONCAT(DATABASE(), '/parted%') ORDER BY 1;
= name | name
= administration/parted#p#one | administration/parted#p#one
= administration/parted#p#two | administration/parted#p#two
SELECT f.tablespace_name, f.file_type, f.engine, f.extent_size, f.status, b.space_type FROM information_schema.files f
  JOIN information_schema.innodb_datafiles d ON d.space = f.file_id AND d.path = f.file_name
  JOIN information_schema.innodb_tablespaces_brief b ON b.space = d.space WHERE b.name LIKE CONCAT(DATABASE(), '/parted%') ORDER BY 1;
= TABLESPACE_NAME | FILE_TYPE | ENGINE | EXTENT_SIZE | STATUS | SPACE_TYPE
= administration/parted#p#one | TABLESPACE | InnoDB | 1048576 | NORMAL | Single
= administration/parted#p#two | TABLESPACE | InnoDB | 1048576 | NORMAL | Single
SELECT GROUP_CONCAT(DISTINCT value ORDER BY value SEPARATOR ' ') AS words FROM information_schema.innodb_ft_default_stopword;
= words
= a about an are as at be by com de en for from how i in is it la of on or that the this to und was what when where who will with www

# pt-show-grants finds roles by these columns, and prints these options for MySQL's.
CREATE ROLE administration_role;
= rows 0
ALTER USER administration_role REQUIRE NONE PASSWORD EXPIRE ACCOUNT LOCK PASSWORD HISTORY DEFAULT;
= rows 0
SELECT account_locked, password_expired, authentication_string = '' AS no_password FROM mysql.user WHERE user = 'administration_role';
= account_locked | password_expired | no_password
= Y | Y | 1
ALTER USER administration_role PASSWORD HISTORY 0 PASSWORD REUSE INTERVAL 0 DAY FAILED_LOGIN_ATTEMPTS 0 PASSWORD_LOCK_TIME 0;
= rows 0
DROP ROLE administration_role;
= rows 0
SET gtid_next = 'AUTOMATIC';
= rows 0
SELECT @@gtid_next, @@optimizer_trace, @@ft_max_word_len;
= @@gtid_next | @@optimizer_trace | @@ft_max_word_len
= AUTOMATIC | enabled=off,one_line=off | 84
