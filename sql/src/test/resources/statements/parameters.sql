-- A parameter that is bound as text takes the type of its context.
CREATE TABLE t (id INT PRIMARY KEY, i INT, b BIGINT, u BIGINT UNSIGNED, de DECIMAL(36,18), s VARCHAR(30), d DATE, dt DATETIME, tm TIME);
= rows 0
INSERT INTO t VALUES (1, 9, 9007199254740993, 18446744073709551610, 0.1, '9', '2020-01-02', '2020-01-02 10:00:00', '10:00:00');
= rows 1

-- Arithmetic, also through operands that have only parameters.
PREPARE s FROM 'SELECT b + ? a, u + ? b, de + ? c, i / ? d, b % ? e, s + ? f, ? + ? g FROM t';
= rows 0
SET @v = '5';
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f | g
= 9007199254740998 | 18446744073709551615 | 5.100000000000000000000000000000 | 1.8000 | 3 | 14 | 10
SET @v = '0.2';
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f | g
= 9007199254740993.200000000000000000000000000000 | 18446744073709551610.200000000000000000000000000000 | 0.300000000000000000000000000000 | 45.0000 | 0.000000000000000000000000000000 | 9.2 | 0.4
SET @v = NULL;
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f | g
= NULL | NULL | NULL | NULL | NULL | NULL | NULL
PREPARE s FROM 'SELECT de + ? * ? a, de - -? b, de + ABS(?) c, de + COALESCE(?, ?) d, (de + ?) * ? e, de + CASE id WHEN 1 THEN ? END f FROM t';
= rows 0
SET @v = '0.2';
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f
= 0.140000000000000000000000000000 | 0.300000000000000000000000000000 | 0.300000000000000000000000000000 | 0.300000000000000000000000000000 | 0.060000000000000000000000000000 | 0.300000000000000000000000000000
PREPARE s FROM 'SELECT u + ? a FROM t';
= rows 0
SET @v = '-6';
= rows 0
EXECUTE s USING @v;
= a
= 18446744073709551604.000000000000000000000000000000

-- Comparisons and choices.
PREPARE s FROM 'SELECT b + 0 = ? a, b + 0 IN (?, ?) b, b + 0 BETWEEN ? AND ? c, (b + 0, i) IN ((?, 9), (?, 8)) d, ? = (SELECT MAX(b) FROM t) e, FIELD(?, b) f, CASE b + 0 WHEN ? THEN 1 ELSE 0 END g FROM t';
= rows 0
SET @v = '9007199254740992';
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f | g
= 0 | 0 | 0 | 0 | 0 | 0 | 0
SET @v = '9007199254740993';
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f | g
= 1 | 1 | 1 | 1 | 1 | 1 | 1
PREPARE s FROM 'SELECT GREATEST(i, ?) a, GREATEST(s, ?) b, COALESCE(?, i) c, IF(i, ?, 0) d, COALESCE(?, s) e, LAG(i, 1, ?) OVER () f FROM t';
= rows 0
SET @v = '010';
= rows 0
EXECUTE s USING @v, @v, @v, @v, @v, @v;
= a | b | c | d | e | f
= 10 | 9 | 10 | 10 | 010 | 10
PREPARE s FROM 'SELECT COALESCE(?, d) a, GREATEST(dt, ?) b, ? + INTERVAL 1 DAY c FROM t';
= rows 0
SET @v = '2020-1-3';
= rows 0
EXECUTE s USING @v, @v, @v;
= a | b | c
= 2020-01-03 | 2020-01-03 00:00:00.000000 | 2020-01-04
SET @v = '2020-1-2 9:00:00';
= rows 0
EXECUTE s USING @v, @v, @v;
= a | b | c
= 2020-01-02 09:00:00.000000 | 2020-01-02 10:00:00.000000 | 2020-01-03 09:00:00.000000
PREPARE s FROM 'SELECT GREATEST(tm, ?) a FROM t';
= rows 0
SET @v = '9:00:00';
= rows 0
EXECUTE s USING @v;
= a
= 10:00:00.000000
PREPARE s FROM 'SELECT COUNT(*) n FROM t WHERE d > ?';
= rows 0
SET @v = '0000-00-00';
= rows 0
EXECUTE s USING @v;
= n
= 1

-- Arguments of functions.
PREPARE s FROM 'SELECT ROUND(?) a, CAST(? AS SIGNED) b, LEFT(''abcd'', ?) c, d + INTERVAL ? DAY d FROM t';
= rows 0
SET @v = '2.5';
= rows 0
EXECUTE s USING @v, @v, @v, @v;
= a | b | c | d
= 3 | 3 | abc | 2020-01-05

-- Assignments.
PREPARE s FROM 'UPDATE t SET de = de + ?, i = GREATEST(i, ?)';
= rows 0
SET @v = '10.2';
= rows 0
EXECUTE s USING @v, @v;
= rows 1
PREPARE s FROM 'INSERT INTO t (id, de) VALUES (2, ? * ?) ON DUPLICATE KEY UPDATE de = de + ?';
= rows 0
SET @v = '0.1';
= rows 0
EXECUTE s USING @v, @v, @v;
= rows 1
SET @v = '0.2';
= rows 0
EXECUTE s USING @v, @v, @v;
= rows 2
PREPARE s FROM 'INSERT INTO t (id, b) SELECT 3, ? + ?';
= rows 0
SET @v = '9007199254740993';
= rows 0
EXECUTE s USING @v, @v;
= rows 1
PREPARE s FROM 'UPDATE t JOIN (SELECT 3 id) x USING (id) SET de = ? * ?';
= rows 0
SET @v = '0.1';
= rows 0
EXECUTE s USING @v, @v;
= rows 1
SELECT id, i, b, de FROM t ORDER BY id;
= id | i | b | de
= 1 | 10 | 9007199254740993 | 10.300000000000000000
= 2 | NULL | NULL | 0.210000000000000000
= 3 | NULL | 18014398509481986 | 0.010000000000000000

-- Text that is not a number.
PREPARE s FROM 'UPDATE t SET b = b + ? WHERE id = 1';
= rows 0
SET @v = '';
= rows 0
EXECUTE s USING @v;
= error 1292 22007: Truncated incorrect INTEGER value: ''
SET @v = '1x';
= rows 0
EXECUTE s USING @v;
= error 1292 22007: Truncated incorrect INTEGER value: '1x'
PREPARE s FROM 'SELECT b + ? a FROM t WHERE id = 1';
= rows 0
SET @v = '1x';
= rows 0
EXECUTE s USING @v;
= a
= 9007199254740994
= warning 1292: Truncated incorrect INTEGER value: '1x'

-- DDL changes the context.
PREPARE s FROM 'SELECT GREATEST(s, ?) a FROM t WHERE id = 1';
= rows 0
SET @v = '10';
= rows 0
EXECUTE s USING @v;
= a
= 9
ALTER TABLE t MODIFY s INT;
= rows 3
EXECUTE s USING @v;
differs: MySQL keeps the type that the parameter had before the DDL
= a
= 10

-- The parameter of a stored routine is the context of its argument.
CREATE FUNCTION f(a DECIMAL(36,18), b BIGINT, c TEXT) RETURNS TEXT DETERMINISTIC RETURN CONCAT_WS(' ', a, b, c);
= rows 0
CREATE PROCEDURE p(a DECIMAL(36,18), b BIGINT, c TEXT) SET @r = CONCAT_WS(' ', a, b, c);
= rows 0
SET @a = '0.1', @b = '0.2', @big = '9007199254740993', @nine = '9', @ten = '10';
= rows 0
PREPARE s FROM 'SELECT f(? + ?, ? + ?, ? + ?) a, f(?, GREATEST(?, ?), GREATEST(?, ?)) b';
= rows 0
EXECUTE s USING @a, @b, @big, @ten, @nine, @ten, @a, @nine, @ten, @nine, @ten;
= a | b
= 0.300000000000000000 9007199254741003 19 | 0.100000000000000000 10 9
PREPARE s FROM 'CALL p(? + ?, ? + ?, ? + ?)';
= rows 0
EXECUTE s USING @a, @b, @big, @ten, @nine, @ten;
= rows 0
SELECT @r;
= @r
= 0.300000000000000000 9007199254741003 19
PREPARE s FROM 'CALL p(?, GREATEST(?, ?), GREATEST(?, ?))';
= rows 0
EXECUTE s USING @a, @nine, @ten, @nine, @ten;
= rows 0
SELECT @r;
= @r
= 0.100000000000000000 10 9

-- IN finds the times that = finds.
SET @a = '10:00:00', @b = '11:00:00';
= rows 0
PREPARE s FROM 'SELECT CAST(TIME(TIMESTAMP(dt)) AS TIME(1)) = ? a, CAST(TIME(TIMESTAMP(dt)) AS TIME(1)) IN (?, ?) b FROM (SELECT TIMESTAMP ''2020-01-02 10:00:00'' dt) x';
= rows 0
EXECUTE s USING @a, @a, @b;
differs: MySQL's IN misses a TIME that equals one of its parameters
= a | b
= 1 | 1

-- A time function has one result type, whether or not the value has a fraction.
SET time_zone = '+00:00', @whole = '2020-01-02 10:00:00', @part = '2020-01-02 10:00:00.5', @hour = '01:00:00';
= rows 0
PREPARE s FROM 'SELECT UNIX_TIMESTAMP(?) a, TIMESTAMP(?) b, CONVERT_TZ(?, ''+00:00'', ''+01:00'') c, TIME(?) d, UNIX_TIMESTAMP(COALESCE(?, ?)) e';
= rows 0
EXECUTE s USING @whole, @whole, @whole, @whole, @whole, @part;
= a | b | c | d | e
= 1577959200.000000 | 2020-01-02 10:00:00.000000 | 2020-01-02 11:00:00.000000 | 10:00:00.000000 | 1577959200.000000
EXECUTE s USING @part, @part, @part, @part, @part, @whole;
= a | b | c | d | e
= 1577959200.500000 | 2020-01-02 10:00:00.500000 | 2020-01-02 11:00:00.500000 | 10:00:00.500000 | 1577959200.500000
PREPARE s FROM 'SELECT ADDTIME(x, ?) a, SUBTIME(TIME(x), ?) b, TIMEDIFF(TIME(x), ?) c, TIMESTAMP(x, ?) d FROM (SELECT TIMESTAMP ''2020-01-02 10:00:00'' x) y';
= rows 0
EXECUTE s USING @hour, @hour, @hour, @hour;
= a | b | c | d
= 2020-01-02 11:00:00.000000 | 09:00:00.000000 | 09:00:00.000000 | 2020-01-02 11:00:00.000000
SELECT UNIX_TIMESTAMP('2020-01-02 10:00:00') a, TIME('10:00:00.5') b;
= a | b
= 1577959200 | 10:00:00.5
