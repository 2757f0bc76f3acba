# Three `fencegate server` on one host, with logins and TLS. See docs/operate/containers.md.
name: fencegate-server

x-container: &container
  image: ${FENCEGATE_IMAGE:-fencegate:0.5.0}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:exec,mode=1777"]

x-server: &server
  <<: *container
  command: [server, --node, hostname]
  restart: unless-stopped
  stop_grace_period: 180s
  shm_size: 1g
  mem_limit: 2g
  depends_on:
    secrets: {condition: service_completed_successfully}
  healthcheck:
    test: [CMD, fencegate, status, --local]
    interval: 30s
    timeout: 20s
    start_period: 2m
  environment:
    FENCEGATE_CLUSTER_MEMBERS: server-0,server-1,server-2
    FENCEGATE_SEAL_KEY_FILE: /etc/fencegate/seal/seal.key
    FENCEGATE_SEQUENCER_CREDENTIALS_FILE: /etc/fencegate/credentials/credentials
    FENCEGATE_GATEWAY_CREDENTIALS_FILE: /etc/fencegate/credentials/credentials
    FENCEGATE_SEQUENCER_OPERATOR: admin
    FENCEGATE_CLIENT_CREDENTIALS_FILE: /etc/fencegate/logins/admin.login
    FENCEGATE_PROXY_LISTEN: 0.0.0.0:7379
    FENCEGATE_PROXY_LOGIN_REQUIRED: "true"
    FENCEGATE_PROXY_TLS_CERTIFICATE: /etc/fencegate/tls/tls.crt
    FENCEGATE_PROXY_TLS_KEY: /etc/fencegate/tls/tls.key

services:
  # Creates the keys and logins at the first start.
  secrets:
    <<: *container
    entrypoint: [create-secrets, /etc/fencegate, server-0, server-1, server-2]
    network_mode: none
    volumes: ["secrets:/etc/fencegate"]

  server-0:
    <<: *server
    hostname: server-0
    ports: ["127.0.0.1:7379:7379"]
    volumes: ["server-0:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]
  server-1:
    <<: *server
    hostname: server-1
    ports: ["127.0.0.1:7380:7379"]
    volumes: ["server-1:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]
  server-2:
    <<: *server
    hostname: server-2
    ports: ["127.0.0.1:7381:7379"]
    volumes: ["server-2:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]

volumes:
  secrets:
  server-0:
  server-1:
  server-2:
