<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.annealdb</groupId><artifactId>annealdb</artifactId><version>0.1.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>anneal-cli</artifactId>
  <name>AnnealDB command line</name>
  <properties>
    <it.forks>2</it.forks>
    <package>${project.basedir}/../deploy/package</package>
    <completion>${project.build.directory}/share</completion>
    <packages.skip>false</packages.skip>
    <!-- Libraries that only some commands need: they lie in lib/extra, which nodes do not open. -->
    <extra.groups>software.amazon,org.bouncycastle</extra.groups>
  </properties>
  <dependencies>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-data-server</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-server</artifactId></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-transfer</artifactId></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId></dependency>
    <dependency><groupId>org.msgpack</groupId><artifactId>jackson-dataformat-msgpack</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <!-- Looked up by name where the key is that of a role, as on Kubernetes. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- Chronicle Map brings it; a test binds the socket of systemd with it. -->
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.annealdb</groupId><artifactId>anneal-meta-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <!-- Libraries that are shipped, and the versions of them with holes that are known. The id has the day on which
           that was last looked up: -Padvisories asks again; then correct the list and the day. Without a fixed release
           on that day: grpc-netty-shaded 1.86.0 has netty 4.2.17 inside (4.2.18 closes more), ratis-thirdparty-misc
           1.1.0 has 4.1.136 (4.1.138), and msgpack-core 0.9.12 has CVE-2026-90473 (not looked up for 0.9.15). -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>advisories-known-on-2026-12-21</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>This version has a hole that is known and closed in a later one: take that.</message>
                  <excludes>
                    <exclude>ch.qos.logback:*:(,1.5.35)</exclude> <!-- CVE-2026-10532 -->
                    <exclude>com.fasterxml.jackson.*:*:(,2.22.1)</exclude> <!-- CVE-2026-54515, CVE-2026-59889 -->
                    <exclude>com.google.guava:guava:(,32.0.0)</exclude> <!-- CVE-2023-2976 -->
                    <exclude>com.google.protobuf:*:(,4.28.2)</exclude> <!-- CVE-2024-7254 -->
                    <exclude>commons-io:commons-io:(,2.14.0)</exclude> <!-- CVE-2024-47554 -->
                    <exclude>io.airlift:aircompressor-v3:(,3.4)</exclude> <!-- CVE-2025-67721 -->
                    <exclude>io.netty:*:(,4.1.138.Final)</exclude> <!-- CVE-2026-45416, CVE-2026-56819 and others -->
                    <exclude>org.apache.commons:commons-compress:(,1.26.0)</exclude> <!-- CVE-2024-25710 -->
                    <exclude>org.apache.commons:commons-lang3:(,3.18.0)</exclude> <!-- CVE-2025-48924 -->
                    <exclude>org.apache.ratis:ratis-thirdparty-misc:(,1.1.0)</exclude> <!-- its netty -->
                    <exclude>org.bouncycastle:*:(,1.84)</exclude> <!-- GHSA-c3fc-8qff-9hwx and others -->
                    <exclude>org.eclipse.jetty:*:(,12.1.12)</exclude> <!-- CVE-2026-19203, CVE-2026-10051 -->
                    <exclude>org.msgpack:*:(,0.9.11)</exclude> <!-- CVE-2026-21452 -->
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- What was there goes first: no jar of an old version stays, and a node that runs keeps its open files. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-lib</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/anneal/lib</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The distribution, target/anneal: the launcher, and lib with our jar and all that it needs. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/anneal/lib</outputDirectory>
          <!-- Its time tells the launcher when the distribution was built. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>io.annealdb.cli.Anneal</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>${extra.groups}</excludeGroupIds>
              <outputDirectory>${project.build.directory}/anneal/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>lib-extra</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeGroupIds>${extra.groups}</includeGroupIds>
              <outputDirectory>${project.build.directory}/anneal/lib/extra</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>picocli-source</id>
            <phase>prepare-package</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/picocli/source</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version><classifier>sources</classifier></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <!-- An S3 server for tests, which runs in a process of its own: what it needs besides the distribution's lib. -->
          <execution>
            <id>s3-server</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/s3-server</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.gaul</groupId><artifactId>s3proxy</artifactId><version>4.4.0</version></artifactItem>
                <artifactItem><groupId>args4j</groupId><artifactId>args4j</artifactId><version>2.37</version></artifactItem>
                <artifactItem><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>1.3.2</version></artifactItem>
                <artifactItem><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>3.3.1</version></artifactItem>
                <artifactItem><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>3.3.1</version></artifactItem>
                <artifactItem><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-xml</artifactId><version>3.3.1</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.woodstox</groupId><artifactId>woodstox-core</artifactId><version>7.4.0</version></artifactItem>
                <artifactItem><groupId>org.codehaus.woodstox</groupId><artifactId>stax2-api</artifactId><version>4.4.0</version></artifactItem>
                <artifactItem><groupId>jakarta.servlet</groupId><artifactId>jakarta.servlet-api</artifactId><version>6.0.0</version></artifactItem>
                <artifactItem><groupId>org.eclipse.jetty.ee10</groupId><artifactId>jetty-ee10-servlet</artifactId><version>${jetty.version}</version></artifactItem>
                <artifactItem><groupId>org.eclipse.jetty</groupId><artifactId>jetty-security</artifactId><version>${jetty.version}</version></artifactItem>
                <artifactItem><groupId>org.eclipse.jetty</groupId><artifactId>jetty-session</artifactId><version>${jetty.version}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>1.69.1</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-common</artifactId><version>1.69.1</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-context</artifactId><version>1.69.1</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>launcher</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/anneal</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/..</directory>
                  <includes><include>anneal</include><include>LICENSE</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <executions>
          <!-- picocli is published as classes for Java 5, which Java does not link in an archive: each command would
               verify them anew. So the distribution has the same source, compiled for our release of Java. -->
          <execution>
            <id>picocli</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="picocli" location="${project.build.directory}/picocli"/>
                <mkdir dir="${picocli}/classes"/>
                <javac srcdir="${picocli}/source" includes="picocli/*.java" destdir="${picocli}/classes" release="${maven.compiler.release}"
                       encoding="UTF-8" includeantruntime="false" nowarn="true" debug="true">
                  <compilerarg value="-proc:none"/>
                  <compilerarg value="-XDstringConcat=inline"/>
                </javac>
                <jar destfile="${project.build.directory}/anneal/lib/picocli-${picocli.version}.jar" basedir="${picocli}/classes"
                     modificationtime="${project.build.outputTimestamp}"/>
              </target>
            </configuration>
          </execution>
          <!-- What shells complete, in the folders that they look into. -->
          <execution>
            <id>completion</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <target>
                <macrodef name="completion">
                  <attribute name="shell"/>
                  <attribute name="file"/>
                  <sequential>
                    <dirname property="folder.@{shell}" file="${completion}/@{file}"/>
                    <mkdir dir="${folder.@{shell}}"/>
                    <java classname="io.annealdb.cli.Anneal" fork="true" failonerror="true" output="${completion}/@{file}" logError="true">
                      <classpath><fileset dir="${project.build.directory}/anneal/lib" includes="**/*.jar"/></classpath>
                      <jvmarg value="-XX:TieredStopAtLevel=1"/>
                      <arg value="completion"/><arg value="@{shell}"/>
                    </java>
                  </sequential>
                </macrodef>
                <completion shell="bash" file="bash-completion/completions/anneal"/>
                <completion shell="zsh" file="zsh/site-functions/_anneal"/>
                <completion shell="fish" file="fish/vendor_completions.d/anneal.fish"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Packages for Debian's and Red Hat's families: the distribution, and what deploy/package has. Jars are compressed
           already, so that the .deb compresses nothing. -->
      <plugin>
        <groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version>
        <executions>
          <execution>
            <id>deb</id>
            <phase>package</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <deb>${project.build.directory}/anneal_${project.version}_all.deb</deb>
              <controlDir>${package}/deb</controlDir>
              <compression>none</compression>
              <changesEnabled>false</changesEnabled>
              <attach>false</attach>
              <dataSet>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/anneal</src>
                  <excludes>anneal,lib/classes.*</excludes>
                  <mapper><type>perm</type><prefix>/usr/lib/anneal</prefix><filemode>644</filemode></mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/anneal/anneal</src>
                  <mapper><type>perm</type><prefix>/usr/lib/anneal</prefix><filemode>755</filemode></mapper>
                </data>
                <data><type>link</type><symlink>true</symlink><linkName>/usr/bin/anneal</linkName><linkTarget>../lib/anneal/anneal</linkTarget></data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/../docs</src>
                  <includes>*.md</includes>
                  <mapper><type>perm</type><prefix>/usr/share/doc/anneal</prefix><filemode>644</filemode></mapper>
                </data>
                <data><type>file</type><src>${completion}/bash-completion/completions/anneal</src><dst>/usr/share/bash-completion/completions/anneal</dst></data>
                <data><type>file</type><src>${completion}/zsh/site-functions/_anneal</src><dst>/usr/share/zsh/vendor-completions/_anneal</dst></data>
                <data><type>file</type><src>${completion}/fish/vendor_completions.d/anneal.fish</src><dst>/usr/share/fish/vendor_completions.d/anneal.fish</dst></data>
                <data><type>file</type><src>${package}/anneal-data.service</src><dst>/usr/lib/systemd/system/anneal-data.service</dst></data>
                <data><type>file</type><src>${package}/anneal-meta.service</src><dst>/usr/lib/systemd/system/anneal-meta.service</dst></data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/../deploy</src>
                  <includes>alerts/*,dashboards/*</includes>
                  <mapper><type>perm</type><prefix>/usr/share/anneal</prefix><filemode>644</filemode></mapper>
                </data>
                <data><type>file</type><src>${package}/data.toml</src><dst>/etc/anneal/data.toml</dst><conffile>true</conffile></data>
                <data><type>file</type><src>${package}/meta.toml</src><dst>/etc/anneal/meta.toml</dst><conffile>true</conffile></data>
                <data><type>file</type><src>${package}/environment</src><dst>/etc/anneal/environment</dst><conffile>true</conffile></data>
                <data><type>file</type><src>${package}/logrotate</src><dst>/etc/logrotate.d/anneal</dst><conffile>true</conffile></data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>de.dentrassi.maven</groupId><artifactId>rpm</artifactId><version>1.13.0</version>
        <executions>
          <execution>
            <id>rpm</id>
            <phase>package</phase>
            <goals><goal>rpm</goal></goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <packageName>anneal</packageName>
              <summary>Time series database that runs as a cluster</summary>
              <description>Speaks the HTTP API and the query language of InfluxDB 1.x. Data nodes hold replicas and repair them by themselves, meta nodes know who owns what.</description>
              <license>Apache-2.0</license>
              <group>Applications/Databases</group>
              <attach>false</attach>
              <skipSigning>true</skipSigning>
              <evalHostname>false</evalHostname>
              <requires>
                <!-- Not every distribution tells the version in the same way. -->
                <require><name>(java-headless &gt;= 1:25 or java-25-headless or temurin-25-jdk)</name></require>
                <require><name>rpmlib(RichDependencies)</name><version>4.12.0-1</version><flags>LESS,EQUAL,RPMLIB</flags></require>
              </requires>
              <prerequisites><prerequisite>/usr/sbin/useradd</prerequisite></prerequisites>
              <beforeInstallation><file>${package}/rpm/pre</file></beforeInstallation>
              <afterInstallation><file>${package}/rpm/post</file></afterInstallation>
              <beforeRemoval><file>${package}/rpm/preun</file></beforeRemoval>
              <afterRemoval><file>${package}/rpm/postun</file></afterRemoval>
              <defaultRuleset>files</defaultRuleset>
              <rulesets>
                <ruleset>
                  <id>files</id>
                  <rules>
                    <rule><when><type>directory</type></when><mode>0755</mode></rule>
                    <rule><when><type>file</type></when><mode>0644</mode></rule>
                    <rule><user>root</user><group>root</group></rule>
                  </rules>
                </ruleset>
              </rulesets>
              <entries>
                <entry><name>/usr/lib/anneal</name><directory>true</directory></entry>
                <entry>
                  <name>/usr/lib/anneal</name>
                  <collect><from>${project.build.directory}/anneal</from><excludes><exclude>anneal</exclude><exclude>lib/classes.*</exclude></excludes></collect>
                </entry>
                <entry><name>/usr/lib/anneal/anneal</name><file>${project.build.directory}/anneal/anneal</file><mode>0755</mode></entry>
                <entry><name>/usr/bin/anneal</name><linkTo>../lib/anneal/anneal</linkTo></entry>
                <entry><name>/usr/share/doc/anneal</name><directory>true</directory></entry>
                <entry>
                  <name>/usr/share/doc/anneal</name>
                  <collect><from>${project.basedir}/../docs</from><includes><include>*.md</include></includes><directories>false</directories></collect>
                </entry>
                <entry><name>/usr/share/anneal</name><directory>true</directory></entry>
                <entry><name>/usr/share/anneal/alerts</name><directory>true</directory></entry>
                <entry><name>/usr/share/anneal/dashboards</name><directory>true</directory></entry>
                <entry>
                  <name>/usr/share/anneal</name>
                  <collect><from>${project.basedir}/../deploy</from><includes><include>alerts/*</include><include>dashboards/*</include></includes></collect>
                </entry>
                <entry><name>/etc/anneal</name><directory>true</directory><group>anneal</group><mode>0750</mode></entry>
                <entry><name>/var/lib/anneal</name><directory>true</directory><user>anneal</user><group>anneal</group><mode>0750</mode></entry>
                <entry><name>/var/log/anneal</name><directory>true</directory><user>anneal</user><group>anneal</group><mode>0750</mode></entry>
                <entry><name>/usr/share/bash-completion/completions/anneal</name><file>${completion}/bash-completion/completions/anneal</file></entry>
                <entry><name>/usr/share/zsh/site-functions/_anneal</name><file>${completion}/zsh/site-functions/_anneal</file></entry>
                <entry><name>/usr/share/fish/vendor_completions.d/anneal.fish</name><file>${completion}/fish/vendor_completions.d/anneal.fish</file></entry>
                <entry><name>/usr/lib/systemd/system/anneal-data.service</name><file>${package}/anneal-data.service</file></entry>
                <entry><name>/usr/lib/systemd/system/anneal-meta.service</name><file>${package}/anneal-meta.service</file></entry>
                <entry><name>/etc/anneal/data.toml</name><file>${package}/data.toml</file><configuration>true</configuration><noreplace>true</noreplace></entry>
                <entry><name>/etc/anneal/meta.toml</name><file>${package}/meta.toml</file><configuration>true</configuration><noreplace>true</noreplace></entry>
                <entry><name>/etc/anneal/environment</name><file>${package}/environment</file><configuration>true</configuration><noreplace>true</noreplace></entry>
                <entry><name>/etc/logrotate.d/anneal</name><file>${package}/logrotate</file><configuration>true</configuration><noreplace>true</noreplace></entry>
              </entries>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <id>release</id>
            <phase>verify</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <finalName>anneal-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors><descriptor>src/main/assembly/release.xml</descriptor></descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile><id>bench</id><properties><it.forks>1</it.forks></properties></profile>
    <profile>
      <!-- Asks the National Vulnerability Database, online, about every jar that is shipped:
           mvn -Padvisories -DskipTests verify. Minutes with a key in NVD_API_KEY, hours the first time without. -->
      <id>advisories</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.owasp</groupId><artifactId>dependency-check-maven</artifactId><version>13.0.0</version>
            <configuration>
              <failBuildOnCVSS>4</failBuildOnCVSS>
              <nvdApiKeyEnvironmentVariable>NVD_API_KEY</nvdApiKeyEnvironmentVariable>
              <ossIndexAnalyzerEnabled>false</ossIndexAnalyzerEnabled>
            </configuration>
            <executions><execution><goals><goal>check</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
