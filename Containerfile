# Builds and runs the Quorumble server (see docs/guides/hosting.md):
# podman build --format docker -t quorumble .
# podman run -p 8080:8080 -v quorumble:/data -v quorumble-state:/state quorumble
FROM node:26-slim AS build
WORKDIR /source
COPY . .
RUN npm pack --pack-destination /tmp
RUN npm install --global --prefix /opt/quorumble /tmp/quorumble-*.tgz

FROM node:26-slim
COPY --from=build /opt/quorumble /opt/quorumble
# Lets `podman exec <container> quorumble --operator-url` find the command.
RUN ln -s /opt/quorumble/bin/quorumble /usr/local/bin/
RUN mkdir /data /state && chown node:node /data /state
ENV HOST=0.0.0.0 PORT=8080 QUORUMBLE_DATA=/data XDG_STATE_HOME=/state
USER node
# The second volume lets the server notice that its data was rolled back. Leave it out of backups.
VOLUME /data /state
EXPOSE 8080
HEALTHCHECK --start-period=10s CMD ["/opt/quorumble/bin/quorumble", "--health"]
# Starts Node directly as PID 1, without a shell or npm, so that it receives SIGTERM.
ENTRYPOINT ["/opt/quorumble/bin/quorumble"]
