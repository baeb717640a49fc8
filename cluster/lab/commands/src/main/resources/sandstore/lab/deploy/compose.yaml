# lab deploy writes this file again each time. Put your own changes into compose.override.yaml.
# The name of the project is in .env.

x-lab: &lab
  image: "@IMAGE@"
  user: "@USER@"
  read_only: true
  tmpfs: ["/tmp:exec,mode=1777"] # the library for TLS loads from here
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g
  restart: unless-stopped
  stop_grace_period: 30s

services:
  gateway:
    <<: *lab
    command: [gateway, /etc/sandstore, --bind, 0.0.0.0]
    environment: {HOME: /tmp}
    labels: {sandstore.hosts: "@GATEWAY_HOSTS@"} # a change restarts it, with its new certificate
    volumes: ["./config/gateway:/etc/sandstore:ro"]
    ports: ["127.0.0.1:@GATEWAY_PORT@:@GATEWAY_PORT@"]
