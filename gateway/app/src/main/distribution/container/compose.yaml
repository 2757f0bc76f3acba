# Three sequencer nodes, a replicated gateway and a proxy on one host, with logins and TLS. See docs/reference/role-procedures.md.
# After the first start, run once: docker compose exec sequencer-0 fencegate server create
name: fencegate

x-container: &container
  image: ${FENCEGATE_IMAGE:-fencegate:0.5.0}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:exec,mode=1777"]

x-client-settings: &client-settings
  FENCEGATE_CLIENT_SEQUENCER_ENDPOINTS: 0=sequencer-0:13110,1=sequencer-1:13110,2=sequencer-2:13110
  FENCEGATE_CLIENT_GATEWAY_CHANNEL: "\
    aeron:udp?endpoint=gateway-0:13140|control=gateway-0:13141,\
    aeron:udp?endpoint=gateway-1:13140|control=gateway-1:13141,\
    aeron:udp?endpoint=gateway-2:13140|control=gateway-2:13141"

x-server: &server
  <<: *container
  restart: unless-stopped
  stop_grace_period: 180s
  shm_size: 512m
  mem_limit: 1536m
  depends_on:
    secrets: {condition: service_completed_successfully}
  healthcheck:
    test: [CMD, fencegate, status, --local]
    interval: 30s
    timeout: 20s
    start_period: 2m
  environment:
    <<: *client-settings
    FENCEGATE_SEQUENCER_MEMBERS: sequencer-0:13110,sequencer-1:13110,sequencer-2:13110
    FENCEGATE_GATEWAY_MEMBERS: gateway-0:13140,gateway-1:13140,gateway-2:13140
    FENCEGATE_JOURNAL_DURABILITY: replicated
    FENCEGATE_SEAL_KEY_FILE: /etc/fencegate/seal/seal.key
    FENCEGATE_SEQUENCER_CREDENTIALS_FILE: /etc/fencegate/credentials/credentials
    FENCEGATE_GATEWAY_CREDENTIALS_FILE: /etc/fencegate/credentials/credentials
    FENCEGATE_SEQUENCER_OPERATOR: admin
    FENCEGATE_CLIENT_CREDENTIALS_FILE: /etc/fencegate/logins/admin.login

x-sequencer: &sequencer
  <<: *server
  command: [sequencer, --node, hostname]

x-gateway: &gateway
  <<: *server
  # The shell is process 1 until the gateway replaces it, so it must handle SIGTERM.
  entrypoint:
    - sh
    - -c
    - trap 'exit 0' TERM; fencegate init --node hostname & wait $$! && exec fencegate gateway --node hostname

services:
  # Creates the keys and logins at the first start. The proxy gets a copy of the seal key and its TLS files only.
  secrets:
    <<: *container
    entrypoint: [sh, -c, "create-secrets /etc/fencegate proxy && cp -R /etc/fencegate/seal /etc/fencegate/tls ."]
    network_mode: none
    volumes: ["secrets:/etc/fencegate", "proxy-secrets:/var/lib/fencegate"]

  sequencer-0:
    <<: *sequencer
    hostname: sequencer-0
    volumes: ["sequencer-0:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]
  sequencer-1:
    <<: *sequencer
    hostname: sequencer-1
    volumes: ["sequencer-1:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]
  sequencer-2:
    <<: *sequencer
    hostname: sequencer-2
    volumes: ["sequencer-2:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]

  gateway-0:
    <<: *gateway
    hostname: gateway-0
    volumes: ["gateway-0:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]
  gateway-1:
    <<: *gateway
    hostname: gateway-1
    volumes: ["gateway-1:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]
  gateway-2:
    <<: *gateway
    hostname: gateway-2
    volumes: ["gateway-2:/var/lib/fencegate", "secrets:/etc/fencegate:ro"]

  proxy:
    <<: *server
    hostname: proxy
    command: [proxy]
    environment:
      <<: *client-settings
      FENCEGATE_SEAL_KEY_FILE: /etc/fencegate/seal/seal.key
      FENCEGATE_PROXY_LISTEN: 0.0.0.0:7379
      FENCEGATE_PROXY_LOGIN_REQUIRED: "true"
      FENCEGATE_PROXY_TLS_CERTIFICATE: /etc/fencegate/tls/tls.crt
      FENCEGATE_PROXY_TLS_KEY: /etc/fencegate/tls/tls.key
    ports: ["127.0.0.1:7379:7379"]
    volumes: ["proxy:/var/lib/fencegate", "proxy-secrets:/etc/fencegate:ro"]

volumes:
  secrets:
  proxy-secrets:
  sequencer-0:
  sequencer-1:
  sequencer-2:
  gateway-0:
  gateway-1:
  gateway-2:
  proxy:
