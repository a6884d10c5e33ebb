# String functions under collations and character sets.
# Its deprecation warnings are left out.
SET NAMES utf8mb4;
= rows 0
CREATE TABLE tag (s VARCHAR(20) COLLATE utf8mb4_bin, l VARCHAR(20) CHARSET latin1, b VARBINARY(20), w VARCHAR(9) CHARSET utf16);
= rows 0
INSERT INTO tag VALUES ('red,blue', 'Köln', 0x61FF62C3A9, 'aé');
= rows 1
SELECT INSTR(s, 'BLUE') a, FIND_IN_SET('RED', s) b, LOCATE('E', s) c, STRCMP(s, 'RED,BLUE') d, FIELD(s, 'RED,BLUE', 'red,blue') e, s REGEXP 'RED' f, s LIKE 'R%' g FROM tag;
= a | b | c | d | e | f | g
= 0 | 0 | 0 | 1 | 2 | 0 | 0
SELECT LOCATE('e', 'café') a, LOCATE('É', 'café') b, LOCATE('è', 'café') c, LOCATE('ss', 'Maße') d, INSTR('cafe', 'é') e, LOCATE('', 'abc', 4) f, LOCATE('', 'abc', 5) g, LOCATE('a', 'a', 0) h, LOCATE('', '') i;
= a | b | c | d | e | f | g | h | i
= 0 | 4 | 4 | 3 | 0 | 4 | 0 | 0 | 1
SELECT LOCATE('e', 'café' COLLATE utf8mb4_general_ci) a, LOCATE('è', 'café' COLLATE utf8mb4_general_ci) b, LOCATE(_latin1'e', CONVERT('café' USING latin1)) c, LOCATE('A', 'a' COLLATE utf8mb4_0900_as_cs) d, LOCATE('A' COLLATE utf8mb4_bin, 'a') e, LOCATE(BINARY 'A', 'a') f, LOCATE('A', BINARY 'a') g;
= a | b | c | d | e | f | g
= 0 | 4 | 4 | 0 | 1 | 1 | 0
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT FIND_IN_SET('e', 'a,É') a, FIND_IN_SET('', 'a,,b') b, FIND_IN_SET('', '') c, FIND_IN_SET('a,b', 'a,b') d, FIND_IN_SET('a ', 'a' COLLATE utf8mb4_bin) e, FIND_IN_SET('', 'a,') f, FIND_IN_SET('a', 'a ,b') g;
= a | b | c | d | e | f | g
= 2 | 2 | 0 | 0 | 0 | 2 | 0
SELECT LENGTH(l) a, HEX(l) b, CHARSET(l) c, MD5(l) d, ORD(SUBSTRING(l, 2)) e, HEX(UPPER(l)) f, TO_BASE64(l) g, CRC32(l) h, HEX(w) i, HEX(CONCAT(w, 1)) j, ASCII(w) k, HEX(CONCAT(l, b)) m FROM tag;
= a | b | c | d | e | f | g | h | i | j | k | m
= 4 | 4BF66C6E | latin1 | 2a0fc788da2f5a62dd4a1281b93b5bd4 | 246 | 4BD64C4E | S/Zsbg== | 3210373046 | 006100E9 | 006100E90031 | 0 | 4BF66C6E61FF62C3A9
SELECT HEX(REVERSE(b)) a, HEX(UPPER(b)) b, HEX(REPLACE(b, 'a', 'é')) c, HEX(LPAD(b, 7, 'x')) d, HEX(REPEAT(b, 2)) e, HEX(TRIM('a' FROM b)) f, HEX(INSERT(b, 2, 1, 'x')) g, LOCATE(0xA9, b) h, b LIKE 'a_b__' i, HEX(SUBSTRING_INDEX(b, 'b', 1)) j, HEX(CONCAT_WS('-', b, 1)) k, CHAR_LENGTH(b) l FROM tag;
= a | b | c | d | e | f | g | h | i | j | k | l
= A9C362FF61 | 61FF62C3A9 | C3A9FF62C3A9 | 787861FF62C3A9 | 61FF62C3A961FF62C3A9 | FF62C3A9 | 617862C3A9 | 5 | 1 | 61FF | 61FF62C3A92D31 | 5
SELECT SUBSTRING_INDEX('k---v', '--', -1) a, SUBSTRING_INDEX(_latin1'k---v', '--', -1) b, SUBSTRING_INDEX('aaaaa', 'aa', -2) c, SUBSTRING_INDEX('a.b', '.', 18446744073709551615) d, SUBSTRING_INDEX('aXb', 'x', 1) e;
= a | b | c | d | e
= -v | v | aaa | a.b | aXb
SELECT FROM_BASE64('?!') IS NULL a, HEX(FROM_BASE64('YQ')) b, HEX(FROM_BASE64(' Y Q==\n')) c, LENGTH(TO_BASE64(REPEAT('a', 100))) d, HEX(FROM_BASE64('YQ==YQ==')) e;
= a | b | c | d | e
= 1 | NULL | 61 | 137 | NULL
SELECT HEX(CHAR(0xC3A9 USING utf8mb4)) a, HEX(CHAR(256, NULL, 65.6, '66')) b, CHAR(233 USING latin1) c, HEX(CHAR(65 USING utf16)) d, HEX(CHAR(-1)) e;
= a | b | c | d | e
= C3A9 | 01004242 | é | 0041 | FFFFFFFF
SELECT CHAR(255 USING utf8mb4) a;
= a
= NULL
= warning 1300: Invalid utf8mb4 character string: 'FF'
SELECT CONVERT(0x41FF USING utf8mb4) a;
= a
= NULL
= warning 1300: Invalid utf8mb4 character string: 'FF'
SELECT CAST(0x41FF AS CHAR) a;
= a
= NULL
= warning 1300: Invalid utf8mb4 character string: 'FF'
SELECT CONVERT('a数' USING latin1) a, HEX(CONVERT('数' USING gbk)) b, CONVERT(0xCAFD USING gbk) c, HEX(CAST(l AS BINARY)) d, CONVERT(BINARY CONVERT('Ã©' USING latin1) USING utf8mb4) e, HEX(CAST('é' AS BINARY)) f FROM tag;
= a | b | c | d | e | f
= a? | CAFD | 数 | 4BF66C6E | é | C3A9
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT CAST('abc' AS CHAR(2)) a, CAST('abc' AS CHAR(0)) b, HEX(CAST('abc' AS BINARY(2))) c, HEX(CAST('a' AS BINARY(2))) d;
= a | b | c | d
= ab |  | 6162 | 6100
= warning 1292: Truncated incorrect CHAR(2) value: 'abc'
= warning 1292: Truncated incorrect CHAR(0) value: 'abc'
= warning 1292: Truncated incorrect BINARY(2) value: 'abc'
SELECT HEX(UPPER('ßÿǆⴀა')) a, HEX(LOWER('İẞ')) b, HEX(LOWER('ẞ' COLLATE utf8mb4_general_ci)) c, UPPER(CONVERT('ÿé' USING latin1)) d;
= a | b | c | d
= C39FC5B8C784E182A0E18390 | 69C39F | E1BA9E | ÿÉ
SELECT QUOTE('a\Z\0''\\') a, QUOTE(NULL) b, SOUNDEX('Ashcraft') c, SOUNDEX('Tymczak') d, SOUNDEX('éa b') e, SOUNDEX('12') f, 'Robert' SOUNDS LIKE 'Rupert' g, CHARSET(QUOTE(BINARY 'a')) h;
= a | b | c | d | e | f | g | h
= 'a\\Z\\0\\'\\\\' | NULL | A2613 | T520 | é100 |  | 1 | utf8mb4
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT INSERT('abc', 4, 1, 'x') a, INSERT('abc', 2, -1, 'x') b, LPAD('a', 3, '') c, RPAD('a', 3, '') d, LEFT('abc', 1.5) e, SUBSTRING('abc', -4) f, RIGHT('abc', 18446744073709551615) g, REPEAT('', 9999999999) h, ELT(1.6, 1, 2.50) i, INSERT('', 1, 1, 'x') j;
= a | b | c | d | e | f | g | h | i | j
= abc | ax |  |  | ab |  | abc |  | 2.50 | 
SELECT EXPORT_SET(5, 'y', 'n', '', -1) a, MAKE_SET(-1, 'a', NULL, '', 'b') b, FIELD('1.0', 2, '1') c, FIELD(NULL, NULL) d, HEX(-1.5) e, HEX(1e30) f, HEX(DATE '2020-01-02') g, HEX(255.5e0) h, FIELD('a', NULL, 'A') i;
= a | b | c | d | e | f | g | h | i
= ynynnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn | a,,b | 2 | 0 | FFFFFFFFFFFFFFFE | 7FFFFFFFFFFFFFFF | 323032302D30312D3032 | 100 | 2
SELECT FORMAT(1234567.891, 2, 'de_DE') a, FORMAT(1234567.891, 2, 'fr_FR') b, FORMAT(1234567.891, 1, 'en_IN') c, FORMAT(-0.001, 2) d, FORMAT(2.5e0, 0) e, FORMAT(1234.5, 1, 'de_CH') f, FORMAT(1234.5, 1, 'ru_RU') g, FORMAT('1234.565', 2) h;
= a | b | c | d | e | f | g | h
= 1.234.567,89 | 1234567,89 | 12,34,567.9 | 0.00 | 2 | 1'234.5 | 1 234,5 | 1,234.56
SELECT FORMAT(1234.5, 1, 'xx') a, FORMAT(1234.5, 1, NULL) b;
= a | b
= 1,234.5 | 1,234.5
= warning 1649: Unknown locale: 'xx'
= warning 1649: Unknown locale: 'NULL'
SELECT REPEAT('ab', 999999999) a;
= a
= NULL
= warning 1301: Result of repeat() was larger than max_allowed_packet (67108864) - truncated
SELECT UNHEX('x') a;
= a
= NULL
= warning 1411: Incorrect string value: ''x'' for function unhex
SELECT SHA2('a', 1) a;
= a
= NULL
= warning 1583: Incorrect parameters in the call to native function 'sha2'
SELECT REGEXP_INSTR('😀ab ab', 'ab', 1, 2) a, REGEXP_INSTR('ab ab', 'AB', 2, 1, 1, 'ci') b, REGEXP_SUBSTR('a1b22', '[0-9]+', 1, 2) c, REGEXP_REPLACE('a a a', 'a', 'c', 2, 2) d, REGEXP_REPLACE('Ab', '(a)', 'c') e, REGEXP_LIKE('a\nb', '^b', 'm') f, REGEXP_LIKE('a\nb', 'a.b', 'n') g, 'é' REGEXP '^[[:alpha:]]$' h, REGEXP_REPLACE('ab', '(a)(b)', '$2$1') i, REGEXP_INSTR('ab', '^b', 2) j, REGEXP_SUBSTR('ab', '^b', 2) k, REGEXP_REPLACE('', '^', 'x') l;
= a | b | c | d | e | f | g | h | i | j | k | l
= 5 | 6 | 22 | a a c | cb | 1 | 1 | 1 | ba | 2 | NULL | 
SELECT REGEXP_LIKE('a', 'a', 'z');
= error 1210 HY000: Incorrect arguments to regexp_like
SELECT REGEXP_LIKE('a', '');
= error 3685 HY000: Illegal argument to a regular expression.
SELECT REGEXP_LIKE('a', '(');
= error 3691 HY000: Mismatched parenthesis in regular expression.
SELECT REGEXP_LIKE('a', '[a');
= error 3696 HY000: The regular expression contains an unclosed bracket expression.
SELECT REGEXP_LIKE('a', '*');
= error 3688 HY000: Syntax error in regular expression on line 1, character 1.
SELECT REGEXP_INSTR('a', 'a', 3);
= error 3686 HY000: Index out of bounds in regular expression search.
SELECT REGEXP_REPLACE('a', 'a', '$3');
= error 3686 HY000: Index out of bounds in regular expression search.
SELECT 'é' LIKE 'E' a, 'a' COLLATE utf8mb4_0900_as_cs LIKE 'A' b, 'ß' LIKE 'ss' c, 'a ' COLLATE utf8mb4_bin LIKE 'a' d, BINARY 'é' LIKE '_' e, 'a%' LIKE 'a|%' ESCAPE '|' f, 'a\\' LIKE 'a\\' g;
= a | b | c | d | e | f | g
= 1 | 0 | 0 | 0 | 0 | 1 | 1
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT 'a' LIKE 'a' ESCAPE 'xy';
= error 1210 HY000: Incorrect arguments to ESCAPE
SELECT HEX(WEIGHT_STRING('aé数')) a, HEX(WEIGHT_STRING('aÉ' COLLATE utf8mb4_0900_as_cs)) b, HEX(WEIGHT_STRING(l)) c, HEX(WEIGHT_STRING(b)) d, HEX(WEIGHT_STRING('a ' COLLATE utf8mb4_general_ci)) e FROM tag;
= a | b | c | d | e
= 1C471CAAFB40E570 | 1C471CAA00000020002000240000000200080002 | 4B5D4C4E | 61FF62C3A9 | 00410020
SELECT CHARSET(REPLACE(l, 'a', s)) a, CHARSET(REPLACE('a', 'a', b)) b, CHARSET(LPAD(l, 9, s)) c, CHARSET(INSERT(l, 1, 1, s)) d, CHARSET(TRIM(s FROM l)) e, CHARSET(SUBSTRING_INDEX(l, s, 1)) f, CHARSET(ELT(1, l, s)) g, CHARSET(MD5(b)) h, CHARSET(REGEXP_SUBSTR(l, s)) i, CHARSET(CONCAT(1)) j, CHARSET(CONCAT(NULL)) k FROM tag;
= a | b | c | d | e | f | g | h | i | j | k
= latin1 | utf8mb4 | latin1 | latin1 | latin1 | latin1 | utf8mb4 | utf8mb4 | utf8mb4 | utf8mb4 | binary
SELECT UNCOMPRESSED_LENGTH(COMPRESS(l)) a, HEX(AES_DECRYPT(AES_ENCRYPT(l, 'k'), 'k')) b FROM tag;
= a | b
= 4 | 4BF66C6E

# Any constant can follow ESCAPE.
SELECT 'a%' LIKE 'a\%' ESCAPE NULL a, 'a%' LIKE 'a|%' ESCAPE CHAR(124) b, 'a%' LIKE 'a1%' ESCAPE TRUE c, 'ab' LIKE 'a|%' ESCAPE CONCAT('|') d;
= a | b | c | d
= 1 | 1 | 1 | 0
CREATE PROCEDURE with_escape(e CHAR) SELECT 'a%' LIKE 'a|%' ESCAPE e AS found;
= rows 0
CALL with_escape('|');
= found
= 1
SELECT escape.n LIKE '1' AS escape FROM (SELECT 1 AS n) escape WHERE (TRUE);
= escape
= 1
