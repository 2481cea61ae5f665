<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>grapevine</groupId>
    <artifactId>grapevine-parent</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>grapevine-studies</artifactId>
  <name>Grapevine studies</name>
  <description>Published systems whose clients have no models to average</description>

  <properties>
    <skip.studies.tests>false</skip.studies.tests> <!-- ./lab test sets it when it needs only the classes -->
    <maven.test.skip>${skip.studies.tests}</maven.test.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>grapevine</groupId>
      <artifactId>grapevine</artifactId>
    </dependency>
    <dependency>
      <groupId>grapevine</groupId>
      <artifactId>grapevine-pretrained</artifactId>
    </dependency>
    <dependency>
      <groupId>grapevine</groupId>
      <artifactId>grapevine-peers</artifactId>
      <scope>test</scope> <!-- for the manual's code -->
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
