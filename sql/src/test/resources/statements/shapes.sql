# Row and column order of derived tables, set operations and joins, and FOUND_ROWS().
CREATE TABLE sale (n INT PRIMARY KEY);
= rows 0
INSERT INTO sale VALUES (3), (8), (5);
= rows 3
SELECT n FROM (SELECT n FROM sale ORDER BY n DESC) AS d LIMIT 1;
= n
= 8
SELECT * FROM (SELECT * FROM (SELECT n FROM sale ORDER BY -n) a) b WHERE n < 8;
= n
= 5
= 3
WITH d AS (SELECT n FROM sale ORDER BY n DESC) SELECT n FROM d;
= n
= 8
= 5
= 3
SELECT GROUP_CONCAT(m) FROM (SELECT n % 7 AS m FROM sale GROUP BY m ORDER BY m DESC) d;
= GROUP_CONCAT(m)
= 5,3,1
CREATE TABLE ranked (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0
INSERT INTO ranked (n) SELECT n FROM sale ORDER BY n DESC;
= rows 3, key 1
SELECT * FROM ranked ORDER BY id;
= id | n
= 1 | 8
= 2 | 5
= 3 | 3
SET @r = 0;
= rows 0
SELECT @r := @r + 1 AS place, n FROM sale ORDER BY -n;
= place | n
= 1 | 8
= 2 | 5
= 3 | 3
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SELECT place FROM (SELECT @r := @r + 1 AS place, n FROM sale ORDER BY -n) d WHERE n = 3;
= place
= 6
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.

# Set operations
SELECT 4 AS n UNION SELECT 9 ORDER BY -n;
= n
= 9
= 4
SELECT n, n FROM sale UNION SELECT 1, 9 ORDER BY 2 DESC LIMIT 2;
= n | n
= 1 | 9
= 8 | 8
SELECT n AS m FROM sale UNION SELECT 4 ORDER BY (SELECT COUNT(*) FROM sale WHERE n > m), m;
= m
= 8
= 5
= 3
= 4
SELECT n FROM sale UNION SELECT 4 ORDER BY MAX(n);
= error 3028 HY000: Expression #1 of ORDER BY contains aggregate function and applies to a UNION, EXCEPT or INTERSECT
SELECT n FROM sale UNION SELECT 4 ORDER BY sale.n;
= error 1250 42000: Table 'sale' from one of the SELECTs cannot be used in global ORDER clause
(SELECT n, 1, 1 FROM sale ORDER BY n LIMIT 2) ORDER BY -n;
= n | 1 | 1
= 5 | 1 | 1
= 3 | 1 | 1
(SELECT n FROM sale ORDER BY n) ORDER BY n DESC;
= n
= 8
= 5
= 3
SELECT SQL_CALC_FOUND_ROWS 11 AS n UNION SELECT 12 UNION SELECT 13 ORDER BY n LIMIT 1;
= n
= 11
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
(SELECT SQL_CALC_FOUND_ROWS n FROM sale LIMIT 2) UNION ALL (SELECT n FROM sale) LIMIT 1;
= n
= 3
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 5
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.

# USING and NATURAL
CREATE TABLE lft (p INT, k INT, j INT);
= rows 0
CREATE TABLE rgt (j INT, q INT, k INT);
= rows 0
INSERT INTO lft VALUES (20, 1, 2);
= rows 1
INSERT INTO rgt VALUES (2, 300, 1);
= rows 1
SELECT * FROM lft RIGHT JOIN rgt USING (k);
= k | j | q | p | j
= 1 | 2 | 300 | 20 | 2
SELECT * FROM lft JOIN rgt USING (j, k);
= k | j | p | q
= 1 | 2 | 20 | 300
SELECT * FROM lft NATURAL RIGHT JOIN rgt;
= j | k | q | p
= 2 | 1 | 300 | 20
SELECT * FROM lft RIGHT JOIN rgt ON p = q;
= p | k | j | j | q | k
= NULL | NULL | NULL | 2 | 300 | 1
SELECT k FROM lft JOIN rgt USING (k), lft AS third;
= error 1052 23000: Column 'k' in field list is ambiguous
SELECT n, q FROM sale LEFT JOIN lft NATURAL JOIN rgt ON n = k + j ORDER BY n;
= n | q
= 3 | 300
= 5 | NULL
= 8 | NULL

# FOUND_ROWS() includes skipped rows and survives SET.
SELECT n FROM sale ORDER BY -n LIMIT 1, 1;
= n
= 5
SET @x = 1;
= rows 0
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 2
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT n FROM sale LIMIT 7, 1;
= n
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.

# Operator precedence and adjacent strings
SELECT 1 BETWEEN 0 AND 2 BETWEEN 0 AND 1, 0 = 1 IN (2), 0 = 'a' LIKE 'b', 0 = 'a' REGEXP 'b', 'a' "b" AS s;
= 1 BETWEEN 0 AND 2 BETWEEN 0 AND 1 | 0 = 1 IN (2) | 0 = 'a' LIKE 'b' | 0 = 'a' REGEXP 'b' | s
= 0 | 1 | 1 | 1 | ab
WITH x AS (SELECT 1), x AS (SELECT 2) SELECT * FROM x;
= error 1066 42000: Not unique table/alias: 'x'
