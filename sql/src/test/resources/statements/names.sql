# Name resolution: aliases, outer references, outer aggregates and functional dependencies.
CREATE TABLE sale (n INT);
= rows 0
INSERT INTO sale VALUES (3), (8);
= rows 2
CREATE TABLE shelf (id INT PRIMARY KEY, label CHAR(5));
= rows 0
INSERT INTO shelf VALUES (1, 'top'), (2, 'low');
= rows 2
CREATE TABLE book (id INT PRIMARY KEY, shelf INT, pages INT);
= rows 0
INSERT INTO book VALUES (1, 1, 30), (2, 1, 10), (3, 2, 20), (4, NULL, 5);
= rows 4

# An aggregate belongs to the innermost query whose columns it reads.
SELECT (SELECT SUM(sale.n)) AS s FROM sale ORDER BY s;
= s
= 11
SELECT (SELECT (SELECT MAX(n) + MIN(n))) AS s FROM sale;
= s
= 11
SELECT (SELECT COUNT(*) FROM book WHERE pages > SUM(n)) AS s FROM sale;
= s
= 2
SELECT (SELECT SUM(n + id) FROM shelf) AS s FROM sale ORDER BY n;
= s
= 9
= 19
SELECT (SELECT SUM(id + MAX(n)) FROM shelf) AS s FROM sale;
= s
= 19
SELECT (SELECT COUNT(n) FROM shelf) AS s FROM sale;
= error 1242 21000: Subquery returns more than 1 row
SELECT n FROM sale WHERE (SELECT SUM(n) FROM shelf) = 6;
= n
= 3
SELECT shelf FROM book GROUP BY shelf HAVING EXISTS (SELECT 1 FROM sale WHERE n * 10 = MAX(pages));
= shelf
= 1
SELECT shelf FROM book GROUP BY shelf ORDER BY (SELECT AVG(pages) + COUNT(id)) DESC;
= shelf
= 1
= 2
= NULL
SELECT n FROM sale WHERE EXISTS (SELECT 1 FROM book WHERE pages > SUM(n));
= error 1111 HY000: Invalid use of group function
SELECT n, (SELECT SUM(n)) FROM sale;
= error 1140 42000: In aggregated query without GROUP BY, expression #1 of SELECT list contains nonaggregated column 'names.sale.n'; this is incompatible with sql_mode=only_full_group_by
SELECT SUM(MAX(n)) FROM sale;
= error 1111 HY000: Invalid use of group function
SELECT SUM((SELECT COUNT(*) FROM sale i WHERE i.n < o.n)) AS s FROM sale o;
= s
= 1
SELECT ANY_VALUE(n) AS a FROM sale ORDER BY a;
= a
= 3
= 8
SELECT shelf, ANY_VALUE(pages > 0) AS a FROM book GROUP BY shelf ORDER BY shelf;
= shelf | a
= NULL | 1
= 1 | 1
= 2 | 1

# Aliases
SELECT n + 100 AS n FROM sale GROUP BY n HAVING n < 5;
differs: no warning that the name is both a column and an alias
= n
= 103
SELECT n + 100 AS n FROM sale HAVING n < 105;
= n
= 103
SELECT -n AS n FROM sale ORDER BY n;
= n
= -8
= -3
SELECT -n AS n FROM sale ORDER BY n + 0;
= n
= -3
= -8
SELECT n AS mass FROM sale GROUP BY n HAVING SUM(mass) > 4;
= mass
= 8
SELECT shelf, SUM(pages) AS pages FROM book GROUP BY shelf HAVING pages > 5 AND MIN(pages) < 20;
= shelf | pages
= 1 | 40
SELECT n AS qty, (SELECT qty + 1) FROM sale ORDER BY n;
= qty | (SELECT qty + 1)
= 3 | 4
= 8 | 9
SELECT n AS qty, (SELECT COUNT(*) FROM sale WHERE n < qty) AS below FROM sale ORDER BY n;
= qty | below
= 3 | 0
= 8 | 1
SELECT (SELECT qty + 1), n AS qty FROM sale;
= error 1247 42S22: Reference 'qty' not supported (forward reference in item list)
SELECT n AS qty FROM sale WHERE (SELECT qty) = 3;
= error 1054 42S22: Unknown column 'qty' in 'field list'
SELECT n * 2 AS twice FROM sale ORDER BY (SELECT -twice);
= twice
= 16
= 6
SELECT book.id, COUNT(*) FROM book JOIN shelf ON book.id = shelf.id GROUP BY id ORDER BY id;
= id | COUNT(*)
= 1 | 1
= 2 | 1
SELECT book.* FROM book JOIN shelf ON shelf = shelf.id HAVING id > 1 ORDER BY id DESC;
= id | shelf | pages
= 3 | 2 | 20
= 2 | 1 | 10
SELECT book.id AS b FROM book JOIN shelf ON shelf = shelf.id ORDER BY id DESC;
= error 1052 23000: Column 'id' in order clause is ambiguous
SELECT book.id, shelf.id FROM book, shelf ORDER BY id;
= error 1052 23000: Column 'id' in order clause is ambiguous
SELECT COUNT(*) AS c FROM sale GROUP BY c;
= error 1056 42000: Can't group on 'c'
SELECT n FROM sale ORDER BY COUNT(*);
= error 3029 HY000: Expression #1 of ORDER BY contains aggregate function and applies to the result of a non-aggregated query
SELECT shelf FROM book GROUP BY shelf HAVING pages > 1;
= error 1054 42S22: Unknown column 'pages' in 'having clause'
SELECT 1 AS value, n FROM sale ORDER BY value, 2 DESC;
= value | n
= 1 | 8
= 1 | 3
SELECT 'text' `alias`, (SELECT n FROM sale WHERE n = 3);
= alias | (SELECT n FROM sale WHERE n = 3)
= text | 3

# Outer references
SELECT (SELECT t.n + t.id FROM shelf t WHERE id = 1) AS s FROM sale t ORDER BY s;
= s
= 4
= 9
SELECT (SELECT COUNT(*) FROM (SELECT id FROM book WHERE id < n) d) AS c FROM sale ORDER BY n;
= c
= 2
= 4
SELECT (WITH c AS (SELECT id FROM book WHERE id < n) SELECT COUNT(*) FROM c, shelf) AS c FROM sale ORDER BY n;
= c
= 4
= 8
SELECT * FROM sale, (SELECT n) d;
= error 1054 42S22: Unknown column 'n' in 'field list'
SELECT id, (SELECT label FROM shelf WHERE id = shelf) AS label FROM book GROUP BY id ORDER BY id;
= id | label
= 1 | top
= 2 | top
= 3 | low
= 4 | NULL
SELECT (SELECT label FROM shelf WHERE id = shelf) AS l, COUNT(*) FROM book GROUP BY l ORDER BY l;
= l | COUNT(*)
= NULL | 1
= low | 1
= top | 2
SELECT (SELECT pages) FROM book GROUP BY shelf;
= error 1055 42000: Expression #1 of SELECT list is not in GROUP BY clause and contains nonaggregated column 'names.book.pages' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by

# Functional dependencies
SELECT COUNT(*) FROM sale ORDER BY n;
= COUNT(*)
= 2
SELECT id, COUNT(*) FROM book WHERE id IN (2);
= id | COUNT(*)
= 2 | 1
SELECT shelf, pages, COUNT(*) FROM book WHERE (shelf, pages) = (1, 10);
= shelf | pages | COUNT(*)
= 1 | 10 | 1
SELECT book.id, label FROM book LEFT JOIN shelf ON shelf.id = book.shelf GROUP BY book.id ORDER BY 1;
= id | label
= 1 | top
= 2 | top
= 3 | low
= 4 | NULL
SELECT book.id, label FROM shelf RIGHT JOIN book ON shelf.id = book.shelf GROUP BY book.id ORDER BY 1;
= id | label
= 1 | top
= 2 | top
= 3 | low
= 4 | NULL
SELECT label FROM book LEFT JOIN shelf ON shelf.id = book.shelf AND pages > 10 GROUP BY book.shelf;
= error 1055 42000: Expression #1 of SELECT list is not in GROUP BY clause and contains nonaggregated column 'names.shelf.label' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by
SELECT book.shelf FROM book LEFT JOIN shelf ON shelf.id = book.shelf GROUP BY shelf.id;
= error 1055 42000: Expression #1 of SELECT list is not in GROUP BY clause and contains nonaggregated column 'names.book.shelf' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by
SELECT k, p FROM (SELECT id AS k, pages + 1 AS p FROM book) d GROUP BY k ORDER BY k;
= k | p
= 1 | 31
= 2 | 11
= 3 | 21
= 4 | 6
WITH d AS (SELECT shelf, COUNT(*) AS c FROM book GROUP BY shelf) SELECT label, c FROM shelf JOIN d ON d.shelf = id GROUP BY id ORDER BY id;
= label | c
= top | 2
= low | 1
SELECT p FROM (SELECT shelf AS k, pages AS p FROM book) d GROUP BY k;
= error 1055 42000: Expression #1 of SELECT list is not in GROUP BY clause and contains nonaggregated column 'd.p' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by
SELECT DISTINCT n FROM sale ORDER BY -n;
= n
= 8
= 3

# ON DUPLICATE KEY UPDATE sees the tables of INSERT ... SELECT.
INSERT INTO book (id) SELECT 1 FROM sale s ORDER BY n ON DUPLICATE KEY UPDATE pages = pages * s.n + n;
= rows 4
INSERT INTO shelf SELECT * FROM (SELECT 2 AS k, 'new' AS l) d ON DUPLICATE KEY UPDATE label = l;
= rows 2
SELECT pages, label FROM book, shelf WHERE book.id = 1 AND shelf.id = 2;
= pages | label
= 752 | new

-- A table with a column list can have the name of a function with special syntax.
-- MySQL reserves these names under IGNORE_SPACE, which the driver sets.
SET sql_mode = DEFAULT;
= rows 0
CREATE TABLE position (a INT);
= rows 0
INSERT INTO position (a) VALUE (POSITION('b' IN 'ab'));
= rows 1
INSERT IGNORE position (a) SELECT TRIM(' 3');
= rows 1
REPLACE position (SELECT 4);
= rows 1
WITH trim (b) AS (SELECT a FROM position), cast (c, d) AS (SELECT b, 1 FROM trim) SELECT SUM(c) n FROM cast;
= n
= 9
SELECT * FROM (SELECT 1) extract (a), (SELECT 2) AS substring (b);
= a | b
= 1 | 2
CREATE TABLE value (a INT);
= rows 0
INSERT INTO value (a) VALUE (1);
= rows 1
