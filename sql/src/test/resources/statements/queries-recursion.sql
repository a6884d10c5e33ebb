# WITH RECURSIVE, WITH before UPDATE and DELETE, LATERAL and TABLE.
CREATE TABLE node (id INT PRIMARY KEY, parent INT, name VARCHAR(9) NOT NULL, KEY (parent));
= rows 0
INSERT INTO node VALUES (1,NULL,'root'), (2,1,'usr'), (3,1,'etc'), (4,2,'bin'), (5,4,'sh');
= rows 5
WITH RECURSIVE p AS (SELECT id, CAST(name AS CHAR(50)) path, 0 depth FROM node WHERE parent IS NULL UNION ALL SELECT n.id, CONCAT(path, '/', name), depth + 1 FROM p JOIN node n ON n.parent = p.id) SELECT * FROM p WHERE depth > 0 ORDER BY path;
= id | path | depth
= 3 | root/etc | 1
= 2 | root/usr | 1
= 4 | root/usr/bin | 2
= 5 | root/usr/bin/sh | 3
WITH RECURSIVE c (n) AS (SELECT 0 UNION SELECT (n + 2) % 3 FROM c) SELECT a.n, b.n FROM c a JOIN c b ON a.n = b.n + 1 ORDER BY 1;
= n | n
= 1 | 0
= 2 | 1
WITH RECURSIVE c (n) AS (SELECT 1 UNION SELECT 1 UNION ALL SELECT n * 2 FROM c WHERE n < 3 UNION ALL SELECT n * 3 FROM c WHERE n < 3) SELECT GROUP_CONCAT(n ORDER BY n) a FROM c;
= a
= 1,2,3,4,6
WITH RECURSIVE c (d, x) AS (SELECT DATE '2024-02-28', 1.0 UNION ALL SELECT d + INTERVAL 1 DAY, x / 3 FROM c LIMIT 3) SELECT * FROM c;
= d | x
= 2024-02-28 | 1.0
= 2024-02-29 | 0.3
= 2024-03-01 | 0.1
= note 1265: Data truncated for column 'x' at row 1
WITH RECURSIVE c (a, b) AS (SELECT 1, 1 UNION ALL SELECT NULL, NULL FROM c WHERE a IS NOT NULL), e AS (SELECT * FROM c) SELECT * FROM e;
= a | b
= 1 | 1
= NULL | NULL
SELECT id, (WITH RECURSIVE up AS (SELECT o.parent p UNION ALL SELECT parent FROM node, up WHERE id = p) SELECT COUNT(p) FROM up) depth FROM node o ORDER BY id;
= id | depth
= 1 | 0
= 2 | 1
= 3 | 1
= 4 | 2
= 5 | 3
WITH RECURSIVE c (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n < 1000) SELECT COUNT(*) FROM c;
= COUNT(*)
= 1000
WITH RECURSIVE c (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n < 1001) SELECT COUNT(*) FROM c;
= error 3636 HY000: Recursive query aborted after 1001 iterations. Try increasing @@cte_max_recursion_depth to a larger value.
SET cte_max_recursion_depth = 2000;
= rows 0
WITH RECURSIVE c (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n < 1001) SELECT COUNT(*) FROM c;
= COUNT(*)
= 1001
WITH RECURSIVE c (s) AS (SELECT 'a' UNION ALL SELECT CONCAT(s, 'a') FROM c) SELECT COUNT(*) FROM c;
= error 1406 22001: Data too long for column 's' at row 1
WITH RECURSIVE c (n, s) AS (SELECT 1, LPAD(1, 2, '0') UNION ALL SELECT n + 1, CONCAT(s, '/', n) FROM c WHERE n < 3) SELECT MAX(s) AS s FROM c;
differs: a padded string may grow, as in release 0.4
= s
= 01/1/2
WITH RECURSIVE c AS (SELECT * FROM c) SELECT * FROM c;
= error 3573 HY000: Recursive Common Table Expression 'c' should contain a UNION
WITH RECURSIVE c (n) AS (SELECT n FROM c UNION SELECT 1) SELECT * FROM c;
= error 3574 HY000: Recursive Common Table Expression 'c' should have one or more non-recursive query blocks followed by one or more recursive ones
WITH RECURSIVE c (n) AS (SELECT 1 UNION SELECT MAX(n) FROM c) SELECT * FROM c;
= error 3575 HY000: Recursive Common Table Expression 'c' can contain neither aggregation nor window functions in recursive query block
WITH RECURSIVE c (n) AS (SELECT 1 UNION SELECT id FROM node LEFT JOIN c ON id = n) SELECT * FROM c;
= error 3576 HY000: The recursive table 'c' cannot be on the inner side of an outer join
WITH RECURSIVE c (n) AS (SELECT 1 UNION SELECT a.n FROM c a, c b) SELECT * FROM c;
= error 3577 HY000: The recursive table 'c' must be referenced only once, and not in any subquery
WITH RECURSIVE c AS (SELECT 1 n UNION SELECT n, n FROM c) SELECT * FROM c;
= error 1222 21000: The used SELECT statements have a different number of columns
SELECT p.name, c.name FROM node p, LATERAL (SELECT name FROM node WHERE parent = p.id ORDER BY name LIMIT 1) c ORDER BY p.id;
= name | name
= root | etc
= usr | bin
= bin | sh
SELECT p.id, c.n FROM node p LEFT JOIN LATERAL (SELECT COUNT(*) FROM node WHERE parent = p.id) c (n) ON c.n > 0 WHERE p.id < 4 ORDER BY p.id;
= id | n
= 1 | 2
= 2 | 1
= 3 | NULL
SELECT x, y FROM node a, node b JOIN LATERAL (SELECT CONCAT(a.name, b.name) x) l ON TRUE, LATERAL (SELECT LENGTH(x) + a.id y) m WHERE a.id = b.parent ORDER BY x;
= x | y
= binsh | 9
= rootetc | 8
= rootusr | 8
= usrbin | 8
SELECT id, (SELECT SUM(v) FROM node i, LATERAL (SELECT i.id v UNION SELECT o.id) l WHERE i.id < 3) s FROM node o ORDER BY id;
= id | s
= 1 | 4
= 2 | 5
= 3 | 9
= 4 | 11
= 5 | 13
SELECT * FROM node p, (SELECT id) c;
= error 1054 42S22: Unknown column 'id' in 'field list'
UPDATE node n, LATERAL (SELECT UPPER(n.name) u) l SET n.name = u WHERE id = 3;
= rows 1
WITH RECURSIVE sub AS (SELECT 4 id UNION SELECT n.id FROM node n, sub WHERE n.parent = sub.id) DELETE FROM node WHERE id IN (SELECT id FROM sub);
= rows 2
WITH r AS (SELECT id, RANK() OVER (ORDER BY name) k FROM node) UPDATE node JOIN r USING (id) SET parent = k;
= rows 3
INSERT INTO node WITH RECURSIVE c (n) AS (SELECT 8 UNION ALL SELECT n + 1 FROM c WHERE n < 9) SELECT n, n, n FROM c;
= rows 2
TABLE node ORDER BY id DESC LIMIT 4;
= id | parent | name
= 9 | 9 | 9
= 8 | 8 | 8
= 3 | 1 | ETC
= 2 | 3 | usr
WITH RECURSIVE c (n) AS (WITH step AS (SELECT 3 k) SELECT k FROM step UNION SELECT n + k FROM c, step LIMIT 3) SELECT * FROM c;
= n
= 3
= 6
= 9
