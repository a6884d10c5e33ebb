# JSON_TABLE, JSON aggregates, searches, and general-purpose functions.
CREATE TABLE doc (id INT PRIMARY KEY, j JSON);
= rows 0
INSERT INTO doc VALUES (1, '[{"a": 1, "b": [10, 11], "c": ["x"]}, {"a": "two", "b": []}]'), (2, '[]'), (3, NULL);
= rows 3
SELECT id, t.* FROM doc, JSON_TABLE(j, '$[*]' COLUMNS (i FOR ORDINALITY, NESTED PATH '$.b[*]' COLUMNS (k FOR ORDINALITY, b INT PATH '$'), a VARCHAR(5) PATH '$.a', NESTED PATH '$.c[*]' COLUMNS (c TEXT PATH '$'), e INT EXISTS PATH '$.c')) t;
= id | i | k | b | a | c | e
= 1 | 1 | 1 | 10 | 1 | NULL | 1
= 1 | 1 | 2 | 11 | 1 | NULL | 1
= 1 | 1 | NULL | NULL | 1 | x | 1
= 1 | 2 | NULL | NULL | two | NULL | 0
SELECT id, a FROM doc LEFT JOIN JSON_TABLE(doc.j, '$[*]' COLUMNS (a JSON PATH '$.a')) AS t ON TRUE WHERE id > 0 ORDER BY id;
= id | a
= 1 | 1
= 1 | "two"
= 2 | NULL
= 3 | NULL
SELECT * FROM JSON_TABLE('[{"v": 1.2}, {}, {"v": [1]}, {"v": null}, {"v": true}, {"v": "7"}, {"v": "abcdef"}]', '$[*]' COLUMNS (i INT PATH '$.v' DEFAULT '-1' ON EMPTY DEFAULT '-2' ON ERROR, d DECIMAL(4,1) PATH '$.v', s VARCHAR(4) PATH '$.v' DEFAULT '"no"' ON EMPTY, j JSON PATH '$.v')) t;
= i | d | s | j
= 1 | 1.2 | 1.2 | 1.2
= -1 | NULL | no | NULL
= -2 | NULL | NULL | [1]
= NULL | NULL | NULL | NULL
= 1 | 1.0 | true | true
= 7 | 7.0 | 7 | "7"
= -2 | NULL | NULL | "abcdef"
SELECT * FROM JSON_TABLE('["2024-03-01"]', '$[*]' COLUMNS (d DATE PATH '$', s CHAR(10) CHARACTER SET latin1 PATH '$')) t;
= d | s
= 2024-03-01 | 2024-03-01
SELECT id, (SELECT SUM(b) FROM JSON_TABLE(j, '$[*].b[*]' COLUMNS (b INT PATH '$')) t) s FROM doc;
= id | s
= 1 | 21
= 2 | NULL
= 3 | NULL
SELECT * FROM JSON_TABLE('{}', '$' COLUMNS (a INT PATH '$.a' ERROR ON EMPTY)) t;
= error 3665 22035: Missing value for JSON_TABLE column 'a'
SELECT * FROM JSON_TABLE('{}', '$' COLUMNS (a INT PATH '$' ERROR ON ERROR)) t;
= error 3666 2203F: Can't store an array or an object in the scalar JSON_TABLE column 'a'
SELECT * FROM JSON_TABLE('{}', '$' COLUMNS (a INT PATH '$', a INT PATH '$')) t;
= error 1060 42S21: Duplicate column name 'a'
SELECT * FROM JSON_TABLE('{}', '$' COLUMNS (a INT PATH '$'));
= error 3667 42000: Every table function must have an alias
SELECT JSON_ARRAYAGG(j) a, JSON_OBJECTAGG(id, id > 2) o FROM doc WHERE id > 1;
= a | o
= [[], null] | {"2": false, "3": true}
SELECT JSON_ARRAYAGG(id) a FROM doc WHERE id > 5;
= a
= NULL
SELECT JSON_OBJECTAGG(NULL, id) FROM doc;
= error 3158 22032: JSON documents may not contain NULL member names.
SELECT JSON_VALUE('{"a": "1.5"}', '$.a' RETURNING DECIMAL(4,2)) a, JSON_VALUE('{}', '$.a' RETURNING SIGNED DEFAULT -3 ON EMPTY) b, JSON_VALUE('"x"', '$' RETURNING UNSIGNED DEFAULT 9 ON ERROR) c, JSON_VALUE('"xy"', '$' RETURNING CHAR) d, JSON_VALUE('[1]', '$' RETURNING JSON) e, JSON_VALUE('"xy"', '$' NULL ON EMPTY) f;
= a | b | c | d | e | f
= 1.50 | -3 | 9 | xy | [1] | xy
SELECT JSON_VALUE('{}', '$.a' ERROR ON EMPTY);
= error 3966 22035: No value was found by 'json_value' on the specified path.
SELECT JSON_SEARCH(j, 'one', 't%') a, JSON_SEARCH(j, 'all', '%') b, JSON_SEARCH(j, 'all', '_', NULL, '$[1]') c, JSON_SEARCH(j, 'one', 'X') d, JSON_SEARCH('["x"]', 'one', 'X') e, JSON_STORAGE_SIZE(j) f, JSON_STORAGE_FREE(j) g FROM doc;
= a | b | c | d | e | f | g
= "$[1].a" | ["$[0].c[0]", "$[1].a"] | NULL | NULL | NULL | 86 | 0
= NULL | NULL | NULL | NULL | NULL | 5 | 0
= NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT 1 MEMBER OF ('[1]') a, '1' MEMBER OF ('[1]') b, JSON_ARRAY(1) MEMBER OF ('[[1]]') c, NULL MEMBER OF ('[1]') d;
= a | b | c | d
= 1 | 0 | 1 | NULL
SELECT BENCHMARK(3, 1) a, UUID_SHORT() < UUID_SHORT() b, NAME_CONST('n', 4) c, FORMAT_BYTES(512) d, FORMAT_BYTES(1234567) e, FORMAT_PICO_TIME(3501) f, FORMAT_PICO_TIME(188732396662000) g, INTERVAL(14, 5, 10, 20) h;
= a | b | c | d | e | f | g | h
= 0 | 1 | 4 |  512 bytes | 1.18 MiB | 3.50 ns | 3.15 min | 2
SELECT IS_IPV4_COMPAT(INET6_ATON('::10.0.5.9')) a, IS_IPV4_MAPPED(INET6_ATON('::ffff:10.0.5.9')) b, INET6_NTOA(INET6_ATON('::ffff:10.0.5.9')) c;
= a | b | c
= 1 | 1 | ::ffff:10.0.5.9
SET @s = '{"id": "urn:point", "type": "object", "properties": {"x": {"type": "integer", "maximum": 9}, "s": {"$ref": "#/definitions/s"}}, "required": ["x"], "definitions": {"s": {"pattern": "^a"}}}';
= rows 0
SELECT JSON_SCHEMA_VALID(@s, '{"x": 1, "s": "ab"}') a, JSON_SCHEMA_VALID(@s, '{"x": 1, "s": "b"}') b, JSON_SCHEMA_VALID(@s, '{}') c, JSON_SCHEMA_VALID(@s, NULL) d, JSON_SCHEMA_VALID('{"$schema": "urn:other", "enum": [1]}', '1') e;
= a | b | c | d | e
= 1 | 0 | 0 | NULL | 1
SELECT JSON_SCHEMA_VALIDATION_REPORT(@s, '{"x": 10}') a, JSON_SCHEMA_VALIDATION_REPORT(@s, '{"x": 1}') b;
= a | b
= {"valid": false, "reason": "The JSON document location '#/x' failed requirement 'maximum' at JSON Schema location '#/properties/x'", "schema-location": "#/properties/x", "document-location": "#/x", "schema-failed-keyword": "maximum"} | {"valid": true}
SELECT JSON_SCHEMA_VALID('{"$ref": "urn:other#/a"}', '1');
= error 1235 42000: This version of PolarJ doesn't yet support 'references in JSON Schema'
