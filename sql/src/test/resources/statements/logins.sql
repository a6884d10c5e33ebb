# What an account demands of a login, and who granted its privileges.
CREATE USER logins_user REQUIRE X509 PASSWORD EXPIRE INTERVAL 5 DAY;
= rows 0
SELECT ssl_type, password_expired, password_lifetime, password_last_changed > NOW() - INTERVAL 1 HOUR AS recent FROM mysql.user WHERE user = 'logins_user';
= ssl_type | password_expired | password_lifetime | recent
= X509 | N | 5 | 1
ALTER USER logins_user REQUIRE CIPHER 'c' AND SUBJECT '/CN=s' ISSUER '/CN=i' PASSWORD EXPIRE;
= rows 0
SELECT ssl_type, CONVERT(CONCAT(ssl_cipher, x509_issuer, x509_subject) USING ascii) AS names, password_expired, password_lifetime FROM mysql.user WHERE user = 'logins_user';
= ssl_type | names | password_expired | password_lifetime
= SPECIFIED | c/CN=i/CN=s | Y | 5
ALTER USER logins_user IDENTIFIED BY 'new' REQUIRE SSL PASSWORD EXPIRE NEVER;
= rows 0
SELECT ssl_type, LENGTH(x509_subject) AS subject, password_expired, password_lifetime FROM mysql.user WHERE user = 'logins_user';
= ssl_type | subject | password_expired | password_lifetime
= ANY | 0 | N | 0
ALTER USER logins_user REQUIRE SUBJECT 'a' SUBJECT 'b';
= error 1225 HY000: Option 'SUBJECT' used twice in statement
ALTER USER logins_user REQUIRE X509 AND SUBJECT 'a';
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'AND SUBJECT 'a'' at line 1
ALTER USER logins_user REQUIRE SUBJECT 'a' AND;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '' at line 1
ALTER USER logins_user PASSWORD EXPIRE INTERVAL 0 DAY;
= error 1525 HY000: Incorrect DAY value: '0'
ALTER USER logins_user PASSWORD EXPIRE INTERVAL 65536 DAY;
= error 1525 HY000: Incorrect DAY value: '65536'

CREATE TABLE ledger (id INT, amount INT);
= rows 0
CREATE PROCEDURE settle() DO 1;
= rows 0
GRANT SELECT (id) ON ledger TO logins_user;
= rows 0
GRANT EXECUTE ON PROCEDURE settle TO logins_user;
= rows 0
RENAME USER logins_user TO logins_renamed;
= rows 0
SELECT SUBSTRING_INDEX(Grantor, '@', 1) AS grantor FROM mysql.tables_priv WHERE User = 'logins_renamed';
= grantor
= root
SELECT SUBSTRING_INDEX(Grantor, '@', 1) AS grantor FROM mysql.procs_priv WHERE User = 'logins_renamed';
= grantor
= root
DROP USER logins_renamed;
= rows 0
