<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotpair</groupId>
    <artifactId>hotpair-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>hotpair-gateway</artifactId>
  <name>Hotpair gateway</name>
  <description>A SoupBinTCP gateway for any service, and the access layer that the FIX gateway shares.</description>

  <properties>
    <module.name>io.hotpair.gateway</module.name>
    <!-- As in the hotpair script, for the tests that count allocations. -->
    <test.options>-XX:AutoBoxCacheMax=8192 -XX:FreqInlineSize=110</test.options>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.marianobarrios</groupId>
      <artifactId>tls-channel</artifactId>
      <version>${tls-channel.version}</version>
    </dependency>
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-test-kit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- An independent SoupBinTCP client. -->
    <dependency>
      <groupId>com.paritytrading.nassau</groupId>
      <artifactId>nassau-core</artifactId>
      <version>${nassau.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- The jar with the test fixtures exists only if tests are built. -->
    <profile>
      <id>fixtures</id>
      <activation>
        <property>
          <name>!skipTests</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.hotpair</groupId>
          <artifactId>hotpair-transport</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.hotpair</groupId>
          <artifactId>hotpair-kernel</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.hotpair</groupId>
          <artifactId>hotpair-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
