
  @NODE@:
    <<: *lab
    command: [node, /data, --cluster, /etc/sandstore, --name, @NODE@, --managed]
    volumes: ["./config/@NODE@:/etc/sandstore:ro", "./data/@NODE@:/data"]
    ports: ["127.0.0.1:@FORWARDED@:@PORT@"]
    healthcheck:
      test: [CMD, lab, node, /data, ready]
      interval: 5s
