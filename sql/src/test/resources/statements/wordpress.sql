# A blog's schema with its usual queries.
SET SESSION sql_mode = 'NO_ENGINE_SUBSTITUTION';
= rows 0
CREATE TABLE wp_posts (
  ID bigint(20) unsigned NOT NULL auto_increment,
  post_author bigint(20) unsigned NOT NULL default '0',
  post_date datetime NOT NULL default '0000-00-00 00:00:00',
  post_date_gmt datetime NOT NULL default '0000-00-00 00:00:00',
  post_content longtext NOT NULL,
  post_title text NOT NULL,
  post_excerpt text NOT NULL,
  post_status varchar(20) NOT NULL default 'publish',
  post_name varchar(200) NOT NULL default '',
  post_modified datetime NOT NULL default '0000-00-00 00:00:00',
  post_parent bigint(20) unsigned NOT NULL default '0',
  menu_order int(11) NOT NULL default '0',
  post_type varchar(20) NOT NULL default 'post',
  comment_count bigint(20) NOT NULL default '0',
  PRIMARY KEY  (ID),
  KEY post_name (post_name(191)),
  KEY type_status_date (post_type,post_status,post_date,ID),
  KEY post_parent (post_parent),
  KEY post_author (post_author)
) DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_520_ci;
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE wp_options (
  option_id bigint(20) unsigned NOT NULL auto_increment,
  option_name varchar(191) NOT NULL default '',
  option_value longtext NOT NULL,
  autoload varchar(20) NOT NULL default 'yes',
  PRIMARY KEY  (option_id),
  UNIQUE KEY option_name (option_name),
  KEY autoload (autoload)
) DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_520_ci;
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE wp_postmeta (
  meta_id bigint(20) unsigned NOT NULL auto_increment,
  post_id bigint(20) unsigned NOT NULL default '0',
  meta_key varchar(255) default NULL,
  meta_value longtext,
  PRIMARY KEY  (meta_id),
  KEY post_id (post_id),
  KEY meta_key (meta_key(191))
) DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_520_ci;
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE wp_terms (term_id bigint(20) unsigned NOT NULL auto_increment, name varchar(200) NOT NULL default '', slug varchar(200) NOT NULL default '', term_group bigint(10) NOT NULL default 0, PRIMARY KEY  (term_id), KEY slug (slug(191)), KEY name (name(191)));
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE wp_term_taxonomy (term_taxonomy_id bigint(20) unsigned NOT NULL auto_increment, term_id bigint(20) unsigned NOT NULL default 0, taxonomy varchar(32) NOT NULL default '', description longtext NOT NULL, parent bigint(20) unsigned NOT NULL default 0, count bigint(20) NOT NULL default 0, PRIMARY KEY  (term_taxonomy_id), UNIQUE KEY term_id_taxonomy (term_id,taxonomy), KEY taxonomy (taxonomy));
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE wp_term_relationships (object_id bigint(20) unsigned NOT NULL default 0, term_taxonomy_id bigint(20) unsigned NOT NULL default 0, term_order int(11) NOT NULL default 0, PRIMARY KEY  (object_id,term_taxonomy_id), KEY term_taxonomy_id (term_taxonomy_id));
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
INSERT INTO `wp_options` (`option_name`, `option_value`, `autoload`) VALUES ('siteurl', 'http://example.org', 'yes') ON DUPLICATE KEY UPDATE `option_name` = VALUES(`option_name`), `option_value` = VALUES(`option_value`), `autoload` = VALUES(`autoload`);
= rows 1, key 1
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
INSERT INTO wp_options (option_name, option_value, autoload) VALUES ('blogname', 'It''s a blog', 'yes'), ('_transient_timeout_x', '1600000000', 'no'), ('_transient_x', 'old', 'no'), ('_transient_timeout_y', '1900000000', 'no'), ('_transient_y', 'new', 'no');
= rows 5, key 2
INSERT INTO `wp_posts` (`post_author`, `post_date`, `post_date_gmt`, `post_content`, `post_title`, `post_excerpt`, `post_name`) VALUES (1, '2024-01-02 03:04:05', '0000-00-00 00:00:00', 'Hello <b>world</b>', 'Hello', '', 'hello'), (1, '2024-02-03 00:00:00', '2024-02-03 00:00:00', 'Second', 'Second post', '', 'second'), (2, '2024-02-10 00:00:00', '2024-02-10 00:00:00', 'A page', 'Page', '', 'page');
= rows 3, key 1
UPDATE `wp_posts` SET `post_type` = 'page' WHERE `ID` = 3;
= rows 1
INSERT INTO wp_posts (post_title) VALUES ('only a title');
= rows 1, key 4
= warning 1364: Field 'post_content' doesn't have a default value
= warning 1364: Field 'post_excerpt' doesn't have a default value
INSERT INTO wp_terms (name, slug) VALUES ('News', 'news'), ('Food', 'food');
= rows 2, key 1
INSERT INTO wp_term_taxonomy (term_id, taxonomy, count) VALUES (1, 'category', 2), (2, 'category', 0), (2, 'post_tag', 1);
= rows 3, key 1
= warning 1364: Field 'description' doesn't have a default value
INSERT INTO wp_term_relationships VALUES (1, 1, 0), (2, 1, 0), (2, 3, 0);
= rows 3
INSERT INTO wp_postmeta (post_id, meta_key, meta_value) VALUES (1, '_edit_lock', '1'), (1, 'views', '10'), (2, 'views', '9');
= rows 3, key 1
SELECT option_name, option_value FROM wp_options WHERE autoload IN ( 'yes', 'on', 'auto-on', 'auto' );
= option_name | option_value
= siteurl | http://example.org
= blogname | It's a blog
SELECT SQL_CALC_FOUND_ROWS  wp_posts.ID FROM wp_posts  WHERE 1=1  AND ((wp_posts.post_type = 'post' AND (wp_posts.post_status = 'publish' OR wp_posts.post_status = 'private')))  ORDER BY wp_posts.post_date DESC LIMIT 0, 2;
= ID
= 2
= 1
= warning 1287: SQL_CALC_FOUND_ROWS is deprecated and will be removed in a future release. Consider using two separate queries instead.
SELECT FOUND_ROWS();
= FOUND_ROWS()
= 3
= warning 1287: FOUND_ROWS() is deprecated and will be removed in a future release. Consider using COUNT(*) instead.
SELECT wp_posts.* FROM wp_posts WHERE ID IN (1,4) ORDER BY ID;
= ID | post_author | post_date | post_date_gmt | post_content | post_title | post_excerpt | post_status | post_name | post_modified | post_parent | menu_order | post_type | comment_count
= 1 | 1 | 2024-01-02 03:04:05 | 0000-00-00 00:00:00 | Hello <b>world</b> | Hello |  | publish | hello | 0000-00-00 00:00:00 | 0 | 0 | post | 0
= 4 | 0 | 0000-00-00 00:00:00 | 0000-00-00 00:00:00 |  | only a title |  | publish |  | 0000-00-00 00:00:00 | 0 | 0 | post | 0
SELECT DISTINCT t.term_id, tr.object_id FROM wp_terms AS t  INNER JOIN wp_term_taxonomy AS tt ON t.term_id = tt.term_id INNER JOIN wp_term_relationships AS tr ON tr.term_taxonomy_id = tt.term_taxonomy_id WHERE tt.taxonomy IN ('category', 'post_tag') AND tr.object_id IN (1, 2) ORDER BY t.name ASC, tr.object_id;
= term_id | object_id
= 2 | 2
= 1 | 1
= 1 | 2
SELECT wp_posts.ID FROM wp_posts  LEFT JOIN wp_term_relationships ON (wp_posts.ID = wp_term_relationships.object_id) INNER JOIN wp_postmeta ON ( wp_posts.ID = wp_postmeta.post_id ) WHERE 1=1  AND ( wp_term_relationships.term_taxonomy_id IN (1) ) AND wp_postmeta.meta_key = 'views' AND CAST(wp_postmeta.meta_value AS SIGNED) > '9' GROUP BY wp_posts.ID ORDER BY wp_postmeta.meta_value+0 DESC;
= ID
= 1
SELECT YEAR(post_date) AS `year`, MONTH(post_date) AS `month`, count(ID) as posts FROM wp_posts  WHERE post_type = 'post' AND post_status = 'publish' GROUP BY YEAR(post_date), MONTH(post_date) ORDER BY post_date DESC;
= year | month | posts
= 2024 | 2 | 1
= 2024 | 1 | 1
= 0 | 0 | 1
SELECT post_status, COUNT( * ) AS num_posts FROM wp_posts WHERE post_type = 'post' GROUP BY post_status;
= post_status | num_posts
= publish | 3
SELECT p.ID FROM wp_posts AS p WHERE p.post_date < '2024-02-03 00:00:00' AND p.post_type = 'post' ORDER BY p.post_date DESC LIMIT 1;
= ID
= 1
SELECT COUNT(NULLIF(`meta_value` LIKE '%1%', false)), COUNT(*) FROM wp_postmeta;
= COUNT(NULLIF(`meta_value` LIKE '%1%', false)) | COUNT(*)
= 2 | 3
SELECT post_title FROM wp_posts WHERE post_title LIKE '%hello%' OR post_content LIKE '%hello%';
= post_title
= Hello
DELETE a, b FROM wp_options a, wp_options b WHERE a.option_name LIKE '\_transient\_%' AND a.option_name NOT LIKE '\_transient\_timeout\_%' AND b.option_name = CONCAT( '_transient_timeout_', SUBSTRING( a.option_name, 12 ) ) AND b.option_value < 1700000000;
= rows 2
SELECT option_name FROM wp_options ORDER BY option_id;
= option_name
= siteurl
= blogname
= _transient_timeout_y
= _transient_y
UPDATE `wp_options` SET `option_value` = 'New name' WHERE `option_name` = 'blogname';
= rows 1
SHOW FULL COLUMNS FROM `wp_postmeta`;
= Field | Type | Collation | Null | Key | Default | Extra | Privileges | Comment
= meta_id | bigint unsigned | NULL | NO | PRI | NULL | auto_increment | select,insert,update,references | 
= post_id | bigint unsigned | NULL | NO | MUL | 0 |  | select,insert,update,references | 
= meta_key | varchar(255) | utf8mb4_unicode_520_ci | YES | MUL | NULL |  | select,insert,update,references | 
= meta_value | longtext | utf8mb4_unicode_520_ci | YES |  | NULL |  | select,insert,update,references | 
ALTER TABLE wp_posts ADD COLUMN guid varchar(255) NOT NULL default '' AFTER post_parent;
= rows 0
SELECT ID, guid, post_date FROM wp_posts ORDER BY ID;
= ID | guid | post_date
= 1 |  | 2024-01-02 03:04:05
= 2 |  | 2024-02-03 00:00:00
= 3 |  | 2024-02-10 00:00:00
= 4 |  | 0000-00-00 00:00:00
DROP TABLE wp_posts, wp_options, wp_postmeta, wp_terms, wp_term_taxonomy, wp_term_relationships;
= rows 0
