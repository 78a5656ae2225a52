# Three Lockstep servers behind Caddy, sharing one Redis. See docs/scaling.md.
#
#   mkdir -p data/lessons
#   touch .env && chmod 600 .env
#   echo "REDIS_PASSWORD=$(openssl rand -hex 24)" >> .env
#   echo "INSTRUCTOR_TOKEN=$(openssl rand -hex 12)" >> .env
#   docker compose up --build --detach
name: lockstep

x-server: &server
  build:
    context: ../../..
    dockerfile: server/deploy/Dockerfile
  environment:
    LOCKSTEP_REDIS: redis://redis:6379
    LOCKSTEP_REDIS_PASSWORD: ${REDIS_PASSWORD:?set REDIS_PASSWORD in .env}
    LOCKSTEP_INSTRUCTOR_TOKEN: ${INSTRUCTOR_TOKEN:-}
    LOCKSTEP_HOST_KEY: ${HOST_KEY:-}
    LOCKSTEP_TRUSTED_PROXY: &subnet ${SUBNET:-172.30.90.0/24}
  volumes:
    - ./data:/data:ro # your own lessons go in ./data/lessons
  depends_on: [redis]
  restart: unless-stopped

services:
  # Separate services rather than replicas, so that they can be upgraded one at a time.
  server1: *server
  server2: *server
  server3: *server

  # Runs only on request, to move an earlier ./data/lockstep.db into Redis:
  #   docker compose run --rm --build copy-to-redis
  copy-to-redis:
    <<: *server
    profiles: [tools]
    command: [copy-to-redis]
    user: "0:0" # only its owner and root can read the database
    volumes:
      - ./data:/data # writable, for the marker that lets the servers start
    restart: "no"

  redis:
    image: redis:7-alpine
    command: [redis-server, /etc/redis.conf, --requirepass, "${REDIS_PASSWORD:?set REDIS_PASSWORD in .env}"]
    volumes:
      - ./redis.conf:/etc/redis.conf:ro
      - redis:/data
    restart: unless-stopped

  proxy:
    image: caddy:2-alpine
    environment:
      SITE: ${SITE:-:80} # a domain name turns on automatic HTTPS
      SERVERS: server1:8080 server2:8080 server3:8080
    ports:
      - ${HTTP_PORT:-80}:80
      - ${HTTPS_PORT:-443}:443
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy:/data
    depends_on: [server1, server2, server3]
    restart: unless-stopped

networks:
  default:
    ipam:
      config:
        - subnet: *subnet

volumes:
  redis:
  caddy:
