# Plans that skip work under LIMIT or in an anti-join, and similar queries for which they must not.
CREATE TABLE team (id INT PRIMARY KEY, code INT UNIQUE, name CHAR(1), KEY (name));
= rows 0
CREATE TABLE ticket (team INT, id INT, note INT, PRIMARY KEY (team, id));
= rows 0
INSERT INTO team VALUES (1, NULL, 'd'), (2, NULL, 'c'), (3, 1, 'b'), (4, 2, 'a');
= rows 4
INSERT INTO ticket VALUES (1, 1, 5), (1, 2, NULL), (2, 1, 7), (3, 1, NULL);
= rows 4
SELECT id, (SELECT note FROM ticket WHERE team = m.id) s FROM team m ORDER BY id LIMIT 1, 2;
= id | s
= 2 | 7
= 3 | NULL
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT SQL_CALC_FOUND_ROWS (SELECT note FROM ticket WHERE team = m.id) s FROM team m ORDER BY -id LIMIT 1, 2;
= s
= NULL
= 7
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 4
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT s + 1 FROM (SELECT id, (SELECT MAX(note) FROM ticket WHERE team = m.id) s FROM team m) d ORDER BY id LIMIT 1, 2;
= s + 1
= 8
= NULL
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT id, (SELECT COUNT(*) FROM ticket WHERE team = m.id) s FROM team m ORDER BY s, id LIMIT 2;
= id | s
= 4 | 0
= 2 | 1
SELECT team, (SELECT name FROM team WHERE id = COUNT(t.id)) s FROM ticket t GROUP BY team ORDER BY team DESC LIMIT 1, 2;
= team | s
= 2 | d
= 1 | c
SELECT id FROM team ORDER BY (SELECT id FROM team) LIMIT 1;
= error 1242 21000: Subquery returns more than 1 row
SELECT id FROM team m ORDER BY (SELECT -m.id) LIMIT 1;
= id
= 4
SELECT id FROM team ORDER BY (SELECT 1), id DESC LIMIT 1;
= id
= 4
# A unique key decides nothing among NULLs, or among the rows that it joins.
SELECT id FROM team ORDER BY code, name LIMIT 2;
= id
= 2
= 1
SELECT code, COUNT(*) FROM team GROUP BY code ORDER BY code LIMIT 1;
= code | COUNT(*)
= NULL | 2
SELECT t.id FROM team m JOIN ticket t ON t.team = m.id ORDER BY m.id, t.note LIMIT 2;
= id
= 2
= 1
SELECT m.id, COUNT(*) FROM team m JOIN ticket t ON t.team = m.id GROUP BY m.id ORDER BY m.name DESC LIMIT 1;
= id | COUNT(*)
= 1 | 2
SELECT id, COUNT(*) FROM ticket WHERE team > 0 GROUP BY id ORDER BY id LIMIT 1;
= id | COUNT(*)
= 1 | 3
SELECT id, COUNT(*) FROM ticket WHERE team = 1 GROUP BY id ORDER BY note LIMIT 1;
= id | COUNT(*)
= 2 | 1
SELECT id, COUNT(*) OVER () c, LEAD(id, 3) OVER w l, NTILE(2) OVER w n FROM team WINDOW w AS (ORDER BY id) ORDER BY id LIMIT 2;
= id | c | l | n
= 1 | 4 | 4 | 1
= 2 | 4 | NULL | 1
SELECT m.id FROM team m LEFT JOIN ticket t ON t.team = m.id WHERE t.id IS NULL;
= id
= 4
SELECT m.id FROM team m LEFT JOIN ticket t ON t.team = m.id WHERE t.note IS NULL ORDER BY 1;
= id
= 1
= 3
= 4
SELECT m.id FROM team m LEFT JOIN ticket t ON t.team = m.id AND t.note > 5 WHERE t.note IS NULL ORDER BY 1;
= id
= 1
= 3
= 4
SELECT COUNT(*) FROM team m LEFT JOIN ticket t ON t.note <=> m.code WHERE t.note IS NULL;
= COUNT(*)
= 6
SELECT COUNT(*) FROM team m LEFT JOIN (ticket t LEFT JOIN team x ON x.id = t.note) ON t.team = m.id WHERE x.id IS NULL;
= COUNT(*)
= 5
# A discarded row raises no error in the select list.
SELECT id, EXP((id = 1) * 1000) e FROM team ORDER BY -id LIMIT 2;
= id | e
= 4 | 1
= 3 | 1
# Windows without an order follow the query's.
SELECT id, ROW_NUMBER() OVER () n, LAG(id) OVER () l FROM team ORDER BY id DESC LIMIT 1, 2;
= id | n | l
= 3 | 2 | 4
= 2 | 3 | 3
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT id, SUM(id) OVER (ROWS UNBOUNDED PRECEDING) s FROM team ORDER BY -id;
= id | s
= 4 | 4
= 3 | 7
= 2 | 9
= 1 | 10
SELECT ROW_NUMBER() OVER () n FROM team ORDER BY n DESC LIMIT 2;
= n
= 4
= 3
SELECT team, ROW_NUMBER() OVER () n FROM ticket GROUP BY team ORDER BY team DESC;
= team | n
= 3 | 3
= 2 | 2
= 1 | 1
