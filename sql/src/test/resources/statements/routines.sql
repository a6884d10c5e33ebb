# Stored procedures and functions.

CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(10), d DECIMAL(6,2));
= rows 0

INSERT INTO t VALUES (1,'a',1.5),(2,'B',2.5),(3,NULL,NULL);
= rows 3

CREATE TABLE log (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0

# Parameters and variables

CREATE PROCEDURE modes(a INT, OUT b VARCHAR(9), INOUT c DECIMAL(5,2)) SET a = a + 1, b = CONCAT(a, IFNULL(b, '-')), c = c * a;
= rows 0

SET @a = 1, @b = 'x', @c = 1.25;
= rows 0

CALL MODES(@a, @b, @c);
= rows 0

SELECT @a, @b, @c;
= @a | @b | @c
= 1 | 2- | 2.50

CALL modes(1, 2, @c);
= error 1414 42000: OUT or INOUT argument 2 for routine routines.modes is not a variable or NEW pseudo-variable in BEFORE trigger

CALL modes(1);
= error 1318 42000: Incorrect number of arguments for PROCEDURE routines.modes; expected 3, got 1

CALL modes('x', @b, @c);
= error 1366 HY000: Incorrect integer value: 'x' for column 'a' at row 1

CALL absent;
= error 1305 42000: PROCEDURE routines.absent does not exist

PREPARE s FROM 'CALL modes(? + 1, ?, ?)';
= rows 0

EXECUTE s USING @a, @b, @c;
= rows 0

SELECT CAST(@b AS CHAR), @c;
= CAST(@b AS CHAR) | @c
= 3- | 7.50

CREATE PROCEDURE typed() BEGIN
  DECLARE u BIGINT UNSIGNED DEFAULT 18446744073709551615;
  DECLARE q DECIMAL(20,9) DEFAULT 1/3;
  DECLARE e ENUM('x','y') DEFAULT 2;
  DECLARE j JSON DEFAULT '{"a":1}';
  DECLARE f FLOAT DEFAULT 1.1;
  DECLARE ts TIMESTAMP(2) DEFAULT '2020-01-02 03:04:05.678';
  DECLARE b CHAR(2) CHARACTER SET latin1 COLLATE latin1_bin DEFAULT 'a';
  DECLARE date DATE DEFAULT ts;
  SELECT ts INTO ts;
  SELECT `u`, q, e, e + 0, j->'$.a', JSON_ARRAY(j), f, ts, b = 'A', date + INTERVAL 1 DAY;
  END;
= rows 0

SET time_zone = '+02:00';
= rows 0

CALL typed();
= `u` | q | e | e + 0 | j->'$.a' | JSON_ARRAY(j) | f | ts | b = 'A' | date + INTERVAL 1 DAY
= 18446744073709551615 | 0.333333333 | y | 2 | 1 | [{"a": 1}] | 1.1 | 2020-01-02 03:04:05.680000 | 0 | 2020-01-03

CREATE PROCEDURE shadow(id INT, n INT) BEGIN
  DECLARE x INT DEFAULT id;
  BEGIN
  DECLARE x CHAR(5) DEFAULT 'inner';
  SET @inner = x;
  END;
  INSERT INTO log (n) VALUES (n);
  UPDATE log SET n = n + 1 LIMIT n;
  SELECT id, t.id, x, @inner, (SELECT MAX(log.n) FROM log) m FROM t WHERE t.id >= id ORDER BY t.id LIMIT n;
  END;
= rows 0

CALL shadow(2, 1);
= id | id | x | @inner | m
= 2 | 2 | 2 | inner | 2

CALL shadow(1, 2);
= id | id | x | @inner | m
= 1 | 1 | 1 | inner | 3
= 1 | 2 | 1 | inner | 3

CREATE PROCEDURE pick(k INT) BEGIN
  DECLARE v TEXT DEFAULT 'none';
  SELECT s, d INTO v, @d FROM t WHERE id >= k;
  SET @v = v;
  END;
= rows 0

CALL pick(1);
= error 1172 42000: Result consisted of more than one row

CALL pick(9);
= rows 0

SELECT @v;
= @v
= none

CREATE PROCEDURE page(size INT, skip INT) SELECT id FROM t ORDER BY id LIMIT size OFFSET skip;
= rows 0

CALL page(1, 2);
= id
= 3

# Control flow

CREATE FUNCTION flow(n INT) RETURNS TEXT BEGIN
  DECLARE r TEXT DEFAULT '';
  DECLARE i INT DEFAULT 0;
  a: LOOP SET i = i + 1;
  IF i > n THEN LEAVE a;
  ELSEIF i = 2 THEN ITERATE a;
  ELSE SET r = CONCAT(r, i);
  END IF;
  END LOOP a;
  WHILE CASE WHEN i > 2 THEN 1 END DO SET i = i - 1, r = CONCAT(r, 'w');
  END WHILE;
  REPEAT SET i = i - 1, r = CONCAT(r, 'r');
  UNTIL i <= 0 END REPEAT;
  CASE n WHEN 1 THEN RETURN r;
  WHEN 2 THEN BEGIN
  END;
  WHEN 3 THEN RETURN UPPER(r);
  END CASE;
  END;
= rows 0

SELECT flow(1), routines.flow(3);
= flow(1) | routines.flow(3)
= 1rr | 13WWRR

SELECT flow(2);
= error 1321 2F005: FUNCTION flow ended without RETURN

SELECT flow(4);
= error 1339 20000: Case not found for CASE statement

SELECT flow();
= error 1318 42000: Incorrect number of arguments for FUNCTION routines.flow; expected 1, got 0

CREATE FUNCTION tick() RETURNS INT BEGIN SET @ticks = @ticks + 1; RETURN @ticks; END;
= rows 0

CREATE PROCEDURE once() CASE tick() WHEN 3 THEN SELECT 'three';
  WHEN 1 THEN SELECT 'one';
  ELSE SELECT 'other';
  END CASE;
= rows 0

SET @ticks = 0;
= rows 0

CALL once();
= one
= one

SELECT id, tick() FROM t;
= id | tick()
= 1 | 2
= 2 | 3
= 3 | 4

CREATE FUNCTION name_of(k INT) RETURNS VARCHAR(10) DETERMINISTIC RETURN (SELECT s FROM t WHERE id = k);
= rows 0

CREATE FUNCTION twice(k INT) RETURNS INT DETERMINISTIC RETURN k * 2;
= rows 0

SELECT name_of(id), twice(twice(id)) FROM t WHERE id = twice(1);
= name_of(id) | twice(twice(id))
= B | 8

SELECT twice(id % 2), twice(SUM(id)), SUM(twice(id)) FROM t GROUP BY twice(id % 2) ORDER BY 1;
= twice(id % 2) | twice(SUM(id)) | SUM(twice(id))
= 0 | 4 | 4
= 2 | 8 | 8

CREATE VIEW doubled AS SELECT twice(id) AS n FROM t;
= rows 0

USE information_schema;
= rows 0

SELECT * FROM routines.doubled WHERE n > 2;
= n
= 4
= 6

USE routines;
= rows 0

# Cursors and handlers

CREATE FUNCTION total(low INT) RETURNS DECIMAL(6,1) BEGIN
  DECLARE done BOOL DEFAULT FALSE;
  DECLARE x, sum DECIMAL(6,2) DEFAULT 0;
  DECLARE c CURSOR FOR SELECT IFNULL(d, 1) FROM t WHERE id >= low;
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET done = TRUE;
  OPEN c;
  WHILE NOT done DO SET sum = sum + x;
  FETCH NEXT FROM c INTO x;
  END WHILE;
  CLOSE c;
  RETURN sum;
  END;
= rows 0

SELECT total(id) FROM t;
= total(id)
= 5.0
= 3.5
= 1.0

CREATE PROCEDURE misuse(k INT) BEGIN
  DECLARE c CURSOR FOR SELECT 1 FROM t WHERE id < 0;
  IF k > 0 THEN OPEN c;
  END IF;
  CASE WHEN k = 1 THEN OPEN c;
  WHEN k = 2 THEN FETCH c INTO k, k;
  ELSE FETCH c INTO k;
  END CASE;
  END;
= rows 0

CALL misuse(0);
= error 1326 24000: Cursor is not open

CALL misuse(1);
= error 1325 24000: Cursor is already open

CALL misuse(2);
= error 1328 HY000: Incorrect number of FETCH variables

CALL misuse(3);
= error 1329 02000: No data - zero rows fetched, selected, or processed

CREATE PROCEDURE precedence() BEGIN
  DECLARE r TEXT DEFAULT '';
  DECLARE dup CONDITION FOR 1062;
  DECLARE CONTINUE HANDLER FOR SQLEXCEPTION SET r = CONCAT(r, ' any');
  DECLARE CONTINUE HANDLER FOR SQLSTATE '23000' SET r = CONCAT(r, ' state');
  DECLARE CONTINUE HANDLER FOR dup SET r = CONCAT(r, ' code');
  DECLARE CONTINUE HANDLER FOR SQLWARNING SET r = CONCAT(r, ' warning');
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET r = CONCAT(r, ' none');
  INSERT INTO t (id) VALUES (7), (1);
  INSERT INTO t (id) VALUES (NULL);
  IF (SELECT id FROM t) THEN SET r = 'then';
  ELSE SET r = 'else';
  END IF;
  DO 1 + 'x';
  SELECT s INTO r FROM t WHERE id = 7;
  BEGIN
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
  CALL absent();
  SET r = CONCAT(r, ' inner');
  END;
  INSERT INTO t (id) VALUES (1);
  SET r = 'not reached';
  END;
  CALL misuse(0);
  SELECT r;
  END;
= rows 0

CALL precedence();
= r
=  code state any warning warning any inner any

CREATE PROCEDURE transfer() BEGIN
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
  GET DIAGNOSTICS CONDITION 1 @code = MYSQL_ERRNO, @state = RETURNED_SQLSTATE;
  ROLLBACK;
  GET STACKED DIAGNOSTICS CONDITION 1 @text = MESSAGE_TEXT;
  RESIGNAL;
  END;
  START TRANSACTION;
  UPDATE t SET d = 0;
  GET DIAGNOSTICS @rows = ROW_COUNT;
  INSERT INTO t (id) VALUES (1);
  COMMIT;
  END;
= rows 0

CALL transfer();
= error 1062 23000: Duplicate entry '1' for key 't.PRIMARY'

SELECT @code, @state, @text, @rows, SUM(d) FROM t;
= @code | @state | @text | @rows | SUM(d)
= 1062 | 23000 | Duplicate entry '1' for key 't.PRIMARY' | 3 | 4.00

CREATE PROCEDURE rethrow(m TEXT) BEGIN
  DECLARE bad CONDITION FOR SQLSTATE '45001';
  DECLARE EXIT HANDLER FOR bad RESIGNAL SQLSTATE '45002' SET MYSQL_ERRNO = 5002;
  SIGNAL bad SET MESSAGE_TEXT = m, TABLE_NAME = 't';
  END;
= rows 0

CALL rethrow('100% wrong');
= error 5002 45002: 100% wrong

CALL rethrow(NULL);
= error 1231 42000: Variable 'MESSAGE_TEXT' can't be set to the value of 'NULL'

CALL rethrow(REPEAT('x', 200));
= error 1648 HY000: Data too long for condition item 'MESSAGE_TEXT'

SIGNAL SQLSTATE '01234' SET MESSAGE_TEXT = 'careful';
= rows 0
= warning 1642: careful

SIGNAL SQLSTATE '02000';
= error 1643 02000: Unhandled user-defined not found condition

SIGNAL SQLSTATE '00000';
= error 1407 42000: Bad SQLSTATE: '00000'

RESIGNAL;
= error 1645 0K000: RESIGNAL when handler not active

GET STACKED DIAGNOSTICS @n = NUMBER;
= error 3004 0Z002: GET STACKED DIAGNOSTICS when handler not active

# A function is part of the calling statement; a procedure's statements commit one by one

CREATE FUNCTION note(k INT) RETURNS INT BEGIN
  INSERT INTO log (n) VALUES (k);
  IF k = 3 THEN SIGNAL SQLSTATE '45000';
  END IF;
  RETURN k;
  END;
= rows 0

TRUNCATE log;
= rows 0

SELECT SUM(note(id)) FROM t;
= error 1644 45000: Unhandled user-defined exception condition

BEGIN;
= rows 0

DO note(9);
= rows 0

SELECT SUM(note(id)) FROM t;
= error 1644 45000: Unhandled user-defined exception condition

SET @a = note(1), @b = note(3);
= error 1644 45000: Unhandled user-defined exception condition

UPDATE t SET d = note(id);
= error 1644 45000: Unhandled user-defined exception condition

COMMIT;
= rows 0

SELECT n, LAST_INSERT_ID() FROM log;
= n | LAST_INSERT_ID()
= 9 | 2

SELECT note(n) FROM log;
= error 1442 HY000: Can't update table 'log' in stored function/trigger because it is already used by statement which invoked this stored function/trigger.

CREATE PROCEDURE partial() BEGIN DO note(1); DO note(3); END;
= rows 0

CALL partial();
= error 1644 45000: Unhandled user-defined exception condition

SELECT n FROM log;
= n
= 9
= 1

SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
= rows 0

BEGIN;
= rows 0

SELECT name_of(1);
= name_of(1)
= a

session b

UPDATE t SET s = 'new' WHERE id = 1;
= rows 1

session a

SELECT name_of(1);
= name_of(1)
= new

COMMIT;
= rows 0

CREATE PROCEDURE dynamic(name TEXT, k INT) BEGIN
  CREATE TEMPORARY TABLE tmp AS SELECT id FROM t WHERE id > k;
  SET @q = CONCAT('SELECT COUNT(*) INTO @n FROM ', name);
  PREPARE s FROM @q;
  EXECUTE s;
  DEALLOCATE PREPARE s;
  DROP TABLE tmp;
  SELECT @n;
  END;
= rows 0

CALL dynamic('tmp', 1);
= @n
= 2

CALL dynamic('tmp', 2);
= @n
= 1

CREATE FUNCTION indirect() RETURNS INT BEGIN CALL once(); RETURN 1; END;
= rows 0

SELECT indirect();
= error 1415 0A000: Not allowed to return a result set from a function

# Recursion and sql_mode

CREATE PROCEDURE down(n INT, INOUT r INT) IF n > 0 THEN SET r = r + n; CALL down(n - 1, r); END IF;
= rows 0

SET @r = 0;
= rows 0

CALL down(1, @r);
= error 1456 HY000: Recursive limit 0 (as set by the max_sp_recursion_depth variable) was exceeded for routine down

SET max_sp_recursion_depth = 10;
= rows 0

CALL down(10, @r);
= rows 0

CALL down(11, @r);
= error 1456 HY000: Recursive limit 10 (as set by the max_sp_recursion_depth variable) was exceeded for routine down

SELECT @r;
= @r
= 55

CREATE FUNCTION itself() RETURNS INT RETURN itself();
= rows 0

SELECT itself();
= error 1424 HY000: Recursive stored functions and triggers are not allowed.

SET sql_mode = 'PIPES_AS_CONCAT';
= rows 0

CREATE FUNCTION lenient(a TEXT) RETURNS TEXT BEGIN
  DECLARE v CHAR(2) DEFAULT a || 'yz';
  RETURN v;
  END;
= rows 0

SET sql_mode = DEFAULT;
= rows 0

SELECT lenient('x'), @@sql_mode LIKE '%STRICT%';
= lenient('x') | @@sql_mode LIKE '%STRICT%'
= xy | 1

CREATE FUNCTION ratio(a INT) RETURNS INT RETURN 1 / a;
= rows 0

SELECT ratio(0);
= error 1365 22012: Division by 0

# Definitions

ALTER FUNCTION twice COMMENT 'it''s' SQL SECURITY INVOKER NO SQL;
= rows 0

SELECT ROUTINE_NAME, DTD_IDENTIFIER, ROUTINE_DEFINITION, IS_DETERMINISTIC, SQL_DATA_ACCESS, SECURITY_TYPE, ROUTINE_COMMENT FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = 'routines' AND ROUTINE_NAME = 'twice';
= ROUTINE_NAME | DTD_IDENTIFIER | ROUTINE_DEFINITION | IS_DETERMINISTIC | SQL_DATA_ACCESS | SECURITY_TYPE | ROUTINE_COMMENT
= twice | int | RETURN k * 2 | YES | NO SQL | INVOKER | it's

SELECT * FROM information_schema.PARAMETERS WHERE SPECIFIC_SCHEMA = 'routines' AND SPECIFIC_NAME IN ('modes', 'twice') ORDER BY 3, 4;
= SPECIFIC_CATALOG | SPECIFIC_SCHEMA | SPECIFIC_NAME | ORDINAL_POSITION | PARAMETER_MODE | PARAMETER_NAME | DATA_TYPE | CHARACTER_MAXIMUM_LENGTH | CHARACTER_OCTET_LENGTH | NUMERIC_PRECISION | NUMERIC_SCALE | DATETIME_PRECISION | CHARACTER_SET_NAME | COLLATION_NAME | DTD_IDENTIFIER | ROUTINE_TYPE
= def | routines | modes | 1 | IN | a | int | NULL | NULL | 10 | 0 | NULL | NULL | NULL | int | PROCEDURE
= def | routines | modes | 2 | OUT | b | varchar | 9 | 36 | NULL | NULL | NULL | utf8mb4 | utf8mb4_0900_ai_ci | varchar(9) | PROCEDURE
= def | routines | modes | 3 | INOUT | c | decimal | NULL | NULL | 5 | 2 | NULL | NULL | NULL | decimal(5,2) | PROCEDURE
= def | routines | twice | 0 | NULL | NULL | int | NULL | NULL | 10 | 0 | NULL | NULL | NULL | int | FUNCTION
= def | routines | twice | 1 | IN | k | int | NULL | NULL | 10 | 0 | NULL | NULL | NULL | int | FUNCTION

CREATE FUNCTION twice() RETURNS INT RETURN 1;
= error 1304 42000: FUNCTION twice already exists

CREATE FUNCTION IF NOT EXISTS twice() RETURNS INT RETURN 1;
= rows 0
= note 1304: FUNCTION twice already exists

SELECT twice(4);
= twice(4)
= 8

DROP FUNCTION twice;
= rows 0

SELECT twice(4);
= error 1305 42000: FUNCTION routines.twice does not exist

DROP FUNCTION IF EXISTS twice;
= rows 0
= note 1305: FUNCTION routines.twice does not exist

CREATE PROCEDURE bad(a INT, A INT) DO 1;
= error 1330 42000: Duplicate parameter: A

CREATE PROCEDURE bad() LEAVE a;
= error 1308 42000: LEAVE with no matching label: a

CREATE PROCEDURE bad() a: BEGIN END b;
= error 1310 42000: End-label b without match

CREATE PROCEDURE bad() RETURN 1;
= error 1313 42000: RETURN is only allowed in a FUNCTION

CREATE PROCEDURE bad() SELECT 1 INTO x;
= error 1327 42000: Undeclared variable: x

CREATE PROCEDURE bad() OPEN c;
= error 1324 42000: Undefined CURSOR: c

CREATE PROCEDURE bad() USE routines;
= error 1314 0A000: USE is not allowed in stored procedures

CREATE PROCEDURE bad() DROP PROCEDURE modes;
= error 1357 HY000: Can't drop or alter a PROCEDURE from within another stored routine

CREATE PROCEDURE bad() BEGIN DECLARE c CURSOR FOR SELECT 1; DECLARE x INT; END;
= error 1337 42000: Variable or condition declaration after cursor or handler declaration

CREATE FUNCTION routines.bad() RETURNS INT DO 1;
= error 1320 42000: No RETURN found in FUNCTION routines.bad

CREATE FUNCTION bad() RETURNS INT BEGIN COMMIT; RETURN 1; END;
= error 1422 HY000: Explicit or implicit commit is not allowed in stored function or trigger.

CREATE FUNCTION bad() RETURNS INT BEGIN SELECT 1; RETURN 1; END;
= error 1415 0A000: Not allowed to return a result set from a function

CREATE FUNCTION bad() RETURNS INT BEGIN EXECUTE s; RETURN 1; END;
= error 1336 0A000: Dynamic SQL is not allowed in stored function or trigger

# A SELECT ... INTO that finds a second row has assigned the first.
SET @a = 10, @b = 10;
= rows 0
SELECT @a + column_0, column_1 INTO @a, @b FROM (VALUES ROW(1, 5), ROW(2, 6)) v;
= error 1172 42000: Result consisted of more than one row
SELECT @a, @b;
= @a | @b
= 11 | 5
CREATE FUNCTION first_of_two(factor INT) RETURNS INT DETERMINISTIC BEGIN
  DECLARE x TINYINT DEFAULT 0;
  DECLARE CONTINUE HANDLER FOR 1172 SET @b = x;
  SELECT column_0 * factor INTO x FROM (VALUES ROW(1), ROW(2)) v;
  RETURN x;
  END;
= rows 0
SELECT first_of_two(3);
= first_of_two(3)
= 3
SELECT @b;
= @b
= 3
SELECT first_of_two(1000);
= error 1264 22003: Out of range value for column 'x' at row 1
