package io.fleetgate.operator.runtime.health;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fleetgate.certs.TlsMaterial;
import io.fleetgate.process.ListenAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Serves health checks and metrics over HTTPS.
 *
 * <p>{@code /livez} succeeds whenever the server responds. {@code /readyz} returns {@code ok}, or one line per reason
 * why the process is not ready, followed by one line per warning. {@code /metrics} uses the Prometheus text format.
 */
public final class HealthServer implements AutoCloseable {
    private static final int BACKLOG = 16;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int UNAVAILABLE = 503;

    static {
        // The JDK server takes these only as system properties, read when the first server is created. Times are in
        // seconds.
        System.setProperty("sun.net.httpserver.maxReqTime", "10");
        System.setProperty("sun.net.httpserver.maxRspTime", "30");
        System.setProperty("jdk.httpserver.maxConnections", "100");
    }

    private final ListenAddress address;
    private final HttpsServer server;

    /**
     * Binds the address. Requests are served after {@link #start}.
     *
     * @param missing the reasons why the process is not ready
     * @param notices warnings that do not affect readiness
     * @throws IOException if the address cannot be bound; the message says why
     */
    public HealthServer(
            ListenAddress address,
            TlsMaterial tls,
            Supplier<List<String>> missing,
            Supplier<List<String>> notices,
            Metrics metrics)
            throws IOException {
        this.server = HttpsServer.create();
        this.server.setHttpsConfigurator(new HttpsConfigurator(context(tls)));
        this.server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        this.server.createContext("/", exchange -> respond(exchange, missing, notices, metrics));
        try {
            this.server.bind(new InetSocketAddress(address.host(), address.port()), BACKLOG);
        } catch (BindException e) {
            throw new IOException(
                    "cannot listen on " + address + ": " + e.getMessage() + "; choose another address with --listen",
                    e);
        }
        this.address = address.withPort(server.getAddress().getPort());
    }

    /** Starts serving. Returns the address with the actual port. */
    public ListenAddress start() {
        server.start();
        return address;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private static void respond(
            HttpExchange exchange, Supplier<List<String>> missing, Supplier<List<String>> notices, Metrics metrics)
            throws IOException {
        if (!exchange.getRequestMethod().equals("GET")) {
            respond(exchange, METHOD_NOT_ALLOWED, "only GET is allowed\n");
            return;
        }
        switch (exchange.getRequestURI().getPath()) {
            case "/livez" -> respond(exchange, OK, "ok\n");
            case "/readyz" -> respondReadiness(exchange, missing.get(), notices.get());
            case "/metrics" -> respond(exchange, OK, metrics.text());
            case "/statusz" -> respond(exchange, OK, "{\"memoryUsage\":" + metrics.memoryUsage() + "}\n");
            default -> respond(exchange, NOT_FOUND, "not found\n");
        }
    }

    private static void respondReadiness(HttpExchange exchange, List<String> missing, List<String> notices)
            throws IOException {
        boolean isReady = missing.isEmpty();
        List<String> lines = new ArrayList<>(isReady ? List.of("ok") : missing);
        lines.addAll(notices);
        respond(exchange, isReady ? OK : UNAVAILABLE, String.join("\n", lines) + "\n");
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static SSLContext context(TlsMaterial tls) {
        try {
            char[] password = UUID.randomUUID().toString().toCharArray();
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(tls.keyStore(password), password);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a TLS context from the certificates", e);
        }
    }
}
