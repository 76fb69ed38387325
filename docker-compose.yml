# DOMAIN=commons.example docker compose --profile online up -d caddy
#   for a town: one service on a local log, reached at https://commons.example (docs/online.md)
# docker compose up --wait example-store
#   an EventStoreDB for the example, at http://127.0.0.1:2113 (README.md)
# docker compose up
#   one service on one EventStoreDB, at http://127.0.0.1:2147
# docker compose --profile cluster up balancer
#   two replicas behind one port (http://127.0.0.1:2148) on a cluster of three nodes
#
# Every BIOLITHIC_ setting in .env reaches the service, except the three under x-container. An upgrade replaces this file, so put any other
# change into docker-compose.override.yml.
# The last three set-ups are for trying things out on one machine: the nodes talk without TLS. docs/eventstoredb.md says what to change for production.

x-biolithic: &biolithic
  build: .
  image: biolithic:local
  restart: unless-stopped
  stop_grace_period: 30s
  env_file:
    - path: .env
      required: false

# The ports and volumes below depend on these.
x-container: &container
  BIOLITHIC_HOST: 0.0.0.0
  BIOLITHIC_PORT: 2147
  BIOLITHIC_DATA: /data

x-biolithic-environment: &biolithic-environment
  <<: *container
  # Reached without HTTPS, but through a port that is published on loopback only.
  BIOLITHIC_ALLOW_LOCAL_ISSUER: ${BIOLITHIC_ALLOW_LOCAL_ISSUER:-true}
  # Keys and evidence are on volumes that all replicas of one log mount.
  BIOLITHIC_SHARED: ${BIOLITHIC_SHARED:-true}
  BIOLITHIC_SECRETS: ${BIOLITHIC_SECRETS:-/shared/secrets}
  BIOLITHIC_EVIDENCE: ${BIOLITHIC_EVIDENCE:-/shared/evidence}
  BIOLITHIC_BACKUPS: ${BIOLITHIC_BACKUPS:-/data/backups}

x-eventstoredb: &eventstoredb
  # docs/eventstoredb.md says which versions have been tried.
  image: ${ESDB_IMAGE:-eventstore/eventstore:23.10.8-bookworm-slim}
  # Not on-failure: a deposed leader exits with code 0, and must be started again.
  restart: unless-stopped
  stop_grace_period: 30s
  healthcheck:
    # By the container's own address: a node of the cluster listens on its own address alone.
    test: ['CMD-SHELL', 'curl --fail --silent http://$$(hostname -i):2113/health/live || exit 1']
    interval: 5s
    timeout: 3s
    retries: 24

x-node-environment: &node-environment
  EVENTSTORE_CLUSTER_SIZE: 3
  EVENTSTORE_TELEMETRY_OPTOUT: 'true'
  EVENTSTORE_INSECURE: 'true'
  EVENTSTORE_DISCOVER_VIA_DNS: 'false'
  EVENTSTORE_DB: /var/lib/eventstore

services:
  biolithic:
    <<: *biolithic
    depends_on:
      eventstoredb:
        condition: service_healthy
    environment:
      <<: *biolithic-environment
      BIOLITHIC_EVENT_LOG: ${BIOLITHIC_EVENT_LOG:-esdb://eventstoredb:2113?tls=false}
    ports:
      - '127.0.0.1:2147:2147'
    volumes:
      - data:/data
      - shared:/shared

  # A town's own: everything it keeps is in the volume `town`, and its nightly backups are in `backups`.
  town:
    <<: *biolithic
    profiles: [online]
    environment:
      <<: *container
      BIOLITHIC_PUBLIC_URL: ${BIOLITHIC_PUBLIC_URL:-https://${DOMAIN:-localhost}}
      BIOLITHIC_BACKUPS: ${BIOLITHIC_BACKUPS:-/backups}
      # Nobody but Caddy reaches it: no port is published.
      BIOLITHIC_TRUST_PROXY: ${BIOLITHIC_TRUST_PROXY:-172.30.22.0/24}
      BIOLITHIC_MAIL: ${BIOLITHIC_MAIL:-file:///data/mail}
      # These may also come from the shell.
      BIOLITHIC_ISSUER:
      BIOLITHIC_ISSUER_NAME:
      BIOLITHIC_CLIENT_ID:
      BIOLITHIC_CLIENT_SECRET:
    networks: [online]
    volumes:
      - town:/data
      - backups:/backups

  # Gets and renews the certificate by itself, and sends those who come by HTTP to HTTPS.
  caddy:
    image: caddy:2-alpine
    profiles: [online]
    restart: unless-stopped
    # It does not wait for the service, so that visitors see "Back shortly" meanwhile.
    depends_on: [town]
    environment:
      # Compose makes the container anew when a variable changes, but not always when the text of a config does.
      DOMAIN: ${DOMAIN:-localhost}
    configs:
      - source: caddy
        target: /etc/caddy/Caddyfile
    ports:
      - '80:80'
      - '443:443'
      - '443:443/udp'
    networks: [online]
    volumes:
      - caddy:/data
      # Read only at the start, so the manual's upgrade restarts Caddy.
      - ./deploy/site.caddy:/etc/caddy/site.caddy:ro

  # It has no accounts, so it gets no port.
  eventstoredb:
    <<: *eventstoredb
    environment: &single-node-environment
      EVENTSTORE_CLUSTER_SIZE: 1
      EVENTSTORE_TELEMETRY_OPTOUT: 'true'
      EVENTSTORE_INSECURE: 'true'
      EVENTSTORE_DB: /var/lib/eventstore
    volumes:
      - eventstoredb:/var/lib/eventstore

  # For the example, trials and the story. Every user of this machine can read and write it, so keep no real town here.
  example-store:
    <<: *eventstoredb
    profiles: [example]
    restart: 'no'
    environment:
      <<: *single-node-environment
      # The stream browser needs this.
      EVENTSTORE_ENABLE_ATOM_PUB_OVER_HTTP: 'true'
    ports:
      - '127.0.0.1:2113:2113'
    networks: [example]
    volumes:
      - example-store:/var/lib/eventstore

  node1:
    <<: *eventstoredb
    profiles: [cluster]
    environment:
      <<: *node-environment
      EVENTSTORE_NODE_IP: 172.30.21.11
      EVENTSTORE_REPLICATION_IP: 172.30.21.11
      EVENTSTORE_GOSSIP_SEED: 172.30.21.12:2113,172.30.21.13:2113
    networks:
      cluster:
        ipv4_address: 172.30.21.11
    volumes:
      - node1:/var/lib/eventstore

  node2:
    <<: *eventstoredb
    profiles: [cluster]
    environment:
      <<: *node-environment
      EVENTSTORE_NODE_IP: 172.30.21.12
      EVENTSTORE_REPLICATION_IP: 172.30.21.12
      EVENTSTORE_GOSSIP_SEED: 172.30.21.11:2113,172.30.21.13:2113
    networks:
      cluster:
        ipv4_address: 172.30.21.12
    volumes:
      - node2:/var/lib/eventstore

  node3:
    <<: *eventstoredb
    profiles: [cluster]
    environment:
      <<: *node-environment
      EVENTSTORE_NODE_IP: 172.30.21.13
      EVENTSTORE_REPLICATION_IP: 172.30.21.13
      EVENTSTORE_GOSSIP_SEED: 172.30.21.11:2113,172.30.21.12:2113
    networks:
      cluster:
        ipv4_address: 172.30.21.13
    volumes:
      - node3:/var/lib/eventstore

  # Each replica has its own copy of the log and its own views; keys and evidence are shared.
  replica1: &replica
    <<: *biolithic
    profiles: [cluster]
    depends_on:
      node1:
        condition: service_healthy
      node2:
        condition: service_healthy
      node3:
        condition: service_healthy
    environment:
      <<: *biolithic-environment
      BIOLITHIC_PUBLIC_URL: ${BIOLITHIC_PUBLIC_URL:-http://127.0.0.1:2148}
      BIOLITHIC_TRUST_PROXY: ${BIOLITHIC_TRUST_PROXY:-172.30.21.0/24}
      BIOLITHIC_EVENT_LOG: ${BIOLITHIC_EVENT_LOG:-esdb://172.30.21.11:2113,172.30.21.12:2113,172.30.21.13:2113?tls=false&nodePreference=leader}
    networks: [cluster]
    volumes:
      - replica1:/data
      - cluster-shared:/shared

  replica2:
    <<: *replica
    volumes:
      - replica2:/data
      - cluster-shared:/shared

  balancer:
    image: nginx:1.28-alpine
    profiles: [cluster]
    restart: unless-stopped
    # It does not wait until they are healthy: while they rebuild their views, they show the progress and take alarms.
    depends_on: [replica1, replica2]
    ports:
      - '127.0.0.1:2148:80'
    networks: [cluster]
    configs:
      - source: balancer
        target: /etc/nginx/conf.d/default.conf

configs:
  caddy:
    content: |
      ${DOMAIN:-localhost} {
        import /etc/caddy/site.caddy
        reverse_proxy town:2147
      }
  balancer:
    content: |
      upstream reads {
        server replica1:2147 max_fails=1 fail_timeout=2s;
        server replica2:2147 max_fails=1 fail_timeout=2s;
        # One page that both answer with 503 makes both count as failed. The other pages must still be served.
        server replica1:2147 max_fails=0 backup;
        server replica2:2147 max_fails=0 backup;
        keepalive 64;
      }
      # Commands go to one replica while it is up. Two that compete for the same lot would leave void events in the store.
      upstream commands {
        server replica1:2147 max_fails=1 fail_timeout=5s;
        server replica2:2147 max_fails=0 backup;
        keepalive 64;
      }
      map $$request_method $$replicas {
        default commands;
        GET reads;
        HEAD reads;
      }
      server {
        listen 80;
        client_max_body_size 64m;
        location / {
          proxy_pass http://$$replicas;
          proxy_http_version 1.1;
          proxy_set_header Connection "";
          # With its port: a form from an older browser is accepted only if its Origin names this host.
          proxy_set_header Host $$http_host;
          # In place of what the client says of itself: each replica believes the balancer.
          proxy_set_header X-Forwarded-For $$remote_addr;
          # The live feed is a stream of its own length.
          proxy_buffering off;
          # After this much silence, a replica counts as frozen. The feed sends a heartbeat every 15 seconds.
          proxy_read_timeout 90s;
          # Phones give up sooner than that, which would otherwise hide a frozen replica.
          proxy_ignore_client_abort on;
          # A replica that is not ready says 503; the other one may be. Commands carry an Idempotency-Key, so sending one again is safe.
          proxy_next_upstream error timeout http_503 non_idempotent;
          proxy_next_upstream_tries 2;
        }
      }

networks:
  example:
  cluster:
    ipam:
      config:
        - subnet: 172.30.21.0/24
  online:
    ipam:
      config:
        - subnet: 172.30.22.0/24

volumes:
  town:
  backups:
  caddy:
  data:
  shared:
  eventstoredb:
  example-store:
  node1:
  node2:
  node3:
  replica1:
  replica2:
  cluster-shared:
