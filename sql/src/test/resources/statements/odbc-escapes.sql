# {name expression} is the expression. ODBC drivers and reporting tools leave such escapes to the
# server. The statements are prepared from text, because the JDBC driver would rewrite them.

CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(10), born DATE);
= rows 0
INSERT INTO t VALUES (1, 'ada', '2020-01-01'), (2, 'bo', '2021-03-05');
= rows 2
PREPARE s FROM "SELECT {fn UCASE('north')}, {fn ABS(-2)} + 1, {fn CONCAT('a', {fn UCASE('b')})}";
= rows 0
EXECUTE s;
= {fn UCASE('north')} | {fn ABS(-2)} + 1 | {fn CONCAT('a', {fn UCASE('b')})}
= NORTH | 3 | aB
PREPARE s FROM "SELECT {any 1 + 2} * 3 AS a, {`a b` 4} AS b, {fn NULL} AS c, {date '2020-1-1'} AS d, {x NOT 1} AS e";
= rows 0
EXECUTE s;
= a | b | c | d | e
= 9 | 4 | NULL | 2020-1-1 | 0
PREPARE s FROM "SELECT {fn 'a'} COLLATE utf8mb4_bin = 'A' AS a, {fn 5} MOD (2) AS b, {fn MOD(5, 3)} AS c, CASE WHEN 1 THEN {fn 2} END AS d";
= rows 0
EXECUTE s;
= a | b | c | d
= 0 | 1 | 2 | 2
PREPARE s FROM "SELECT {fn LEFT('abc', 1)} AS a, {fn TIMESTAMPADD(SQL_TSI_DAY, 1, '2020-01-01')} AS b, {fn (SELECT 1)} AS c, {fn (1, 2)} = (1, 2) AS d";
= rows 0
EXECUTE s;
= a | b | c | d
= a | 2020-01-02 | 1 | 1
PREPARE s FROM "SELECT {d '2020-1-1'} AS a, {t '1:2:3'} AS b, {ts '2020-1-1 1:2:3.5'} AS c, {d '2020-1-1'} + 0 AS d";
= rows 0
EXECUTE s;
= a | b | c | d
= 2020-01-01 | 01:02:03 | 2020-01-01 01:02:03.500000 | 20200101
PREPARE s FROM "SELECT {d 'x'} AS a, {d '2020-1-1 1:2:3'} AS b, {ts '2020-1-1'} AS c, {d '2020-2-30'} AS d, {D '2020-1-1'} AS e";
= rows 0
EXECUTE s;
= a | b | c | d | e
= x | 2020-1-1 1:2:3 | 2020-1-1 | 2020-2-30 | 2020-1-1
PREPARE s FROM "SELECT {fn id} AS id FROM t WHERE {fn LENGTH(name)} -1 = 2 AND name LIKE {fn 'a%'} ESCAPE '!'";
= rows 0
EXECUTE s;
= id
= 1
PREPARE s FROM "SELECT {fn COUNT(*)} AS n FROM t GROUP BY {fn YEAR(born)} HAVING {fn MAX(id)} > 1";
= rows 0
EXECUTE s;
= n
= 1
PREPARE s FROM "UPDATE t SET name = {fn UCASE(name)} WHERE born = {d '2021-03-05'}";
= rows 0
EXECUTE s;
= rows 1
PREPARE s FROM "CREATE VIEW v AS SELECT {fn LCASE(name)} AS name FROM t";
= rows 0
EXECUTE s;
= rows 0
PREPARE s FROM "CREATE TABLE g (a INT, b INT AS ({fn ABS(a)}), c INT DEFAULT ({fn ABS(-1)}), CHECK ({fn a < 0}))";
= rows 0
EXECUTE s;
= rows 0
SELECT * FROM v ORDER BY name;
= name
= ada
= bo
INSERT INTO g (a) VALUES (-3);
= rows 1
INSERT INTO g (a) VALUES (3);
= error 3819 HY000: Check constraint 'g_chk_1' is violated.
SELECT * FROM g;
= a | b | c
= -3 | 3 | 1
PREPARE s FROM "SELECT {select 1}";
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'select 1}' at line 1
PREPARE s FROM "SELECT {fn}";
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '}' at line 1
PREPARE s FROM "SELECT {fn CONVERT(1, SQL_VARCHAR)}";
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'SQL_VARCHAR)}' at line 1
PREPARE s FROM "SELECT {fn 1, 2} = (1, 2)";
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', 2} = (1, 2)' at line 1
PREPARE s FROM "SELECT ({fn 1)}";
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ')}' at line 1

# The name oj, around an expression and around joins
PREPARE s FROM "SELECT {oj 1 + 1} * 2 AS n, COUNT(*) > 0 AS found FROM {oj {oj t a LEFT JOIN t b ON {oj a.id = b.id}} LEFT JOIN t c ON FALSE}, {oj t}";
= rows 0
EXECUTE s;
= n | found
= 4 | 1
