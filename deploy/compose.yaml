# Three hosts on one machine; see docs/operators/KUBERNETES.md.
name: polarj

x-container: &container
  image: ${POLARJ_IMAGE:-polarj:0.6.0}
  read_only: true
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-host: &host
  <<: *container
  environment:
    SETTINGS: |
      # The content of polarj.conf on every host.
  # Docker starts no container without its volume, so an empty one means a new or lost host.
  command:
    - sh
    - -ec
    - |
      umask 077
      host=$$(uname -n) data=/var/lib/polarj/data
      install -D -m 600 -t $$data/security /etc/polarj/cluster/$$host/security/*
      printf %s "$$SETTINGS" >$$data/polarj.conf
      exec polarj up --data $$data --topology /etc/polarj/cluster/topology.conf --host $$host \
        --replace --no-processes
  depends_on:
    init: {condition: service_completed_successfully}
  healthcheck:
    test: [CMD, /opt/polarj/bin/healthcheck]
    interval: 5s
    start_period: 5m
  mem_limit: ${POLARJ_MEMORY:-2g}
  restart: unless-stopped
  stop_grace_period: 3m

services:
  # Creates the topology, the certificates and the passwords. Later runs renew the certificates.
  init:
    <<: *container
    command:
      - sh
      - -ec
      - |
        [ -e /var/lib/polarj/cluster/topology.conf ] ||
          set -- --port 3306 --set mysql.host=0.0.0.0 db1=db1 db2=db2 db3=db3
        exec polarj init --dir /var/lib/polarj/cluster "$$@"
    healthcheck: {disable: true}
    network_mode: none
    volumes: ["bundles:/var/lib/polarj"]
  # Without nocopy, creating a host would give the empty volume to root, the owner of /etc/polarj.
  db1:
    <<: *host
    hostname: db1
    ports: ["127.0.0.1:3306:3405"]
    volumes: ["db1:/var/lib/polarj", "bundles:/etc/polarj:ro,nocopy"]
  db2:
    <<: *host
    hostname: db2
    ports: ["127.0.0.1:3307:3405"]
    volumes: ["db2:/var/lib/polarj", "bundles:/etc/polarj:ro,nocopy"]
  db3:
    <<: *host
    hostname: db3
    ports: ["127.0.0.1:3308:3405"]
    volumes: ["db3:/var/lib/polarj", "bundles:/etc/polarj:ro,nocopy"]

volumes:
  bundles:
  db1:
  db2:
  db3:
