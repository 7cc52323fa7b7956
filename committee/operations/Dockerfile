# From the repository's root: docker build --file committee/operations/Dockerfile --tag breakwater .
FROM node:24.21.0-bookworm-slim
WORKDIR /opt/breakwater
COPY package.json package-lock.json .npmrc ./
COPY app/package.json app/
COPY contracts/package.json contracts/
COPY scripts/demo/package.json scripts/demo/
RUN npm ci --omit=dev --loglevel=error
COPY tsconfig.json ./
COPY app app
COPY committee committee
# Holds node.json, the keys and the store.
WORKDIR /var/lib/breakwater
USER node
ENTRYPOINT ["node", "/opt/breakwater/committee/main.ts"]
CMD ["--config", "node.json"]
