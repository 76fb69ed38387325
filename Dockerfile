# The service as an image.
FROM node:26-trixie-slim AS build
WORKDIR /app
COPY package.json package-lock.json ./
COPY scripts/setup.mjs ./scripts/
RUN node scripts/setup.mjs --lean
COPY tsconfig.json .swcrc ./
COPY scripts ./scripts
COPY src ./src
RUN node scripts/build.mjs && npm prune --omit=dev --ignore-scripts --no-audit

FROM node:26-trixie-slim
WORKDIR /app
ENV NODE_ENV=production BIOLITHIC_HOST=0.0.0.0 BIOLITHIC_DATA=/data
COPY --from=build /app/package.json ./
COPY --from=build /app/node_modules ./node_modules
COPY --from=build /app/dist ./dist
COPY bin ./bin
COPY scripts/health-check.mjs ./scripts/
COPY story ./story
RUN mkdir -p /data /backups /shared && chown node:node /data /backups /shared
USER node
VOLUME /data
EXPOSE 2147
# Process 1 is the service: its flags and the environment say where it listens.
HEALTHCHECK --interval=10s --timeout=3s --start-period=30s \
  CMD xargs -0 node /app/scripts/health-check.mjs < /proc/1/cmdline || exit 1
ENTRYPOINT ["/app/bin/biolithic"]
CMD ["start"]
