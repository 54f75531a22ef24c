# `make demo` and `make test` need only a JDK 25, Maven, make and curl.
SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.PHONY: help demo serve playground test crash-points gotest fuzz e2e e2e-tools plan-accuracy preview-deed rotation-soak bench bench-push bench-plan crds manifests image dist version release install format lint verify clean jdk go

export JAVA_HOME := $(shell deploy/launcher/find-jdk javac 2>/dev/null)
# A build is too short for the optimizing compiler, which would take a core away from it.
MAVEN_OPTS ?= --sun-misc-unsafe-memory-access=allow -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
export MAVEN_OPTS
MVN := mvn -B -ntp $(MAVEN_FLAGS)
WRITE_CLASSPATH := dependency:build-classpath -Dmdep.outputFile=target/test.classpath
IMAGE := deploy/image/target/fleetgate.tar
TESTS := all
# Some shells export NAME, so only the command line sets it.
NAME :=
COMMIT := $(shell deploy/commit)

help: ## Show this list
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / {printf "  make %-13s %s\n", $$1, $$2}' Makefile

demo: dist ## Preview a change of an example fleet with curl; stops what it started
	@docs/examples/demo

serve: dist ## Serve the example fleet until Ctrl-C
	@docs/examples/demo serve

playground: dist test/e2e/target/test.classpath ## A real control plane, a registry and Fleetgate with the example fleet, until Ctrl-C (needs Go)
	@test/e2e/controlplane/build >/dev/null
	@test/e2e/debian/unpack docker-registry usr/bin/docker-registry >/dev/null
	@test/e2e/run playground.Playground

test: LONG = false
test: jdk ## Unit tests and tests over real HTTPS; no cluster. LONG=true runs many more random cases
	$(MVN) verify -pl '!test/e2e' -Dfleetgate.test.long=$(LONG)

crash-points: SAMPLE ?= all
crash-points: SEED ?= 1
crash-points: jdk ## Inject a fault at every API call of the operator, or at SAMPLE of them from SEED; no cluster
	@mkdir -p operator/target
	$(MVN) -q integration-test -Pcrash-points -pl operator -am -DskipTests -Dcrash.sample=$(SAMPLE) -Dcrash.seed=$(SEED) \
	  2>operator/target/crash-points.log

gotest: go ## Vet and test the benchmark's programs in Go (needs Go)
	cd test/bench/go && export GOWORK=off GOFLAGS= && go vet ./... && go test ./...

fuzz: SECONDS = 60
fuzz: jdk ## Fuzz templates, YAML and value escaping for SECONDS each
	@rm -rf test/fuzz/target/lib
	$(MVN) -q package -DskipTests -Pfuzz -pl test/fuzz -am
	test/fuzz/run $(SECONDS)

e2e: ORDER = name
e2e: e2e-tools $(IMAGE) ## Against a real kube-apiserver; ONLY=CLASS runs one class, TESTS=sample those of CI, ORDER=reverse reverses them (needs Go)
	$(MVN) verify $(WRITE_CLASSPATH) -Pe2e -pl test/e2e -am -DskipUnitTests -Dfleetgate.e2e.order=$(ORDER) \
	  $(if $(filter sample,$(TESTS)),'-De2e.suites=**/run/Sample?*' $(if $(ONLY),-DexcludedGroups=not-in-sample)) \
	  $(if $(ONLY),-Dit.test=$(ONLY) -Dtest.forks=1 -Dfailsafe.failIfNoSpecifiedTests=false)

# A test builds what it misses, but two JVMs must not do that at the same time.
e2e-tools: go jdk
	test/e2e/controlplane/build >/dev/null
	test/e2e/helm/build >/dev/null
	test/e2e/debian/unpack haproxy usr/sbin/haproxy >/dev/null
	test/e2e/debian/unpack prometheus usr/bin/promtool >/dev/null
	test/e2e/debian/unpack docker-registry usr/bin/docker-registry >/dev/null
	test/e2e/flux/fetch >/dev/null
	test/e2e/baseline/build >/dev/null
ifeq ($(TESTS)$(ONLY),all)
	test/e2e/controlplane/fetch-oldest >/dev/null
	test/e2e/baseline/build 0.1.0 >/dev/null
endif

plan-accuracy: COUNT ?= 200
plan-accuracy: SEED ?= 1
plan-accuracy: go dist test/e2e/target/test.classpath ## Compare the plans of COUNT random change sets from SEED with kubectl apply and the pushed charts (needs Go)
	FLEETGATE_JAVA_FLAGS=-XX:TieredStopAtLevel=1 test/e2e/run planaccuracy.PlanAccuracy $(COUNT) $(SEED)

preview-deed: plan-accuracy # Alias

rotation-soak: go dist ## Rotate certificates under load for a minute and count failed calls (needs Go)
	test/e2e/controlplane/build >/dev/null
	$(MVN) -q integration-test -Protation-soak -pl test/e2e -am -DskipTests

bench: go image test/e2e/target/test.classpath ## All benchmarks, or NAME=fleet for one; docs/development/benchmarks.md has the names (needs Go)
	$(MVN) -q package -DskipTests -pl test/bench -am
	test/bench/run $(NAME)

bench-push: go dist test/e2e/target/test.classpath ## Only the renderer, as with NAME=push (needs Go)
	test/bench/run push

bench-plan: dist ## Only the text plan of an upgrade, as with NAME=plan
	$(MVN) -q package -DskipTests -pl test/bench -am
	test/bench/run plan

crds: jdk ## Generate deploy/crds and the CRD reference from the Java types
	$(MVN) -q -pl shared/domain test-compile exec:java@crds exec:java@crd-reference

manifests: crds ## Generate the chart's roles and rules from the code, and deploy/kubernetes and the values reference from the chart
	$(MVN) -q -pl shared/domain test-compile exec:java@rules exec:java@values-reference
	$(MVN) -q process-test-classes -Paccess -pl operator -am
	HELM=$$(test/e2e/helm/build)/4/helm deploy/render

image: dist ## Build the container image into deploy/image/target, without a container engine
	deploy/image/build

$(IMAGE): dist/.built
	deploy/image/build

dist: dist/.built ## Build dist/bin and dist/lib

version: VERSION :=
version: ## Print the version, or set it everywhere with VERSION=1.2.3
	@deploy/version $(VERSION)

release: dist ## Package the programs and the chart, with checksums, into target/release
	@deploy/release

install: PREFIX ?= /usr/local
install: dist ## Install the programs below PREFIX (default: /usr/local); honours DESTDIR
	rm -rf "$(DESTDIR)$(PREFIX)/lib/fleetgate"
	mkdir -p "$(DESTDIR)$(PREFIX)/lib/fleetgate" "$(DESTDIR)$(PREFIX)/bin"
	tar -C dist -cf - bin lib | tar -C "$(DESTDIR)$(PREFIX)/lib/fleetgate" --no-same-owner -xf -
	for program in dist/bin/*; do ln -sf "../lib/fleetgate/bin/$${program##*/}" "$(DESTDIR)$(PREFIX)/bin/"; done

# dist/.built holds the commit that the programs print, so another commit needs another build.
ifneq ($(COMMIT),$(shell cat dist/.built 2>/dev/null))
.PHONY: dist/.built
endif
dist/.built: $(shell find pom.xml shared certs webhook operator cli deploy docs/schemas docs/examples/changes \
  \( -path '*/target' -o -path '*/src/test' \) -prune -o -type f -print) | jdk
	@echo "building dist/ (a minute on a fresh machine) ..." >&2
	@deploy/dist
	@echo '$(COMMIT)' >$@

test/e2e/target/test.classpath: dist/.built test/e2e/pom.xml $(shell find test/e2e/src -type f)
	@echo "compiling the e2e module ..." >&2
	@$(MVN) -q package $(WRITE_CLASSPATH) -DskipTests -pl test/e2e -am
	@touch $@

format: jdk ## Format all Java code
	$(MVN) -q spotless:apply

# Scripts that are older than the check and do not pass it.
UNCHECKED_SCRIPTS := deploy/image/build deploy/launcher/fleetgate* deploy/render deploy/training/run test/e2e/container/run

lint: jdk ## Check Java code with Spotless, Error Prone and NullAway, and scripts with ShellCheck
	$(MVN) -q spotless:check
	$(MVN) -Plint test-compile
	git grep -lE '^#!.*\b(ba)?sh$$' -- ':!*.md' ':!*.java' $(UNCHECKED_SCRIPTS:%=':!%') \
	  | xargs "$$(test/e2e/debian/unpack shellcheck usr/bin/shellcheck)/shellcheck"

verify: ## The stages of CI with whole suites instead of samples
	.ci/run all

clean: jdk ## Remove everything that was built
	$(MVN) -q clean
	rm -rf dist

jdk:
	@deploy/launcher/find-jdk javac >/dev/null

go:
	@command -v go >/dev/null || { echo "this needs Go 1.26 or newer: install it, and see that 'go' is on the PATH" >&2; exit 1; }
