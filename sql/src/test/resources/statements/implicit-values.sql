# Implicit values and conversions.
# A simple CASE compares JSON as text or as a number. The CASE statement compares it as JSON.
CREATE TABLE j (id INT PRIMARY KEY, d JSON);
= rows 0
INSERT INTO j VALUES (1, 'null'), (2, '"a"'), (3, '1.0'), (4, NULL);
= rows 4
CREATE VIEW v AS SELECT id, CASE d WHEN 'null' THEN 1 WHEN 'a' THEN 2 WHEN '"a"' THEN 3 END AS text FROM j;
= rows 0
SELECT * FROM v ORDER BY id;
= id | text
= 1 | 1
= 2 | 3
= 3 | NULL
= 4 | NULL
SELECT CASE d WHEN 1 THEN 'one' END AS a, CASE d WHEN CAST('1' AS JSON) THEN 'one' END AS b FROM j WHERE id = 3;
= a | b
= one | NULL
CREATE FUNCTION kind(d JSON) RETURNS INT DETERMINISTIC CASE d WHEN 'null' THEN RETURN 1; WHEN 'a' THEN RETURN 2; ELSE RETURN 3; END CASE;
= rows 0
SELECT kind(d) AS k FROM j ORDER BY id;
= k
= 3
= 2
= 3
= 3
# A literal that the result's character set cannot hold.
CREATE TABLE l (s VARCHAR(9) CHARACTER SET latin1, u VARCHAR(9) COLLATE utf8mb4_unicode_ci);
= rows 0
CREATE PROCEDURE attempt(IN query TEXT) BEGIN DECLARE EXIT HANDLER FOR 1267 SELECT 'illegal mix' AS result; SET @query = query; PREPARE s FROM @query; EXECUTE s; END;
= rows 0
CALL attempt("SELECT s FROM l UNION ALL SELECT '合'");
= result
= illegal mix
CALL attempt("SELECT s FROM l UNION ALL SELECT '合' FROM l");
= result
= illegal mix
CALL attempt("SELECT LAG(s, 1, '合') OVER () FROM l");
= result
= illegal mix
INSERT INTO l VALUES ('a', 'a');
= rows 1
CALL attempt("SELECT GREATEST(s, '合') FROM l");
= result
= illegal mix
CALL attempt("SELECT GROUP_CONCAT(s, '合') FROM l");
= result
= illegal mix
SELECT s FROM l UNION ALL SELECT 'é' ORDER BY 1;
= s
= a
= é
# A function's result yields to a column's collation.
CREATE FUNCTION f() RETURNS VARCHAR(9) CHARSET utf8mb4 COLLATE utf8mb4_bin DETERMINISTIC RETURN 'A';
= rows 0
SELECT u = f() AS same, COLLATION(CONCAT(u, f())) AS c FROM l;
= same | c
= 1 | utf8mb4_unicode_ci
# A SET with the empty string as a member.
CREATE TABLE s (id INT PRIMARY KEY, v SET('', 'a'), t VARCHAR(9));
= rows 0
INSERT INTO s (id, v) VALUES (1, ',a'), (2, ''), (3, 1), (4, 'a');
= rows 4
UPDATE s SET t = v;
= rows 4
SELECT v, v + 0 AS n, v = 'a' AS a, LENGTH(v) AS l, t FROM s ORDER BY id;
= v | n | a | l | t
= a | 3 | 1 | 1 | a
=  | 0 | 0 | 0 | 
=  | 1 | 0 | 0 | 
= a | 2 | 1 | 1 | a
SELECT GROUP_CONCAT(v ORDER BY id) AS g, MAX(v) AS m FROM s;
= g | m
= a,,,a | a
# NULL and DEFAULT for a NOT NULL ENUM.
CREATE TABLE e (v ENUM('a', 'b') NOT NULL);
= rows 0
INSERT IGNORE INTO e VALUES (NULL);
= rows 1
= warning 1048: Column 'v' cannot be null
SELECT v + 0 AS n FROM e;
= n
= 0
UPDATE e SET v = DEFAULT;
= rows 1
SELECT v FROM e;
= v
= a
# Assignments that restore a value change nothing.
CREATE TABLE u (id INT PRIMARY KEY, a INT, stamp TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP);
= rows 0
INSERT INTO u VALUES (1, 1, NULL);
= rows 1
UPDATE u SET a = a + 1, a = LEAST(a, 1);
= rows 1
UPDATE u, e SET a = 5, a = 1;
= rows 1
INSERT INTO u (id) VALUES (1) ON DUPLICATE KEY UPDATE a = 5, a = 1;
= rows 1
SELECT * FROM u;
= id | a | stamp
= 1 | 1 | NULL
# JSON schemas.
SELECT JSON_SCHEMA_VALID('{"id": "person", "type": "integer"}', '1') AS v0, JSON_SCHEMA_VALID('{"id": "person", "type": "integer"}', '"a"') AS v1;
= v0 | v1
= 1 | 0
SELECT JSON_SCHEMA_VALID('{"pattern": "^a[$]$"}', '"a$"') AS v0, JSON_SCHEMA_VALID('{"pattern": "^a[$]$"}', '"a$\\n"') AS v1;
= v0 | v1
= 1 | 0
SELECT JSON_SCHEMA_VALID('{"pattern": "^[[:alpha:]][^[:digit:]][[&&]$"}', '"ab&"') AS v0, JSON_SCHEMA_VALID('{"pattern": "^[[:alpha:]][^[:digit:]][[&&]$"}', '"a1["') AS v1;
= v0 | v1
= 1 | 0
SELECT JSON_SCHEMA_VALID('{"pattern": "^[^]$"}', '"a"') AS v0;
= v0
= 1
SELECT JSON_SCHEMA_VALID('{"uniqueItems": true}', '[1,1.0]') AS v0, JSON_SCHEMA_VALID('{"uniqueItems": true}', '[{"a":[1]},{"a":[1e0]}]') AS v1, JSON_SCHEMA_VALID('{"uniqueItems": true}', '[1,"1",true]') AS v2;
= v0 | v1 | v2
= 0 | 0 | 1
