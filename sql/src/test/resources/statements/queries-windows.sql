# Window functions, frames and GROUPING.
CREATE TABLE s (id INT PRIMARY KEY, g VARCHAR(5), n INT, p DECIMAL(6,2), d DATE, f DOUBLE, t TIME);
= rows 0
INSERT INTO s VALUES (1,'a',1,1.5,'2024-01-01',0.5,'01:00'), (2,'A',3,2.25,'2024-01-03',1.5,'01:30'), (3,'a',3,NULL,'2024-01-04',NULL,NULL), (4,'b',NULL,7,NULL,4,'03:00'), (5,'b',9,0.1,'2024-02-01',2,'03:10'), (6,NULL,4,3,'2024-02-03',8,'09:00');
= rows 6
SELECT id, RANK() OVER w r, DENSE_RANK() OVER w d, PERCENT_RANK() OVER w p, CUME_DIST() OVER w c FROM s WINDOW w AS (ORDER BY n) ORDER BY id;
= id | r | d | p | c
= 1 | 2 | 2 | 0.2 | 0.3333333333333333
= 2 | 3 | 3 | 0.4 | 0.6666666666666666
= 3 | 3 | 3 | 0.4 | 0.6666666666666666
= 4 | 1 | 1 | 0 | 0.16666666666666666
= 5 | 6 | 5 | 1 | 1
= 6 | 5 | 4 | 0.8 | 0.8333333333333334
SELECT id, ROW_NUMBER() OVER (PARTITION BY g ORDER BY id DESC), NTILE(4) OVER (ORDER BY id) a, NTILE(9) OVER (ORDER BY id) b, COUNT(*) OVER () c FROM s ORDER BY id;
= id | ROW_NUMBER() OVER (PARTITION BY g ORDER BY id DESC) | a | b | c
= 1 | 3 | 1 | 1 | 6
= 2 | 2 | 1 | 2 | 6
= 3 | 1 | 2 | 3 | 6
= 4 | 2 | 2 | 4 | 6
= 5 | 1 | 3 | 5 | 6
= 6 | 1 | 4 | 6 | 6
SELECT id, LAG(p) OVER w a, LEAD(p, 2, 0) OVER w b, LAG(n, 1, 'none') RESPECT NULLS OVER w c, LEAD(d, 0) OVER w d, LAG(n, 1, -1) OVER w e, LAG(g, 1, NULL) OVER w f FROM s WINDOW w AS (ORDER BY id);
= id | a | b | c | d | e | f
= 1 | NULL | NULL | none | 2024-01-01 | -1 | NULL
= 2 | 1.50 | 7.00 | 1 | 2024-01-03 | 1 | a
= 3 | 2.25 | 0.10 | 3 | 2024-01-04 | 3 | A
= 4 | NULL | 3.00 | 3 | NULL | 3 | a
= 5 | 7.00 | 0.00 | NULL | 2024-02-01 | NULL | b
= 6 | 0.10 | 0.00 | 9 | 2024-02-03 | 9 | b
SELECT id, FIRST_VALUE(g) OVER w a, LAST_VALUE(p) OVER w b, NTH_VALUE(id, 2) FROM FIRST OVER w c FROM s WINDOW w AS (ORDER BY id ROWS BETWEEN 1 FOLLOWING AND 2 FOLLOWING);
= id | a | b | c
= 1 | A | NULL | 3
= 2 | a | 7.00 | 4
= 3 | b | 0.10 | 5
= 4 | b | 3.00 | 6
= 5 | NULL | 3.00 | NULL
= 6 | NULL | NULL | NULL
SELECT id, SUM(p) OVER w a, AVG(n) OVER w b, MIN(p) OVER w c, MAX(g) OVER w d, COUNT(p) OVER w e, SUM(f) OVER w f, BIT_OR(n) OVER w g, ROUND(STD(n) OVER w, 3) h FROM s WINDOW w AS (ORDER BY id ROWS BETWEEN 1 PRECEDING AND 1 FOLLOWING);
= id | a | b | c | d | e | f | g | h
= 1 | 3.75 | 2.0000 | 1.50 | a | 2 | 2 | 3 | 1
= 2 | 3.75 | 2.3333 | 1.50 | a | 2 | 2 | 3 | 0.943
= 3 | 9.25 | 3.0000 | 2.25 | b | 2 | 5.5 | 3 | 0
= 4 | 7.10 | 6.0000 | 0.10 | b | 2 | 6 | 11 | 3
= 5 | 10.10 | 6.5000 | 0.10 | b | 3 | 14 | 13 | 2.5
= 6 | 3.10 | 6.5000 | 0.10 | b | 2 | 10 | 13 | 2.5
SELECT id, SUM(id) OVER (w ROWS BETWEEN 3 PRECEDING AND 2 PRECEDING) a, SUM(id) OVER (w ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) b, COUNT(*) OVER (w ROWS BETWEEN 2 FOLLOWING AND 1 FOLLOWING) c FROM s WINDOW w AS (ORDER BY id);
= id | a | b | c
= 1 | NULL | 21 | 0
= 2 | NULL | 20 | 0
= 3 | 1 | 18 | 0
= 4 | 3 | 15 | 0
= 5 | 5 | 11 | 0
= 6 | 7 | 6 | 0
SELECT id, SUM(id) OVER (ORDER BY n) a, SUM(id) OVER (ORDER BY n RANGE 2 PRECEDING) b, SUM(id) OVER (ORDER BY n DESC RANGE BETWEEN 1 PRECEDING AND 2 FOLLOWING) c, SUM(id) OVER (ORDER BY p RANGE 0.75 PRECEDING) d, SUM(id) OVER (ORDER BY f RANGE 1 PRECEDING) e FROM s ORDER BY id;
= id | a | b | c | d | e
= 1 | 5 | 1 | 1 | 1 | 1
= 2 | 10 | 6 | 12 | 3 | 3
= 3 | 10 | 6 | 12 | 3 | 3
= 4 | 4 | 4 | 4 | 4 | 4
= 5 | 21 | 5 | 5 | 5 | 7
= 6 | 16 | 11 | 11 | 8 | 6
SELECT id, SUM(id) OVER (ORDER BY d RANGE INTERVAL 2 DAY PRECEDING) a, SUM(id) OVER (ORDER BY d DESC RANGE BETWEEN CURRENT ROW AND INTERVAL 1 MONTH FOLLOWING) b, SUM(id) OVER (ORDER BY t RANGE INTERVAL 30 MINUTE PRECEDING) c FROM s ORDER BY id;
= id | a | b | c
= 1 | 1 | 1 | 1
= 2 | 3 | 3 | 3
= 3 | 5 | 6 | 3
= 4 | 4 | 4 | 4
= 5 | 5 | 11 | 9
= 6 | 11 | 16 | 6
SELECT id % 3 k, SUM(n) a, SUM(n) / SUM(SUM(n)) OVER () b, RANK() OVER (ORDER BY COUNT(p) DESC, id % 3) c, MAX(p) d FROM s GROUP BY id % 3 HAVING MIN(id) > 1 ORDER BY k;
= k | a | b | c | d
= 0 | 7 | 0.3684 | 2 | 3.00
= 2 | 12 | 0.6316 | 1 | 2.25
SELECT id FROM (SELECT id, ROW_NUMBER() OVER (PARTITION BY g ORDER BY p DESC) r FROM s) x WHERE r = 1 AND id > 2 ORDER BY id;
= id
= 4
= 6
SELECT * FROM (SELECT id, n, COUNT(*) OVER (PARTITION BY n) c FROM s) x WHERE n = 3 AND id = 3;
= id | n | c
= 3 | 3 | 2
SELECT DISTINCT COUNT(*) OVER (PARTITION BY g) c FROM s ORDER BY c LIMIT 2;
= c
= 1
= 2
SELECT id FROM s WINDOW w AS (ORDER BY p DESC) ORDER BY RANK() OVER w LIMIT 2;
= id
= 4
= 6
SELECT id, SUM((SELECT COUNT(*) FROM s i WHERE i.id < s.id)) OVER (ORDER BY id) a, (SELECT SUM(i.id + s.id) OVER () FROM s i LIMIT 1) b FROM s ORDER BY id;
= id | a | b
= 1 | 0 | 27
= 2 | 1 | 33
= 3 | 3 | 39
= 4 | 6 | 45
= 5 | 10 | 51
= 6 | 15 | 57
SELECT JSON_ARRAYAGG(p) OVER w a, JSON_OBJECTAGG(id, g) OVER w b FROM s WINDOW w AS (ORDER BY id ROWS 1 PRECEDING);
= a | b
= [1.50] | {"1": "a"}
= [1.50, 2.25] | {"1": "a", "2": "A"}
= [2.25, null] | {"2": "A", "3": "a"}
= [null, 7.00] | {"3": "a", "4": "b"}
= [7.00, 0.10] | {"4": "b", "5": "b"}
= [0.10, 3.00] | {"5": "b", "6": null}
SELECT ROW_NUMBER() OVER () a, SUM(2) OVER () b, LAG(NULL) OVER () c;
= a | b | c
= 1 | 2 | NULL
SELECT RANK() OVER () r FROM s WHERE id > 9;
= r
SELECT id FROM s WHERE RANK() OVER () = 1;
= error 3593 HY000: You cannot use the window function 'rank' in this context.
SELECT RANK() OVER () r FROM s HAVING r = 1;
= error 3594 HY000: You cannot use the alias 'r' of an expression containing a window function in this context.
SELECT RANK() OVER () r FROM s GROUP BY r;
= error 1056 42000: Can't group on 'r'
SELECT SUM(RANK() OVER ()) FROM s;
= error 3593 HY000: You cannot use the window function 'rank' in this context.
SELECT RANK() OVER w FROM s;
= error 3579 HY000: Window name 'w' is not defined.
SELECT 1 FROM s WINDOW a AS (b), b AS (a);
= error 3580 HY000: There is a circularity in the window dependency graph.
SELECT RANK() OVER (w ORDER BY n) FROM s WINDOW w AS (ORDER BY id);
= error 3583 HY000: Window '<unnamed window>' cannot inherit 'w' since both contain an ORDER BY clause.
SELECT SUM(n) OVER (ORDER BY g RANGE 1 PRECEDING) FROM s;
= error 3587 HY000: Window '<unnamed window>': a RANGE offset requires exactly one numeric or temporal ORDER BY expression
SELECT SUM(n) OVER (ORDER BY d RANGE INTERVAL -1 DAY PRECEDING) FROM s WHERE id < 3;
= error 3586 HY000: Window '<unnamed window>': frame start or end is negative, NULL or of non-integral type
SELECT SUM(n) OVER (ROWS BETWEEN CURRENT ROW AND 1 PRECEDING) FROM s;
= error 3586 HY000: Window '<unnamed window>': frame start or end is negative, NULL or of non-integral type
SELECT id + 1 x, RANK() OVER (ORDER BY x) FROM s;
= error 1054 42S22: Unknown column 'x' in 'window order by'
SELECT g, SUM(n) OVER () FROM s GROUP BY g;
= error 1055 42000: Expression #2 of SELECT list is not in GROUP BY clause and contains nonaggregated column 'queries_windows.s.n' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by
SELECT NTILE(0) OVER () FROM s;
= error 1210 HY000: Incorrect arguments to ntile
SELECT n, id > 3 h, GROUPING(n) a, GROUPING(n, id > 3) b, COUNT(*) c FROM s WHERE id IN (2, 3, 4) GROUP BY n, id > 3 WITH ROLLUP;
= n | h | a | b | c
= NULL | 1 | 0 | 0 | 1
= NULL | NULL | 0 | 1 | 1
= 3 | 0 | 0 | 0 | 2
= 3 | NULL | 0 | 1 | 2
= NULL | NULL | 1 | 3 | 3
SELECT IF(GROUPING(n), 'all', n) k, SUM(id) a, RANK() OVER (ORDER BY SUM(id)) r FROM s GROUP BY n WITH ROLLUP HAVING GROUPING(n) = 1 OR SUM(id) > 5 ORDER BY GROUPING(n);
= k | a | r
= 4 | 6 | 1
= all | 21 | 2
SELECT GROUPING(id) FROM s GROUP BY n WITH ROLLUP;
= error 3602 HY000: Argument #1 of GROUPING function is not in GROUP BY
SELECT GROUPING(n) FROM s GROUP BY n;
= error 1111 HY000: Invalid use of group function
