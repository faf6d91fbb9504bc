# Three nodes and the dashboard on one machine. docs/operations/deploy.md has the steps, which begin with `quorate init`.
name: quorate

x-service: &service # Without `image`, each service gets its own name for the same cached layers.
  build: { context: .., dockerfile: deploy/Dockerfile }
  restart: unless-stopped
  # A graceful shutdown transfers leadership and takes at most four seconds.
  stop_grace_period: 10s
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']

x-node: &node
  <<: *service
  command: [--config, /etc/quorate/node.env]
  # The link in a node's folder leads out of its container.
  environment: { QUORATE_TOKENS_FILE: /etc/quorate-tokens/tokens }
  depends_on: { tokens: { condition: service_healthy } }
  # The storage quota follows this memory limit: see docs/operations/room.md.
  mem_limit: 2g

# A missing source is an error. Otherwise Docker would create an empty directory.
x-files: &files
  type: bind
  target: /etc/quorate
  read_only: true
  bind: { create_host_path: false }

x-tokens: &tokens 'tokens:/etc/quorate-tokens:ro'
# Otherwise a service that stores nothing would leave an anonymous volume behind.
x-no-data: &no-data { type: tmpfs, target: /data }
x-urls: &urls 'https://n1:8000,https://n2:8000,https://n3:8000'

services:
  # Copies the access tokens into volumes whenever they change. A mount of one file would keep its old content after
  # `quorate init` or an editor has replaced it, and a mount of the whole folder would give ca.key to the nodes.
  tokens:
    <<: *service
    network_mode: none
    # To read a folder that only its owner can open.
    user: '0:0'
    cap_add: [DAC_OVERRIDE]
    entrypoint: [sh, -c]
    # Without its source a copy is removed, so that the nodes report the missing file.
    command:
      - |
        trap exit TERM
        umask 022
        copy() { cmp -s "$$1" "$$2" || { cat "$$1" > "$$2.new" && mv "$$2.new" "$$2"; } || rm -f "$$2"; }
        while true; do
          copy /etc/quorate/tokens /nodes/tokens
          copy /etc/quorate/reader.token /dashboard/token
          sleep 1
        done
    healthcheck: { test: [CMD, cmp, -s, /etc/quorate/tokens, /nodes/tokens], start_period: 10s }
    volumes:
      - { <<: *files, source: ./quorate-cluster }
      - 'tokens:/nodes'
      - 'dashboard-token:/dashboard'
      - *no-data
  n1:
    <<: *node
    ports: ['127.0.0.1:8000:8000']
    volumes: ['n1:/data', { <<: *files, source: ./quorate-cluster/n1 }, *tokens]
  n2:
    <<: *node
    ports: ['127.0.0.1:8001:8000']
    volumes: ['n2:/data', { <<: *files, source: ./quorate-cluster/n2 }, *tokens]
  n3:
    <<: *node
    ports: ['127.0.0.1:8002:8000']
    volumes: ['n3:/data', { <<: *files, source: ./quorate-cluster/n3 }, *tokens]
  dashboard:
    <<: *service
    entrypoint: [quorate, dashboard]
    command: [--connect, *urls, --host=0.0.0.0, --token-file=/etc/quorate-token/token]
    # QUORATE_URL is for `docker compose exec dashboard quorate`.
    environment: { NODE_EXTRA_CA_CERTS: /etc/quorate/ca.pem, QUORATE_URL: *urls }
    # It waits for no node, because it is needed most while nodes are down.
    depends_on: { tokens: { condition: service_healthy } }
    healthcheck: { disable: true }
    ports: ['127.0.0.1:8080:8080']
    volumes:
      - { <<: *files, source: ./quorate-cluster/ca.pem, target: /etc/quorate/ca.pem }
      - 'dashboard-token:/etc/quorate-token:ro'
      - *no-data

volumes:
  n1:
  n2:
  n3:
  tokens:
  dashboard-token:
