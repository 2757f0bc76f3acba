# Builds the same files as build-image, on any host with a container engine. In an unpacked distribution, run:
#   docker build -f container/Dockerfile -t fencegate:VERSION .

# Any image of Debian 12, Ubuntu 22.04 or newer that has JDK 25 or newer and openssl.
ARG JDK_IMAGE=eclipse-temurin:25-jdk-noble

FROM ${JDK_IMAGE} AS build
COPY . /distribution
RUN /distribution/container/build-image --rootfs /rootfs

FROM scratch
COPY --from=build /rootfs /
USER 10001:10001
ENV PATH=/usr/bin:/opt/java/bin JAVA_HOME=/opt/java LANG=C.UTF-8 HOME=/var/lib/fencegate XDG_STATE_HOME=/var/lib FENCEGATE_CACHE=
WORKDIR /var/lib/fencegate
ENTRYPOINT ["fencegate"]
CMD ["--help"]
STOPSIGNAL SIGTERM
