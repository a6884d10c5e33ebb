# ExtractValue and UpdateXML.
SET NAMES utf8mb4 COLLATE utf8mb4_0900_ai_ci;
= rows 0
SET @i = 2, @s = '2', @x = '<a x="1" y="two"><b id="1">one<c>in</c>tail</b><b id="2"> two </b><d/><e>3</e><e>4.5</e></a>';
= rows 0
SELECT ExtractValue(@x, '/a') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/b') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, 'a/b') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, 'b') AS v;
= v
= 
SELECT ExtractValue(@x, '//b') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '//b/text()') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '//text()') AS v;
= v
= one in tail  two  3 4.5
SELECT ExtractValue(@x, '/a/*') AS v;
= v
= one tail  two  3 4.5
SELECT ExtractValue(@x, '//*') AS v;
= v
= one in tail  two  3 4.5
SELECT ExtractValue(@x, '/') AS v;
= v
= 
SELECT ExtractValue(@x, '.') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/b[2]') AS v;
= v
=  two 
SELECT ExtractValue(@x, '/a/b[last()]') AS v;
= v
=  two 
SELECT ExtractValue(@x, '/a/b[position()=1]/c') AS v;
= v
= in
SELECT ExtractValue(@x, '//@id') AS v;
= v
= 1 2
SELECT ExtractValue(@x, '/a/@*') AS v;
= v
= 1 two
SELECT ExtractValue(@x, '/a/b[@id="2"]') AS v;
= v
=  two 
SELECT ExtractValue(@x, '/a/b[@id=2]') AS v;
= v
=  two 
SELECT ExtractValue(@x, '/a/b[@id!=2]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[c]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[c="in"]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[.="one"]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[.="oneintail"]') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/b[text()="tail"]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[.="ONE"]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[.="two"]') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/B') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/e[.>3]') AS v;
= v
= 4.5
SELECT ExtractValue(@x, '/a/e|/a/b') AS v;
= v
= one tail  two  3 4.5
SELECT ExtractValue(@x, 'count(//b)') AS v;
= v
= 2
SELECT ExtractValue(@x, 'count(/a/*)') AS v;
= v
= 5
SELECT ExtractValue(@x, 'sum(//e)') AS v;
= v
= 7.5
SELECT ExtractValue(@x, 'sum(//e) div 2') AS v;
= v
= 3
SELECT ExtractValue(@x, '7 div 2') AS v;
= v
= 3
SELECT ExtractValue(@x, '7 mod 2') AS v;
= v
= 1
SELECT ExtractValue(@x, '1+2') AS v;
= v
= 3
SELECT ExtractValue(@x, '1.5*2') AS v;
differs: numbers have no scale
= v
= 3
SELECT ExtractValue(@x, '-3') AS v;
= v
= -3
SELECT ExtractValue(@x, '1=1') AS v;
= v
= 1
SELECT ExtractValue(@x, '1=2') AS v;
= v
= 0
SELECT ExtractValue(@x, 'true()') AS v;
= v
= 1
SELECT ExtractValue(@x, 'not(/a/z)') AS v;
= v
= 1
SELECT ExtractValue(@x, 'boolean(/a/b)') AS v;
differs: this follows XPath 1.0, which MySQL implements only in part
= v
= 1
SELECT ExtractValue(@x, '"x"') AS v;
= v
= x
SELECT ExtractValue(@x, 'concat("a","b")') AS v;
= v
= ab
SELECT ExtractValue(@x, 'concat(/a/e,"b")') AS v;
= v
= 3 4.5b
SELECT ExtractValue(@x, 'concat("a","b","c")') AS v;
differs: this follows XPath 1.0, which MySQL implements only in part
= v
= abc
SELECT ExtractValue(@x, 'contains(/a/b,"ONE")') AS v;
= v
= 1
SELECT ExtractValue(@x, '/a/b[contains(.,"tw")]') AS v;
= v
=  two 
SELECT ExtractValue(@x, '/a/b[contains(.,"tail")]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[contains(@id,"2")]') AS v;
= v
=  two 
SELECT ExtractValue(@x, 'substring("hello",2,2)') AS v;
= v
= el
SELECT ExtractValue(@x, 'string-length("héllo")') AS v;
= v
= 5
SELECT ExtractValue(@x, 'string-length(/a/b)') AS v;
= v
= 14
SELECT ExtractValue(@x, 'number("3.50")') AS v;
= v
= 3.5
SELECT ExtractValue(@x, 'round(2.5)') AS v;
= v
= 2
SELECT ExtractValue(@x, 'floor(2.5)') AS v;
= v
= 2
SELECT ExtractValue(@x, 'ceiling(2.5)') AS v;
= v
= 3
SELECT ExtractValue(@x, 'name(/a)') AS v;
= error 1105 HY000: XPATH syntax error: '(/a)'
SELECT ExtractValue(@x, '/a/*[name()="e"]') AS v;
= error 1105 HY000: XPATH syntax error: '()="e"]'
SELECT ExtractValue(@x, 'normalize-space(" a ")') AS v;
= error 1105 HY000: XPATH syntax error: '(" a ")'
SELECT ExtractValue(@x, 'starts-with("a","a")') AS v;
= error 1105 HY000: XPATH syntax error: '("a","a")'
SELECT ExtractValue(@x, 'string(/a)') AS v;
= error 1105 HY000: XPATH syntax error: '(/a)'
SELECT ExtractValue(@x, 'translate("a","a","b")') AS v;
= error 1105 HY000: XPATH syntax error: '("a","a","b")'
SELECT ExtractValue(@x, '//c/..') AS v;
= v
= one tail
SELECT ExtractValue(@x, '//c/ancestor::*') AS v;
= v
= one tail
SELECT ExtractValue(@x, '//c/parent::b/@id') AS v;
= v
= 1
SELECT ExtractValue(@x, '//b/following-sibling::e') AS v;
differs: this follows XPath 1.0, which MySQL implements only in part
= v
= 3 4.5
SELECT ExtractValue(@x, '/a/b/node()') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '/a/descendant::c') AS v;
= v
= in
SELECT ExtractValue(@x, '/a/b/self::b') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '//e[1]') AS v;
= v
= 3
SELECT ExtractValue(@x, '(//e)[2]') AS v;
differs: this follows XPath 1.0, which MySQL implements only in part
= v
= 4.5
SELECT ExtractValue(@x, '/a/b[1][@id=1]') AS v;
= v
= one tail
SELECT ExtractValue(@x, '/a/b[@id=1 or @id=2]') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '/a/b[0]') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/') AS v;
= error 1105 HY000: XPATH syntax error: ''
SELECT ExtractValue(@x, '/a[') AS v;
= error 1105 HY000: XPATH syntax error: ''
SELECT ExtractValue(@x, '/a/b c') AS v;
= error 1105 HY000: XPATH syntax error: 'c'
SELECT ExtractValue(@x, '$x') AS v;
= error 1105 HY000: Unknown XPATH variable at: '$x'
SELECT ExtractValue(@x, '/a/e[$@i]') AS v;
= v
= 4.5
SELECT ExtractValue(@x, '/a/e[$@nope]') AS v;
= v
= 
SELECT ExtractValue(@x, '/a/b[@id=$@s]') AS v;
= v
=  two 
SELECT ExtractValue(@x, '$@s') AS v;
= v
= 2
SELECT ExtractValue(@x, '/a/e=/a/e') AS v;
differs: this follows XPath 1.0, which MySQL implements only in part
= v
= 1
SELECT ExtractValue(@x, '/a/e=3') AS v;
= v
= 1
SELECT ExtractValue(@x, '/a/e+1') AS v;
differs: XPath gives no warnings
= v
= 4
SELECT ExtractValue(@x, '1 div 0') AS v;
differs: XPath gives no warnings
= v
= NULL
SELECT ExtractValue(@x, '//comment()') AS v;
= v
= one in tail  two  3 4.5
SELECT ExtractValue(@x, 'foo()') AS v;
= error 1105 HY000: XPATH syntax error: '()'
SELECT ExtractValue(@x, '/a/b[@id=1 AND c]') AS v;
= v
= one tail
SELECT ExtractValue(@x, 'COUNT(//b)') AS v;
= v
= 2
SELECT ExtractValue(@x, '/ a / b') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '//b[position()<3]/@id') AS v;
= v
= 1 2
SELECT ExtractValue(@x, '/a/b/@id/..') AS v;
= v
= one tail  two 
SELECT ExtractValue(@x, '/a/@x/text()') AS v;
= v
= 1
SELECT ExtractValue(@x, '') AS v;
= error 1105 HY000: XPATH syntax error: ''
SELECT ExtractValue('', '//a') AS v;
= v
= 
SELECT ExtractValue('text', '//a') AS v;
= v
= 
SELECT ExtractValue('<a>1</a><a>2</a>', '//a') AS v;
= v
= 1 2
SELECT ExtractValue('x<a>1</a>y', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a>1', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 5: unexpected END-OF-INPUT'
SELECT ExtractValue('<a>1</b>', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a>&lt;&amp;&#65;&nbsp; & x</a>', '//a') AS v;
= v
= &lt;&amp;&#65;&nbsp; & x
SELECT ExtractValue('<a><![CDATA[ <x> ]]></a>', '//a') AS v;
= v
=  <x> 
SELECT ExtractValue('<a>1<![CDATA[2]]>3<!-- c -->4</a>', '//a') AS v;
= v
= 1 2 3 4
SELECT ExtractValue('<?xml version="1.0" encoding="latin1"?><a>é</a>', '//a') AS v;
= v
= é
SELECT ExtractValue('<!DOCTYPE a [<!ENTITY e "v">]><a>&e;</a>', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 13: unknown token unexpected ('>' wanted)'
SELECT ExtractValue('<!DOCTYPE a SYSTEM "none.dtd"><a>1</a>', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a b=c>1</a>', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a b>1</a>', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a>\n 1 \n<b/> </a>', '//a') AS v;
= v
= \n 1 \n  
SELECT ExtractValue('<a> </a>', '//a') AS v;
= v
=  
SELECT ExtractValue('<a><?pi x?>1</a>', '//a') AS v;
= v
= 1
SELECT ExtractValue('<A>1</a>', '//a') AS v;
= v
= 
SELECT ExtractValue('<a>1</a></a>', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 12: '</a>' unexpected (END-OF-INPUT wanted)'
SELECT ExtractValue('<a>1>2</a>', '//a') AS v;
= v
= 1>2
SELECT ExtractValue('<a>1<2</a>', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 6: unknown token unexpected (ident or '/' wanted)'
SELECT ExtractValue('<a b="1" b="2">1</a>', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a xmlns="urn:x">1</a>', '//a') AS v;
= v
= 1
SELECT ExtractValue('< a >1</ a >', '//a') AS v;
= v
= 1
SELECT ExtractValue('<a', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 3: END-OF-INPUT unexpected ('>' wanted)'
SELECT ExtractValue('<a b="1>x</a>', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 14: END-OF-INPUT unexpected ('>' wanted)'
SELECT ExtractValue('<a><!-- x</a>', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 14: unexpected END-OF-INPUT'
SELECT ExtractValue('<a/ >', '//a') AS v;
= v
= 
SELECT ExtractValue('<a>\n<b>\n</c>', '//a') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 3 pos 6: unexpected END-OF-INPUT'
SELECT ExtractValue('<n:a xmlns:n="u" n:k="v"><n:b>1</n:b></n:a>', '/n:a/n:b') AS v;
= v
= 1
SELECT ExtractValue('<n:a xmlns:n="u" n:k="v"><n:b>1</n:b></n:a>', '/a/b') AS v;
= v
= 
SELECT ExtractValue('<n:a xmlns:n="u" n:k="v"><n:b>1</n:b></n:a>', '/n:a/@n:k') AS v;
= v
= v
SELECT ExtractValue('<n:a xmlns:n="u" n:k="v"><n:b>1</n:b></n:a>', '/n:a/@*') AS v;
= v
= u v
SELECT ExtractValue('<n:a xmlns:n="u" n:k="v"><n:b>1</n:b></n:a>', '/n:a/n:*') AS v;
= error 1105 HY000: XPATH syntax error: '*'
SELECT ExtractValue('x<a>1</a>y', '/') AS v;
= v
= x y
SELECT ExtractValue('<a k=" &lt; "/>', '/a/@k') AS v;
= v
=  &lt; 
SELECT ExtractValue('<?xml version="1.0"?><a/>', '//@*') AS v;
= v
= 1.0
SELECT ExtractValue('<?xml version="1.0"?><a/>', 'count(/*)') AS v;
= v
= 2
SELECT ExtractValue('<a k="">1</a>', 'count(/a/@k)') AS v;
= v
= 1
SELECT ExtractValue('<a><b/><b>1</b><b></b><b>2</b></a>', '//b') AS v;
= v
= 1 2
SELECT ExtractValue('<a.b-c><div>1</div></a.b-c>', '/a.b-c/div') AS v;
= v
= 1
SELECT UpdateXML(@x, '/a/d', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<c>in</c>tail</b><b id="2"> two </b><n/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, '/a/b', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<c>in</c>tail</b><b id="2"> two </b><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, '/a/b[1]/c', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<n/>tail</b><b id="2"> two </b><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, '/a/z', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<c>in</c>tail</b><b id="2"> two </b><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, '/a', '<n/>') AS v;
= v
= <n/>
SELECT UpdateXML(@x, '/', '<n/>') AS v;
= v
= <n/>
SELECT UpdateXML(@x, '/a/@x', '<n/>') AS v;
= v
= <a <n/> y="two"><b id="1">one<c>in</c>tail</b><b id="2"> two </b><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, '/a/b[2]/@id', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<c>in</c>tail</b><b <n/>> two </b><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, '/a/b[2]/text()', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<c>in</c>tail</b><n/><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML(@x, 'count(/a)', '<n/>') AS v;
= v
= NULL
SELECT UpdateXML(@x, '/a/e[2]', '<n/>') AS v;
= v
= <a x="1" y="two"><b id="1">one<c>in</c>tail</b><b id="2"> two </b><d/><e>3</e><n/></a>
SELECT UpdateXML(@x, '//c/..', '<n/>') AS v;
= v
= <a x="1" y="two"><n/><b id="2"> two </b><d/><e>3</e><e>4.5</e></a>
SELECT UpdateXML('<a>', '/a', 'x') AS v;
= v
= NULL
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 4: unexpected END-OF-INPUT'
SELECT UpdateXML('<a/>', '/a', NULL), UpdateXML(NULL, '/a', 'x'), ExtractValue(NULL, '/a'), ExtractValue('<a/>', NULL);
= UpdateXML('<a/>', '/a', NULL) | UpdateXML(NULL, '/a', 'x') | ExtractValue(NULL, '/a') | ExtractValue('<a/>', NULL)
= NULL | NULL | NULL | NULL
SELECT UpdateXML('<a  k = ''1'' ><b  /> </a >', '/a/b', 'x') AS v, UpdateXML('<a  k = ''1'' ><b  /> </a >', '/a/@k', 'x') AS w;
= v | w
= <a  k = '1' >x </a > | <a  x ><b  /> </a >
SELECT ExtractValue('<a>1</a>', p) AS v FROM (SELECT '/a' AS p UNION SELECT '/b') t;
differs: the path need not be constant
= v
= 1
= 
SELECT COLLATION(ExtractValue(_latin1'<a/>', '/a')) AS v, CHARSET(ExtractValue(_binary'<a/>', '/a')) AS w, ExtractValue(_binary'<a>x</a>', '/a') AS x, ExtractValue(12, '/') AS y;
= v | w | x | y
= utf8mb4_0900_ai_ci | binary | 0x78 | 12
SELECT ExtractValue('<a k="X">1</a>' COLLATE utf8mb4_bin, '/a[@k="x"]') AS v, ExtractValue('<a k="X">1</a>', '/a[@k="x"]') AS w;
= v | w
=  | 1

# Tables, definitions and stored programs.
CREATE TABLE record (id INT PRIMARY KEY, body TEXT, title VARCHAR(40) AS (ExtractValue(body, '//field[@tag="title"]')), KEY (title));
= rows 0
INSERT INTO record (id, body) VALUES (1, '<book><field tag="author">Ada</field><field tag="title">Notes</field></book>'), (2, '<book/>'), (3, NULL);
= rows 3
UPDATE record SET body = UpdateXML(body, '//field[2]', '<field tag="title">Sketch</field>');
= rows 3
SELECT id, title FROM record ORDER BY id;
= id | title
= 1 | Sketch
= 2 | 
= 3 | NULL
INSERT INTO record (id, body) VALUES (4, '<book>');
= rows 1
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 7: unexpected END-OF-INPUT'
CREATE VIEW authors AS SELECT ExtractValue(body, '//field[1]') AS author FROM record WHERE id = 1;
= rows 0
SELECT * FROM authors;
= author
= Ada
CREATE TABLE copied AS SELECT ExtractValue(body, '/a') AS a, UpdateXML(body, '/a', 'x') AS b FROM record;
= rows 4
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 7: unexpected END-OF-INPUT'
= warning 1525: Incorrect XML value: 'parse error at line 1 pos 7: unexpected END-OF-INPUT'
SHOW CREATE TABLE copied;
= Table | Create Table
= copied | CREATE TABLE `copied` (\n  `a` longtext,\n  `b` longtext\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE FUNCTION nth(xml TEXT, i INT) RETURNS TEXT DETERMINISTIC RETURN ExtractValue(xml, '/a[$i]');
= rows 0
SELECT nth('<a>x</a><a>y</a>', id) AS v FROM record ORDER BY id;
= v
= x
= y
= 
= 
SET @i = 1;
= rows 0
SELECT ExtractValue(@x, '/a/e[$@i]') AS v;
= v
= 3
SELECT EXTRACTVALUE('<a/>', '/a', 1);
= error 1582 42000: Incorrect parameter count in the call to native function 'EXTRACTVALUE'
