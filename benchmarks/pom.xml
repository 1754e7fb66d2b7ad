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
  <artifactId>hotpair-benchmarks</artifactId>
  <name>Hotpair benchmarks</name>

  <properties>
    <module.name>io.hotpair.benchmarks</module.name>
    <!-- This module has no API, and the Javadoc plugin cannot read Ratis's jars. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- A whole cluster in one JVM has descriptors above 127, which the JDK's selector would box.
         Inlining is limited as in 'hotpair node'. With the default, the compiler can fail to
         eliminate the iterators of Aeron's pollers. -->
    <test.options>-XX:AutoBoxCacheMax=8192 -XX:FreqInlineSize=110</test.options>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
    </dependency>
    <!-- The systems that Hotpair is compared with. -->
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
      <!-- It runs with the jars of the execution copy-aeron-cluster. -->
      <scope>provided</scope>
      <exclusions>
        <!-- Hotpair's side gets these from the transport, in its own versions. -->
        <exclusion>
          <groupId>io.aeron</groupId>
          <artifactId>aeron-annotations</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.aeron</groupId>
          <artifactId>aeron-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.aeron</groupId>
          <artifactId>aeron-driver</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-default</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <!-- The meter counts calls by rewriting them. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- HostsIT counts network delays in a latency, so no other test may compete for the cores. -->
          <forkCount>1</forkCount>
          <environmentVariables>
            <!-- The tests measure no speed, so their processes need no optimizing compiler. -->
            <HOTPAIR_CHILD_OPTIONS>-XX:TieredStopAtLevel=1</HOTPAIR_CHILD_OPTIONS>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Aeron Cluster needs the Aeron and Agrona of its own release. PeerLibraries finds them.
               The names have no version, so that no jar of an earlier build can remain. -->
          <execution>
            <id>copy-aeron-cluster</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/aeron-cluster</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>io.aeron</groupId>
                  <artifactId>aeron-cluster</artifactId>
                  <version>${aeron-cluster.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>io.aeron</groupId>
                  <artifactId>aeron-archive</artifactId>
                  <version>${aeron-cluster.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>io.aeron</groupId>
                  <artifactId>aeron-driver</artifactId>
                  <version>${aeron-cluster.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>io.aeron</groupId>
                  <artifactId>aeron-client</artifactId>
                  <version>${aeron-cluster.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.agrona</groupId>
                  <artifactId>agrona</artifactId>
                  <version>${aeron-cluster.agrona.version}</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>unpack-licenses</id>
            <phase>package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <skip>${assembly.skipAssembly}</skip>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.hotpair</excludeGroupIds>
              <includes>**/LICENSE*,**/NOTICE*,META-INF/AL2.0,META-INF/LGPL2.1</includes>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
          <!-- Copies the libraries for the hotpair script's class path. -->
          <execution>
            <id>copy-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Builds the second archive. It must run after the libraries are copied. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
              <finalName>${project.build.finalName}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <!-- Not a fixed time, because a class data archive recognizes new jars by their time. -->
              <outputTimestamp>${commit.time}</outputTimestamp>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>clear-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <!-- Without a prefix, the export warns about each of Maven's own properties. -->
              <propertyPrefix>from-maven.</propertyPrefix>
              <target>
                <delete file="${project.build.directory}/hotpair-built"/>
                <delete dir="${project.build.directory}/lib"/>
                <delete dir="${project.build.directory}/licenses"/>
                <delete file="${project.build.directory}/bom.json"/>
                <delete>
                  <fileset dir="${project.basedir}" includes="target/hotpair-*" excludes="target/*-${project.version}* target/*.log"/>
                </delete>
                <exec executable="sh" outputproperty="commit.time">
                  <arg value="-c"/>
                  <arg value="git log -1 --no-show-signature --format=%ct 2>/dev/null || echo ${project.build.outputTimestamp}"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>stamp</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${maven.multiModuleProjectDirectory}/target/begun-${maven.build.timestamp}"
                  tofile="${project.build.directory}/hotpair-built" preservelastmodified="true" failonerror="false"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The hotpair script builds no archive, and should not wait for this plugin. -->
    <profile>
      <id>bill-of-materials</id>
      <activation>
        <property>
          <name>!assembly.skipAssembly</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <phase>prepare-package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <outputFormat>json</outputFormat>
                  <includeProvidedScope>false</includeProvidedScope>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The jars with the test fixtures exist only if tests are built. Their dependencies are excluded,
         because they would change the order of bom.json, and with it the archive. -->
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
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.hotpair</groupId>
          <artifactId>hotpair-core</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
