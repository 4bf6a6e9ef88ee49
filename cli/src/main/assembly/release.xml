<!-- What a machine without Maven is given: anneal-<version>.tar.gz, to be unpacked and run. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>release</id>
  <formats><format>tar.gz</format></formats>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/anneal</directory>
      <outputDirectory>/</outputDirectory>
      <excludes><exclude>anneal</exclude><exclude>lib/classes.*</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/anneal</directory>
      <outputDirectory>/</outputDirectory>
      <includes><include>anneal</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/share</directory>
      <outputDirectory>/share</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../deploy</directory>
      <outputDirectory>/share/anneal</outputDirectory>
      <includes><include>alerts/*</include><include>dashboards/*</include></includes>
    </fileSet>
  </fileSets>
</assembly>
