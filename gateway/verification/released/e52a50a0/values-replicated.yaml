# With values-single.yaml, gives every value of this release's chart something other than its default.
image: {repository: example.net/fencegate, tag: "7", pullPolicy: Always, pullSecrets: [registry]}
secrets: {seal: own-seal, credentials: own-credentials, logins: own-logins, tls: own-tls}
logins: {operator: root}
settings: {log.format: json}
antiAffinity: preferred
topologyKey: topology.kubernetes.io/zone
clusterDomain: example.internal
bindAddress: "::"
podSecurityContext: {runAsUser: 2001, runAsGroup: 2002, fsGroup: 2003}
networkPolicy:
  clients: [{podSelector: {matchLabels: {role: client}}}]
  monitoring: [{podSelector: {matchLabels: {role: monitor}}}]

sequencer:
  replicas: 5
  storage: {size: 9Gi, className: fast}
  sharedMemory: 600Mi
  resources:
    requests: {cpu: 3, memory: 3Gi}
    limits: {memory: 4Gi}
  settings: {log.level: debug}
  jvmArgs: -Drole=sequencer
  podAnnotations: {annotation: sequencer}
  podLabels: {label: sequencer}
  nodeSelector: {pool: sequencer}
  tolerations: [{key: sequencer, operator: Exists}]
  priorityClassName: sequencer-priority
  extraVolumes: [{name: sequencer-extra, emptyDir: {medium: Memory}}]
  extraVolumeMounts: [{name: sequencer-extra, mountPath: /extra}]

gateway:
  replicas: 5
  partitions: 2
  storage: {size: 40Gi, className: large}
  sharedMemory: 700Mi
  resources:
    requests: {cpu: 5, memory: 5Gi}
    limits: {memory: 6Gi}
  settings: {log.level: debug}
  jvmArgs: -Drole=gateway
  podAnnotations: {annotation: gateway}
  podLabels: {label: gateway}
  nodeSelector: {pool: gateway}
  tolerations: [{key: gateway, operator: Exists}]
  priorityClassName: gateway-priority
  extraVolumes: [{name: gateway-extra, emptyDir: {medium: Memory}}]
  extraVolumeMounts: [{name: gateway-extra, mountPath: /extra}]

proxy:
  replicas: 4
  service: {type: LoadBalancer, port: 6379, annotations: {balancer: internal}}
  tls: {clientCertificates: true}
  sharedMemory: 800Mi
  resources:
    requests: {cpu: 7, memory: 7Gi}
    limits: {memory: 8Gi}
  settings: {log.level: debug}
  jvmArgs: -Drole=proxy
  podAnnotations: {annotation: proxy}
  podLabels: {label: proxy}
  nodeSelector: {pool: proxy}
  tolerations: [{key: proxy, operator: Exists}]
  priorityClassName: proxy-priority
  extraVolumes: [{name: proxy-extra, emptyDir: {medium: Memory}}]
  extraVolumeMounts: [{name: proxy-extra, mountPath: /extra}]
