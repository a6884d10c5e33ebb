# Joins, subqueries, groups, unions.
CREATE TABLE dept (id INT PRIMARY KEY, name VARCHAR(20) NOT NULL, city VARCHAR(20), boss INT);
= rows 0
CREATE TABLE emp (id INT PRIMARY KEY AUTO_INCREMENT, name VARCHAR(20) NOT NULL, dept INT, pay DECIMAL(8, 2), hired DATE, KEY (dept), KEY (name));
= rows 0
INSERT INTO dept VALUES (1, 'Sales', 'Bonn', 1), (2, 'Dev', 'Ulm', 3), (3, 'Legal', NULL, NULL);
= rows 3
INSERT INTO emp (name, dept, pay, hired) VALUES ('Ann', 1, 100, '2020-01-01'), ('Bob', 1, 200, '2021-01-01'), ('Cid', 2, 300, '2019-05-05'), ('Dee', 2, NULL, '2022-01-01'), ('Eve', NULL, 150, NULL), ('Fay', 9, 120.50, '2023-01-01');
= rows 6, key 1
SELECT e.name, d.name FROM emp e JOIN dept d ON e.dept = d.id ORDER BY e.id;
= name | name
= Ann | Sales
= Bob | Sales
= Cid | Dev
= Dee | Dev
SELECT e.name, d.name FROM emp e LEFT JOIN dept d ON e.dept = d.id ORDER BY e.id;
= name | name
= Ann | Sales
= Bob | Sales
= Cid | Dev
= Dee | Dev
= Eve | NULL
= Fay | NULL
SELECT e.name, d.name FROM emp e RIGHT JOIN dept d ON e.dept = d.id ORDER BY d.id, e.id;
= name | name
= Ann | Sales
= Bob | Sales
= Cid | Dev
= Dee | Dev
= NULL | Legal
SELECT e.name, d.name FROM emp e LEFT OUTER JOIN dept d ON e.dept = d.id AND d.name = 'Dev' ORDER BY e.id;
= name | name
= Ann | NULL
= Bob | NULL
= Cid | Dev
= Dee | Dev
= Eve | NULL
= Fay | NULL
SELECT e.name FROM emp e LEFT JOIN dept d ON e.dept = d.id WHERE d.id IS NULL ORDER BY e.id;
= name
= Eve
= Fay
SELECT COUNT(*) FROM emp, dept;
= COUNT(*)
= 18
SELECT COUNT(*) FROM emp CROSS JOIN dept;
= COUNT(*)
= 18
SELECT e.name, d.name FROM emp e, dept d WHERE e.dept = d.id AND d.city = 'Ulm' ORDER BY 1;
= name | name
= Cid | Dev
= Dee | Dev
SELECT * FROM dept NATURAL JOIN (SELECT 1 AS id, 'x' AS extra) x;
= id | name | city | boss | extra
= 1 | Sales | Bonn | 1 | x
SELECT * FROM dept JOIN (SELECT 2 AS id, 'x' AS extra) x USING (id);
= id | name | city | boss | extra
= 2 | Dev | Ulm | 3 | x
SELECT d.*, e.name FROM dept d JOIN emp e ON e.id = d.boss ORDER BY d.id;
= id | name | city | boss | name
= 1 | Sales | Bonn | 1 | Ann
= 2 | Dev | Ulm | 3 | Cid
SELECT a.name, b.name FROM emp a JOIN emp b ON a.dept = b.dept AND a.id < b.id ORDER BY a.id;
= name | name
= Ann | Bob
= Cid | Dee
SELECT STRAIGHT_JOIN e.name FROM emp e JOIN dept d ON e.dept = d.id ORDER BY 1 LIMIT 1;
= name
= Ann
SELECT dept, COUNT(*), SUM(pay), AVG(pay), MIN(pay), MAX(pay), COUNT(pay) FROM emp GROUP BY dept ORDER BY dept;
= dept | COUNT(*) | SUM(pay) | AVG(pay) | MIN(pay) | MAX(pay) | COUNT(pay)
= NULL | 1 | 150.00 | 150.000000 | 150.00 | 150.00 | 1
= 1 | 2 | 300.00 | 150.000000 | 100.00 | 200.00 | 2
= 2 | 2 | 300.00 | 300.000000 | 300.00 | 300.00 | 1
= 9 | 1 | 120.50 | 120.500000 | 120.50 | 120.50 | 1
SELECT dept AS d, COUNT(*) c FROM emp GROUP BY d HAVING c > 1 ORDER BY d;
= d | c
= 1 | 2
= 2 | 2
SELECT dept, COUNT(*) FROM emp GROUP BY dept HAVING SUM(pay) > 150 ORDER BY 2 DESC, 1;
= dept | COUNT(*)
= 1 | 2
= 2 | 2
SELECT YEAR(hired) y, COUNT(*) FROM emp GROUP BY YEAR(hired) ORDER BY y;
= y | COUNT(*)
= NULL | 1
= 2019 | 1
= 2020 | 1
= 2021 | 1
= 2022 | 1
= 2023 | 1
SELECT dept, name FROM emp GROUP BY dept;
= error 1055 42000: Expression #2 of SELECT list is not in GROUP BY clause and contains nonaggregated column 'queries.emp.name' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by
SELECT d.id, d.name, COUNT(e.id) FROM dept d LEFT JOIN emp e ON e.dept = d.id GROUP BY d.id ORDER BY d.id;
= id | name | COUNT(e.id)
= 1 | Sales | 2
= 2 | Dev | 2
= 3 | Legal | 0
SELECT COUNT(DISTINCT dept), COUNT(DISTINCT dept, pay), SUM(DISTINCT dept) FROM emp;
= COUNT(DISTINCT dept) | COUNT(DISTINCT dept, pay) | SUM(DISTINCT dept)
= 3 | 4 | 12
SELECT GROUP_CONCAT(name ORDER BY name DESC SEPARATOR '/'), GROUP_CONCAT(DISTINCT dept ORDER BY dept) FROM emp;
= GROUP_CONCAT(name ORDER BY name DESC SEPARATOR '/') | GROUP_CONCAT(DISTINCT dept ORDER BY dept)
= Fay/Eve/Dee/Cid/Bob/Ann | 1,2,9
SELECT dept, GROUP_CONCAT(name, ':', id ORDER BY id) FROM emp GROUP BY dept ORDER BY dept;
= dept | GROUP_CONCAT(name, ':', id ORDER BY id)
= NULL | Eve:5
= 1 | Ann:1,Bob:2
= 2 | Cid:3,Dee:4
= 9 | Fay:6
SELECT COUNT(*), SUM(pay), MAX(pay), GROUP_CONCAT(name) FROM emp WHERE id > 100;
= COUNT(*) | SUM(pay) | MAX(pay) | GROUP_CONCAT(name)
= 0 | NULL | NULL | NULL
SELECT dept, COUNT(*) FROM emp WHERE id > 100 GROUP BY dept;
= dept | COUNT(*)
SELECT dept, SUM(pay) FROM emp GROUP BY dept WITH ROLLUP;
= dept | SUM(pay)
= NULL | 150.00
= 1 | 300.00
= 2 | 300.00
= 9 | 120.50
= NULL | 870.50
SELECT dept, COUNT(*) FROM emp WHERE id > 100 GROUP BY dept WITH ROLLUP;
= dept | COUNT(*)
SELECT dept, name, SUM(pay) FROM emp WHERE dept IS NOT NULL GROUP BY dept, name WITH ROLLUP;
= dept | name | SUM(pay)
= 1 | Ann | 100.00
= 1 | Bob | 200.00
= 1 | NULL | 300.00
= 2 | Cid | 300.00
= 2 | Dee | NULL
= 2 | NULL | 300.00
= 9 | Fay | 120.50
= 9 | NULL | 120.50
= NULL | NULL | 720.50
SELECT DISTINCT dept FROM emp ORDER BY dept DESC;
= dept
= 9
= 2
= 1
= NULL
SELECT DISTINCT dept IS NULL, pay > 100 FROM emp ORDER BY 1, 2;
= dept IS NULL | pay > 100
= 0 | NULL
= 0 | 0
= 0 | 1
= 1 | 1
SELECT name FROM emp WHERE pay > (SELECT AVG(pay) FROM emp) ORDER BY name;
= name
= Bob
= Cid
SELECT name FROM emp WHERE dept IN (SELECT id FROM dept WHERE city IS NOT NULL) ORDER BY name;
= name
= Ann
= Bob
= Cid
= Dee
SELECT name FROM emp WHERE dept NOT IN (SELECT id FROM dept) ORDER BY name;
= name
= Fay
SELECT name FROM dept WHERE id NOT IN (SELECT dept FROM emp);
= name
SELECT name FROM dept d WHERE EXISTS (SELECT 1 FROM emp e WHERE e.dept = d.id AND e.pay > 250);
= name
= Dev
SELECT name FROM dept d WHERE NOT EXISTS (SELECT * FROM emp e WHERE e.dept = d.id);
= name
= Legal
SELECT name, (SELECT COUNT(*) FROM emp e WHERE e.dept = d.id) n FROM dept d ORDER BY n DESC, name;
= name | n
= Dev | 2
= Sales | 2
= Legal | 0
SELECT name, (SELECT name FROM emp e WHERE e.dept = d.id) n FROM dept d;
= error 1242 21000: Subquery returns more than 1 row
SELECT name FROM emp e WHERE pay = (SELECT MAX(pay) FROM emp x WHERE x.dept = e.dept) ORDER BY name;
= name
= Bob
= Cid
= Fay
SELECT name FROM emp WHERE pay >= ALL (SELECT pay FROM emp WHERE pay IS NOT NULL);
= name
= Cid
SELECT name FROM emp WHERE pay > ANY (SELECT pay FROM emp) ORDER BY name;
= name
= Bob
= Cid
= Eve
= Fay
SELECT name FROM emp WHERE (dept, pay) = (1, 100);
= name
= Ann
SELECT name FROM emp WHERE (dept, pay) IN ((1, 100), (2, 300)) ORDER BY name;
= name
= Ann
= Cid
SELECT name FROM emp WHERE (dept, name) IN (SELECT dept, MIN(name) FROM emp GROUP BY dept) ORDER BY name;
= name
= Ann
= Cid
= Fay
SELECT x.d, x.n FROM (SELECT dept d, COUNT(*) n FROM emp GROUP BY dept) x WHERE x.n > 1 ORDER BY x.d;
= d | n
= 1 | 2
= 2 | 2
SELECT * FROM (SELECT name FROM emp ORDER BY pay DESC LIMIT 2) t ORDER BY name;
= name
= Bob
= Cid
SELECT * FROM (SELECT 1);
= error 1248 42000: Every derived table must have its own alias
SELECT 1 UNION SELECT 2 UNION SELECT 1;
= 1
= 1
= 2
SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 1 ORDER BY 1 DESC;
= 1
= 2
= 1
= 1
SELECT name FROM emp WHERE id < 3 UNION SELECT name FROM dept ORDER BY name LIMIT 3;
= name
= Ann
= Bob
= Dev
(SELECT name FROM emp ORDER BY id LIMIT 1) UNION ALL (SELECT name FROM dept ORDER BY id DESC LIMIT 1);
= name
= Ann
= Legal
SELECT 1 a, 'x' b UNION SELECT 'y', 2.5;
= a | b
= 1 | x
= y | 2.5
SELECT 1, 2 UNION SELECT 1;
= error 1222 21000: The used SELECT statements have a different number of columns
SELECT id FROM dept INTERSECT SELECT dept FROM emp;
= id
= 1
= 2
SELECT id FROM dept EXCEPT SELECT dept FROM emp;
= id
= 3
SELECT name FROM emp ORDER BY pay IS NULL, pay DESC;
= name
= Cid
= Bob
= Eve
= Fay
= Ann
= Dee
SELECT name FROM emp ORDER BY pay, name;
= name
= Dee
= Ann
= Fay
= Eve
= Bob
= Cid
SELECT name FROM emp ORDER BY pay DESC, name LIMIT 2 OFFSET 1;
= name
= Bob
= Eve
SELECT name FROM emp ORDER BY 1 DESC LIMIT 1, 2;
= name
= Eve
= Dee
SELECT name, pay * 2 AS dbl FROM emp WHERE pay IS NOT NULL ORDER BY dbl DESC LIMIT 2;
= name | dbl
= Cid | 600.00
= Bob | 400.00
SELECT name FROM emp ORDER BY FIELD(name, 'Cid', 'Ann') DESC, name;
= name
= Ann
= Cid
= Bob
= Dee
= Eve
= Fay
SELECT name FROM emp LIMIT 0;
= name
SELECT name FROM emp ORDER BY id LIMIT 18446744073709551615 OFFSET 4;
= name
= Eve
= Fay
WITH big AS (SELECT * FROM emp WHERE pay > 120) SELECT COUNT(*) FROM big;
= COUNT(*)
= 4
WITH a AS (SELECT 1 x), b AS (SELECT x + 1 y FROM a) SELECT * FROM a, b;
= x | y
= 1 | 2
SELECT SQL_CALC_FOUND_ROWS name FROM emp ORDER BY id LIMIT 2;
= name
= Ann
= Bob
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 6
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT SQL_NO_CACHE 1;
= 1
= 1
= warning 1681: 'SQL_NO_CACHE' is deprecated and will be removed in a future release.
SELECT name FROM emp USE INDEX (name) WHERE name = 'Ann';
= name
= Ann
SELECT name FROM emp FORCE INDEX (nothing) WHERE name = 'Ann';
= error 1176 42000: Key 'nothing' doesn't exist in table 'emp'
SELECT * FROM emp WHERE id = 1 FOR UPDATE;
= id | name | dept | pay | hired
= 1 | Ann | 1 | 100.00 | 2020-01-01
SELECT name FROM emp WHERE id = 1 LOCK IN SHARE MODE;
= name
= Ann
SELECT name FROM emp WHERE id = 1 FOR SHARE;
= name
= Ann
SELECT nothing FROM emp;
= error 1054 42S22: Unknown column 'nothing' in 'field list'
SELECT e.nothing FROM emp e;
= error 1054 42S22: Unknown column 'e.nothing' in 'field list'
SELECT x.name FROM emp e;
= error 1054 42S22: Unknown column 'x.name' in 'field list'
SELECT emp.name FROM emp e;
= error 1054 42S22: Unknown column 'emp.name' in 'field list'
SELECT name FROM emp, dept;
= error 1052 23000: Column 'name' in field list is ambiguous
SELECT id FROM nowhere;
= error 1146 42S02: Table 'queries.nowhere' doesn't exist
SELECT id FROM nodb.nowhere;
= error 1049 42000: Unknown database 'nodb'
SELECT NOFUNC(1);
= error 1305 42000: FUNCTION queries.NOFUNC does not exist
SELECT COUNT(*) FROM emp WHERE COUNT(*) > 1;
= error 1111 HY000: Invalid use of group function
SELECT name FROM emp WHERE n = 1 AND name AS n;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'AS n' at line 1
SELECT name n FROM emp WHERE n = 'Ann';
= error 1054 42S22: Unknown column 'n' in 'where clause'
SELECT SUM(SUM(pay)) FROM emp;
= error 1111 HY000: Invalid use of group function
SELECT * ;
= error 1096 HY000: No tables used
SELEC 1;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'SELEC 1' at line 1
SELECT 1 FROM;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '' at line 1
SELECT name FROM emp ORDER BY nothing;
= error 1054 42S22: Unknown column 'nothing' in 'order clause'
SELECT name FROM emp ORDER BY 5;
= error 1054 42S22: Unknown column '5' in 'order clause'
SELECT name FROM emp GROUP BY nothing;
= error 1054 42S22: Unknown column 'nothing' in 'group statement'
SELECT emp.* FROM emp e;
= error 1051 42S02: Unknown table 'emp'
SELECT 1 FROM DUAL WHERE 1 = 1;
= 1
= 1
SELECT 1 FROM DUAL WHERE 0;
= 1
SELECT e.name FROM emp e JOIN emp e;
= error 1066 42000: Not unique table/alias: 'e'
SELECT @a := 5, @a + 1;
= @a := 5 | @a + 1
= 5 | 6
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SET @b = 3;
= rows 0
SELECT @b, @b * 2, @nothing, @`b`, @'b';
= @b | @b * 2 | @nothing | @`b` | @'b'
= 3 | 6 | NULL | 3 | 3
SELECT @b := @b + 1 FROM dept;
= @b := @b + 1
= 4
= 5
= 6
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SELECT MAX(pay) INTO @m FROM emp;
= rows 1
SELECT @m;
= @m
= 300.00
SELECT name, pay FROM emp WHERE name = 'Ann' INTO @x, @y;
= rows 1
SELECT @x, @y;
= @x | @y
= Ann | 100.00
SELECT LAST_INSERT_ID() > 0, ROW_COUNT(), CONNECTION_ID() > 0, DATABASE(), SCHEMA(), CURRENT_USER() IS NOT NULL;
= LAST_INSERT_ID() > 0 | ROW_COUNT() | CONNECTION_ID() > 0 | DATABASE() | SCHEMA() | CURRENT_USER() IS NOT NULL
= 1 | -1 | 1 | queries | queries | 1
VALUES ROW(1, 2), ROW(3, 4);
= column_0 | column_1
= 1 | 2
= 3 | 4
TABLE dept;
= id | name | city | boss
= 1 | Sales | Bonn | 1
= 2 | Dev | Ulm | 3
= 3 | Legal | NULL | NULL
SELECT ALL 1;
= 1
= 1
SELECT IF(pay > 150, 'high', 'low') k, COUNT(*) FROM emp GROUP BY k ORDER BY k;
= k | COUNT(*)
= high | 2
= low | 4
SELECT dept, SUM(CASE WHEN pay > 150 THEN 1 ELSE 0 END) FROM emp GROUP BY dept ORDER BY dept;
= dept | SUM(CASE WHEN pay > 150 THEN 1 ELSE 0 END)
= NULL | 0
= 1 | 1
= 2 | 1
= 9 | 0
SELECT MAX(name), MIN(hired) FROM emp;
= MAX(name) | MIN(hired)
= Fay | 2019-05-05
SELECT name FROM emp WHERE hired BETWEEN '2020-01-01' AND '2021-12-31' ORDER BY 1;
= name
= Ann
= Bob
SELECT name FROM emp WHERE name LIKE '%e%' AND NOT pay IS NULL ORDER BY 1;
= name
= Eve
SELECT name FROM emp WHERE dept <=> NULL;
= name
= Eve
SELECT ANY_VALUE(name) IS NOT NULL, dept FROM emp GROUP BY dept ORDER BY dept;
= ANY_VALUE(name) IS NOT NULL | dept
= 1 | NULL
= 1 | 1
= 1 | 2
= 1 | 9
SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE();
= COUNT(*)
= 2
SELECT e.name, d.name FROM emp e RIGHT JOIN dept d ON e.dept = d.id AND EXISTS (SELECT 1 FROM emp f WHERE f.dept = d.id AND f.pay > e.pay) ORDER BY d.id, e.id;
= name | name
= Ann | Sales
= NULL | Dev
= NULL | Legal
SELECT e.id, f.id FROM emp e JOIN emp f ON e.name = f.name WHERE f.pay > 150 ORDER BY 1;
= id | id
= 2 | 2
= 3 | 3
SELECT name FROM emp WHERE name COLLATE 'utf8mb4_bin' = 'Ann';
= name
= Ann
