package io.fleetgate.webhook.tls;

import io.fleetgate.certs.CertificateSet;
import io.fleetgate.certs.CertificateVerdict;
import io.fleetgate.certs.CertificatesException;
import io.fleetgate.certs.ServingCertificate;
import io.fleetgate.certs.TlsMaterial;
import io.fleetgate.certs.directory.CertificateDirectory;
import io.fleetgate.webhook.config.CertificateSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the certificates in a directory. It is polled every second, because a mounted Secret is updated by swapping a
 * symlink, which raises no file event. A new set replaces the previous one only after it passes validation. Open
 * connections are never affected.
 */
public final class ServedCertificates implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServedCertificates.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final SslContextFactory.Server listener = new SslContextFactory.Server();
    private final String password = UUID.randomUUID().toString();
    private final CountDownLatch first = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CertificateDirectory directory;
    private final CertificateSource source;
    private final Optional<ClientAuthority> clients;
    private volatile Optional<ServingCertificate> served = Optional.empty();
    private volatile List<String> rejections = List.of();
    private Optional<CertificateSet> accepted = Optional.empty();

    /**
     * Reads the directory once.
     *
     * @param clientCa the CA of optional client certificates; it is not reloaded
     * @throws CertificatesException if the directory is not mounted and its content is unusable
     */
    public ServedCertificates(CertificateSource source, Optional<Path> clientCa) {
        this.clients = clientCa.map(ClientAuthority::read);
        listener.setWantClientAuth(clientCa.isPresent());
        this.source = source;
        this.directory = new CertificateDirectory(source.folder());
        if (source.isMounted()) {
            read();
        } else {
            serve(directory.loadOrIssue(source.names(), Instant.now()));
        }
    }

    /** The TLS factory for the connector. Handshakes fail until there is a certificate. */
    public SslContextFactory.Server listener() {
        return listener;
    }

    /** Starts reloading the directory. Call it after the server has started. */
    public void startReloading() {
        Thread.ofPlatform().daemon().name("certificates").start(this::readUntilClosed);
    }

    public Optional<ClientAuthority> clients() {
        return clients;
    }

    public Optional<ServingCertificate> current() {
        return served;
    }

    /** The earliest expiry in the chain; the epoch if there is no certificate. */
    public Instant notAfter() {
        return served.stream()
                .flatMap(serving -> serving.chain().stream())
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** Blocks until a certificate is available. */
    public void awaitFirst() throws InterruptedException {
        first.await();
    }

    /** Why clients cannot connect; empty if they can. */
    public List<String> missing() {
        if (served.isEmpty()) {
            List<String> causes = rejections;
            return List.of("there is no usable certificate in " + source.folder() + " yet"
                    + (causes.isEmpty() ? "" : "; " + String.join("; ", causes)));
        }
        return Instant.now().isAfter(notAfter())
                ? List.of("the certificate expired at " + notAfter() + "; put a renewed one into " + source.folder())
                : List.of();
    }

    /** Why the files in the directory are not served, one message each. */
    public List<String> notices() {
        return rejections;
    }

    @Override
    public void close() {
        closed.countDown();
    }

    private void readUntilClosed() {
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                read();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A rejected set is checked again even if it is unchanged, because it may have become valid since. */
    private void read() {
        try {
            CertificateSet set = directory.read();
            refuse(accepted.equals(Optional.of(set)) ? List.of() : take(set));
        } catch (CertificatesException e) {
            refuse(List.of(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            // All replicas read the same files, so a bad file must not crash them all at once.
            refuse(List.of("not served: cannot check the certificate files: "
                    + e.getClass().getSimpleName()));
        }
    }

    /** Serves the set if it is valid, and returns its problems otherwise. */
    private List<String> take(CertificateSet set) {
        long start = System.nanoTime();
        return switch (set.check(source.names(), Instant.now())) {
            case CertificateVerdict.Refused refused ->
                refused.problems().stream()
                        .map(problem -> "not served: " + problem.file().fileName() + " " + problem.message())
                        .toList();
            case CertificateVerdict.Usable(TlsMaterial material) -> {
                if (!served.equals(Optional.of(material.serving()))) {
                    serve(material);
                    LOG.atInfo()
                            .addKeyValue(
                                    "serial",
                                    material.serving().leaf().getSerialNumber().toString(16))
                            .addKeyValue(
                                    "millis",
                                    Duration.ofNanos(System.nanoTime() - start).toMillis())
                            .log("serving certificate loaded");
                }
                accepted = Optional.of(set);
                yield List.of();
            }
        };
    }

    private void refuse(List<String> problems) {
        if (rejections.isEmpty() && !problems.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("folder", source.folder())
                    .addKeyValue("problems", problems)
                    .log("failed to load the certificates");
        }
        rejections = problems;
    }

    /**
     * Builds the context before swapping it in, so that no handshake waits and a rejected key leaves the old context in
     * place.
     */
    private void serve(TlsMaterial material) {
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(material.keyStore(password.toCharArray()), password.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys.getKeyManagers(),
                    clients.stream().map(ClientAuthority::forHandshake).toArray(TrustManager[]::new),
                    null);
            if (listener.isStarted()) {
                listener.reload(factory -> factory.setSslContext(context));
            } else {
                listener.setSslContext(context);
            }
        } catch (Exception e) {
            throw new CertificatesException(
                    "Cannot serve the certificates in " + source.folder() + ": " + e.getMessage(), e);
        }
        served = Optional.of(material.serving());
        first.countDown();
    }
}
