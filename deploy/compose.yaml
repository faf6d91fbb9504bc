# Three nodes and the dashboard on one machine. docs/operations/deploy.md has the steps, which begin with `quorate init`.
name: quorate

x-service: &service # Without `image`, each service gets its own name for the same cached layers.
  build: { context: .., dockerfile: deploy/Dockerfile }
  restart: unless-stopped
  # A stop hands leadership over and takes at most four seconds.
  stop_grace_period: 10s
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']

x-node: &node
  <<: *service
  command: [--config, /etc/quorate/node.env]
  environment: { QUORATE_TOKENS_FILE: /etc/quorate-tokens }
  # The quota of the store follows this limit: see docs/operations/memory.md.
  mem_limit: 2g

# A missing source is an error. Otherwise Docker would create an empty directory.
x-files: &files
  type: bind
  target: /etc/quorate
  read_only: true
  bind: { create_host_path: false }

# The link in a node's folder leads out of its container.
x-tokens: &tokens { <<: *files, source: ./quorate-cluster/tokens, target: /etc/quorate-tokens }

services:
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
    command: ['--connect=https://n1:8000', --host=0.0.0.0, --token-file=/etc/quorate/token]
    environment: { NODE_EXTRA_CA_CERTS: /etc/quorate/ca.pem }
    depends_on: { n1: { condition: service_healthy } }
    healthcheck: { disable: true }
    ports: ['127.0.0.1:8080:8080']
    volumes:
      - { <<: *files, source: ./quorate-cluster/ca.pem, target: /etc/quorate/ca.pem }
      - { <<: *files, source: ./quorate-cluster/reader.token, target: /etc/quorate/token }

volumes:
  n1:
  n2:
  n3:
