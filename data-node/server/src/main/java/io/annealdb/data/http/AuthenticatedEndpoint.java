package io.annealdb.data.http;

import io.annealdb.data.account.Access;
import io.annealdb.data.account.Accounts;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets only those through to an endpoint who say who they are, where that is wanted. */
final class AuthenticatedEndpoint implements Endpoint {
    private final Accounts accounts;
    private final Endpoint endpoint;

    AuthenticatedEndpoint(Accounts accounts, Endpoint endpoint) {
        this.accounts = accounts;
        this.endpoint = endpoint;
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        exchange.admit(
                accounts.of(
                        exchange.query().get("u"),
                        exchange.query().get("p"),
                        exchange.header("Authorization"),
                        exchange.sender()));
        endpoint.serve(exchange);
    }

    @Override
    public Optional<CompletableFuture<Void>> tryServe(Exchange exchange, byte[] body) {
        Optional<Access> access =
                accounts.remembered(
                        exchange.query().get("u"),
                        exchange.query().get("p"),
                        exchange.header("Authorization"));
        access.ifPresent(exchange::admit);
        return access.isPresent() ? endpoint.tryServe(exchange, body) : Optional.empty();
    }
}
