# The values that values-replicated.yaml cannot have, or that would hide the effects of some of its values.
image: {digest: "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}
logins: {enabled: false}
antiAffinity: none
networkPolicy: {enabled: false}

sequencer:
  replicas: 1
  maintenance: true

gateway:
  replicas: 1
  pinnedCores: 2
  maintenance: true
  driver:
    resources:
      requests: {cpu: 3, memory: 3Gi}
      limits: {memory: 4Gi}

proxy:
  tls: {enabled: false}
  insecure: true
