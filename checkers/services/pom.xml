<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ordeal-checkers-services</artifactId>
  <name>Ordeal checkers: services</name>
  <description>The checkers of actions, locks, stores, elections and other services.</description>

  <properties>
    <module.name>ordeal.checkers.services</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-checkers-transactions</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-test-support</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-checkers-linearizability</artifactId>
      <version>${project.version}</version>
      <type>${testHelpers}</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-checkers-transactions</artifactId>
      <version>${project.version}</version>
      <type>${testHelpers}</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
