<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
        http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
  <changeSet id="tables" author="polarj">
    <createTable tableName="author">
      <column name="id" type="int" autoIncrement="true"><constraints primaryKey="true"/></column>
      <column name="name" type="varchar(40)"/>
      <column name="role" type="enum('writer','editor')" defaultValue="writer"/>
      <column name="joined" type="timestamp" defaultValueComputed="CURRENT_TIMESTAMP"/>
    </createTable>
    <createTable tableName="post">
      <column name="author_id" type="int">
        <constraints foreignKeyName="post_author" references="author(id)"/>
      </column>
      <column name="title" type="varchar(80)"/>
    </createTable>
    <insert tableName="author"><column name="name" value="Ada"/></insert>
  </changeSet>
  <changeSet id="rename" author="polarj">
    <preConditions>
      <columnExists tableName="author" columnName="name"/>
      <foreignKeyConstraintExists foreignKeyTableName="post" foreignKeyName="post_author"/>
      <not><indexExists tableName="post" indexName="by_title"/></not>
    </preConditions>
    <renameColumn tableName="author" oldColumnName="name" newColumnName="full_name"
        columnDataType="varchar(40)"/>
    <addColumn tableName="author">
      <column name="active" type="boolean" defaultValueBoolean="true"/>
    </addColumn>
    <addUniqueConstraint tableName="author" columnNames="full_name" constraintName="unique_name"/>
    <createIndex tableName="post" indexName="by_title"><column name="title"/></createIndex>
    <createView viewName="active_authors">SELECT full_name FROM author WHERE active</createView>
  </changeSet>
</databaseChangeLog>
