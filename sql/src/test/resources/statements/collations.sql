# Character sets, collations and coercibility.
# Its deprecation warnings are left out.
SET NAMES utf8mb4;
= rows 0
CREATE TABLE word (id INT, w VARCHAR(9) COLLATE utf8mb4_0900_ai_ci PRIMARY KEY);
= rows 0
INSERT INTO word VALUES (1, 'ґ'), (2, 'д'), (3, 'є'), (4, 'і'), (5, 'я'), (6, 'мой'), (7, 'мои');
= rows 7
SELECT GROUP_CONCAT(id ORDER BY w) a FROM word;
= a
= 1,2,3,4,7,6,5
CREATE TABLE mix (d VARCHAR(9), g VARCHAR(9) COLLATE utf8mb4_general_ci, x VARCHAR(9) COLLATE utf8mb4_bin, l VARCHAR(9) CHARSET latin1, k VARCHAR(9) CHARSET gbk, a VARCHAR(9) CHARSET ascii, b VARBINARY(9), t TINYTEXT CHARSET latin1, KEY (d), KEY (l), KEY (x), KEY (b));
= rows 0
INSERT INTO mix VALUES ('é', 'É', 'É', 'é', '数', 'e', 0xE9, REPEAT('é', 255));
= rows 1
SELECT d = x a, d = l b, l = a c, l = b d, d = b e, l = 0xC9 f, d = _binary'E' g, d = BINARY 'E' h, x = 'é' i, 'é' = x j, x = 'é' COLLATE utf8mb4_general_ci k FROM mix;
= a | b | c | d | e | f | g | h | i | j | k
= 0 | 1 | 1 | 1 | 0 | 1 | 1 | 0 | 0 | 0 | 1
= warning 1287: 'BINARY expr' is deprecated and will be removed in a future release. Please use CAST instead
SELECT COUNT(*) FROM mix WHERE l = 0xC9 AND x = 'e' COLLATE utf8mb4_general_ci;
= COUNT(*)
= 1
SELECT COUNT(*) FROM mix WHERE b = _latin1 0xE9;
= COUNT(*)
= 1
SELECT COUNT(*) FROM mix p JOIN mix q ON p.l = q.b;
= COUNT(*)
= 1
SELECT COUNT(*) FROM mix WHERE l IN (SELECT x FROM mix);
= COUNT(*)
= 0
SELECT d IN ('E', x) a, d BETWEEN 'E' AND x b, 'a' IN ('A', 'b' COLLATE utf8mb4_bin) c, LEAST('a', 'B' COLLATE utf8mb4_bin) d, NULLIF(x, 'é') e FROM mix;
= a | b | c | d | e
= 0 | 0 | 0 | B | É
SELECT 'k' COLLATE utf8mb4_bin = 'K' COLLATE utf8mb4_general_ci;
= error 1267 HY000: Illegal mix of collations (utf8mb4_bin,EXPLICIT) and (utf8mb4_general_ci,EXPLICIT) for operation '='
SELECT d = g FROM mix;
= error 1267 HY000: Illegal mix of collations (utf8mb4_0900_ai_ci,IMPLICIT) and (utf8mb4_general_ci,IMPLICIT) for operation '='
SELECT l < k FROM mix;
= error 1267 HY000: Illegal mix of collations (latin1_swedish_ci,IMPLICIT) and (gbk_chinese_ci,IMPLICIT) for operation '<'
SELECT d LIKE g FROM mix;
= error 1267 HY000: Illegal mix of collations (utf8mb4_0900_ai_ci,IMPLICIT) and (utf8mb4_general_ci,IMPLICIT) for operation 'like'
SELECT d IN (g, 'a') FROM mix;
= error 1270 HY000: Illegal mix of collations (utf8mb4_0900_ai_ci,IMPLICIT), (utf8mb4_general_ci,IMPLICIT), (utf8mb4_0900_ai_ci,COERCIBLE) for operation ' IN '
SELECT d BETWEEN g AND 'a' FROM mix;
= error 1270 HY000: Illegal mix of collations (utf8mb4_0900_ai_ci,IMPLICIT), (utf8mb4_general_ci,IMPLICIT), (utf8mb4_0900_ai_ci,COERCIBLE) for operation 'between'
SELECT CONCAT(l, k) FROM mix;
= error 1267 HY000: Illegal mix of collations (latin1_swedish_ci,IMPLICIT) and (gbk_chinese_ci,IMPLICIT) for operation 'concat'
SELECT COALESCE(l, k) FROM mix;
= error 1267 HY000: Illegal mix of collations (latin1_swedish_ci,IMPLICIT) and (gbk_chinese_ci,IMPLICIT) for operation 'coalesce'
SELECT CONCAT(d, g) = 'a' FROM mix;
= error 1267 HY000: Illegal mix of collations (utf8mb4_bin,NONE) and (utf8mb4_0900_ai_ci,COERCIBLE) for operation '='
SELECT d FROM mix UNION SELECT g FROM mix;
= error 1271 HY000: Illegal mix of collations for operation 'UNION'
SELECT l FROM mix WHERE l = '数';
= error 1267 HY000: Illegal mix of collations (latin1_swedish_ci,IMPLICIT) and (utf8mb4_0900_ai_ci,COERCIBLE) for operation '='
SELECT CONCAT(l, '数') FROM mix;
= error 1267 HY000: Illegal mix of collations (latin1_swedish_ci,IMPLICIT) and (utf8mb4_0900_ai_ci,COERCIBLE) for operation 'concat'
SELECT d = 0xFF FROM mix;
= error 3854 HY000: Cannot convert string '\\xFF' from binary to utf8mb4
SELECT CONCAT(d, 0xFF) FROM mix;
= error 3854 HY000: Cannot convert string '\\xFF' from binary to utf8mb4
SELECT l COLLATE utf8mb4_bin FROM mix;
= error 1253 42000: COLLATION 'utf8mb4_bin' is not valid for CHARACTER SET 'latin1'
SELECT b COLLATE utf8mb4_bin FROM mix;
= error 1253 42000: COLLATION 'utf8mb4_bin' is not valid for CHARACTER SET 'binary'
SELECT COLLATION(_utf8mb4'q' COLLATE utf8mb4_bin) a, COERCIBILITY('q') b, COERCIBILITY(d) c, COERCIBILITY(USER()) d, COERCIBILITY(1) e, COERCIBILITY(NULL) f, COERCIBILITY(CONCAT(d, g)) g, COLLATION(CONCAT(d, g)) h, COERCIBILITY(CAST(1 AS CHAR)) i, COERCIBILITY(CONCAT(1)) j, COERCIBILITY(HEX(d)) k, COERCIBILITY(UPPER(d COLLATE utf8mb4_bin)) l, COERCIBILITY(UNHEX('61')) m, COERCIBILITY(UUID()) n, COERCIBILITY(@@version) o, COERCIBILITY(JSON_UNQUOTE('1')) p, COERCIBILITY(CHAR(65 USING latin1)) q FROM mix;
= a | b | c | d | e | f | g | h | i | j | k | l | m | n | o | p | q
= utf8mb4_bin | 4 | 2 | 3 | 5 | 6 | 1 | utf8mb4_bin | 2 | 4 | 4 | 0 | 4 | 4 | 3 | 4 | 4
SELECT COLLATION(1) a, COLLATION(NOW()) b, COLLATION(USER()) c, COLLATION(IF(1, l, 'a')) d, COLLATION(COALESCE(l, d)) e, COLLATION(CONCAT('a', 0x61)) f, COLLATION(CONCAT(l, 0x61)) g, COLLATION(JSON_UNQUOTE('1')) h, COLLATION(DATE_FORMAT(NOW(), l)) i, COLLATION(1 COLLATE utf8mb4_bin) j, COLLATION(JSON_OBJECT()) k FROM mix;
= a | b | c | d | e | f | g | h | i | j | k
= binary | binary | utf8mb3_general_ci | latin1_swedish_ci | utf8mb4_0900_ai_ci | binary | latin1_swedish_ci | utf8mb4_bin | utf8mb4_0900_ai_ci | utf8mb4_bin | utf8mb4_bin
SELECT COLLATION(GROUP_CONCAT(l)) a, COLLATION(GROUP_CONCAT(1, x)) b, COLLATION(MAX(k)) c, HEX(GROUP_CONCAT(b, l)) d FROM mix;
= a | b | c | d
= latin1_swedish_ci | utf8mb4_bin | gbk_chinese_ci | E9E9
SELECT COERCIBILITY(v) a FROM (SELECT 'a' v) t;
= a
= 4
SELECT COERCIBILITY(v) a FROM (SELECT 'a' v UNION SELECT 'b') t;
= a
= 4
= 4
SELECT HEX(s) AS h FROM (SELECT 'größe' AS s UNION ALL SELECT _binary 'x') AS u ORDER BY h;
= h
= 6772C3B6C39F65
= 78
SELECT _utf8mb4 X'6F6B' a, _latin1 'é' b, _latin1 b'11101001' c, _gbk 0xCAFD d, _utf16 0x61 e, _binary 0x31 + 1 f, _latin1'name', COLLATION(_latin1'a') g;
= a | b | c | d | e | f | name | g
= ok | Ã© | é | 数 | a | 2 | name | latin1_swedish_ci
SELECT _utf8mb4 0xFF;
= error 1300 HY000: Invalid utf8mb4 character string: 'FF'
INSERT INTO mix (d) VALUES (UNHEX('41FE42'));
= error 1366 HY000: Incorrect string value: '\\xFEB' for column 'd' at row 1
INSERT INTO mix (l) VALUES ('a数b');
= error 1366 HY000: Incorrect string value: '\\xE6\\x95\\xB0b' for column 'l' at row 1
INSERT INTO mix (a) VALUES ('é');
= error 1366 HY000: Incorrect string value: '\\xC3\\xA9' for column 'a' at row 1
INSERT INTO mix (k) VALUES (0x81);
= error 1366 HY000: Incorrect string value: '\\x81' for column 'k' at row 1
INSERT INTO mix (t) VALUES (REPEAT('é', 256));
= error 1406 22001: Data too long for column 't' at row 1
ALTER TABLE mix MODIFY k VARCHAR(9) CHARSET latin1;
= error 1366 HY000: Incorrect string value: '\\xCA\\xFD' for column 'k' at row 1
UPDATE mix SET b = k, l = 0xF6;
= rows 1
SELECT HEX(b) a, l FROM mix;
= a | l
= CAFD | ö
ALTER TABLE mix MODIFY l VARBINARY(9), MODIFY b VARCHAR(9) CHARSET gbk;
= rows 1
SELECT b, HEX(l) a FROM mix;
= b | a
= 数 | F6
UPDATE IGNORE mix SET d = 0x41FE42, a = 'aéb';
= rows 1
= warning 1366: Incorrect string value: '\\xFEB' for column 'd' at row 1
= warning 1366: Incorrect string value: '\\xC3\\xA9b' for column 'a' at row 1
SELECT d, a FROM mix;
= d | a
= A | a?b
CREATE TABLE merged (id INT PRIMARY KEY, u VARCHAR(9) COLLATE utf8mb4_unicode_ci, b BLOB, n BIGINT);
= rows 0
INSERT INTO merged VALUES (1, 'a', 0xFE, 1), (1, 'A', 0xFF, 1800000000000000001) ON DUPLICATE KEY UPDATE u = IF(u = TRIM(VALUES(u)), 'same', ''), b = COALESCE(VALUES(b), ''), n = n + VALUES(n);
= rows 3
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
SELECT * FROM merged;
= id | u | b | n
= 1 | same | 0xff | 1800000000000000002
SELECT g INTO @g FROM mix;
= rows 1
SET @l = _latin1 0xE9, @d = 'a';
= rows 0
SELECT g = @g a, HEX(@l) b, COLLATION(@l) c, COERCIBILITY(@d) d, g = @unset e FROM mix;
= a | b | c | d | e
= 1 | E9 | latin1_swedish_ci | 2 | NULL
SET NAMES utf8mb4 COLLATE utf8mb4_bin;
= rows 0
SELECT 'k' = 'K' a, COLLATION(CAST(1 AS CHAR)) b, COLLATION(HEX(1)) c, _utf8mb4'k' = _utf8mb4'K' d, @d = 'A' e, COLLATION(CONVERT('a' USING utf8mb4)) f;
= a | b | c | d | e | f
= 0 | utf8mb4_bin | utf8mb4_bin | 1 | 1 | utf8mb4_0900_ai_ci
SELECT COUNT(*) FROM mix WHERE 'k' = 'K';
= COUNT(*)
= 0
SELECT COUNT(*) FROM mix WHERE d = 'a';
= COUNT(*)
= 1
SET NAMES utf8mb4 COLLATE latin1_bin;
= error 1253 42000: COLLATION 'latin1_bin' is not valid for CHARACTER SET 'utf8mb4'
SET character_set_client = utf16;
= error 1231 42000: Variable 'character_set_client' can't be set to the value of 'utf16'
SET collation_connection = latin1_german2_ci;
= rows 0
SELECT @@character_set_connection a, 'ä' = 'ae' b, HEX('ä') c;
= a | b | c
= latin1 | 1 | E4
