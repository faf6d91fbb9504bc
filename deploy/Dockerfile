# One node of a cluster. Build it from the repository's root:
#   docker build -f deploy/Dockerfile -t quorate-node .
FROM node:24-slim AS build
WORKDIR /quorate
COPY . .
RUN npm ci --ignore-scripts && NX_DAEMON=false npx nx run @quorate/node:build

FROM node:24-alpine
# package.json says that main.js is an ES module.
COPY --from=build /quorate/apps/node/package.json /quorate/apps/node/dist/main.js /quorate/apps/node/dist/precompiled.cjs /quorate/
RUN mkdir /data && chown node:node /data
VOLUME /data
USER node
ENV HTTP_HOST=0.0.0.0 RAFT_HOST=0.0.0.0 RAFT_VOLUME_DIR=/data
EXPOSE 8000 9000
# The certificate is for the name that clients use, and not for this address.
HEALTHCHECK --interval=5s --timeout=3s --start-period=10s \
  CMD ["node", "-e", "const { env } = process; env.NODE_TLS_REJECT_UNAUTHORIZED = '0'; fetch((env.QUORATE_TLS_CERT_FILE ? 'https' : 'http') + '://127.0.0.1:8000/health/ready').then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))"]
# A node ends cleanly on SIGTERM, also as process 1.
ENTRYPOINT ["node", "/quorate/main.js"]
