# A node with Prometheus and Grafana. docs/operators.md, "Leave it alone", says how to start it.
name: breakwater
services:
  # All share one network, so the node's routes stay on loopback. A network ends with the container that owns it, so
  # that one only sleeps: Prometheus must outlive a dead node to report it.
  network:
    image: prom/prometheus:v3.5.0
    entrypoint: [tail, -f, /dev/null]
    init: true
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # The peers' port, and Grafana's.
    ports: ["7101:7101", "127.0.0.1:3000:3000"]
  node:
    build: { context: ../.., dockerfile: committee/operations/Dockerfile }
    restart: unless-stopped
    network_mode: service:network
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    volumes:
      ["${BREAKWATER_HOME:?name the folder of node.json, which user 1000 must own}:/var/lib/breakwater"]
    secrets: [password]
  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    network_mode: service:network
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --web.listen-address=127.0.0.1:9090
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus:/prometheus
  grafana:
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    network_mode: service:network
    volumes: ["./dashboard.json:/etc/grafana/dashboards/breakwater.json:ro", "grafana:/var/lib/grafana"]
    configs:
      - { source: datasources, target: /etc/grafana/provisioning/datasources/breakwater.yml }
      - { source: dashboards, target: /etc/grafana/provisioning/dashboards/breakwater.yml }
secrets:
  password: { file: "${BREAKWATER_PASSWORD:?name the file of the keystores' password}" }
configs:
  datasources:
    content: |
      apiVersion: 1
      datasources: [{ name: Prometheus, type: prometheus, access: proxy, url: "http://127.0.0.1:9090", isDefault: true }]
  dashboards:
    content: |
      apiVersion: 1
      providers: [{ name: breakwater, type: file, options: { path: /etc/grafana/dashboards } }]
volumes:
  prometheus:
  grafana:
