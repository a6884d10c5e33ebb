# COMMENT and ATTRIBUTE of accounts.
CREATE USER labelled_a COMMENT 'billing "it''s" \\ é';
= rows 0
CREATE USER labelled_b ACCOUNT LOCK ATTRIBUTE '{"z":1,"a":{"x":1.50,"y":null},"n":null}';
= rows 0
CREATE USER labelled_c;
= rows 0
SELECT USER, ATTRIBUTE FROM information_schema.USER_ATTRIBUTES WHERE USER LIKE 'labelled%' ORDER BY 1;
= USER | ATTRIBUTE
= labelled_a | {"comment": "billing \\"it's\\" \\\\ é"}
= labelled_b | {"a": {"x": 1.5, "y": null}, "n": null, "z": 1}
= labelled_c | NULL
SELECT User, User_attributes FROM mysql.user WHERE User LIKE 'labelled%' ORDER BY 1;
= User | User_attributes
= labelled_a | {"metadata": {"comment": "billing \\"it's\\" \\\\ é"}}
= labelled_b | {"metadata": {"a": {"x": 1.5, "y": null}, "n": null, "z": 1}}
= labelled_c | NULL
ALTER USER labelled_b ATTRIBUTE '{"z":null,"a":{"q":[1]}}';
= rows 0
ALTER USER labelled_b, labelled_c COMMENT 'c';
= rows 0
ALTER USER labelled_b IDENTIFIED BY 'p' ACCOUNT UNLOCK;
= rows 0
RENAME USER labelled_a TO labelled_d;
= rows 0
SELECT USER, ATTRIBUTE FROM information_schema.USER_ATTRIBUTES WHERE USER LIKE 'labelled%' ORDER BY 1;
= USER | ATTRIBUTE
= labelled_b | {"a": {"q": [1], "x": 1.5}, "comment": "c"}
= labelled_c | {"comment": "c"}
= labelled_d | {"comment": "billing \\"it's\\" \\\\ é"}
ALTER USER labelled_c ATTRIBUTE '{"comment":null}';
= rows 0
ALTER USER labelled_b ATTRIBUTE '[1]';
= error 3982 HY000: The user attribute must be a valid JSON object
ALTER USER labelled_b ATTRIBUTE 'x';
= error 3982 HY000: The user attribute must be a valid JSON object
ALTER USER labelled_b ATTRIBUTE '';
= error 3982 HY000: The user attribute must be a valid JSON object
ALTER USER labelled_b COMMENT 'a' ATTRIBUTE '{}';
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'ATTRIBUTE '{}'' at line 1
ALTER USER labelled_b COMMENT 'a' ACCOUNT LOCK;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'ACCOUNT LOCK' at line 1
SELECT USER, ATTRIBUTE FROM information_schema.USER_ATTRIBUTES WHERE USER LIKE 'labelled%' ORDER BY 1;
= USER | ATTRIBUTE
= labelled_b | {"a": {"q": [1], "x": 1.5}, "comment": "c"}
= labelled_c | {}
= labelled_d | {"comment": "billing \\"it's\\" \\\\ é"}
DROP USER labelled_b, labelled_c, labelled_d;
= rows 0
