package io.fleetgate.process;

import java.util.Objects;

/** The version and the commit of this build. */
public final class Version {

    private Version() {}

    /**
     * The output of {@code --version}. Scripts take the version from the end of the first line. Classes that do not run from a jar have
     * the version "development". {@code deploy/dist} puts the commit into the launchers' JVM options.
     */
    public static String of(String program) {
        String version =
                Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "development");
        return "%s %s%ncommit %s".formatted(program, version, System.getProperty("fleetgate.commit", "unknown"));
    }
}
