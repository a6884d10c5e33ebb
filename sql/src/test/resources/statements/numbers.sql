# Arithmetic, and what numbers look like.
SELECT 1 + 1, 2 - 3, 3 * 4, 7 / 2, 7 DIV 2, 7 % 2, 7 MOD -2, -7 % 2, -7 DIV 2;
= 1 + 1 | 2 - 3 | 3 * 4 | 7 / 2 | 7 DIV 2 | 7 % 2 | 7 MOD -2 | -7 % 2 | -7 DIV 2
= 2 | -1 | 12 | 3.5000 | 3 | 1 | 1 | -1 | -3
SELECT 1 / 3, 2.0 / 3, 1.5 * 1.25, 0.1 + 0.2, 1e0 / 3, 1 / 0, 5 % 0, 5 DIV 0;
= 1 / 3 | 2.0 / 3 | 1.5 * 1.25 | 0.1 + 0.2 | 1e0 / 3 | 1 / 0 | 5 % 0 | 5 DIV 0
= 0.3333 | 0.66667 | 1.875 | 0.3 | 0.3333333333333333 | NULL | NULL | NULL
= warning 1365: Division by 0
= warning 1365: Division by 0
= warning 1365: Division by 0
SELECT 10 / 4 * 4, 1.10 + 2.205, 1.0, 1.50, .5, 5., -0.0, 1e10, 1e15, 1e16, 1.5e-7, 1e-5, 123456789012345678;
= 10 / 4 * 4 | 1.10 + 2.205 | 1.0 | 1.50 | .5 | 5. | -0.0 | 1e10 | 1e15 | 1e16 | 1.5e-7 | 1e-5 | 123456789012345678
= 10.0000 | 3.305 | 1.0 | 1.50 | 0.5 | 5 | 0.0 | 10000000000 | 1e15 | 1e16 | 0.00000015 | 0.00001 | 123456789012345678
SELECT 9223372036854775807 + 0, 9223372036854775808, 18446744073709551615, 18446744073709551616, -9223372036854775808;
= 9223372036854775807 + 0 | 9223372036854775808 | 18446744073709551615 | 18446744073709551616 | -9223372036854775808
= 9223372036854775807 | 9223372036854775808 | 18446744073709551615 | 18446744073709551616 | -9223372036854775808
SELECT 9223372036854775807 + 1;
= error 1690 22003: BIGINT value is out of range in '(9223372036854775807 + 1)'
SELECT -9223372036854775808 - 1;
= error 1690 22003: BIGINT value is out of range in '(-9223372036854775808 - 1)'
SELECT 9223372036854775807 * 2;
= error 1690 22003: BIGINT value is out of range in '(9223372036854775807 * 2)'
SELECT 18446744073709551615 + 1;
= error 1690 22003: BIGINT UNSIGNED value is out of range in '(18446744073709551615 + 1)'
SELECT CAST(1 AS UNSIGNED) - 2;
= error 1690 22003: BIGINT UNSIGNED value is out of range in '(1 - 2)'
SELECT 1 - CAST(1 AS UNSIGNED), CAST(5 AS UNSIGNED) - 3, CAST(-1 AS UNSIGNED), CAST('12abc' AS SIGNED), CAST(1.5 AS SIGNED), CAST(-1.5 AS SIGNED), CAST(2.5 AS SIGNED);
= 1 - CAST(1 AS UNSIGNED) | CAST(5 AS UNSIGNED) - 3 | CAST(-1 AS UNSIGNED) | CAST('12abc' AS SIGNED) | CAST(1.5 AS SIGNED) | CAST(-1.5 AS SIGNED) | CAST(2.5 AS SIGNED)
= 0 | 2 | 18446744073709551615 | 12 | 2 | -2 | 3
= warning 1292: Truncated incorrect INTEGER value: '12abc'
SELECT CAST('1.9' AS SIGNED), CAST('1e2' AS SIGNED), CAST('+7' AS UNSIGNED), QUOTE(NULL) IS NULL;
= CAST('1.9' AS SIGNED) | CAST('1e2' AS SIGNED) | CAST('+7' AS UNSIGNED) | QUOTE(NULL) IS NULL
= 1 | 1 | 7 | 0
= warning 1292: Truncated incorrect INTEGER value: '1.9'
= warning 1292: Truncated incorrect INTEGER value: '1e2'
SELECT 1 & 3, 5 | 2, 5 ^ 1, ~0, ~5 & 255, 1 << 4, 256 >> 4, 1 << 64, -1 >> 1, 1.5 | 0, '3' & 1;
= 1 & 3 | 5 | 2 | 5 ^ 1 | ~0 | ~5 & 255 | 1 << 4 | 256 >> 4 | 1 << 64 | -1 >> 1 | 1.5 | 0 | '3' & 1
= 1 | 7 | 4 | 18446744073709551615 | 250 | 16 | 16 | 0 | 9223372036854775807 | 2 | 1
SELECT 5 = 5.0, '5' = 5, '5a' = 5, 'a' = 0, NULL = NULL, NULL <=> NULL, 1 <=> NULL, 1 <> 2, 1 != 1, 2 > 1 > 0, 3 > 2 > 1;
= 5 = 5.0 | '5' = 5 | '5a' = 5 | 'a' = 0 | NULL = NULL | NULL <=> NULL | 1 <=> NULL | 1 <> 2 | 1 != 1 | 2 > 1 > 0 | 3 > 2 > 1
= 1 | 1 | 1 | 1 | NULL | 1 | 0 | 1 | 0 | 1 | 0
= warning 1292: Truncated incorrect DOUBLE value: '5a'
= warning 1292: Truncated incorrect DOUBLE value: 'a'
SELECT 18446744073709551615 = '18446744073709551615', 18446744073709551614 = '18446744073709551615', 9007199254740993 = '9007199254740992';
= 18446744073709551615 = '18446744073709551615' | 18446744073709551614 = '18446744073709551615' | 9007199254740993 = '9007199254740992'
= 1 | 1 | 1
SELECT TRUE, FALSE, NOT 1, !0, NOT NULL, 1 AND NULL, 0 AND NULL, 1 OR NULL, 0 OR NULL, 1 XOR 1, 1 XOR NULL;
= TRUE | FALSE | NOT 1 | !0 | NOT NULL | 1 AND NULL | 0 AND NULL | 1 OR NULL | 0 OR NULL | 1 XOR 1 | 1 XOR NULL
= 1 | 0 | 0 | 1 | NULL | NULL | 0 | 1 | NULL | 0 | NULL
= warning 1287: '!' is deprecated and will be removed in a future release. Please use NOT instead
SELECT 1 BETWEEN 0 AND 2, 1 NOT BETWEEN 0 AND 2, 5 IN (1, 2, 5), 5 NOT IN (1, 2), 5 IN (1, NULL), 5 NOT IN (1, NULL), NULL IN (1), '5' IN (5, 6);
= 1 BETWEEN 0 AND 2 | 1 NOT BETWEEN 0 AND 2 | 5 IN (1, 2, 5) | 5 NOT IN (1, 2) | 5 IN (1, NULL) | 5 NOT IN (1, NULL) | NULL IN (1) | '5' IN (5, 6)
= 1 | 0 | 1 | 1 | NULL | NULL | NULL | 1
SELECT 1 IS TRUE, 0 IS FALSE, NULL IS UNKNOWN, NULL IS NOT TRUE, 5 IS NOT NULL, ISNULL(NULL), ISNULL(1);
= 1 IS TRUE | 0 IS FALSE | NULL IS UNKNOWN | NULL IS NOT TRUE | 5 IS NOT NULL | ISNULL(NULL) | ISNULL(1)
= 1 | 1 | 1 | 1 | 1 | 1 | 0
SELECT ABS(-5), ABS(-5.5), SIGN(-3), SIGN(0), SIGN(2.5), CEIL(1.2), CEILING(-1.2), FLOOR(1.8), FLOOR(-1.2), ROUND(1.5), ROUND(2.5), ROUND(-1.5), ROUND(1.2345, 2), ROUND(1234, -2), ROUND(2.5e0), TRUNCATE(1.999, 1), TRUNCATE(-1.999, 1), TRUNCATE(1999, -3);
= ABS(-5) | ABS(-5.5) | SIGN(-3) | SIGN(0) | SIGN(2.5) | CEIL(1.2) | CEILING(-1.2) | FLOOR(1.8) | FLOOR(-1.2) | ROUND(1.5) | ROUND(2.5) | ROUND(-1.5) | ROUND(1.2345, 2) | ROUND(1234, -2) | ROUND(2.5e0) | TRUNCATE(1.999, 1) | TRUNCATE(-1.999, 1) | TRUNCATE(1999, -3)
= 5 | 5.5 | -1 | 0 | 1 | 2 | -1 | 1 | -2 | 2 | 3 | -2 | 1.23 | 1200 | 2 | 1.9 | -1.9 | 1000
SELECT POW(2, 10), POWER(2, 0.5), SQRT(16), SQRT(-1), EXP(0), LN(1), LOG(10), LOG(2, 8), LOG10(1000), LOG2(8), LN(0), PI(), MOD(10, 3), MOD(10.5, 3);
= POW(2, 10) | POWER(2, 0.5) | SQRT(16) | SQRT(-1) | EXP(0) | LN(1) | LOG(10) | LOG(2, 8) | LOG10(1000) | LOG2(8) | LN(0) | PI() | MOD(10, 3) | MOD(10.5, 3)
= 1024 | 1.4142135623730951 | 4 | NULL | 1 | 0 | 2.302585092994046 | 3 | 3 | 3 | NULL | 3.141593 | 1 | 1.5
= warning 3020: Invalid argument for logarithm
SELECT SIN(0), COS(0), TAN(0), ASIN(1), ACOS(1), ATAN(1), ATAN2(1, 1), ATAN(1, 2), COT(1), DEGREES(PI()), RADIANS(180);
= SIN(0) | COS(0) | TAN(0) | ASIN(1) | ACOS(1) | ATAN(1) | ATAN2(1, 1) | ATAN(1, 2) | COT(1) | DEGREES(PI()) | RADIANS(180)
= 0 | 1 | 0 | 1.5707963267948966 | 0 | 0.7853981633974483 | 0.7853981633974483 | 0.4636476090008061 | 0.6420926159343306 | 180 | 3.141592653589793
SELECT GREATEST(1, 2, 3), LEAST(1, 2, 3), GREATEST(1, 2.5), GREATEST('a', 'b'), LEAST(1, NULL), GREATEST(1, '2');
= GREATEST(1, 2, 3) | LEAST(1, 2, 3) | GREATEST(1, 2.5) | GREATEST('a', 'b') | LEAST(1, NULL) | GREATEST(1, '2')
= 3 | 1 | 2.5 | b | NULL | 2
SELECT CONV('ff', 16, 10), CONV(10, 10, 2), CONV(-1, 10, 16), BIN(5), OCT(8), HEX(255), HEX('abc'), UNHEX('616263'), CRC32('MySQL'), FORMAT(1234567.891, 2), FORMAT(12.5, 0), BIT_COUNT(7);
= CONV('ff', 16, 10) | CONV(10, 10, 2) | CONV(-1, 10, 16) | BIN(5) | OCT(8) | HEX(255) | HEX('abc') | UNHEX('616263') | CRC32('MySQL') | FORMAT(1234567.891, 2) | FORMAT(12.5, 0) | BIT_COUNT(7)
= 255 | 1010 | FFFFFFFFFFFFFFFF | 101 | 10 | FF | 616263 | 0x616263 | 3259397556 | 1,234,567.89 | 13 | 3
SELECT IF(1, 'a', 'b'), IF(NULL, 1, 2), IFNULL(NULL, 5), IFNULL(1, 5), NULLIF(1, 1), NULLIF(1, 2), COALESCE(NULL, NULL, 3), CASE 1 WHEN 1 THEN 'one' ELSE 'other' END, CASE WHEN 0 THEN 1 END, INTERVAL(23, 1, 15, 17, 30, 44, 200);
= IF(1, 'a', 'b') | IF(NULL, 1, 2) | IFNULL(NULL, 5) | IFNULL(1, 5) | NULLIF(1, 1) | NULLIF(1, 2) | COALESCE(NULL, NULL, 3) | CASE 1 WHEN 1 THEN 'one' ELSE 'other' END | CASE WHEN 0 THEN 1 END | INTERVAL(23, 1, 15, 17, 30, 44, 200)
= a | 2 | 5 | 1 | NULL | 1 | 3 | one | NULL | 3
SELECT 0x41, 0x41 + 0, X'4142', b'1000001', b'101' + 0, 0b11 + 0;
= 0x41 | 0x41 + 0 | X'4142' | b'1000001' | b'101' + 0 | 0b11 + 0
= 0x41 | 65 | 0x4142 | 0x41 | 5 | 3
SELECT 'abc' + 1;
= 'abc' + 1
= 1
= warning 1292: Truncated incorrect DOUBLE value: 'abc'
SELECT '1.5' + 1, '1e2' + 0, '  7 ' + 0, '0x10' + 0, TRUE + TRUE, '3' * '4', '10' / 4, '7' DIV 2, '7.5' % 2;
= '1.5' + 1 | '1e2' + 0 | '  7 ' + 0 | '0x10' + 0 | TRUE + TRUE | '3' * '4' | '10' / 4 | '7' DIV 2 | '7.5' % 2
= 2.5 | 100 | 7 | 0 | 2 | 12 | 2.5 | 3 | 1.5
= warning 1292: Truncated incorrect DOUBLE value: '0x10'
SELECT CAST('1.234' AS DECIMAL(5, 2)), CAST(12345.678 AS DECIMAL(5, 2)), CAST(1 AS DECIMAL), CAST(1.5 AS DECIMAL), CAST('x' AS DECIMAL(4, 1)), CAST(1 AS CHAR), CAST(1.50 AS CHAR), CAST(1e20 AS CHAR), CAST(5 AS DOUBLE), CAST(1.1 AS FLOAT);
differs: the warning does not quote the CAST as it was written
= CAST('1.234' AS DECIMAL(5, 2)) | CAST(12345.678 AS DECIMAL(5, 2)) | CAST(1 AS DECIMAL) | CAST(1.5 AS DECIMAL) | CAST('x' AS DECIMAL(4, 1)) | CAST(1 AS CHAR) | CAST(1.50 AS CHAR) | CAST(1e20 AS CHAR) | CAST(5 AS DOUBLE) | CAST(1.1 AS FLOAT)
= 1.23 | 999.99 | 1 | 2 | 0.0 | 1 | 1.50 | 1e20 | 5 | 1.1
= warning 1264: Out of range value for column 'cast(12345.678 as decimal)' at row 1
= warning 1292: Truncated incorrect DECIMAL value: 'x'
SELECT CAST(0.1 AS FLOAT) + 0e0, CAST(1e39 AS DOUBLE), CONVERT('12', SIGNED), CONVERT(3.7, UNSIGNED), CAST(-3.7 AS SIGNED);
= CAST(0.1 AS FLOAT) + 0e0 | CAST(1e39 AS DOUBLE) | CONVERT('12', SIGNED) | CONVERT(3.7, UNSIGNED) | CAST(-3.7 AS SIGNED)
= 0.10000000149011612 | 1e39 | 12 | 4 | -4
SELECT 1.7976931348623157e308 * 10;
= error 1690 22003: DOUBLE value is out of range in '(1.7976931348623157e308 * 10)'
SELECT EXP(1000);
= error 1690 22003: DOUBLE value is out of range in 'exp(1000)'
SELECT 99999999999999999999999999999999999999999999999999999999999999999 + 1;
= 99999999999999999999999999999999999999999999999999999999999999999 + 1
= 100000000000000000000000000000000000000000000000000000000000000000
SELECT 12345678901234567890.123456789 * 98765432109876543210.987654321;
= 12345678901234567890.123456789 * 98765432109876543210.987654321
= 1219326311370217952261850327336229233322.374638011112635269
SELECT -5 DIV 2, 5.5 DIV 2, -5.5 % 2, 5 % 2.5, 1e3 DIV 7;
= -5 DIV 2 | 5.5 DIV 2 | -5.5 % 2 | 5 % 2.5 | 1e3 DIV 7
= -2 | 2 | -1.5 | 0.0 | 142
SELECT SUM(1), AVG(1), COUNT(*), MIN(1), MAX(1);
= SUM(1) | AVG(1) | COUNT(*) | MIN(1) | MAX(1)
= 1 | 1.0000 | 1 | 1 | 1
SELECT RAND(3) = RAND(3), RAND() < 1;
= RAND(3) = RAND(3) | RAND() < 1
= 1 | 1
# Columns of every numeric type, with the ends of their ranges.
CREATE TABLE n (id INT PRIMARY KEY, t TINYINT, tu TINYINT UNSIGNED, s SMALLINT, su SMALLINT UNSIGNED, m MEDIUMINT, mu MEDIUMINT UNSIGNED, i INT, iu INT UNSIGNED, b BIGINT, bu BIGINT UNSIGNED, d DECIMAL(10, 2), du DECIMAL(10, 2) UNSIGNED, f FLOAT, dd DOUBLE, bo BOOLEAN);
= rows 0
= warning 1681: UNSIGNED for decimal and floating point data types is deprecated and support for it will be removed in a future release.
INSERT INTO n VALUES (1, -128, 0, -32768, 0, -8388608, 0, -2147483648, 0, -9223372036854775808, 0, -99999999.99, 0, -3.402823466e38, -1.7976931348623157e308, FALSE);
= rows 1
INSERT INTO n VALUES (2, 127, 255, 32767, 65535, 8388607, 16777215, 2147483647, 4294967295, 9223372036854775807, 18446744073709551615, 99999999.99, 99999999.99, 3.402823466e38, 1.7976931348623157e308, TRUE);
= rows 1
INSERT INTO n (id) VALUES (3);
= rows 1
INSERT INTO n (id, t) VALUES (4, 128);
= error 1264 22003: Out of range value for column 't' at row 1
INSERT INTO n (id, tu) VALUES (4, -1);
= error 1264 22003: Out of range value for column 'tu' at row 1
INSERT INTO n (id, i) VALUES (4, 2147483648);
= error 1264 22003: Out of range value for column 'i' at row 1
INSERT INTO n (id, iu) VALUES (4, -1);
= error 1264 22003: Out of range value for column 'iu' at row 1
INSERT INTO n (id, bu) VALUES (4, -1);
= error 1264 22003: Out of range value for column 'bu' at row 1
INSERT INTO n (id, b) VALUES (4, 9223372036854775808);
= error 1264 22003: Out of range value for column 'b' at row 1
INSERT INTO n (id, d) VALUES (4, 100000000);
= error 1264 22003: Out of range value for column 'd' at row 1
INSERT INTO n (id, du) VALUES (4, -1);
= error 1264 22003: Out of range value for column 'du' at row 1
INSERT INTO n (id, f) VALUES (4, 1e39);
= error 1264 22003: Out of range value for column 'f' at row 1
INSERT INTO n (id, i) VALUES (4, 'abc');
= error 1366 HY000: Incorrect integer value: 'abc' for column 'i' at row 1
INSERT INTO n (id, i) VALUES (4, '12abc');
= error 1265 01000: Data truncated for column 'i' at row 1
INSERT INTO n (id, i) VALUES (4, '');
= error 1366 HY000: Incorrect integer value: '' for column 'i' at row 1
INSERT INTO n (id, d) VALUES (4, 'abc');
= error 1366 HY000: Incorrect decimal value: 'abc' for column 'd' at row 1
INSERT INTO n (id, d) VALUES (4, 1.005);
= rows 1
= note 1265: Data truncated for column 'd' at row 1
INSERT INTO n (id, d) VALUES (5, '1.005');
= rows 1
= note 1265: Data truncated for column 'd' at row 1
INSERT INTO n (id, i) VALUES (6, 1.5), (7, 2.5), (8, -1.5), (9, '3.5'), (10, 2.5e0);
= rows 5
INSERT INTO n (id, f, dd) VALUES (11, 0.1, 0.1), (12, 1234567.891, 1234567.891), (13, 1e-10, 1e-10), (14, 16777217, 16777217);
= rows 4
SELECT id, t, tu, s, su, m, mu, i, iu, b, bu, d, du, dd, bo FROM n ORDER BY id;
= id | t | tu | s | su | m | mu | i | iu | b | bu | d | du | dd | bo
= 1 | -128 | 0 | -32768 | 0 | -8388608 | 0 | -2147483648 | 0 | -9223372036854775808 | 0 | -99999999.99 | 0.00 | -1.7976931348623157e308 | 0
= 2 | 127 | 255 | 32767 | 65535 | 8388607 | 16777215 | 2147483647 | 4294967295 | 9223372036854775807 | 18446744073709551615 | 99999999.99 | 99999999.99 | 1.7976931348623157e308 | 1
= 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 1.01 | NULL | NULL | NULL
= 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 1.01 | NULL | NULL | NULL
= 6 | NULL | NULL | NULL | NULL | NULL | NULL | 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 7 | NULL | NULL | NULL | NULL | NULL | NULL | 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 8 | NULL | NULL | NULL | NULL | NULL | NULL | -2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 9 | NULL | NULL | NULL | NULL | NULL | NULL | 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 10 | NULL | NULL | NULL | NULL | NULL | NULL | 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 11 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 0.1 | NULL
= 12 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 1234567.891 | NULL
= 13 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 0.0000000001 | NULL
= 14 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 16777217 | NULL
SELECT id, f + 0, f = 0.1, dd = 0.1, f * 2, CAST(f AS CHAR) FROM n WHERE id >= 11 ORDER BY id;
= id | f + 0 | f = 0.1 | dd = 0.1 | f * 2 | CAST(f AS CHAR)
= 11 | 0.10000000149011612 | 0 | 1 | 0.20000000298023224 | 0.1
= 12 | 1234567.875 | 0 | 0 | 2469135.75 | 1234570
= 13 | 0.0000000001000000013351432 | 0 | 0 | 0.0000000002000000026702864 | 0.0000000001
= 14 | 16777216 | 0 | 0 | 33554432 | 16777200
SELECT t + tu, i + iu, d + 1, d * 2, f / 2, bu - 1, -b, -t, t / 3, d / 3, i DIV 10 FROM n WHERE id = 2;
= t + tu | i + iu | d + 1 | d * 2 | f / 2 | bu - 1 | -b | -t | t / 3 | d / 3 | i DIV 10
= 382 | 6442450942 | 100000000.99 | 199999999.98 | 1.7014117331926443e38 | 18446744073709551614 | -9223372036854775807 | -127 | 42.3333 | 33333333.330000 | 214748364
SELECT b - 1 FROM n WHERE id = 1;
= error 1690 22003: BIGINT value is out of range in '(-9223372036854775808 - 1)'
SELECT bu + 1 FROM n WHERE id = 2;
= error 1690 22003: BIGINT UNSIGNED value is out of range in '(18446744073709551615 + 1)'
SELECT tu - 1 FROM n WHERE id = 1;
= error 1690 22003: BIGINT UNSIGNED value is out of range in '(0 - 1)'
SELECT -b FROM n WHERE id = 1;
= error 1690 22003: BIGINT value is out of range in '9223372036854775808'
SELECT id FROM n WHERE bu = 18446744073709551615;
= id
= 2
SELECT id FROM n WHERE bu = '18446744073709551615';
= id
= 2
SELECT id FROM n WHERE bu > 9223372036854775807;
= id
= 2
SELECT id FROM n WHERE b < -9223372036854775807;
= id
= 1
SELECT id FROM n WHERE t = '127';
= id
= 2
SELECT id FROM n WHERE t = 127.0 OR t = 1e10;
= id
= 2
SELECT id FROM n WHERE t > 1000;
= id
SELECT id FROM n WHERE t < 1000 ORDER BY id;
= id
= 1
= 2
SELECT id FROM n WHERE tu > -1 ORDER BY id;
= id
= 1
= 2
SELECT id FROM n WHERE i = 1.5;
= id
SELECT SUM(t), SUM(bu), AVG(t), AVG(d), SUM(d), SUM(f), MIN(b), MAX(bu), COUNT(t), STD(i), VARIANCE(tu), SUM(dd) FROM n WHERE id IN (1, 3, 4);
= SUM(t) | SUM(bu) | AVG(t) | AVG(d) | SUM(d) | SUM(f) | MIN(b) | MAX(bu) | COUNT(t) | STD(i) | VARIANCE(tu) | SUM(dd)
= -128 | 0 | -128.0000 | -49999999.490000 | -99999998.98 | -3.4028234663852886e38 | -9223372036854775808 | 0 | 1 | 0 | 0 | -1.7976931348623157e308
SELECT BIT_AND(tu), BIT_OR(tu), BIT_XOR(tu), AVG(bo), SUM(bo) FROM n WHERE id < 4;
= BIT_AND(tu) | BIT_OR(tu) | BIT_XOR(tu) | AVG(bo) | SUM(bo)
= 0 | 255 | 255 | 0.5000 | 1
UPDATE n SET t = t + 1 WHERE id = 2;
= error 1264 22003: Out of range value for column 't' at row 1
UPDATE n SET tu = tu - 1 WHERE id = 1;
= error 1690 22003: BIGINT UNSIGNED value is out of range in '(0 - 1)'
UPDATE n SET i = i + 1 WHERE id = 2;
= error 1264 22003: Out of range value for column 'i' at row 1
UPDATE n SET t = t - 1 WHERE id = 2;
= rows 1
INSERT IGNORE INTO n (id, t, tu, i) VALUES (20, 1000, -5, 'x');
= rows 1
= warning 1264: Out of range value for column 't' at row 1
= warning 1264: Out of range value for column 'tu' at row 1
= warning 1366: Incorrect integer value: 'x' for column 'i' at row 1
SELECT id, t, tu, i FROM n WHERE id = 20;
= id | t | tu | i
= 20 | 127 | 0 | 0
SET sql_mode = '';
= rows 0
INSERT INTO n (id, t, tu, i, d) VALUES (21, 1000, -5, '7x', 1e12);
= rows 1
= warning 1264: Out of range value for column 't' at row 1
= warning 1264: Out of range value for column 'tu' at row 1
= warning 1265: Data truncated for column 'i' at row 1
= warning 1264: Out of range value for column 'd' at row 1
SELECT id, t, tu, i, d FROM n WHERE id = 21;
= id | t | tu | i | d
= 21 | 127 | 0 | 7 | 99999999.99
SELECT 1 / 0;
= 1 / 0
= NULL
SET sql_mode = DEFAULT;
= rows 0
UPDATE n SET i = 1 / 0 WHERE id = 3;
= error 1365 22012: Division by 0
INSERT INTO n (id, i) VALUES (30, 5 % 0);
= error 1365 22012: Division by 0
CREATE TABLE high (id INT PRIMARY KEY, b BIGINT UNSIGNED);
= rows 0
INSERT INTO high VALUES (1, 9223372036854775808), (2, 18446744073709551615), (3, 5);
= rows 3
SELECT id FROM high WHERE b IN (SELECT b FROM high x) ORDER BY id;
= id
= 1
= 2
= 3
SELECT id FROM high WHERE b >= ALL (SELECT b FROM high x);
differs: MySQL computes the largest BIGINT UNSIGNED as if it were signed
= id
= 2
CREATE TABLE stock (id INT PRIMARY KEY, n INT UNSIGNED, KEY (n));
= rows 0
INSERT INTO stock VALUES (1, 5), (2, NULL), (3, 0);
= rows 3
DELETE FROM stock WHERE n >= -1;
= rows 2
# Variables keep unsigned numbers beyond BIGINT.
SET @u = 18446744073709551615;
= rows 0
SELECT @u, @u = 18446744073709551615, @u - 1;
= @u | @u = 18446744073709551615 | @u - 1
= 18446744073709551615 | 1 | 18446744073709551614
SELECT 9223372036854775808 INTO @v;
= rows 1
SELECT @v;
= @v
= 9223372036854775808
# An average shows four more digits than its argument, and arithmetic goes on with more.
SELECT AVG(id > 2) * 100, AVG(id) / 1, ROUND(AVG(id), 6), 2 * AVG(id) * 3, AVG(id) * 1e0 > 1.66, CONCAT(AVG(id)), MAX(id) - AVG(id) FROM (SELECT 1 AS id UNION ALL SELECT 2 UNION ALL SELECT 3 UNION ALL SELECT 4 UNION ALL SELECT 5 UNION ALL SELECT 7) AS some;
= AVG(id > 2) * 100 | AVG(id) / 1 | ROUND(AVG(id), 6) | 2 * AVG(id) * 3 | AVG(id) * 1e0 > 1.66 | CONCAT(AVG(id)) | MAX(id) - AVG(id)
= 66.6667 | 3.66666667 | 3.6667 | 22.0000 | 1 | 3.6667 | 3.3333
SELECT AVG(a), AVG(a) * 7, AVG(a) + AVG(b), AVG(a) * AVG(b), AVG(DISTINCT a) * 3 FROM (SELECT 0.10 AS a, 1 AS b UNION ALL SELECT 0.20, 2 UNION ALL SELECT 0.20, 2) AS some;
= AVG(a) | AVG(a) * 7 | AVG(a) + AVG(b) | AVG(a) * AVG(b) | AVG(DISTINCT a) * 3
= 0.166667 | 1.166667 | 1.833333 | 0.2777777766 | 0.450000
SELECT b, AVG(a) * 100 AS share FROM (SELECT 1 AS a, 1 AS b UNION ALL SELECT 0, 1 UNION ALL SELECT 0, 1 UNION ALL SELECT 1, 2) AS some GROUP BY b ORDER BY AVG(a) * 100;
= b | share
= 1 | 33.3333
= 2 | 100.0000

-- IN compares a DOUBLE with the BIGINT of a subquery as = does.
CREATE TABLE near (d DOUBLE, b BIGINT, KEY (b));
= rows 0
INSERT INTO near VALUES (9007199254740992, 9007199254740993), (2.5, 3), (1e30, 2);
= rows 3
SELECT COUNT(*) n FROM near WHERE d IN (SELECT b FROM near IGNORE INDEX (b));
= n
= 1
SELECT COUNT(*) n FROM near WHERE d IN (SELECT b FROM near FORCE INDEX (b));
differs: MySQL converts the DOUBLE to BIGINT when it uses the index
= n
= 1
