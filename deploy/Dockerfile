# One image for every kind of node and for the operator's commands; docs/containers.md says how to run it:
#   docker build -f deploy/Dockerfile -t annealdb:0.1.0 .
FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -q -DskipTests -Dspotless.check.skip=true -Dpackages.skip=true package \
 && mv cli/target/anneal /opt/annealdb
# What the program uses of Java, the compiler included: Chronicle Map compiles as it runs. Libraries name java.desktop
# too, and do without. Then its classes and those of the program are archived, so that nodes start in half the time.
ENV JAVA_HOME=/opt/jre
RUN "$(dirname "$(readlink -f "$(command -v javac)")")/jlink" --output "$JAVA_HOME" \
        --strip-java-debug-attributes --no-header-files --no-man-pages --compress zip-6 --add-modules \
java.compiler,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,\
jdk.compiler,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.unsupported,jdk.zipfs \
 && /opt/annealdb/anneal rehearse
# The native libraries that jars bring: a node would unpack them in /tmp, from where a container may not load any.
# Of aircompressor only the Java code is used.
RUN case $(uname -m) in x86_64) arch='amd64|x86.64' ;; *) arch='aarch_?64' ;; esac \
 && mkdir /opt/native /tmp/jars && cd /tmp/jars \
 && for jar in $(grep -l '\.so' /opt/annealdb/lib/*.jar); do jar xf "$jar"; done \
 && find . -name '*.so' | grep -E "(META-INF/native/.*_|/linux[-/])($arch)" | grep -v aircompressor \
    | xargs cp -t /opt/native

FROM debian:bookworm-slim
RUN groupadd --gid 8086 anneal \
 && useradd --uid 8086 --gid anneal --home-dir /var/lib/annealdb --create-home --skel /var/empty anneal
COPY --from=build /opt/jre /opt/jre
COPY --from=build /opt/native /usr/java/packages/lib
COPY --from=build /opt/annealdb /opt/annealdb
COPY deploy/answers.sh /opt/annealdb/answers.sh
RUN ln -s /opt/annealdb/anneal /usr/local/bin/anneal
# The heap follows the memory that the container may have; the other half is for what is outside of the heap, and files.
ENV JAVA_HOME=/opt/jre ANNEAL_HEAP=50%
# By number, so that Kubernetes sees that it is not root.
USER 8086:8086
WORKDIR /var/lib/annealdb
VOLUME /var/lib/annealdb
# 8086 HTTP, 8087 gossip, 8088 data node gRPC, 8089 Raft, 8091 meta node gRPC, 8092 HTTP of a meta node
EXPOSE 8086 8087 8088 8089 8091 8092
HEALTHCHECK --interval=10s --timeout=6s --start-period=10m CMD ["/opt/annealdb/answers.sh"]
ENTRYPOINT ["anneal"]
CMD ["--help"]
