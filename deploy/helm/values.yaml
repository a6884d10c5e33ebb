# The image from deploy/image/build, in a registry that the nodes can reach.
image: polarj:0.6.0
imagePullSecrets: []

# Each pod's volume. Kubernetes fixes both values at the installation.
storage:
  size: 100Gi
  className: ""

# The buffer pools follow the memory limit.
resources:
  requests: {cpu: "1"}
  limits: {memory: 8Gi}

# Settings of polarj.conf for all pods.
settings:
  failover.timeout: 2s

# Whether each role has a supervised process. Set it to false below 4 GiB of memory.
processes: true

antiAffinity:
  # With false, pods may share a node, whose loss then stops the database.
  required: true
  # topology.kubernetes.io/zone puts each pod in its own zone.
  topologyKey: kubernetes.io/hostname
nodeSelector: {}
tolerations: []
priorityClassName: ""

service:
  type: ClusterIP
  annotations: {}
  # Further DNS names for the certificate, such as a load balancer's.
  names: []
clusterDomain: cluster.local
# How long cluster DNS caches an address. A new pod becomes ready only after that time.
dnsCacheSeconds: 30
# How long a pod stays in the Service without a primary. Keep it above proxy.primary.wait.
unreadyAfterSeconds: 35

# Helm generates certificates, passwords and the cluster's ID, and reads them back at each upgrade.
# `helm template` and Argo CD cannot read them back, and need both of these values.
# A Secret with the files ca.pem, host.pem and secrets.conf from `polarj certs`:
existingSecret: ""
# Up to 16 hexadecimal digits in quotes, unique and fixed:
clusterId: ""

# An existing service account, as for an AWS role. See the setting backup.s3.role.
serviceAccountName: ""

# Added to each pod, as for the credentials, keys or directory of a backup target. With an fsGroup,
# Secrets get defaultMode 0440, which PolarJ needs for keys. For backup.key.file: /keys/backup.key
#   volumes: [{name: keys, secret: {secretName: db-keys}}]
#   volumeMounts: [{name: keys, mountPath: /keys, readOnly: true}]
env: []
envFrom: []
volumes: []
volumeMounts: []
podAnnotations: {}

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
