# SET is atomic, validates its values and evaluates its expressions first.
SET @a = 1, wait_timeout = 100;
= rows 0
SET @a = 2, wait_timeout = 200, time_zone = 'Nowhere/Land';
= error 1298 HY000: Unknown or incorrect time zone: 'Nowhere/Land'
SET @a = 3, @b = @a;
= rows 0
SELECT @a, @b, @@wait_timeout, @@global.wait_timeout;
= @a | @b | @@wait_timeout | @@global.wait_timeout
= 3 | 1 | 100 | 28800
SET SESSION innodb_lock_wait_timeout = 7;
= rows 0
SELECT @@global.innodb_lock_wait_timeout = 7;
= @@global.innodb_lock_wait_timeout = 7
= 0
SELECT @@global.timestamp;
= error 1238 HY000: Variable 'timestamp' is a SESSION variable
SELECT @@session.version;
= error 1238 HY000: Variable 'version' is a GLOBAL variable
SET version = DEFAULT;
= error 1238 HY000: Variable 'version' is a read only variable
SET max_allowed_packet = 2048;
= error 1621 HY000: SESSION variable 'max_allowed_packet' is read-only. Use SET GLOBAL to assign the value
SET completion_type = 'sometimes';
= error 1231 42000: Variable 'completion_type' can't be set to the value of 'sometimes'
SET lock_wait_timeout = 0;
= rows 0
= warning 1292: Truncated incorrect lock_wait_timeout value: '0'
SET timestamp = 86400.25, time_zone = '+1:00';
= rows 0
SELECT CONCAT(NOW(2)), @@time_zone;
= CONCAT(NOW(2)) | @@time_zone
= 1970-01-02 01:00:00.25 | +01:00
SET pseudo_thread_id = 77;
= rows 0
SELECT CONNECTION_ID();
= CONNECTION_ID()
= 77

# A chained transaction keeps its access mode and isolation level.
CREATE TABLE t (n INT PRIMARY KEY);
= rows 0
START TRANSACTION READ ONLY;
= rows 0
COMMIT AND CHAIN;
= rows 0
INSERT INTO t VALUES (1);
= error 1792 25006: Cannot execute statement in a READ ONLY transaction.
COMMIT;
= rows 0
SET completion_type = 1;
= rows 0
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
= rows 0
BEGIN;
= rows 0
ROLLBACK;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 0
session b
INSERT INTO t VALUES (1), (2), (3);
= rows 3
session a
SELECT COUNT(*) FROM t;
= COUNT(*)
= 3
DELETE FROM t;
= rows 3
ROLLBACK AND NO CHAIN;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 3
SET transaction_read_only = ON;
= rows 0
DROP TABLE t;
= error 1792 25006: Cannot execute statement in a READ ONLY transaction.
SET transaction_read_only = DEFAULT;
= rows 0

# Limits and diagnostics
SET max_join_size = 2;
= rows 0
SELECT SUM(a.n + b.n + c.n) FROM t a, t b, t c;
= error 1104 42000: The SELECT would examine more than MAX_JOIN_SIZE rows; check your WHERE and use SET SQL_BIG_SELECTS=1 or SET MAX_JOIN_SIZE=# if the SELECT is okay
SET sql_big_selects = 1;
= rows 0
SELECT SUM(a.n + b.n + c.n) FROM t a, t b, t c;
= SUM(a.n + b.n + c.n)
= 162
SET sql_notes = 0, max_error_count = 1;
= rows 0
DROP TABLE IF EXISTS absent;
= rows 0
SELECT n / 0 FROM t;
= n / 0
= NULL
= NULL
= NULL
= warning 1365: Division by 0
SHOW COUNT(*) WARNINGS;
differs: SHOW COUNT(*) WARNINGS keeps the warnings, where MySQL clears them
= @@session.warning_count
= 3
= warning 1365: Division by 0

# Flags of sql_mode that change the grammar
SET sql_mode = 'high_not_precedence,ansi';
= rows 0
SELECT @@sql_mode, NOT 1 BETWEEN -5 AND 5, 1 NOT IN (2), 1 IS NOT NULL;
= @@sql_mode | NOT 1 BETWEEN -5 AND 5 | 1 NOT IN (2) | 1 IS NOT NULL
= REAL_AS_FLOAT,PIPES_AS_CONCAT,ANSI_QUOTES,IGNORE_SPACE,ONLY_FULL_GROUP_BY,ANSI,HIGH_NOT_PRECEDENCE | 1 | 1 | 1
CREATE TABLE r (v REAL NOT NULL);
= rows 0
SELECT data_type AS type FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'r';
= type
= float
SET sql_mode = 'NO_ENGINE_SUBSTITUTION';
= rows 0
CREATE TABLE e (n INT) ENGINE = absent;
= error 1286 42000: Unknown storage engine 'absent'
CREATE TABLE of_a_fork (n INT) ENGINE = TokuDB;
differs: the engines of MySQL's forks are accepted with a warning
= rows 0
= warning 1266: Using storage engine InnoDB for table 'of_a_fork'

# Variables without effect are validated, stored, and reported once they leave their default.
SET max_error_count = DEFAULT, lc_messages = 'en_US', unique_checks = 0, eq_range_index_dive_limit = 200;
= rows 0
SET lc_messages = 'xx';
= error 1649 HY000: Unknown locale: 'xx'
SET lc_messages = 'en_gb';
differs: a variable without effect gives a warning
= rows 0
= warning 1618: <lc_messages> option ignored: the variable has no effect in PolarJ
SET optimizer_trace_features = 'dynamic_range=OFF';
differs: a variable without effect gives a warning
= rows 0
= warning 1618: <optimizer_trace_features> option ignored: the variable has no effect in PolarJ
SET optimizer_trace_features = 'greedy_search=off';
differs: a variable without effect gives a warning
= rows 0
= warning 1618: <optimizer_trace_features> option ignored: the variable has no effect in PolarJ
SELECT @@lc_messages a, @@optimizer_trace_features b;
= a | b
= en_GB | greedy_search=off,range_optimizer=on,dynamic_range=off,repeated_subselect=on
SET optimizer_trace_features = 'greedy_search=default,default';
= rows 0
SET optimizer_switch = 'mrr=off,mrr=on';
= error 1231 42000: Variable 'optimizer_switch' can't be set to the value of 'mrr=on'
