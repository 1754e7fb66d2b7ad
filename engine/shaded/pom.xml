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
  <artifactId>hotpair-core-shaded</artifactId>
  <name>Hotpair core, with its own Aeron</name>
  <description>hotpair-core for an application that uses another version of Aeron.</description>

  <properties>
    <module.name>io.hotpair.core.shaded</module.name>
  </properties>

  <dependencies>
    <!-- Optional, so that an application gets neither it, nor Aeron and Agrona. -->
    <dependency>
      <groupId>io.hotpair</groupId>
      <artifactId>hotpair-core</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- The rest of hotpair-core's libraries. -->
    <dependency>
      <groupId>com.lmax</groupId>
      <artifactId>disruptor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna</artifactId>
    </dependency>
    <dependency>
      <groupId>net.java.dev.jna</groupId>
      <artifactId>jna-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>net.openhft</groupId>
      <artifactId>chronicle-queue</artifactId>
      <exclusions>
        <exclusion>
          <groupId>net.openhft</groupId>
          <artifactId>chronicle-analytics</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../dist/src/main/licenses</directory>
        <includes>
          <include>Apache-2.0.txt</include>
        </includes>
        <targetPath>META-INF/licenses/aeron-and-agrona</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would take the shaded jar as its input. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>io.hotpair.engine.JvmOptions</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.hotpair:*</include>
                  <include>io.aeron:*</include>
                  <include>org.agrona:agrona</include>
                </includes>
              </artifactSet>
              <!-- The public API has five of Agrona's interfaces. They come from the application's Agrona. -->
              <relocations>
                <relocation>
                  <pattern>io.aeron</pattern>
                  <shadedPattern>io.hotpair.shaded.aeron</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.agrona</pattern>
                  <shadedPattern>io.hotpair.shaded.agrona</shadedPattern>
                  <excludes>
                    <exclude>org.agrona.DirectBuffer</exclude>
                    <exclude>org.agrona.MutableDirectBuffer</exclude>
                    <exclude>org.agrona.ErrorHandler</exclude>
                    <exclude>org.agrona.concurrent.EpochNanoClock</exclude>
                    <exclude>org.agrona.concurrent.IdleStrategy</exclude>
                    <!-- A system property of Hotpair's JVM options, which looks like a class's name. -->
                    <exclude>org.agrona.transport.iteration.threshold</exclude>
                  </excludes>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/services/javax.annotation.processing.Processor</exclude>
                    <!-- Relocated classes cannot use them, and they would hide the application's. -->
                    <exclude>native/libagrona-*</exclude>
                    <exclude>org/agrona/DirectBuffer.class</exclude>
                    <exclude>org/agrona/MutableDirectBuffer.class</exclude>
                    <exclude>org/agrona/ErrorHandler.class</exclude>
                    <exclude>org/agrona/concurrent/EpochNanoClock.class</exclude>
                    <exclude>org/agrona/concurrent/IdleStrategy.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
