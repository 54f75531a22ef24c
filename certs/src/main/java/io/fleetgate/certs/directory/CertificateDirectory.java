package io.fleetgate.certs.directory;

import io.fleetgate.certs.CertificateSet;
import io.fleetgate.certs.CertificateVerdict.Refused;
import io.fleetgate.certs.CertificateVerdict.Usable;
import io.fleetgate.certs.CertificatesException;
import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.certs.TlsMaterial;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;

/**
 * The certificate directory of a process: {@code ca.crt} (published as {@code caBundle}), {@code ca.key}, {@code
 * tls.crt} and {@code tls.key}. Existing files are never changed.
 *
 * <p>External certificates need only {@code tls.crt} and {@code tls.key}, and the directory may be read-only. Without
 * {@code ca.crt}, the root in {@code tls.crt} is published if present.
 */
public final class CertificateDirectory {
    private final Path directory;

    public CertificateDirectory(Path directory) {
        this.directory = directory;
    }

    /**
     * Loads the certificates, first issuing a set if there are none. Processes that start concurrently get the same
     * set.
     *
     * @param names the server's names, in addition to loopback
     * @throws CertificatesException if the directory is unusable or its certificates are invalid
     */
    public TlsMaterial loadOrIssue(SubjectAltNames names, Instant now) {
        CertificateSet set;
        try {
            set = readOrIssue(new CertificateFolder(directory), names, now);
        } catch (IOException e) {
            throw new CertificatesException(message(e), e);
        }
        return switch (set.check(names, now)) {
            case Usable(TlsMaterial material) -> material;
            case Refused refused -> throw new CertificatesException(directory.toString(), refused.problems());
        };
    }

    /**
     * Reads the files without validating them. Empty if the directory does not exist.
     *
     * @throws CertificatesException if a file cannot be read
     */
    public CertificateSet read() {
        try {
            return new CertificateFolder(directory).read();
        } catch (IOException e) {
            throw new CertificatesException(message(e), e);
        }
    }

    private CertificateSet readOrIssue(CertificateFolder folder, SubjectAltNames names, Instant now)
            throws IOException {
        folder.create();
        if (folder.isWritable()) {
            return DirectoryLock.holding(directory, () -> {
                folder.finishWriting();
                CertificateSet present = folder.read();
                if (present.isEmpty()) {
                    folder.write(CertificateSet.issue(names, now));
                    return folder.read();
                }
                return present;
            });
        }
        return readAsItIs(folder);
    }

    /** Reads a read-only directory, such as a mounted Secret. */
    CertificateSet readAsItIs(CertificateFolder folder) throws IOException {
        CertificateSet present = folder.read();
        if (present.isEmpty()) {
            throw new CertificatesException("The certificate directory " + directory
                    + " is empty and not writable; put tls.crt and tls.key there, or use a writable directory.");
        }
        return present;
    }

    private String message(IOException e) {
        String path = e instanceof FileSystemException at && at.getFile() != null ? at.getFile() : directory.toString();
        String reason = switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "it exists and is not a directory";
            case FileSystemException at when at.getReason() != null -> at.getReason();
            default -> e.toString();
        };
        return "The certificate directory " + directory + " cannot be used: " + path + ": " + reason
                + "; fix that, or use another directory.";
    }
}
