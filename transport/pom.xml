<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hotpair</groupId>
    <artifactId>hotpair-parent</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>hotpair-transport</artifactId>
  <name>Hotpair transport</name>

  <properties>
    <module.name>io.hotpair.transport</module.name>
    <!-- The hotpair script locks this file while it runs a build. -->
    <hotpair.lock>${maven.multiModuleProjectDirectory}/pom.xml</hotpair.lock>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Every build starts with this module, so it waits here for any build that the hotpair script is
           running. The marker file records the build's start time, which the script learns after packaging. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <configuration>
          <target>
            <exec executable="sh" failifexecutionfails="false">
              <arg value="-c"/>
              <arg value="flock -n &quot;$0&quot; true || { echo waiting for the hotpair script, which builds here...; flock &quot;$0&quot; true; }"/>
              <arg value="${hotpair.lock}"/>
            </exec>
            <delete>
              <fileset dir="${maven.multiModuleProjectDirectory}" includes="target/begun-*"/>
            </delete>
            <touch file="${maven.multiModuleProjectDirectory}/target/begun-${maven.build.timestamp}" mkdirs="true"/>
          </target>
        </configuration>
        <executions>
          <execution>
            <id>begin-to-clean</id>
            <phase>pre-clean</phase>
            <goals>
              <goal>run</goal>
            </goals>
          </execution>
          <execution>
            <id>begin</id>
            <phase>validate</phase>
            <goals>
              <goal>run</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- The tests of all other modules use the helpers in io.hotpair.testing. The core also uses a bare node. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <includes>
                <include>io/hotpair/testing/**</include>
                <include>io/hotpair/transport/Group.class</include>
                <include>io/hotpair/transport/TestNode.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
