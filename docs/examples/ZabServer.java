// SPDX-License-Identifier: GPL-3.0-or-later
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit 5 extension that gives each test its own ZooKeeper ensemble, which fails on command. It needs Java 11.
 *
 * <p>Copy this file into your tests, add your package line, and declare a field:
 * {@code @RegisterExtension final ZabServer zab = new ZabServer();}. It runs the program {@code zab} from your PATH,
 * or the one that the environment variable ZAB names.
 */
public final class ZabServer implements BeforeEachCallback, AfterEachCallback {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private static final Pattern LEADER = Pattern.compile("\"leader\":\"(S\\d+)\"");

    private final List<String> commandLine = new ArrayList<>(List.of(System.getenv().getOrDefault("ZAB", "zab"),
            "serve", "--client-port", "0", "--control-port", "0", "--exit-with-parent", "--speed", "max"));
    private Process process;
    private String hosts;
    private URI control;

    /** The options are added to the command line of {@code zab serve}, such as "--record", "failure.lab". */
    public ZabServer(String... options) {
        commandLine.addAll(List.of(options));
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        process = new ProcessBuilder(commandLine).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String servingLine = output.readLine();
            String controlLine = output.readLine();
            if (controlLine == null) {
                throw new IOException(
                        "zab serve exited with code " + process.waitFor() + ". Its standard error says why.");
            }
            hosts = servingLine.split(" ")[1];
            control = URI.create(controlLine.split(" ")[1]);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        if (process == null || !process.isAlive()) {
            return;
        }
        try {
            command("quit");
            process.waitFor(30, TimeUnit.SECONDS);
        } finally {
            process.destroyForcibly();
        }
    }

    /** The connect string. */
    public String hosts() {
        return hosts;
    }

    /**
     * Runs a command such as "crash leader" or "status", and returns its JSON answer when it has taken effect.
     *
     * @throws IllegalStateException if the command is refused, or if a wait times out
     */
    public String command(String line) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(control).POST(HttpRequest.BodyPublishers.ofString(line)).build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(line + ": " + response.body().strip());
        }
        return response.body();
    }

    /** Blocks until a condition holds, such as "leader", "fault", or "no znode /lock". */
    public void await(String condition, Duration limit) throws IOException, InterruptedException {
        command("wait " + condition + " within " + limit.toMillis() + "ms");
    }

    /** Expires a session at once. The id is {@code ZooKeeper.getSessionId()}. */
    public void expire(long session) throws IOException, InterruptedException {
        command("expire 0x" + Long.toHexString(session));
    }

    /** Closes a session's connection. The session survives. */
    public void disconnect(long session) throws IOException, InterruptedException {
        command("disconnect 0x" + Long.toHexString(session));
    }

    /** The leader's name, such as "S3", if there is one. */
    public Optional<String> leader() throws IOException, InterruptedException {
        Matcher name = LEADER.matcher(command("status"));
        return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    }
}
