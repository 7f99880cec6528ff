# One image for the nodes and their clients. The build's context is a clone, or a folder of packages that scripts/package made.
ARG BASE=debian:12-slim
# An image with micromamba, which installs CMake and Node.js for the build. A folder of packages needs neither, and any image will do.
ARG MICROMAMBA=mambaorg/micromamba:2

FROM ${MICROMAMBA} AS micromamba
USER root
RUN mkdir /tools && if [ -e /bin/micromamba ]; then cp /bin/micromamba /tools; fi

# The build's dependencies are installed from these two files alone, so that an edit of the sources does not install them again.
# A folder of packages has neither file, and needs nothing.
FROM ${BASE} AS setup
COPY . /context
RUN mkdir /setup && cd /context && if [ -e scripts/setup ]; then cp --parents scripts/setup debian/libsodium-version /setup; fi

FROM ${BASE} AS packages
WORKDIR /source
COPY --from=setup /setup .
COPY --from=micromamba /tools /usr/local/bin
RUN if [ -e scripts/setup ]; then scripts/setup tools && scripts/setup packages; fi
COPY . .
# The training desk sets this to --quick.
ARG PACKAGE_OPTIONS=
RUN mkdir /packages && if [ -e scripts/package ]; then scripts/package $PACKAGE_OPTIONS && cd build/packages; fi && \
    cp symbolon_*.deb symbolon-node_*.deb /packages

FROM ${BASE}
# A mount would save this layer, but needs BuildKit, which the Docker packages of Debian 12 and Ubuntu do not use by default.
COPY --from=packages /packages /packages
# The user's number is fixed, so that folders on the host can be prepared for it.
# Slim images leave out all translations, but certificates need those of provinces.
RUN groupadd --system --gid 410 symbolon && \
    useradd --system --uid 410 --gid 410 --home-dir /var/lib/symbolon --shell /usr/sbin/nologin symbolon && \
    echo 'path-include=/usr/share/locale/*/LC_MESSAGES/iso_3166*.mo' > /etc/dpkg/dpkg.cfg.d/symbolon && \
    apt-get update -q && \
    apt-get install -q -y --no-install-recommends wget /packages/*.deb && \
    rm -rf /packages /var/lib/apt/lists/*
USER 410:410
WORKDIR /var/lib/symbolon
# Of the [http] port. The node asks itself, so the name in its certificate does not matter.
ENV HEALTH=https://localhost:4180/health
HEALTHCHECK --start-period=5m CMD ["sh", "-c", "wget -q -T 5 -t 1 -O /dev/null --no-check-certificate \"$HEALTH\""]
CMD ["symbolond", "--config", "/etc/symbolon/node.toml"]
