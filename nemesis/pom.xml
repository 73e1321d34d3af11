<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>ordeal-nemesis</artifactId>
  <name>Ordeal nemesis</name>
  <description>Faults: partitions, crashes, pauses, their targets and their plans.</description>

  <properties>
    <module.name>ordeal.nemesis</module.name>
    <testForks>4</testForks>
    <testOrder>reversealphabetical</testOrder>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-harness</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-test-support</artifactId>
    </dependency>
  </dependencies>
</project>
