FROM rust:1-trixie AS build
WORKDIR /source
COPY . .
# The caches keep dependencies between builds, but are not part of the stage, so the program is copied out of them.
# Other projects and branches use the same caches, and cargo judges by the times of files, which COPY keeps. Without
# `touch` and the lock, it could take their crates for those of this project.
RUN --mount=type=cache,target=/usr/local/cargo/registry \
    --mount=type=cache,target=/usr/local/cargo/git \
    --mount=type=cache,target=/source/target,sharing=locked \
    find . -path ./target -prune -o -type f -exec touch {} + && \
    cargo build --release --bin my-service && cp target/release/my-service /usr/local/bin/

FROM debian:trixie-slim
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /usr/local/bin/my-service /usr/local/bin/
USER 65534:65534
ENV ADDRESS=0.0.0.0:8080
EXPOSE 8080
CMD ["/usr/local/bin/my-service"]
