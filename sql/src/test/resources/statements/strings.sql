# String functions, collations and conversions.
SELECT CONCAT('a', 'b', 1, 2.5), CONCAT('a', NULL), CONCAT_WS(',', 'a', NULL, 'b'), CONCAT_WS(NULL, 'a'), 'a' 'b', "dq", 'it''s', 'a\'b', 'tab\there', 'nl\nx', '\%', '\_', '\x';
differs: adjacent literals are labeled with their whole value, not with the first part
= CONCAT('a', 'b', 1, 2.5) | CONCAT('a', NULL) | CONCAT_WS(',', 'a', NULL, 'b') | CONCAT_WS(NULL, 'a') | ab | dq | it's | a'b | tab	here | nl\nx | \\% | \\_ | x
= ab12.5 | NULL | a,b | NULL | ab | dq | it's | a'b | tab	here | nl\nx | \\% | \\_ | x
SELECT LENGTH('é'), CHAR_LENGTH('é'), CHARACTER_LENGTH('日本'), OCTET_LENGTH('日本'), BIT_LENGTH('a'), LENGTH(123), LENGTH(NULL), LENGTH('');
= LENGTH('é') | CHAR_LENGTH('é') | CHARACTER_LENGTH('日本') | OCTET_LENGTH('日本') | BIT_LENGTH('a') | LENGTH(123) | LENGTH(NULL) | LENGTH('')
= 2 | 1 | 2 | 6 | 8 | 3 | NULL | 0
SELECT UPPER('abcé'), LOWER('ABCÉ'), UCASE('x'), LCASE('X'), REVERSE('abc'), REPEAT('ab', 3), REPEAT('a', 0), REPEAT('a', -1), SPACE(3), CONCAT('[', SPACE(2), ']');
= UPPER('abcé') | LOWER('ABCÉ') | UCASE('x') | LCASE('X') | REVERSE('abc') | REPEAT('ab', 3) | REPEAT('a', 0) | REPEAT('a', -1) | SPACE(3) | CONCAT('[', SPACE(2), ']')
= ABCÉ | abcé | X | x | cba | ababab |  |  |     | [  ]
SELECT LEFT('abcdef', 2), RIGHT('abcdef', 2), SUBSTRING('abcdef', 2), SUBSTRING('abcdef', 2, 3), SUBSTR('abcdef', -3), SUBSTR('abcdef', -3, 2), MID('abcdef', 2, 2), SUBSTRING('abcdef' FROM 2 FOR 2), SUBSTRING('abcdef' FROM 3), SUBSTRING('abc', 0), SUBSTRING('abc', 10), LEFT('abc', 0), LEFT('abc', -1);
= LEFT('abcdef', 2) | RIGHT('abcdef', 2) | SUBSTRING('abcdef', 2) | SUBSTRING('abcdef', 2, 3) | SUBSTR('abcdef', -3) | SUBSTR('abcdef', -3, 2) | MID('abcdef', 2, 2) | SUBSTRING('abcdef' FROM 2 FOR 2) | SUBSTRING('abcdef' FROM 3) | SUBSTRING('abc', 0) | SUBSTRING('abc', 10) | LEFT('abc', 0) | LEFT('abc', -1)
= ab | ef | bcdef | bcd | def | de | bc | bc | cdef |  |  |  | 
SELECT TRIM('  a '), LTRIM('  a '), RTRIM(' a  '), TRIM(BOTH 'x' FROM 'xxaxx'), TRIM(LEADING 'x' FROM 'xxaxx'), TRIM(TRAILING 'x' FROM 'xxaxx'), TRIM('x' FROM 'xax');
= TRIM('  a ') | LTRIM('  a ') | RTRIM(' a  ') | TRIM(BOTH 'x' FROM 'xxaxx') | TRIM(LEADING 'x' FROM 'xxaxx') | TRIM(TRAILING 'x' FROM 'xxaxx') | TRIM('x' FROM 'xax')
= a | a  |  a | a | axx | xxa | a
SELECT LPAD('5', 3, '0'), RPAD('5', 3, '0'), LPAD('abcd', 2, 'x'), LPAD('a', 5, 'xy'), RPAD('a', 5, 'xy'), LPAD('a', 3, ''), LPAD('a', -1, 'x');
= LPAD('5', 3, '0') | RPAD('5', 3, '0') | LPAD('abcd', 2, 'x') | LPAD('a', 5, 'xy') | RPAD('a', 5, 'xy') | LPAD('a', 3, '') | LPAD('a', -1, 'x')
= 005 | 500 | ab | xyxya | axyxy |  | NULL
SELECT LOCATE('c', 'abcabc'), LOCATE('c', 'abcabc', 4), POSITION('b' IN 'abc'), INSTR('abc', 'c'), INSTR('abc', 'x'), LOCATE('', 'abc'), FIELD('b', 'a', 'b', 'c'), FIELD('x', 'a'), FIND_IN_SET('b', 'a,b,c'), FIND_IN_SET('x', 'a,b'), ELT(2, 'a', 'b'), ELT(5, 'a');
= LOCATE('c', 'abcabc') | LOCATE('c', 'abcabc', 4) | POSITION('b' IN 'abc') | INSTR('abc', 'c') | INSTR('abc', 'x') | LOCATE('', 'abc') | FIELD('b', 'a', 'b', 'c') | FIELD('x', 'a') | FIND_IN_SET('b', 'a,b,c') | FIND_IN_SET('x', 'a,b') | ELT(2, 'a', 'b') | ELT(5, 'a')
= 3 | 6 | 2 | 3 | 0 | 1 | 2 | 0 | 2 | 0 | b | NULL
SELECT REPLACE('abcabc', 'b', 'X'), REPLACE('abc', '', 'x'), INSERT('abcdef', 2, 3, 'XX'), INSERT('abc', 10, 1, 'x'), SUBSTRING_INDEX('a.b.c', '.', 2), SUBSTRING_INDEX('a.b.c', '.', -2), SUBSTRING_INDEX('a.b.c', 'x', 1), STRCMP('a', 'b'), STRCMP('a', 'A'), STRCMP('b', 'a');
= REPLACE('abcabc', 'b', 'X') | REPLACE('abc', '', 'x') | INSERT('abcdef', 2, 3, 'XX') | INSERT('abc', 10, 1, 'x') | SUBSTRING_INDEX('a.b.c', '.', 2) | SUBSTRING_INDEX('a.b.c', '.', -2) | SUBSTRING_INDEX('a.b.c', 'x', 1) | STRCMP('a', 'b') | STRCMP('a', 'A') | STRCMP('b', 'a')
= aXcaXc | abc | aXXef | abc | a.b | b.c | a.b.c | -1 | 0 | 1
SELECT ASCII('a'), ASCII(''), ORD('é'), CHAR(65, 66), CHAR(77, 121), HEX('é'), HEX(NULL), UNHEX('zz'), QUOTE('it''s'), QUOTE(NULL), SOUNDEX('Robert'), SOUNDEX('Rupert');
= ASCII('a') | ASCII('') | ORD('é') | CHAR(65, 66) | CHAR(77, 121) | HEX('é') | HEX(NULL) | UNHEX('zz') | QUOTE('it''s') | QUOTE(NULL) | SOUNDEX('Robert') | SOUNDEX('Rupert')
= 97 | 0 | 50089 | 0x4142 | 0x4d79 | C3A9 | NULL | NULL | 'it\\'s' | NULL | R163 | R163
= warning 1411: Incorrect string value: ''zz'' for function unhex
SELECT MD5('a'), SHA1('a'), SHA('a'), SHA2('a', 256), SHA2('a', 224), SHA2('a', 512), TO_BASE64('abc'), FROM_BASE64('YWJj'), HEX(FROM_BASE64('!!'));
= MD5('a') | SHA1('a') | SHA('a') | SHA2('a', 256) | SHA2('a', 224) | SHA2('a', 512) | TO_BASE64('abc') | FROM_BASE64('YWJj') | HEX(FROM_BASE64('!!'))
= 0cc175b9c0f1b6a831c399e269772661 | 86f7e437faa5a7fce15d1ddcb9eaeaea377667b8 | 86f7e437faa5a7fce15d1ddcb9eaeaea377667b8 | ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb | abd37534c7d9a2efb9465de931cd7055ffdb8879563ae98078d6d6d5 | 1f40fc92da241694750979ee6cf582f2d5d7d28e18335de05abc54d0560e0f5302860c652bf08d560252aa5e74210546f369fbbbce8c12cfc7957b2652fe9a75 | YWJj | 0x616263 | NULL
SELECT 'a' = 'A', 'a' = 'á', 'ß' = 'ss', 'a' = 'a ', 'a' < 'B', 'a' LIKE 'A', 'abc' LIKE 'a%', 'abc' LIKE '_b_', 'a%c' LIKE 'a\%c', 'abc' LIKE 'a\%c', 'a|%' LIKE 'a||%' ESCAPE '|', 'abc' NOT LIKE 'b%', '' LIKE '', 'a' LIKE '', NULL LIKE 'a', 5 LIKE '5';
= 'a' = 'A' | 'a' = 'á' | 'ß' = 'ss' | 'a' = 'a ' | 'a' < 'B' | 'a' LIKE 'A' | 'abc' LIKE 'a%' | 'abc' LIKE '_b_' | 'a%c' LIKE 'a\\%c' | 'abc' LIKE 'a\\%c' | 'a|%' LIKE 'a||%' ESCAPE '|' | 'abc' NOT LIKE 'b%' | '' LIKE '' | 'a' LIKE '' | NULL LIKE 'a' | 5 LIKE '5'
= 1 | 1 | 1 | 0 | 1 | 1 | 1 | 1 | 1 | 0 | 1 | 1 | 1 | 0 | NULL | 1
SELECT BINARY 'a' = 'A', 'a' = BINARY 'A', 'a' COLLATE utf8mb4_bin = 'A', CAST('a' AS BINARY) = 'a', CONVERT('a' USING utf8mb4), CONVERT('é' USING latin1), _utf8mb4'x', N'x', CAST('abc' AS CHAR(2)), CAST('abc' AS BINARY(5));
= BINARY 'a' = 'A' | 'a' = BINARY 'A' | 'a' COLLATE utf8mb4_bin = 'A' | CAST('a' AS BINARY) = 'a' | CONVERT('a' USING utf8mb4) | CONVERT('é' USING latin1) | x | x | CAST('abc' AS CHAR(2)) | CAST('abc' AS BINARY(5))
= 0 | 0 | 0 | 1 | a | é | x | x | ab | 0x6162630000
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
= warning 3720: NATIONAL/NCHAR/NVARCHAR implies the character set UTF8MB3, which will be replaced by UTF8MB4 in a future release. Please consider using CHAR(x) CHARACTER SET UTF8MB4 in order to be unambiguous.
= warning 1292: Truncated incorrect CHAR(2) value: 'abc'
SELECT 'abc' REGEXP 'b', 'abc' REGEXP '^b', 'ABC' REGEXP 'b', 'abc' RLIKE 'a.c', 'abc' NOT REGEXP 'z', 'a1' REGEXP '[[:digit:]]', 'a' REGEXP 'a|b', REGEXP_REPLACE('abc', 'b', 'X'), REGEXP_SUBSTR('abc123', '[0-9]+'), REGEXP_INSTR('abc', 'c');
= 'abc' REGEXP 'b' | 'abc' REGEXP '^b' | 'ABC' REGEXP 'b' | 'abc' RLIKE 'a.c' | 'abc' NOT REGEXP 'z' | 'a1' REGEXP '[[:digit:]]' | 'a' REGEXP 'a|b' | REGEXP_REPLACE('abc', 'b', 'X') | REGEXP_SUBSTR('abc123', '[0-9]+') | REGEXP_INSTR('abc', 'c')
= 1 | 0 | 1 | 1 | 1 | 1 | 1 | aXc | 123 | 3
SELECT REGEXP_LIKE('abc', 'B'), REGEXP_LIKE('abc', 'B', 'c');
= REGEXP_LIKE('abc', 'B') | REGEXP_LIKE('abc', 'B', 'c')
= 1 | 0
SELECT FORMAT(1234.5, 1), FORMAT(1234.5, 1, 'de_DE'), FORMAT('abc', 2), FORMAT(-0.5, 0), LPAD(FORMAT(5, 2), 10, ' '), EXPORT_SET(5, 'Y', 'N', ',', 4), MAKE_SET(5, 'a', 'b', 'c'), CHARSET('a');
= FORMAT(1234.5, 1) | FORMAT(1234.5, 1, 'de_DE') | FORMAT('abc', 2) | FORMAT(-0.5, 0) | LPAD(FORMAT(5, 2), 10, ' ') | EXPORT_SET(5, 'Y', 'N', ',', 4) | MAKE_SET(5, 'a', 'b', 'c') | CHARSET('a')
= 1,234.5 | 1.234,5 | 0.00 | -1 |       5.00 | Y,N,Y,N | a,c | utf8mb4
= warning 1292: Truncated incorrect DOUBLE value: 'abc'
SELECT INET_ATON('10.0.5.9'), INET_NTOA(167773449), HEX(INET6_ATON('::1')), INET6_NTOA(UNHEX('00000000000000000000000000000001')), IS_IPV4('1.2.3.4'), IS_IPV6('::1'), IS_IPV4('x');
= INET_ATON('10.0.5.9') | INET_NTOA(167773449) | HEX(INET6_ATON('::1')) | INET6_NTOA(UNHEX('00000000000000000000000000000001')) | IS_IPV4('1.2.3.4') | IS_IPV6('::1') | IS_IPV4('x')
= 167773449 | 10.0.5.9 | 00000000000000000000000000000001 | ::1 | 1 | 1 | 0
SELECT LENGTH(UUID()), IS_UUID('6ccd780c-baba-1026-9564-5b8c656024db'), HEX(UUID_TO_BIN('6ccd780c-baba-1026-9564-5b8c656024db')), BIN_TO_UUID(UUID_TO_BIN('6ccd780c-baba-1026-9564-5b8c656024db'));
= LENGTH(UUID()) | IS_UUID('6ccd780c-baba-1026-9564-5b8c656024db') | HEX(UUID_TO_BIN('6ccd780c-baba-1026-9564-5b8c656024db')) | BIN_TO_UUID(UUID_TO_BIN('6ccd780c-baba-1026-9564-5b8c656024db'))
= 36 | 1 | 6CCD780CBABA102695645B8C656024DB | 6ccd780c-baba-1026-9564-5b8c656024db
SELECT 1 || 0, 'a' || 'b', 1 && 1;
= 1 || 0 | 'a' || 'b' | 1 && 1
= 1 | 0 | 1
= warning 1287: '|| as a synonym for OR' is deprecated and will be removed in a future release. Please use OR instead
= warning 1287: '|| as a synonym for OR' is deprecated and will be removed in a future release. Please use OR instead
= warning 1287: '&&' is deprecated and will be removed in a future release. Please use AND instead
= warning 1292: Truncated incorrect DOUBLE value: 'a'
= warning 1292: Truncated incorrect DOUBLE value: 'b'
SELECT 'x' AS a, 'y' b, 'z' AS 'c d', 1 `e f`, 'x';
= a | b | c d | e f | x
= x | y | z | 1 | x
SELECT 'a' IN ('A', 'b'), 'a' BETWEEN 'A' AND 'B', 'a' IN (0), '' = 0, ' 1' = 1;
= 'a' IN ('A', 'b') | 'a' BETWEEN 'A' AND 'B' | 'a' IN (0) | '' = 0 | ' 1' = 1
= 1 | 1 | 1 | 1 | 1
= warning 1292: Truncated incorrect DOUBLE value: 'a'
SELECT COMPRESS('') IS NOT NULL, UNCOMPRESS(COMPRESS('hello')), RANDOM_BYTES(4) IS NOT NULL, AES_DECRYPT(AES_ENCRYPT('secret', 'key'), 'key');
= COMPRESS('') IS NOT NULL | UNCOMPRESS(COMPRESS('hello')) | RANDOM_BYTES(4) IS NOT NULL | AES_DECRYPT(AES_ENCRYPT('secret', 'key'), 'key')
= 1 | 0x68656c6c6f | 1 | 0x736563726574
CREATE TABLE s (id INT PRIMARY KEY, c CHAR(5), v VARCHAR(5), t TEXT, b BINARY(3), vb VARBINARY(3), bl BLOB, vbin VARCHAR(10) COLLATE utf8mb4_bin, e ENUM('small', 'medium', 'large'), st SET('a', 'b', 'c'), bt BIT(5), ti TINYTEXT, la VARCHAR(10) CHARACTER SET latin1);
= rows 0
INSERT INTO s VALUES (1, 'ab  ', 'ab  ', 'text', 'a', 'a', 'blob', 'Abc', 'medium', 'c,a', b'101', 'tiny', 'é');
= rows 1
INSERT INTO s (id, c) VALUES (2, 'toolong');
= error 1406 22001: Data too long for column 'c' at row 1
INSERT INTO s (id, v) VALUES (2, 'toolong');
= error 1406 22001: Data too long for column 'v' at row 1
INSERT INTO s (id, v) VALUES (2, 'fits      ');
= rows 1
= note 1265: Data truncated for column 'v' at row 1
INSERT INTO s (id, vb) VALUES (3, 'abcd');
= error 1406 22001: Data too long for column 'vb' at row 1
INSERT INTO s (id, e) VALUES (3, 'huge');
= error 1265 01000: Data truncated for column 'e' at row 1
INSERT INTO s (id, e) VALUES (3, 2), (4, '3'), (5, 'SMALL');
= rows 3
INSERT INTO s (id, e) VALUES (6, '');
= error 1265 01000: Data truncated for column 'e' at row 1
INSERT INTO s (id, st) VALUES (6, 'x');
= error 1265 01000: Data truncated for column 'st' at row 1
INSERT INTO s (id, st) VALUES (6, 5), (7, ''), (8, 'b,b,a');
= rows 3
INSERT INTO s (id, bt) VALUES (9, 32);
= error 1406 22001: Data too long for column 'bt' at row 1
INSERT INTO s (id, bt) VALUES (9, 31), (10, b'11'), (11, '1');
= error 1406 22001: Data too long for column 'bt' at row 3
SELECT * FROM s ORDER BY id;
= id | c | v | t | b | vb | bl | vbin | e | st | bt | ti | la
= 1 | ab | ab   | text | 0x610000 | 0x61 | 0x626c6f62 | Abc | medium | a,c | 0x05 | tiny | é
= 2 | NULL | fits  | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | medium | NULL | NULL | NULL | NULL
= 4 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | large | NULL | NULL | NULL | NULL
= 5 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | small | NULL | NULL | NULL | NULL
= 6 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | a,c | NULL | NULL | NULL
= 7 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL |  | NULL | NULL | NULL
= 8 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | a,b | NULL | NULL | NULL
SELECT id, e + 0, st + 0, bt + 0, HEX(b), LENGTH(c), LENGTH(v), CONCAT('[', c, ']'), CONCAT('[', v, ']') FROM s ORDER BY id;
= id | e + 0 | st + 0 | bt + 0 | HEX(b) | LENGTH(c) | LENGTH(v) | CONCAT('[', c, ']') | CONCAT('[', v, ']')
= 1 | 2 | 5 | 5 | 610000 | 2 | 4 | [ab] | [ab  ]
= 2 | NULL | NULL | NULL | NULL | NULL | 5 | NULL | [fits ]
= 3 | 2 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 4 | 3 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 5 | 1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL
= 6 | NULL | 5 | NULL | NULL | NULL | NULL | NULL | NULL
= 7 | NULL | 0 | NULL | NULL | NULL | NULL | NULL | NULL
= 8 | NULL | 3 | NULL | NULL | NULL | NULL | NULL | NULL
SELECT id FROM s WHERE e = 'MEDIUM';
= id
= 1
= 3
SELECT id FROM s WHERE e = 2;
= id
= 1
= 3
SELECT id, e FROM s WHERE e IS NOT NULL ORDER BY e, id;
= id | e
= 5 | small
= 1 | medium
= 3 | medium
= 4 | large
SELECT id, e FROM s WHERE e > 'medium' ORDER BY id;
= id | e
= 5 | small
SELECT MIN(e), MAX(e) FROM s;
= MIN(e) | MAX(e)
= large | small
SELECT id FROM s WHERE FIND_IN_SET('a', st) ORDER BY id;
= id
= 1
= 6
= 8
SELECT id FROM s WHERE st = 'a,c' OR st = 3 ORDER BY id;
= id
= 1
= 6
= 8
SELECT id FROM s WHERE bt = 5;
= id
= 1
SELECT id FROM s WHERE c = 'AB';
= id
= 1
SELECT id FROM s WHERE v = 'ab';
= id
SELECT id FROM s WHERE v = 'ab  ';
= id
= 1
SELECT id FROM s WHERE vbin = 'abc';
= id
SELECT id FROM s WHERE vbin = 'Abc';
= id
= 1
SELECT id FROM s WHERE vbin LIKE 'ab%';
= id
SELECT id FROM s WHERE b = 'a';
= id
SELECT id FROM s WHERE b = 'a\0\0';
= id
= 1
SELECT id FROM s WHERE vb = 'A';
= id
SELECT id FROM s WHERE v = 0;
= id
= 1
= 2
= warning 1292: Truncated incorrect DOUBLE value: 'ab  '
= warning 1292: Truncated incorrect DOUBLE value: 'fits '
SELECT UPPER(vb), CONCAT(vb, 'x'), CONCAT(id, 'x'), CONCAT(bl, t) FROM s WHERE id = 1;
= UPPER(vb) | CONCAT(vb, 'x') | CONCAT(id, 'x') | CONCAT(bl, t)
= 0x61 | 0x6178 | 1x | 0x626c6f6274657874
SELECT la = 'é', la LIKE 'É', HEX(la), LENGTH(la) FROM s WHERE id = 1;
= la = 'é' | la LIKE 'É' | HEX(la) | LENGTH(la)
= 1 | 1 | E9 | 1
CREATE TABLE w (a VARCHAR(20), KEY (a));
= rows 0
INSERT INTO w VALUES ('b'), ('A'), ('a'), ('B'), ('ä'), ('Z'), ('_'), ('1'), ('10'), ('2'), (''), (NULL), ('a b'), ('ab'), ('a-b'), ('ß'), ('ss'), ('é'), ('e'), ('f'), ('日');
= rows 21
SELECT a FROM w ORDER BY a COLLATE utf8mb4_bin;
= a
= NULL
= 
= 1
= 10
= 2
= A
= B
= Z
= _
= a
= a b
= a-b
= ab
= b
= e
= f
= ss
= ß
= ä
= é
= 日
SELECT a, COUNT(*) FROM w WHERE a IN ('a', 'b') GROUP BY a;
= a | COUNT(*)
= A | 3
= b | 2
SELECT COUNT(DISTINCT a) FROM w;
= COUNT(DISTINCT a)
= 15
SELECT a FROM w WHERE a LIKE 'a%' ORDER BY a, BINARY a;
= a
= A
= a
= ä
= a b
= a-b
= ab
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT a FROM w WHERE a > 'y' ORDER BY a;
= a
= Z
= 日
SELECT GROUP_CONCAT(a ORDER BY a COLLATE utf8mb4_bin SEPARATOR ';') FROM w;
= GROUP_CONCAT(a ORDER BY a COLLATE utf8mb4_bin SEPARATOR ';')
= ;1;10;2;A;B;Z;_;a;a b;a-b;ab;b;e;f;ss;ß;ä;é;日
SELECT GROUP_CONCAT(DISTINCT LEFT(a, 1) COLLATE utf8mb4_bin ORDER BY 1 DESC) FROM w WHERE a < 'c';
= GROUP_CONCAT(DISTINCT LEFT(a, 1) COLLATE utf8mb4_bin ORDER BY 1 DESC)
= ä,b,a,_,B,A,2,1,
INSERT INTO w VALUES ('012345678901234567890');
= error 1406 22001: Data too long for column 'a' at row 1
INSERT IGNORE INTO w VALUES ('012345678901234567890');
= rows 1
= warning 1265: Data truncated for column 'a' at row 1
SELECT a FROM w WHERE a LIKE '0%';
= a
= 01234567890123456789
# An upper case of one character is one character.
SELECT UPPER('Straße'), LOWER('ΟΔΟΣ'), UPPER('ὰι');
= UPPER('Straße') | LOWER('ΟΔΟΣ') | UPPER('ὰι')
= STRAßE | οδοσ | ᾺΙ
