# `docker compose up` builds Symbolon, and starts a training network with a desk. docker/README.md explains it.
services:
  desk:
    build: {context: ., dockerfile: docker/Dockerfile, args: {PACKAGE_OPTIONS: "--quick"}}
    command: [/usr/share/symbolon/training-desk, "${SYMBOLON_PORT:-8440}"]
    # The desk has no TLS, so only this computer may reach it.
    ports: ["127.0.0.1:${SYMBOLON_PORT:-8440}:8440"]
    volumes: ["training:/var/lib/symbolon"]
    environment: {HEALTH: "http://127.0.0.1:8440/health"}
    init: true
    stop_grace_period: 1m

volumes:
  training:
