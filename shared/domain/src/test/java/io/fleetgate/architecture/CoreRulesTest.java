package io.fleetgate.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.fleetgate.architecture.MainClasses.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.fleetgate.core.problem.PlantedClock;
import org.junit.jupiter.api.Test;

/** Keeps the domain module pure. The classes are counted, so that the rules cannot pass on an empty import. */
class CoreRulesTest {
    private static final ArchRule NO_CLOCK = noClasses()
            .that()
            .resideInAPackage("io.fleetgate..")
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.time.Clock")
            .orShould()
            .callMethod("java.time.Instant", "now");

    @Test
    void importsTheDomainClasses() {
        assertThat(CLASSES.size()).isGreaterThan(100);
    }

    @Test
    void theCoreHasNoClock() {
        NO_CLOCK.check(CLASSES);
    }

    @Test
    void aPlantedClockIsFound() {
        JavaClasses planted = new ClassFileImporter().importClasses(PlantedClock.class);

        assertThatThrownBy(() -> NO_CLOCK.check(planted)).isInstanceOf(AssertionError.class);
    }

    @Test
    void theCoreDoesNoInputOrOutputLoggingOrThreading() {
        noClasses()
                .that()
                .resideInAPackage("io.fleetgate..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.nio.file..", "java.net..", "java.util.concurrent..", "org.slf4j..", "java.util.logging..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.io\\.(File|Console).*|java\\.lang\\.Thread")
                .check(CLASSES);
    }

    @Test
    void theCoreHasNoRandomness() {
        noClasses()
                .that()
                .resideInAPackage("io.fleetgate..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.util\\.Random|java\\.security\\.SecureRandom|java\\.lang\\.Math\\.random")
                .orShould()
                .callMethod("java.util.UUID", "randomUUID")
                .check(CLASSES);
    }

    @Test
    void onlyTheApiPackageKnowsTheKubernetesClient() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.fleetgate.api..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fabric8..")
                .check(CLASSES);
    }

    @Test
    void theConflictResolverKnowsNoStore() {
        noClasses()
                .that()
                .resideInAPackage("io.fleetgate.rollout.conflict..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.fleetgate.core.store..",
                        "io.fleetgate.rollout.resolution..",
                        "io.fleetgate.rollout.binding..",
                        "io.fleetgate.api..")
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.fleetgate.(**)").should().beFreeOfCycles().check(CLASSES);
    }
}
