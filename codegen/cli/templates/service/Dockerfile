FROM docker.io/library/rust:1-trixie AS build
WORKDIR /source
COPY . .
# Cache mounts keep dependencies between builds but aren't in the image, so copy the binary out.
# Other projects and branches share these caches, and Cargo relies on mtimes, which COPY preserves.
# Without `touch` and the lock, Cargo could mistake their build artifacts for this project's.
# Without BuildKit, as in `az acr build`, delete the three `--mount` options.
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/usr/local/cargo/git \
    --mount=type=cache,target=/source/target,sharing=locked \
    find . -path ./target -prune -o -type f -exec touch {} + && \
    cargo build --release --bin my-service && cp target/release/my-service /usr/local/bin/

FROM docker.io/library/debian:trixie-slim
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /usr/local/bin/my-service /usr/local/bin/
# The service can write here. The data is lost with the container unless you mount a volume.
RUN install -d -o 65534 -g 65534 /data
WORKDIR /data
USER 65534:65534
# Load balancers keep sending requests for a short time after SIGTERM.
ENV SHUTDOWN_DELAY_SECONDS=5
# Idle connections must stay open longer than at the load balancer.
ENV IDLE_TIMEOUT_SECONDS=620
# Don't `EXPOSE` this port: a proxy such as Traefik could pick it for the API's traffic.
ENV METRICS_PORT=9464
ENV ADDRESS=0.0.0.0
ENV PORT=8080
EXPOSE 8080
CMD ["/usr/local/bin/my-service"]
