# Comparison and conversion of values.

# Comparisons between types, and rows
CREATE TABLE pair (p INT PRIMARY KEY, q INT);
= rows 0
INSERT INTO pair VALUES (4,40),(5,50),(7,70);
= rows 3
SELECT p FROM pair WHERE (p,4) IN (SELECT p,4 FROM pair WHERE q = 50) ORDER BY p;
= p
= 5
DROP TABLE pair;
= rows 0
CREATE TABLE visit (id INT PRIMARY KEY, seen DATETIME);
= rows 0
INSERT INTO visit VALUES (1,'2019-04-02 08:00:00'),(2,'2024-06-11 09:30:00');
= rows 2
DELETE FROM visit WHERE seen > 20220101;
= rows 1
SELECT id FROM visit ORDER BY id;
= id
= 1
DROP TABLE visit;
= rows 0
CREATE TABLE ticket (id INT PRIMARY KEY, ref BIGINT);
= rows 0
INSERT INTO ticket VALUES (1,1700000000000000001),(2,1700000000000000002);
= rows 2
SELECT id FROM ticket WHERE ref = '1700000000000000002' ORDER BY id;
= id
= 2
DROP TABLE ticket;
= rows 0
CREATE TABLE parcel (id INT PRIMARY KEY, owner BIGINT);
= rows 0
INSERT INTO parcel VALUES (1, 1800000000000000001), (2, 1800000000000000002);
= rows 2
DELETE FROM parcel WHERE owner = '1800000000000000001';
= rows 1
SELECT id FROM parcel ORDER BY id;
= id
= 2
DROP TABLE parcel;
= rows 0
CREATE TABLE mask (v INT);
= rows 0
INSERT INTO mask VALUES (200);
= rows 1
SELECT IF(1, 0x31, 0x30) + 1 a, CASE WHEN 1 THEN b'101' END + 0 b, NULLIF(0x31, 0x30) + 0 c, COALESCE(0x31) + 0 d;
= a | b | c | d
= 50 | 5 | 49 | 1
SELECT v FROM mask WHERE v = 0xC8;
= v
= 200
DROP TABLE mask;
= rows 0
SELECT '9' BETWEEN 1 AND '10';
= '9' BETWEEN 1 AND '10'
= 1
SELECT DATE '2023-08-20' > '2023/08/01 00:00:00 UTC';
differs: the warning says datetime, where MySQL's says date
= DATE '2023-08-20' > '2023/08/01 00:00:00 UTC'
= 1
= warning 4095: Delimiter '/' in position 4 in datetime value '2023/08/01 00:00:00 UTC' at row 1 is deprecated. Prefer the standard '-'.
= warning 1292: Truncated incorrect datetime value: '2023/08/01 00:00:00 UTC'
CREATE TABLE pair (p INT, q INT);
= rows 0
SELECT (4,5) = (SELECT p,q FROM pair);
= (4,5) = (SELECT p,q FROM pair)
= NULL
DROP TABLE pair;
= rows 0
SELECT (SELECT 6,7) = (6,7);
= (SELECT 6,7) = (6,7)
= 1

# Numbers
SELECT 1/7*7000;
= 1/7*7000
= 1000.0000
CREATE TABLE price (v DOUBLE(7,2));
= rows 0
= warning 1681: Specifying number of digits for floating point data types is deprecated and will be removed in a future release.
INSERT INTO price VALUES (4.5678);
= rows 1
SELECT v FROM price;
= v
= 4.57
DROP TABLE price;
= rows 0
CREATE TABLE gauge (v FLOAT);
= rows 0
INSERT INTO gauge VALUES (2.3);
= rows 1
SELECT CONCAT(v,' kg') FROM gauge;
= CONCAT(v,' kg')
= 2.3 kg
DROP TABLE gauge;
= rows 0
CREATE TABLE post (zip INT(5) ZEROFILL);
= rows 0
= warning 1681: The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
INSERT INTO post VALUES (731);
= rows 1
SELECT CONCAT('D-',zip) FROM post;
= CONCAT('D-',zip)
= D-00731
DROP TABLE post;
= rows 0
SET div_precision_increment = 8;
= rows 0
SELECT 2/7;
= 2/7
= 0.28571429
SET div_precision_increment = DEFAULT;
= rows 0
SELECT CONCAT(7 + CAST(2.5 AS DECIMAL(65,30)));
= CONCAT(7 + CAST(2.5 AS DECIMAL(65,30)))
= 9.500000000000000000000000000000
CREATE TABLE shoe (s ENUM('38','41'));
= rows 0
INSERT INTO shoe VALUES ('41');
= rows 1
SELECT FLOOR(s) FROM shoe;
= FLOOR(s)
= 2
DROP TABLE shoe;
= rows 0
SELECT 4242424242424242424242424242424242424242424242424242424242424242424242 > 1;
= 4242424242424242424242424242424242424242424242424242424242424242424242 > 1
= 1
SET sql_mode = 'NO_UNSIGNED_SUBTRACTION';
= rows 0
SELECT CAST(4 AS UNSIGNED) - 9;
= CAST(4 AS UNSIGNED) - 9
= -5
SET sql_mode = DEFAULT;
= rows 0

# Dates and times
SET time_zone = '+05:00';
= rows 0
CREATE TABLE lease (id INT PRIMARY KEY, due TIMESTAMP DEFAULT '2021-07-15 12:00:00');
= rows 0
INSERT INTO lease (id) VALUES (1);
= rows 1
SELECT due FROM lease;
= due
= 2021-07-15 12:00:00
DROP TABLE lease;
= rows 0
SET time_zone = DEFAULT;
= rows 0
SELECT CONCAT(SEC_TO_TIME(75.25)), CONCAT(MAKETIME(4,5,6.125));
= CONCAT(SEC_TO_TIME(75.25)) | CONCAT(MAKETIME(4,5,6.125))
= 00:01:15.25 | 04:05:06.125
SELECT CONCAT(MAKEDATE(21,45)), PERIOD_ADD(2111,3);
= CONCAT(MAKEDATE(21,45)) | PERIOD_ADD(2111,3)
= 2021-02-14 | 202202
SELECT EXTRACT(DAY_MINUTE FROM '1 03:25:00');
= EXTRACT(DAY_MINUTE FROM '1 03:25:00')
= 2725
SET lc_time_names = 'es_ES';
= rows 0
SELECT MONTHNAME('2022-08-09');
= MONTHNAME('2022-08-09')
= agosto
SET lc_time_names = DEFAULT;
= rows 0
SELECT GET_FORMAT(DATE,'EUR');
= GET_FORMAT(DATE,'EUR')
= %d.%m.%Y
CREATE TABLE visit (seen DATETIME);
= rows 0
INSERT INTO visit VALUES ('20240611T093000');
= rows 1
SELECT seen FROM visit;
= seen
= 2024-06-11 09:30:00
DROP TABLE visit;
= rows 0
SET time_zone = '+00:00';
= rows 0
CREATE TABLE visit (due TIMESTAMP NULL);
= rows 0
INSERT INTO visit VALUES ('2024-01-01 10:00:00+02:00');
= rows 1
SELECT due FROM visit;
= due
= 2024-01-01 08:00:00
DROP TABLE visit;
= rows 0
SET time_zone = DEFAULT;
= rows 0

# JSON and GROUP_CONCAT
SELECT JSON_INSERT('{"n":5}','$.n[1]',6), JSON_SET('7','$[0]',8);
= JSON_INSERT('{"n":5}','$.n[1]',6) | JSON_SET('7','$[0]',8)
= {"n": [5, 6]} | 8
SET group_concat_max_len = 6;
= rows 0
CREATE TABLE word (s VARCHAR(20));
= rows 0
CREATE TABLE line (s VARCHAR(50));
= rows 0
INSERT INTO word VALUES ('maple'),('walnut');
= rows 2
INSERT INTO line SELECT GROUP_CONCAT(s ORDER BY s) FROM word;
= error 1260 HY000: Row 2 was cut by GROUP_CONCAT()
SELECT s FROM line;
= s
DROP TABLE word;
= rows 0
DROP TABLE line;
= rows 0
SET group_concat_max_len = DEFAULT;
= rows 0

# Constants take the type of the column, with and without an index
CREATE TABLE k (id INT PRIMARY KEY, b BIGINT, d DATE, t TIME, y YEAR, f FLOAT(7,2), e ENUM('b','a'), KEY (b, id), KEY (d, b), KEY (e));
= rows 0
= warning 1681: Specifying number of digits for floating point data types is deprecated and will be removed in a future release.
INSERT INTO k VALUES (1, 1800000000000000001, 200102, '10:00', 20, 2.3, 'a'), (2, 1800000000000000002, '99-12-31', '1 02', '0', 0x10, 1);
= rows 2
SELECT b IN ('1800000000000000002', '1') b, d = 200102 d, t = '10:0' t, y = 20 y, f = 2.3 f, e = 2 e FROM k ORDER BY id;
= b | d | t | y | f | e
= 0 | 1 | 1 | 1 | 1 | 1
= 1 | 0 | 0 | 0 | 0 | 0
SELECT id FROM k WHERE b BETWEEN '1800000000000000002' AND '1800000000000000003';
= id
= 2
SELECT id FROM k WHERE d IN (200102, 19991231) AND b = '1800000000000000001';
= id
= 1
SELECT MIN(e) FROM k;
differs: MySQL's MIN of an ENUM depends on whether it uses an index
= MIN(e)
= a
SELECT LEAST(10, '9') a, GREATEST(d, '2001-1-1') b, GREATEST(d, '2001-1-1') + 0 c, (id, (1, 2)) = (1, (1, 2)) d, (id, 1) < (SELECT 2, 1) e FROM k ORDER BY id;
= a | b | c | d | e
= 10 | 2020-01-02 | 20200102 | 1 | 1
= 10 | 2001-01-01 | 20010101 | 0 | 0

# A quotient keeps its inner digits until it is shown, grouped, stored or materialized
CREATE TABLE q (id INT PRIMARY KEY, v DECIMAL(20,10), s VARCHAR(30));
= rows 0
INSERT INTO q (id, v) SELECT id, id / 3 FROM k;
= rows 2
INSERT INTO q (id, v) VALUES (2, 1.25) ON DUPLICATE KEY UPDATE v = VALUES(v) * 2;
= rows 2
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
UPDATE q SET s = CONCAT(ROUND(v * 1.5, 2), ' ', 1.50 / 3, ' ', TIMEDIFF('2:00', '1:00:00.5'));
= rows 2
SELECT v, s FROM q ORDER BY id;
= v | s
= 0.3333333330 | 0.50 0.500000 00:59:59.5
= 2.5000000000 | 3.75 0.500000 00:59:59.5
SELECT a * 3 FROM (SELECT id / 3 a FROM k) merged ORDER BY 1;
= a * 3
= 1.0000
= 2.0000
SELECT a * 3 FROM (SELECT MIN(id) / 3 a FROM k) materialized;
= a * 3
= 0.9999
SELECT DISTINCT id / 300000 FROM k;
= id / 300000
= 0.0000

# Session settings
SET time_zone = '+05:00';
= rows 0
CREATE TABLE lease (due TIMESTAMP DEFAULT '2021-07-15 12:00:00');
= rows 0
ALTER TABLE lease RENAME COLUMN due TO ends;
= rows 0
SET time_zone = '+01:00';
= rows 0
INSERT INTO lease VALUES ();
= rows 1
SELECT ends FROM lease;
= ends
= 2021-07-15 08:00:00
SHOW CREATE TABLE lease;
= Table | Create Table
= lease | CREATE TABLE `lease` (\n  `ends` timestamp NULL DEFAULT '2021-07-15 08:00:00'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SET sql_mode = 'TIME_TRUNCATE_FRACTIONAL', default_week_format = 3;
= rows 0
SELECT CONCAT(CAST('1:1:1.99' AS TIME(1))) t, WEEK('2021-01-01') w, YEAR('2020-00-00') y;
= t | w | y
= 01:01:01.9 | 53 | 2020
SET sql_mode = DEFAULT;
= rows 0
SET lc_time_names = 'xx_XX';
= error 1649 HY000: Unknown locale: 'xx_XX'
SET time_zone = '+14:01';
= error 1298 HY000: Unknown or incorrect time zone: '+14:01'

# Functions
SELECT DATE '2023-02-29';
= error 1525 HY000: Incorrect DATE value: '2023-02-29'
SELECT STR_TO_DATE('202410 Friday', '%x%v %W') a, STR_TO_DATE('May 1st, 13', '%M %D, %y') b, TIMESTAMPDIFF(MONTH, '2020-01-31', '2020-02-29') c;
= a | b | c
= 2024-03-08 | 2013-05-01 | 0
SELECT RAND(7) FROM k;
= RAND(7)
= 0.9065021936842261
= 0.37600881361962185
SELECT HEX(_binary 'ab' | _binary 'cd') a, CONV('zz', 36, -10) b, CAST(-1.5 AS UNSIGNED) c, INTERVAL(5, 1, 7) d;
= a | b | c | d
= 6366 | 1295 | 18446744073709551614 | 1
SELECT JSON_EXTRACT(JSON_ARRAY(12345678901234567890.10), '$[0]') a, JSON_ARRAY_INSERT('[1]', '$[0]', 2) b, JSON_OVERLAPS('[1]', '1') c, JSON_UNQUOTE('"A"') = 'a' d;
= a | b | c | d
= 12345678901234567890.10 | [2, 1] | 1 | 0
SELECT JSON_PRETTY('{"a": [1, {}]}') a, JSON_EXTRACT('1', '$[*]') b;
= a | b
= {\n  "a": [\n    1,\n    {}\n  ]\n} | NULL

# An index finds both occurrences of a local time, as a scan does
CREATE TABLE autumn (at TIMESTAMP PRIMARY KEY);
= rows 0
SET time_zone = 'Europe/Berlin';
= rows 0
INSERT INTO autumn VALUES ('2024-10-27 02:30:00+02:00'), ('2024-10-27 02:30:00+01:00');
= rows 2
SELECT COUNT(*) FROM autumn WHERE at = '2024-10-27 02:30:00';
differs: both instants of the repeated hour match, as in a table scan; MySQL's index lookup finds one
= COUNT(*)
= 2
SELECT COUNT(*) FROM autumn WHERE at BETWEEN '2024-10-27 02:15:00' AND '2024-10-27 02:45:00';
differs: both instants of the repeated hour match, as in a table scan; MySQL's index lookup finds one
= COUNT(*)
= 2

# A number that is not a valid date is compared as a number
SELECT COUNT(*) FROM autumn WHERE at < 20250100 OR at < 20250231;
differs: no warning for a number that is compared with a date but is not one
= COUNT(*)
= 0
