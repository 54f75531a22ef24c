# Runs `make image` in a container, for builds on macOS or for another architecture. CI does not build this file.
# See docs/start/platforms.md.

# This stage must run on the target platform, because the image gets its JDK and C library.
FROM maven:3.9-eclipse-temurin-25 AS build
RUN apt-get update && apt-get install --yes --no-install-recommends curl make
WORKDIR /src
COPY . .
# The build context has no .git. Pass --build-arg FLEETGATE_COMMIT="$(deploy/commit)", or --version prints "commit unknown".
ARG FLEETGATE_COMMIT
RUN make image && chmod -R a+rX deploy/image/target/root && chmod 1777 deploy/image/target/root/tmp

# The same settings as in deploy/image/pom.xml.
FROM scratch
COPY --from=build /src/deploy/image/target/root/ /
USER 65532:65532
WORKDIR /tmp
ENTRYPOINT ["/opt/fleetgate/jre/bin/java", "@/opt/fleetgate/fleetgate-webhook.options", "io.fleetgate.webhook.Main"]
