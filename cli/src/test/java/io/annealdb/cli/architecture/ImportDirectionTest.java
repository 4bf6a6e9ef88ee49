package io.annealdb.cli.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The arrows of the architecture's table of folders point one way. */
@Tag("long") // reads all classes
class ImportDirectionTest {
    private static final String POINTS = "io.annealdb.points..";
    private static final String PROTO = "io.annealdb.proto..";
    private static final String WIRE = "io.annealdb.wire..";
    private static final String STORAGE = "io.annealdb.storage..";
    private static final String QUERY = "io.annealdb.query..";
    private static final String REPAIR = "io.annealdb.repair..";
    private static final String IMAGE = "io.annealdb.image..";
    private static final String META_CLIENT = "io.annealdb.meta.client..";

    @Test
    void pointsKnowNobody() {
        onlyOurs(POINTS);
    }

    @Test
    void wireKnowsPointsAndMessages() {
        onlyOurs(WIRE, POINTS, PROTO);
    }

    @Test
    void storageKnowsNoNetworkAndNoCluster() {
        onlyOurs(STORAGE, POINTS);
        noClasses()
                .that()
                .resideInAPackage(STORAGE)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.net..", "io.grpc..", "org.eclipse.jetty..")
                .check(ProductionCode.ALL);
    }

    @Test
    void queryKnowsNoStorage() {
        onlyOurs(QUERY, POINTS);
    }

    @Test
    void transferKnowsNoNetworkAndNoCluster() {
        onlyOurs("io.annealdb.transfer..", POINTS, PROTO);
        noClasses()
                .that()
                .resideInAPackage("io.annealdb.transfer..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.net..", "io.grpc..")
                .check(ProductionCode.ALL);
    }

    @Test
    void repairKnowsNoDiskAndNoNetwork() {
        onlyOurs(REPAIR, POINTS);
        noClasses()
                .that()
                .resideInAPackage(REPAIR)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.net..", "java.nio.file..", "java.nio.channels..", "io.grpc..")
                .check(ProductionCode.ALL);
    }

    @Test
    void imageKnowsPointsMessagesAndRepair() {
        onlyOurs(IMAGE, POINTS, PROTO, REPAIR);
    }

    @Test
    void metaKnowsNoDataNode() {
        onlyOurs("io.annealdb.meta..", IMAGE, POINTS, PROTO, REPAIR, WIRE);
    }

    @Test
    void dataNodesKnowOfMetaItsClientAlone() {
        onlyOurs(
                "io.annealdb.data..",
                IMAGE,
                POINTS,
                PROTO,
                REPAIR,
                WIRE,
                STORAGE,
                QUERY,
                META_CLIENT);
    }

    @Test
    void noTwoPackagesNeedEachOther() {
        slices().matching("io.annealdb.(**)").should().beFreeOfCycles().check(ProductionCode.ALL);
    }

    /** Of our own classes, those of a package use only themselves and the ones named. */
    private static void onlyOurs(String of, String... may) {
        String[] allowed = Stream.concat(Stream.of(of), Arrays.stream(may)).toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(of)
                .should()
                .onlyDependOnClassesThat(
                        resideInAPackage("io.annealdb..")
                                .negate()
                                .or(
                                        com.tngtech.archunit.core.domain.JavaClass.Predicates
                                                .resideInAnyPackage(allowed)))
                .check(ProductionCode.ALL);
    }
}
