# The warnings about features that MySQL has deprecated.

# Types
CREATE TABLE t (a INT(6), b TINYINT(1), c INT(5) ZEROFILL, d FLOAT(5,2) UNSIGNED, e DECIMAL(5,2), f FLOAT(10), g YEAR(4), h BIT(3));
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Specifying number of digits for floating point data types is deprecated and will be removed in a future release.
= warning 1681: UNSIGNED for decimal and floating point data types is deprecated and support for it will be removed in a future release.
= warning 1287: 'YEAR(4)' is deprecated and will be removed in a future release. Please use YEAR instead
CREATE TABLE u (a CHAR(2) BINARY CHARSET utf8, b NCHAR(2), c CHAR(2) CHARSET ucs2, d CHAR(2) COLLATE ucs2_bin, text BINARY(2), e ENUM('a', 'b') BINARY) CHARSET utf8mb3 COLLATE utf8_bin;
= rows 0
= warning 3719: 'utf8' is currently an alias for the character set UTF8MB3, but will be an alias for UTF8MB4 in a future release. Please consider using UTF8MB4 in order to be unambiguous.
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 1287: 'ucs2' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 4079: 'ucs2_bin' is a collation of the deprecated character set ucs2. Please consider using utf8mb4 with an appropriate collation instead.
= warning 1287: 'BINARY as attribute of a type' is deprecated and will be removed in a future release. Please use a CHARACTER SET clause with _bin collation instead
= warning 1287: 'utf8mb3' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 3778: 'utf8mb3_bin' is a collation of the deprecated character set UTF8MB3. Please consider using UTF8MB4 with an appropriate collation instead.
ALTER TABLE t ADD i BIGINT(20) UNSIGNED, MODIFY a INT(7), CHANGE b b2 SMALLINT(2);
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
SELECT CONVERT('a' USING utf8) AS a, CAST('a' AS NCHAR) AS b, CAST(1 AS BINARY) AS c, CONVERT(1, BINARY) AS d, CONVERT('a' USING binary) AS e;
= a | b | c | d | e
= a | a | 0x31 | 0x31 | 0x61
= warning 3719: 'utf8' is currently an alias for the character set UTF8MB3, but will be an alias for UTF8MB4 in a future release. Please consider using UTF8MB4 in order to be unambiguous.
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
SELECT _utf8'a' AS a, _utf8mb3'a' COLLATE utf8mb3_bin AS b, N'a' AS c;
= a | b | c
= a | a | a
= warning 3719: 'utf8' is currently an alias for the character set UTF8MB3, but will be an alias for UTF8MB4 in a future release. Please consider using UTF8MB4 in order to be unambiguous.
= warning 1287: 'utf8mb3' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
SELECT YEAR(4) IS NULL AS a, CHAR(65) AS b, 1 AS text, 2 AS year;
= a | b | text | year
= 1 | 0x41 | 1 | 2
= warning 1292: Incorrect datetime value: '4'

# Expressions. A cached plan repeats its warnings, but a prepared statement or a program does not.
SELECT !1 AS a, 1 && 1 AS b, 1 || 1 AS c, BINARY 1 AS d, @a := 1 AS e, JSON_MERGE('1', '2') AS f;
= a | b | c | d | e | f
= 0 | 1 | 1 | 0x31 | 1 | [1, 2]
= warning 1287: '!' is deprecated and will be removed in a future release. Please use NOT instead
= warning 1287: '&&' is deprecated and will be removed in a future release. Please use AND instead
= warning 1287: '|| as a synonym for OR' is deprecated and will be removed in a future release. Please use OR instead
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
= warning 1287: 'JSON_MERGE' is deprecated and will be removed in a future release. Please use JSON_MERGE_PRESERVE/JSON_MERGE_PATCH instead
SELECT COUNT(*) AS n FROM t WHERE a = BINARY '1';
= n
= 0
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT COUNT(*) AS n FROM t WHERE a = BINARY '2';
= n
= 0
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SET @a := 1, @b := (@c := 2);
= rows 0
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
PREPARE s FROM 'SELECT !1 AS a';
= rows 0
= warning 1287: '!' is deprecated and will be removed in a future release. Please use NOT instead
EXECUTE s;
= a
= 0
CREATE PROCEDURE p(a INT(3)) BEGIN DECLARE c INT(4); SET @a := 1; DO BINARY 1; END;
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
CALL p(1);
= rows 0
CREATE VIEW v AS SELECT !1 AS a;
= rows 0
= warning 1287: '!' is deprecated and will be removed in a future release. Please use NOT instead
SELECT a FROM v;
= a
= 0
SELECT a FROM v INTO @a FOR UPDATE;
= rows 1
= warning 3962: The INTO clause is deprecated inside query blocks of query expressions and will be removed in a future release. Please move the INTO clause to the end of statement instead.
SELECT a FROM v FOR UPDATE INTO @a;
= rows 1
INSERT INTO t (a) SELECT a FROM v FOR UPDATE;
= rows 1

# Indexes
CREATE TABLE k (a INT, b INT, KEY (a), KEY (a DESC), UNIQUE (a), KEY (a, b), KEY again (a));
= rows 0
= warning 1831: Duplicate index 'again' defined on the table 'deprecations.k'. This is deprecated and will be disallowed in a future release.
CREATE INDEX once_more ON k (a, b);
= rows 0
= warning 1831: Duplicate index 'once_more' defined on the table 'deprecations.k'. This is deprecated and will be disallowed in a future release.
ALTER TABLE k ADD c INT;
= rows 0

# Variables
SELECT @@profiling AS a, @@global.slave_net_timeout > 0 AS b, @@global.replica_net_timeout > 0 AS c;
= a | b | c
= 0 | 1 | 1
= warning 1287: '@@profiling' is deprecated and will be removed in a future release.
= warning 1287: '@@slave_net_timeout' is deprecated and will be removed in a future release. Please use replica_net_timeout instead.
SET character_set_connection = utf8, collation_connection = 'utf8mb3_bin';
= rows 0
= warning 3719: 'utf8' is currently an alias for the character set UTF8MB3, but will be an alias for UTF8MB4 in a future release. Please consider using UTF8MB4 in order to be unambiguous.
= warning 3778: 'utf8mb3_bin' is a collation of the deprecated character set UTF8MB3. Please consider using UTF8MB4 with an appropriate collation instead.
SET NAMES utf8mb3 COLLATE utf8mb3_bin;
= rows 0
= warning 1287: 'utf8mb3' is deprecated and will be removed in a future release. Please use utf8mb4 instead
= warning 3778: 'utf8mb3_bin' is a collation of the deprecated character set UTF8MB3. Please consider using UTF8MB4 with an appropriate collation instead.
SET NAMES utf8mb4;
= rows 0
SET sql_mode = 'NO_ZERO_DATE';
= rows 0
= warning 3135: 'NO_ZERO_DATE', 'NO_ZERO_IN_DATE' and 'ERROR_FOR_DIVISION_BY_ZERO' sql modes should be used with strict mode. They will be merged with strict mode in a future release.
SET sql_mode = DEFAULT;
= rows 0

# Delimiters of dates. The warning is the only sign that a date was written with the day first.
CREATE TABLE sale (id INT PRIMARY KEY, d DATE, dt DATETIME, t TIME);
= rows 0
LOAD DATA LOCAL INFILE 'f' INTO TABLE sale FIELDS TERMINATED BY ';' (id, d) /* file:1;05.03.2021\n2;31.01.2023\n*/;
= rows 2
= warning 4095: Delimiter '.' in position 2 in datetime value '05.03.2021' at row 1 is deprecated. Prefer the standard '-'.
= note 1265: Data truncated for column 'd' at row 1
= warning 4095: Delimiter '.' in position 2 in datetime value '31.01.2023' at row 2 is deprecated. Prefer the standard '-'.
= note 1265: Data truncated for column 'd' at row 2
INSERT INTO sale (id, d) VALUES (3, '05.03.2021'), (4, '05/03/21'), (5, '05-03-2021'), (6, '2021-03-05');
= error 1292 22007: Incorrect date value: '05-03-2021' for column 'd' at row 3
INSERT INTO sale (id, dt) VALUES (7, '2021-03-05T10:00:00'), (8, '2021-03-05  10:00:00'), (9, ' 2021-03-05'), (10, '2021-03-05 10.00.00'), (11, '2021-03-05 10:00:00 '), (12, '20210305100000.1');
= rows 6
= warning 4096: Delimiter ' ' in position 11 in datetime value '2021-03-05  10:00:00' at row 2 is superfluous and is deprecated. Please remove.
= warning 4096: Delimiter ' ' in position 0 in datetime value ' 2021-03-05' at row 3 is superfluous and is deprecated. Please remove.
= warning 4095: Delimiter '.' in position 13 in datetime value '2021-03-05 10.00.00' at row 4 is deprecated. Prefer the standard ':'.
= warning 4096: Delimiter ' ' in position 19 in datetime value '2021-03-05 10:00:00 ' at row 5 is superfluous and is deprecated. Please remove.
INSERT INTO sale (id, t) VALUES (13, '2021/03/05 10:00:00'), (14, '10:00:00 ');
= rows 2
= warning 4095: Delimiter '/' in position 4 in datetime value '2021/03/05 10:00:00' at row 1 is deprecated. Prefer the standard '-'.
= note 1292: Incorrect time value: '2021/03/05 10:00:00' for column 't' at row 1
= warning 4096: Delimiter ' ' in position 8 in datetime value '10:00:00 ' at row 2 is superfluous and is deprecated. Please remove.
UPDATE sale SET d = '5/3/21' WHERE id = 14;
= rows 1
= warning 4095: Delimiter '/' in position 1 in datetime value '5/3/21' at row 1 is deprecated. Prefer the standard '-'.
SELECT id, d, dt, t FROM sale ORDER BY id;
= id | d | dt | t
= 1 | 2005-03-20 | NULL | NULL
= 2 | 2031-01-20 | NULL | NULL
= 7 | NULL | 2021-03-05 10:00:00 | NULL
= 8 | NULL | 2021-03-05 10:00:00 | NULL
= 9 | NULL | 2021-03-05 00:00:00 | NULL
= 10 | NULL | 2021-03-05 10:00:00 | NULL
= 11 | NULL | 2021-03-05 10:00:00 | NULL
= 12 | NULL | 2021-03-05 10:00:00 | NULL
= 13 | NULL | NULL | 10:00:00
= 14 | 0005-03-21 | NULL | 10:00:00
SELECT CAST('05.03.2021' AS DATE) AS a, YEAR('2021/3/5') AS b;
= a | b
= 2005-03-20 | 2021
= warning 4095: Delimiter '.' in position 2 in datetime value '05.03.2021' at row 1 is deprecated. Prefer the standard '-'.
= warning 4095: Delimiter '/' in position 4 in datetime value '2021/3/5' at row 1 is deprecated. Prefer the standard '-'.
