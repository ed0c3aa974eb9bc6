<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- It has no parent, whose fixed output timestamp would reach the jars: Java rejects an ahead-of-time cache if their times change. -->
  <groupId>org.calx</groupId>
  <artifactId>debian</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <description>Turns the archive of `calx package` into a Debian package. The launcher sets the properties calx.*.</description>

  <!-- For control/control. -->
  <properties>
    <debVersion>${calx.version}</debVersion>
    <debArchitecture>${calx.arch}</debArchitecture>
    <debDepends>${calx.depends}</debDepends>
  </properties>

  <build>
    <directory>${calx.work}</directory>
    <plugins>
      <plugin>
        <groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version>
        <configuration>
          <deb>${calx.deb}</deb>
          <controlDir>${project.basedir}/control</controlDir>
          <compression>${calx.compression}</compression>
          <skipPOMs>false</skipPOMs>
          <attach>false</attach>
          <dataSet>
            <!-- Unlike a folder, the archive carries the files' modes and links. -->
            <data>
              <type>archive</type><src>${calx.archive}</src><excludes>*/systemd/**</excludes>
              <mapper><type>perm</type><strip>1</strip><prefix>/opt/calx</prefix><user>root</user><group>root</group></mapper>
            </data>
            <data>
              <type>directory</type><src>${project.basedir}/../systemd</src>
              <mapper><type>perm</type><prefix>/usr/lib/systemd/system</prefix></mapper>
            </data>
            <data><type>file</type><src>${project.basedir}/../../LICENSE</src><dst>/usr/share/doc/calx/copyright</dst></data>
            <data><type>template</type><paths><path>etc/calx</path></paths></data>
            <data><type>link</type><linkName>/usr/bin/calx</linkName><linkTarget>/opt/calx/bin/calx</linkTarget></data>
          </dataSet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
