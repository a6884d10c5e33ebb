# Well-formed codes without a Unicode character are kept in their own character set.
CREATE TABLE label (id INT PRIMARY KEY, s VARCHAR(3) CHARSET sjis, c VARCHAR(3) CHARSET cp932, j VARCHAR(3) CHARSET ujis, g TEXT CHARSET gbk, w CHAR(3) CHARSET cp1250, u VARCHAR(3), UNIQUE (s));
= rows 0
INSERT INTO label VALUES (1, 0x8740, 0x8790, 0x8FA1A1, 0xA140, 0x81, NULL), (2, 0x8741, 0x81E0, 0xADA1, 0x41A14042, 0x4183, NULL);
= rows 2
INSERT INTO label (id, s) VALUES (3, '?'), (4, _sjis 0x874087418742);
= rows 2
INSERT INTO label (id, s) VALUES (5, 0x8740);
differs: the message shows the code as a private-use character
= error 1062 23000: Duplicate entry '􈝀' for key 'label.s'
INSERT INTO label (id, s) VALUES (5, 0x87);
= error 1366 HY000: Incorrect string value: '\\x87' for column 's' at row 1
LOAD DATA LOCAL INFILE 'f' INTO TABLE label CHARACTER SET sjis (id, s) /* file:6\t\207C\n*/;
= rows 1
SELECT id, HEX(s), HEX(c), HEX(j), HEX(g), HEX(w), CHAR_LENGTH(s), LENGTH(s) FROM label ORDER BY id;
= id | HEX(s) | HEX(c) | HEX(j) | HEX(g) | HEX(w) | CHAR_LENGTH(s) | LENGTH(s)
= 1 | 8740 | 8790 | 8FA1A1 | A140 | 81 | 1 | 2
= 2 | 8741 | 81E0 | ADA1 | 41A14042 | 4183 | 1 | 2
= 3 | 3F | NULL | NULL | NULL | NULL | 1 | 1
= 4 | 874087418742 | NULL | NULL | NULL | NULL | 3 | 6
= 6 | 8743 | NULL | NULL | NULL | NULL | 1 | 2
SELECT s, c, j, g, w, JSON_ARRAY(s) AS a FROM label WHERE id = 1;
= s | c | j | g | w | a
= ? | ≒ | ? | ? | ? | ["?"]
SELECT id FROM label WHERE s = _sjis 0x8741;
= id
= 2
SELECT id FROM label WHERE s LIKE _sjis 0x874025 ORDER BY id;
= id
= 1
= 4
SELECT HEX(CONVERT(s USING utf8mb4)) AS a, HEX(CONVERT(c USING utf8mb4)) AS b, HEX(CONVERT(s USING gbk)) AS c, HEX(UPPER(s)) AS d, HEX(CONVERT(0x8740 USING sjis)) AS e FROM label WHERE id = 1;
= a | b | c | d | e
= 3F | E28992 | 3F | 8740 | 8740
UPDATE label SET u = s WHERE id = 1;
= error 1366 HY000: Incorrect string value: '\\x87@' for column 'u' at row 1
UPDATE label SET u = c WHERE id = 1;
= rows 1
UPDATE label SET s = CONCAT(s, 'a') WHERE id = 2;
= rows 1
INSERT INTO label (id, s) VALUES (7, _utf8mb4 0xF4889D80);
= error 1366 HY000: Incorrect string value: '\\xF4\\x88\\x9D\\x80' for column 's' at row 1
ALTER TABLE label MODIFY s VARCHAR(9) CHARSET sjis, ALGORITHM = COPY;
= rows 5
ALTER TABLE label MODIFY s VARCHAR(9) CHARSET utf8mb4;
= error 1366 HY000: Incorrect string value: '\\x87@' for column 's' at row 1
SELECT id, HEX(s), u FROM label ORDER BY id;
= id | HEX(s) | u
= 1 | 8740 | ≒
= 2 | 874161 | NULL
= 3 | 3F | NULL
= 4 | 874087418742 | NULL
= 6 | 8743 | NULL
