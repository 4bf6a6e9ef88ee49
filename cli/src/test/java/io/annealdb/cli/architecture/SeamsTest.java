package io.annealdb.cli.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Time, chance and waiting come in from outside, so that a seed can play whole nodes; and nothing
 * is shared between the nodes of a process.
 */
@Tag("long") // reads all classes
class SeamsTest {
    /** Where the outside is let in: each waits for a real thread or a real library. */
    private static final Set<String> EDGES =
            Set.of(
                    "io.annealdb.meta.log.Leadership",
                    "io.annealdb.meta.log.RaftLog",
                    "io.annealdb.meta.log.LeaderClient",
                    // Waits for threads of its own to end, whatever the wall clock says.
                    "io.annealdb.meta.repair.RepairRunner",
                    "io.annealdb.repair.compare.Sleeper",
                    // Tells the coordinator over a real network, not too often.
                    "io.annealdb.data.peer.grpc.HopCall",
                    // Wires a node to the real world.
                    "io.annealdb.data.node.DataNode",
                    // The name of a new data folder: nothing is decided by it but "the same or
                    // not".
                    "io.annealdb.storage.engine.FolderIdentity");

    @Test
    void timeIsPassedIn() {
        deciding().should().callMethod(System.class, "currentTimeMillis").check(ProductionCode.ALL);
        deciding().should().callMethod(System.class, "nanoTime").check(ProductionCode.ALL);
        deciding().should().callMethod(Instant.class, "now").check(ProductionCode.ALL);
        deciding().should().callMethod(Clock.class, "systemUTC").check(ProductionCode.ALL);
    }

    @Test
    void chanceIsPassedIn() {
        deciding().should().callConstructor(Random.class).check(ProductionCode.ALL);
        deciding().should().callMethod(Math.class, "random").check(ProductionCode.ALL);
        deciding()
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
                .check(ProductionCode.ALL);
        deciding()
                .should()
                .callMethod(java.util.UUID.class, "randomUUID")
                .check(ProductionCode.ALL);
    }

    @Test
    void nobodySleeps() {
        deciding().should().callMethod(Thread.class, "sleep", long.class).check(ProductionCode.ALL);
    }

    @Test
    void theImageIsPure() {
        noClasses()
                .that()
                .resideInAPackage("io.annealdb.image..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.io..", "java.nio.file..", "java.net..", "io.grpc..")
                .check(ProductionCode.ALL);
    }

    @Test
    void nothingStaticChanges() {
        noFields()
                .that()
                .areDeclaredInClassesThat(ours())
                .and()
                .areStatic()
                .should()
                .notHaveModifier(JavaModifier.FINAL)
                .check(ProductionCode.ALL);
    }

    private static GivenClassesConjunction deciding() {
        return noClasses().that(ours()).and(notAtTheEdge());
    }

    private static DescribedPredicate<JavaClass> ours() {
        return DescribedPredicate.describe(
                "written by us",
                type ->
                        type.getPackageName().startsWith("io.annealdb")
                                && !type.getPackageName().startsWith("io.annealdb.proto")
                                && !type.getSimpleName().startsWith("InfluxQlParser")
                                && !type.getSimpleName().startsWith("InfluxQlLexer"));
    }

    private static DescribedPredicate<JavaClass> notAtTheEdge() {
        return DescribedPredicate.describe(
                "not at the edge",
                type ->
                        !type.getPackageName().startsWith("io.annealdb.cli")
                                && !EDGES.contains(outermost(type).getName()));
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(SeamsTest::outermost).orElse(type);
    }
}
