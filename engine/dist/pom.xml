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
  <artifactId>hotpair-engine</artifactId>
  <name>Hotpair engine</name>
  <description>All of Hotpair in one dependency. The hotpair script runs this module.</description>

  <properties>
    <module.name>io.hotpair.launcher</module.name>
  </properties>

  <dependencies>
    <!-- Named here, so that the tests' libraries cannot change the order of its own in the archive. -->
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-operator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-tools</artifactId>
    </dependency>
    <!-- Only for the commands: an application that embeds Hotpair has its own logging backend. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- This module's tests check the entire public API. -->
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-test-kit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <version>${jackson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.tomcat.embed</groupId>
      <artifactId>tomcat-embed-core</artifactId>
      <version>11.0.30</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.hotpair.engine.cli.Hotpair</mainClass>
              <addClasspath>true</addClasspath>
            </manifest>
            <manifestEntries>
              <Add-Opens>${added.opens}</Add-Opens>
              <Add-Exports>${added.exports}</Add-Exports>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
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
      <!-- Builds the distribution archive. It must run after the libraries are copied. -->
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
              <finalName>hotpair-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <!-- Not a fixed time, because a class data archive recognizes new jars by their time. -->
              <outputTimestamp>${commit.time}</outputTimestamp>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Extracts the essential JVM options for the manifest, so that java -jar works. Also deletes
           the files of other versions, which would otherwise remain. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>read-java-options</id>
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
                <mkdir dir="${project.build.outputDirectory}"/>
                <exec executable="sh" outputproperty="commit.time">
                  <arg value="-c"/>
                  <arg value="git log -1 --no-show-signature --format=%ct 2>/dev/null || echo ${project.build.outputTimestamp}"/>
                </exec>
                <loadfile property="added.opens" srcFile="${java.options}">
                  <filterchain>
                    <tokenfilter>
                      <containsregex pattern="^--add-opens=(.*)=ALL-UNNAMED$" replace="\1 "/>
                    </tokenfilter>
                    <striplinebreaks/>
                  </filterchain>
                </loadfile>
                <loadfile property="added.exports" srcFile="${java.options}">
                  <filterchain>
                    <tokenfilter>
                      <containsregex pattern="^--add-exports=(.*)=ALL-UNNAMED$" replace="\1 "/>
                    </tokenfilter>
                    <striplinebreaks/>
                  </filterchain>
                </loadfile>
              </target>
            </configuration>
          </execution>
          <!-- Writes the build stamp. It must run after all files for the hotpair script are built. -->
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
    <!-- EmbeddingIT and PositionsIT run these jars. This only orders the build, and adds nothing to the class path. -->
    <profile>
      <id>slow</id>
      <dependencies>
        <dependency>
          <groupId>io.hotpair</groupId>
          <artifactId>hotpair-core-shaded</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>positions</groupId>
          <artifactId>positions</artifactId>
          <version>1</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <!-- For EmbeddingIT. -->
              <execution>
                <id>copy-other-versions</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/other-versions</outputDirectory>
                  <artifactItems>
                    <artifactItem>
                      <groupId>com.lmax</groupId>
                      <artifactId>disruptor</artifactId>
                      <version>3.4.4</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>com.googlecode.disruptor</groupId>
                      <artifactId>disruptor</artifactId>
                      <version>2.10.4</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.agrona</groupId>
                      <artifactId>agrona</artifactId>
                      <version>2.2.4</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>org.agrona</groupId>
                      <artifactId>agrona</artifactId>
                      <version>1.23.1</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>io.aeron</groupId>
                      <artifactId>aeron-all</artifactId>
                      <version>1.46.9</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>io.aeron</groupId>
                      <artifactId>aeron-all</artifactId>
                      <version>1.49.3</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>io.aeron</groupId>
                      <artifactId>aeron-driver</artifactId>
                      <version>1.50.0</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>net.openhft</groupId>
                      <artifactId>chronicle-queue</artifactId>
                      <version>5.25ea16</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>net.openhft</groupId>
                      <artifactId>chronicle-wire</artifactId>
                      <version>2.24ea14</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>net.openhft</groupId>
                      <artifactId>chronicle-wire</artifactId>
                      <version>2.25ea15</version>
                    </artifactItem>
                    <artifactItem>
                      <groupId>net.openhft</groupId>
                      <artifactId>chronicle-threads</artifactId>
                      <version>2.25ea6</version>
                    </artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Only the fuzz targets need these, so a build without tests neither builds nor downloads them. -->
    <profile>
      <id>fuzzing</id>
      <activation>
        <property>
          <name>!skipTests</name>
        </property>
      </activation>
      <properties>
        <jazzer.version>0.30.0</jazzer.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.hotpair</groupId>
          <artifactId>hotpair-fix-gateway</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>${jazzer.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer-api</artifactId>
          <version>${jazzer.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- The jars with the test fixtures exist only if tests are built. -->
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
          <!-- Its dependencies would change their order in the manifest and the bill of materials. -->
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
