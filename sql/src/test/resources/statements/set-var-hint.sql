# The value holds for the whole statement, and for no other.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n INT, s CHAR(2));
= rows 0
INSERT INTO t (n) VALUES (1), (2), (3);
= rows 3, key 1
WITH RECURSIVE d (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM d WHERE n < 1500) SELECT /*+ SET_VAR(cte_max_recursion_depth = 2K) */ COUNT(*) c FROM d;
= c
= 1500
SELECT (SELECT /*+ SET_VAR(div_precision_increment = 1) */ 1 / 3) a, n / 3 b FROM t WHERE id = 1;
= a | b
= 0.3 | 0.3
SELECT (SELECT /*+ SET_VAR(div_precision_increment = 1) */ 1 / 3) a, n / 3 b FROM t WHERE id = 2;
= a | b
= 0.3 | 0.7
SELECT (SELECT /*+ SET_VAR(div_precision_increment = 2) */ 1 / 3) a, n / 3 b FROM t WHERE id = 2;
= a | b
= 0.33 | 0.67
SELECT 1 / 3 a, @@div_precision_increment b, @@cte_max_recursion_depth c;
= a | b | c
= 0.3333 | 4 | 1000
SELECT /*+ SET_VAR(sql_mode = ANSI_QUOTES) SET_VAR(time_zone = "+01:00") SET_VAR(foreign_key_checks = OFF) */ @@sql_mode a, "text" b, FROM_UNIXTIME(0) c, @@foreign_key_checks d;
= a | b | c | d
= ANSI_QUOTES | text | 1970-01-01 01:00:00 | 0
SELECT /*+ SET_VAR(timestamp = 86400.5) SET_VAR(time_zone = '+00:00') */ NOW(1) a;
= a
= 1970-01-02 00:00:00.500000
SELECT YEAR(NOW()) > 1970 a;
= a
= 1
SELECT /*+ SET_VAR(sql_select_limit = 1) */ id FROM t ORDER BY id;
= id
= 1
SELECT /*+ SET_VAR(group_concat_max_len = 4) */ GROUP_CONCAT(n ORDER BY n) a FROM t;
= a
= 1,2,
= warning 1260: Row 3 was cut by GROUP_CONCAT()
SELECT /*+ SET_VAR(sql_mode = 'STRICT_ALL_TABLES') */ id, COUNT(*) c FROM t WHERE id = 1 GROUP BY n;
= id | c
= 1 | 1
= warning 3135: 'NO_ZERO_DATE', 'NO_ZERO_IN_DATE' and 'ERROR_FOR_DIVISION_BY_ZERO' sql modes should be used with strict mode. They will be merged with strict mode in a future release.
SELECT /*+ SET_VAR(max_join_size = 1) */ SUM(a.n + b.n) c FROM t a, t b;
= error 1104 42000: The SELECT would examine more than MAX_JOIN_SIZE rows; check your WHERE and use SET SQL_BIG_SELECTS=1 or SET MAX_JOIN_SIZE=# if the SELECT is okay
SELECT @@sql_big_selects a;
= a
= 1
SELECT /*+ SET_VAR(max_execution_time = 1) */ COUNT(*) c FROM t WHERE SLEEP(30) = 0;
= error 3024 HY000: Query execution was interrupted, maximum statement execution time exceeded

# Writes
INSERT /*+ SET_VAR(auto_increment_increment = 10) */ INTO t (n) VALUES (4), (5);
= rows 2, key 11
INSERT /*+ SET_VAR(sql_mode = 'NO_ENGINE_SUBSTITUTION') */ INTO t (id, s) VALUES (50, 'long');
= rows 1, key 50
= warning 1265: Data truncated for column 's' at row 1
INSERT INTO t (id, s) VALUES (51, 'long');
= error 1406 22001: Data too long for column 's' at row 1
SELECT * FROM t ORDER BY id;
= id | n | s
= 1 | 1 | NULL
= 2 | 2 | NULL
= 3 | 3 | NULL
= 11 | 4 | NULL
= 21 | 5 | NULL
= 50 | NULL | lo
CREATE TABLE child (p INT, FOREIGN KEY (p) REFERENCES t (id));
= rows 0
INSERT /*+ SET_VAR(foreign_key_checks = 0) */ INTO child VALUES (999);
= rows 1
INSERT INTO child VALUES (999);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`set_var_hint`.`child`, CONSTRAINT `child_ibfk_1` FOREIGN KEY (`p`) REFERENCES `t` (`id`))
CREATE TABLE c AS SELECT /*+ SET_VAR(div_precision_increment = 1) */ 1 / 2 x;
= rows 1
SELECT * FROM c;
= x
= 0.5

# Prepared statements and stored programs
PREPARE s FROM 'SELECT /*+ SET_VAR(div_precision_increment = 1) */ n / 3 a FROM t WHERE id = ?';
= rows 0
SET @id = 2;
= rows 0
EXECUTE s USING @id;
= a
= 0.7
EXECUTE s USING @id;
= a
= 0.7
SET @a = (SELECT /*+ SET_VAR(div_precision_increment = 1) */ @@div_precision_increment);
= rows 0
SELECT @a;
= @a
= 1
CREATE PROCEDURE p() SELECT /*+ SET_VAR(div_precision_increment = 1) */ 1 / 3 a;
= rows 0
CALL p();
= a
= 0.3
CREATE FUNCTION f() RETURNS INT DETERMINISTIC BEGIN SET group_concat_max_len = 77; RETURN @@max_sort_length; END;
= rows 0
SELECT /*+ SET_VAR(max_sort_length = 2000) */ f() a;
= a
= 2000
SELECT @@group_concat_max_len a, @@max_sort_length b;
= a | b
= 77 | 1024

# A hint that cannot apply gives a warning.
SELECT /*+ SET_VAR(div_precision_increment = 1) SET_VAR(div_precision_increment = 2) */ 1 / 3 a;
= a
= 0.3
= warning 3126: Hint SET_VAR(div_precision_increment=2)  is ignored as conflicting/duplicated
SELECT /*+ SET_VAR(absent = 1) SET_VAR(autocommit = 0) SET_VAR(version = 1) */ 1;
= 1
= 1
= warning 3128: Unresolved name 'absent' for SET_VAR hint
= warning 3637: Variable 'autocommit' cannot be set using SET_VAR hint.
= warning 3637: Variable 'version' cannot be set using SET_VAR hint.
SELECT /*+ SET_VAR(div_precision_increment = 100) */ @@div_precision_increment a;
= a
= 30
= warning 1292: Truncated incorrect div_precision_increment value: '100'
SELECT /*+ SET_VAR(div_precision_increment = 'a') SET_VAR(time_zone = 'x') */ 1 / 3 a;
= a
= 0.3333
= warning 1232: Incorrect argument type to variable 'div_precision_increment'
= warning 1298: Unknown or incorrect time zone: 'x'
