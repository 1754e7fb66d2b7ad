<?xml version="1.0" encoding="UTF-8"?>
<!-- The second archive: all commands, plus the benchmarks and the systems that they compare with.
     The manual is in the main archive. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <files>
    <file>
      <source>src/main/assembly/README.md</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>../hotpair</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>../engine/core/src/main/resources/io/hotpair/engine/java-options</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/${project.build.finalName}.jar</source>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}</directory>
      <outputDirectory/>
      <includes>
        <include>lib/**</include>
        <include>bom.json</include>
        <include>licenses/*/*/**</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/aeron-cluster</directory>
      <outputDirectory>lib/aeron-cluster</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- For the libraries whose jars lack their licence. BenchmarksArchiveIT names any that are missing. -->
    <fileSet>
      <directory>../engine/dist/src/main/licenses</directory>
      <outputDirectory>licenses</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>src/main/licenses</directory>
      <outputDirectory>licenses</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
