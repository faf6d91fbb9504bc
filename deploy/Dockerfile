# A node, the command `quorate`, the dashboard and the playground. Build it from the repository's root:
#   docker build -f deploy/Dockerfile -t quorate-node:0.20.0 .
FROM node:26-slim AS build
WORKDIR /quorate
COPY . .
RUN npm run prepare

FROM node:26-alpine
COPY --from=build /quorate/package.json /quorate/LICENSE /quorate/deploy/healthcheck.cjs /quorate/
COPY --from=build /quorate/built /quorate/built
RUN ln -s /quorate/built/cli/bin/quorate.js /usr/local/bin/quorate \
  && ln -s built/node/dist/main.js /quorate/ \
  && mkdir -m 700 /data && chown 1000:1000 /data
VOLUME /data
USER 1000:1000
ENV HTTP_HOST=0.0.0.0 RAFT_HOST=0.0.0.0 RAFT_VOLUME_DIR=/data QUORATE_IMAGE=quorate-node:0.20.0
EXPOSE 8000 9000
# The start period ends with the first success. It leaves time to load a large volume.
HEALTHCHECK --interval=5s --timeout=3s --start-period=10m CMD ["node", "/quorate/healthcheck.cjs"]
# A node without settings exits, and never bootstraps a cluster: a member that has lost its settings
# would otherwise serve an empty store.
# A node ends cleanly on SIGTERM, also as process 1.
ENTRYPOINT ["node", "/quorate/main.js"]
