# Grapevine in a container. Build and start it in the folder above:
#   docker build -t grapevine -f .devcontainer/Dockerfile .
#   docker run -p 8888:8888 grapevine
FROM python:3.15-slim-trixie AS tools
RUN apt-get update && \
    apt-get install -y --no-install-recommends \
      openjdk-25-jdk-headless fonts-dejavu-core libjemalloc2 git ca-certificates && \
    rm -rf /var/lib/apt/lists/* && \
    useradd --create-home --shell /bin/bash learner && \
    install --directory --owner=learner /grapevine
USER learner

FROM tools
WORKDIR /grapevine
COPY --chown=learner . .
RUN ./lab setup && ./lab run
EXPOSE 8888
CMD ["./lab", "--no-browser", "--ip=0.0.0.0"]
