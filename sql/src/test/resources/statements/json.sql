# JSON documents and their functions.
CREATE TABLE j (id INT PRIMARY KEY, doc JSON);
= rows 0
INSERT INTO j VALUES (1, '{"name":"Ann","tags":["x","y"],"age":30,"a":{"b":1.5}}'), (2, '[1, 2, {"k": "v"}]'), (3, NULL), (4, '"text"'), (5, '10');
= rows 5
INSERT INTO j VALUES (6, '{broken');
= error 3140 22032: Invalid JSON text: "Invalid value." at position 1 in value for column 'doc'.
INSERT INTO j VALUES (6, '');
= error 3140 22032: Invalid JSON text: "The document is empty." at position 0 in value for column 'doc'.
SELECT * FROM j ORDER BY id;
= id | doc
= 1 | {"a": {"b": 1.5}, "age": 30, "name": "Ann", "tags": ["x", "y"]}
= 2 | [1, 2, {"k": "v"}]
= 3 | NULL
= 4 | "text"
= 5 | 10
SELECT id, doc->'$.name', doc->>'$.name', doc->'$.tags[1]', JSON_EXTRACT(doc, '$.a.b') + 1 FROM j WHERE id = 1;
= id | doc->'$.name' | doc->>'$.name' | doc->'$.tags[1]' | JSON_EXTRACT(doc, '$.a.b') + 1
= 1 | "Ann" | Ann | "y" | 2.5
SELECT id FROM j WHERE doc->>'$.name' = 'Ann';
= id
= 1
SELECT id FROM j WHERE doc->'$.name' = 'Ann';
= id
= 1
SELECT id FROM j WHERE doc->'$.age' = 30;
= id
= 1
SELECT id FROM j WHERE doc->'$.age' > 29 AND JSON_CONTAINS(doc, '"x"', '$.tags');
= id
= 1
SELECT id, JSON_TYPE(doc), JSON_LENGTH(doc), JSON_DEPTH(doc), JSON_KEYS(doc) FROM j ORDER BY id;
= id | JSON_TYPE(doc) | JSON_LENGTH(doc) | JSON_DEPTH(doc) | JSON_KEYS(doc)
= 1 | OBJECT | 4 | 3 | ["a", "age", "name", "tags"]
= 2 | ARRAY | 3 | 3 | NULL
= 3 | NULL | NULL | NULL | NULL
= 4 | STRING | 1 | 1 | NULL
= 5 | INTEGER | 1 | 1 | NULL
SELECT JSON_EXTRACT('{"a": [1, 2, {"b": "x"}]}', '$.a[2].b'), JSON_EXTRACT('[1,2,3]', '$[last]'), JSON_EXTRACT('[1,2,3]', '$[0]', '$[1]'), JSON_EXTRACT('{"a":1,"b":2}', '$.*'), JSON_EXTRACT('{"a":{"x":1},"b":{"x":2}}', '$**.x'), JSON_EXTRACT('{"a b": 1}', '$."a b"'), JSON_EXTRACT('{}', '$.none');
= JSON_EXTRACT('{"a": [1, 2, {"b": "x"}]}', '$.a[2].b') | JSON_EXTRACT('[1,2,3]', '$[last]') | JSON_EXTRACT('[1,2,3]', '$[0]', '$[1]') | JSON_EXTRACT('{"a":1,"b":2}', '$.*') | JSON_EXTRACT('{"a":{"x":1},"b":{"x":2}}', '$**.x') | JSON_EXTRACT('{"a b": 1}', '$."a b"') | JSON_EXTRACT('{}', '$.none')
= "x" | 3 | [1, 2] | [1, 2] | [1, 2] | 1 | NULL
SELECT JSON_OBJECT('a', 1, 'b', 'x', 'c', NULL, 'd', JSON_ARRAY(1, 'a', 2.5)), JSON_ARRAY(), JSON_OBJECT(), JSON_OBJECT('long', 1, 'z', 2, 'a', 3);
= JSON_OBJECT('a', 1, 'b', 'x', 'c', NULL, 'd', JSON_ARRAY(1, 'a', 2.5)) | JSON_ARRAY() | JSON_OBJECT() | JSON_OBJECT('long', 1, 'z', 2, 'a', 3)
= {"a": 1, "b": "x", "c": null, "d": [1, "a", 2.5]} | [] | {} | {"a": 3, "z": 2, "long": 1}
SELECT JSON_SET('{"a":1}', '$.b', 2, '$.a', 'x'), JSON_INSERT('{"a":1}', '$.a', 5, '$.c', 6), JSON_REPLACE('{"a":1}', '$.a', 5, '$.c', 6), JSON_REMOVE('{"a":1,"b":[1,2]}', '$.a', '$.b[0]'), JSON_ARRAY_APPEND('[1,2]', '$', 3), JSON_SET('{"a":1}', '$.b', CAST('{"c":1}' AS JSON));
= JSON_SET('{"a":1}', '$.b', 2, '$.a', 'x') | JSON_INSERT('{"a":1}', '$.a', 5, '$.c', 6) | JSON_REPLACE('{"a":1}', '$.a', 5, '$.c', 6) | JSON_REMOVE('{"a":1,"b":[1,2]}', '$.a', '$.b[0]') | JSON_ARRAY_APPEND('[1,2]', '$', 3) | JSON_SET('{"a":1}', '$.b', CAST('{"c":1}' AS JSON))
= {"a": "x", "b": 2} | {"a": 1, "c": 6} | {"a": 5} | {"b": [2]} | [1, 2, 3] | {"a": 1, "b": {"c": 1}}
SELECT JSON_MERGE_PATCH('{"a":1,"b":2}', '{"b":null,"c":3}'), JSON_MERGE_PRESERVE('[1]', '[2]'), JSON_MERGE_PRESERVE('{"a":1}', '{"a":2}');
= JSON_MERGE_PATCH('{"a":1,"b":2}', '{"b":null,"c":3}') | JSON_MERGE_PRESERVE('[1]', '[2]') | JSON_MERGE_PRESERVE('{"a":1}', '{"a":2}')
= {"a": 1, "c": 3} | [1, 2] | {"a": [1, 2]}
SELECT JSON_VALID('{}'), JSON_VALID('{'), JSON_VALID('abc'), JSON_VALID(NULL), JSON_QUOTE('x"y'), JSON_UNQUOTE('"x\\ny"'), JSON_UNQUOTE('plain'), JSON_CONTAINS('[1,2,3]', '2'), JSON_CONTAINS('{"a":1,"b":2}', '{"a":1}'), JSON_CONTAINS_PATH('{"a":1}', 'one', '$.a', '$.b'), JSON_CONTAINS_PATH('{"a":1}', 'all', '$.a', '$.b');
= JSON_VALID('{}') | JSON_VALID('{') | JSON_VALID('abc') | JSON_VALID(NULL) | JSON_QUOTE('x"y') | JSON_UNQUOTE('"x\\\\ny"') | JSON_UNQUOTE('plain') | JSON_CONTAINS('[1,2,3]', '2') | JSON_CONTAINS('{"a":1,"b":2}', '{"a":1}') | JSON_CONTAINS_PATH('{"a":1}', 'one', '$.a', '$.b') | JSON_CONTAINS_PATH('{"a":1}', 'all', '$.a', '$.b')
= 1 | 0 | 0 | NULL | "x\\"y" | x\ny | plain | 1 | 1 | 1 | 0
SELECT JSON_EXTRACT('{broken', '$.a');
= error 3141 22032: Invalid JSON text in argument 1 to function json_extract: "Invalid value." at position 1.
SELECT JSON_EXTRACT('{}', 'a');
= error 3143 42000: Invalid JSON path expression. The error is around character position 0.
UPDATE j SET doc = JSON_SET(doc, '$.age', 31) WHERE id = 1;
= rows 1
SELECT doc->'$.age', CAST(doc->'$.age' AS UNSIGNED) + 1 FROM j WHERE id = 1;
= doc->'$.age' | CAST(doc->'$.age' AS UNSIGNED) + 1
= 31 | 32
SELECT id FROM j WHERE doc IS NULL;
= id
= 3
# What a JSON value equals and where it sorts: by what it is, not by its text.
CREATE TABLE o (id INT PRIMARY KEY, d JSON, n INT, s VARCHAR(20));
= rows 0
INSERT INTO o VALUES (1, '10', 10, '10'), (2, '9', 1, 'a'), (3, '"10"', 0, '10'), (4, 'true', 1, 'true'), (5, 'false', 0, 'x'), (6, 'null', 0, ''), (7, '[1, 9]', 0, '[1, 9]'), (8, '[1, 10, 1]', 0, 'x'), (9, '{"a": 1, "b": 2}', 0, 'x'), (10, '{"b": 2.0, "a": 1}', 0, 'x'), (11, '10.0', 0, 'x'), (12, '"a"', 0, 'A'), (13, '0', 0, '0'), (14, NULL, NULL, NULL);
= rows 14
SELECT id FROM o ORDER BY d, id;
differs: arrays and objects are sorted by value, so there is no warning that they cannot be
= id
= 14
= 6
= 13
= 2
= 1
= 11
= 3
= 12
= 9
= 10
= 7
= 8
= 5
= 4
SELECT id FROM o ORDER BY d DESC, id;
differs: arrays and objects are sorted by value, so there is no warning that they cannot be
= id
= 4
= 5
= 8
= 7
= 9
= 10
= 12
= 3
= 1
= 11
= 2
= 13
= 6
= 14
SELECT MIN(id), COUNT(*) FROM o GROUP BY d ORDER BY 1;
= MIN(id) | COUNT(*)
= 1 | 2
= 2 | 1
= 3 | 1
= 4 | 1
= 5 | 1
= 6 | 1
= 7 | 1
= 8 | 1
= 9 | 2
= 12 | 1
= 13 | 1
= 14 | 1
SELECT COUNT(DISTINCT d), MIN(d), MAX(d) FROM o;
= COUNT(DISTINCT d) | MIN(d) | MAX(d)
= 11 | null | true
SELECT id FROM o WHERE d = 10 ORDER BY id;
= id
= 1
= 11
SELECT id FROM o WHERE d = '10' ORDER BY id;
= id
= 3
SELECT id FROM o WHERE d < 10 ORDER BY id;
= id
= 2
= 6
= 13
SELECT id FROM o WHERE d = TRUE ORDER BY id;
= id
= 4
SELECT id FROM o WHERE d IN (FALSE, 'a', 9) ORDER BY id;
= id
= 2
= 5
= 12
SELECT id FROM o WHERE d = n ORDER BY id;
= id
= 1
= 13
SELECT id FROM o WHERE d = s ORDER BY id;
= id
= 3
SELECT a.id, b.id FROM o a JOIN o b ON a.d = b.d AND a.id < b.id ORDER BY 1, 2;
= id | id
= 1 | 11
= 9 | 10
SELECT id FROM o WHERE d IN (SELECT d FROM o WHERE id IN (1, 9)) ORDER BY id;
= id
= 1
= 9
= 10
= 11
SELECT id FROM o WHERE NOT d ORDER BY id;
differs: no warning that a JSON value is used as a condition
= id
= 13
SELECT id, IF(d, 'yes', 'no') FROM o WHERE id IN (1, 4, 5, 13) ORDER BY id;
= id | IF(d, 'yes', 'no')
= 1 | yes
= 4 | yes
= 5 | no
= 13 | no
SELECT JSON_ARRAY(CAST('-0.0' AS JSON), 5e-324, 1234567890123456.7e0, 1e15) AS doubles;
= doubles
= [-0.0, 5e-324, 1234567890123456.8, 1e15]
