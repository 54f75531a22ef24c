package io.fleetgate.operator;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.fleetgate.tenancy.Tenancy;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The direction of imports: the wiring, the features side by side, the packages that they share, and the runtime. */
class OperatorLayersTest {
    private static final String OPERATOR = "io.fleetgate.operator";
    private static final int CLASSES_AT_LEAST = 200;

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(OPERATOR);

    @Test
    void importsTheOperatorClasses() {
        assertThat(CLASSES).hasSizeGreaterThan(CLASSES_AT_LEAST);
    }

    @Test
    void layersImportOnlyLowerLayers() {
        layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("wiring")
                .definedBy(OPERATOR)
                .layer("features")
                .definedBy(packages("rollout", "templates", "tenancy", "webhookconfig"))
                .layer("shared")
                .definedBy(packages("access", "config", "oci"))
                .layer("runtime")
                .definedBy(packages("runtime"))
                .whereLayer("features")
                .mayOnlyAccessLayers("shared", "runtime")
                .whereLayer("shared")
                .mayOnlyAccessLayers("runtime")
                .whereLayer("runtime")
                .mayNotAccessAnyLayer()
                .ensureAllClassesAreContainedInArchitecture()
                .check(CLASSES);
    }

    @Test
    void featuresDoNotImportEachOther() {
        slices().matching(OPERATOR + ".(rollout|templates|tenancy|webhookconfig)..")
                .should()
                .notDependOnEachOther()
                .check(CLASSES);
    }

    @Test
    void theRuntimeImportsNoFeatureOfTheDomain() {
        importsNone(
                        "runtime",
                        resideInAnyPackage(
                                "io.fleetgate.rollout..", "io.fleetgate.templates..", "io.fleetgate.tenancy.."))
                .check(CLASSES);
    }

    /** The coordinator passes the tenancy mode on to its caches, which wait for the handoff of a namespace. */
    @Test
    void aFeatureImportsNoOtherFeatureOfTheDomain() {
        importsNone("rollout", resideInAnyPackage("io.fleetgate.templates..", "io.fleetgate.tenancy.."))
                .check(CLASSES);
        importsNone("tenancy", resideInAnyPackage("io.fleetgate.rollout..", "io.fleetgate.templates.."))
                .check(CLASSES);
        importsNone(
                        "templates",
                        resideInAnyPackage("io.fleetgate.rollout..", "io.fleetgate.tenancy..")
                                .and(not(type(Tenancy.class))))
                .check(CLASSES);
    }

    @Test
    void anImportIsFound() {
        ArchRule broken = importsNone("rollout", resideInAnyPackage("io.fleetgate.rollout.."));

        assertThatThrownBy(() -> broken.check(CLASSES))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ObjectReconciler");
    }

    private static ArchRule importsNone(String name, DescribedPredicate<JavaClass> forbidden) {
        return noClasses().that().resideInAnyPackage(packages(name)).should().dependOnClassesThat(forbidden);
    }

    private static String[] packages(String... names) {
        return Stream.of(names).map(name -> OPERATOR + "." + name + "..").toArray(String[]::new);
    }
}
